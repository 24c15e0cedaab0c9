import { d, digest32 } from "@mobilecoin-ts/crypto";

/** The last result. A node presents the same evidence in all blocks for hours. */
let last: { readonly bytes: Uint8Array; readonly hash: Uint8Array } | undefined;

/** Returns the 32-byte hash of encoded evidence. */
export function hashEvidence(bytes: Uint8Array): Uint8Array {
  if (last === undefined || Buffer.compare(last.bytes, bytes) !== 0)
    last = { bytes: Uint8Array.from(bytes), hash: digest32("attestation_evidence", d.bytes, bytes) };
  return last.hash;
}
