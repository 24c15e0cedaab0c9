import { type AttestationEvidence, encodeEvidence } from "@mobilecoin-ts/attestation";
import { d, digest32 } from "@mobilecoin-ts/crypto";

/** The last results. A node presents the same evidence in all blocks for hours. */
let lastEncoded: { readonly evidence: AttestationEvidence; readonly bytes: Uint8Array } | undefined;
let lastHashed: { readonly bytes: Uint8Array; readonly hash: Uint8Array } | undefined;

/** Returns the result of `encodeEvidence`, which must not be modified. */
export function encodeRepeatedEvidence(evidence: AttestationEvidence): Uint8Array {
  if (lastEncoded?.evidence !== evidence) lastEncoded = { evidence, bytes: encodeEvidence(evidence) };
  return lastEncoded.bytes;
}

/** Returns the 32-byte hash of encoded evidence. */
export function hashEvidence(bytes: Uint8Array): Uint8Array {
  if (lastHashed === undefined || Buffer.compare(lastHashed.bytes, bytes) !== 0)
    lastHashed = { bytes: Uint8Array.from(bytes), hash: digest32("attestation_evidence", d.bytes, bytes) };
  return lastHashed.hash;
}
