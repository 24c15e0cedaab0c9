import { AttestationError } from "../error.ts";
import {
  type AttestationEvidence,
  type Collateral,
  type DcapEvidence,
  dcapEvidenceCodec,
  decodeEvidence,
  type EnclaveReportDataContents,
  encodeEvidence,
} from "../evidence.ts";
import { MAX_AUTH_MESSAGE_BYTES } from "./messages.ts";

/** The maximum number of certificates in a chain. */
const MAX_CHAIN_CERTIFICATES = 32;

const LIMITS = { maxBytes: MAX_AUTH_MESSAGE_BYTES, maxDepth: 8, maxElements: MAX_CHAIN_CERTIFICATES };

/** DCAP evidence whose fields are all present and well formed. Its quote has not been parsed yet. */
export interface CompleteDcapEvidence extends DcapEvidence {
  readonly quote: Uint8Array;
  readonly collateral: Collateral;
  readonly reportData: EnclaveReportDataContents;
}

/** Encodes the payload of the first IX message, which is the unwrapped evidence (05 section 2.5). */
export function encodeInitiatorPayload(evidence: DcapEvidence): Uint8Array {
  return dcapEvidenceCodec.encode(evidence);
}

/** Encodes the payload of the second NX or IX message, which is the evidence in field 4 of an unnamed wrapper. */
export function encodeResponderPayload(evidence: DcapEvidence): Uint8Array {
  return encodeEvidence({ case: "dcapEvidence", value: evidence });
}

/** Decodes the payload of the first IX message. Throws `AttestationEvidenceDeserialization`. */
export function decodeInitiatorPayload(payload: Uint8Array): CompleteDcapEvidence {
  return deserialized(() => completeDcapEvidence(dcapEvidenceCodec.decode(payload, LIMITS)));
}

/**
 * Decodes a responder's payload as DCAP evidence if field 4 is set, and otherwise as an EPID report. An empty payload
 * decodes as an EPID report that fails verification because it has no chain. Throws
 * `AttestationEvidenceDeserialization`.
 */
export function decodeResponderPayload(payload: Uint8Array): AttestationEvidence {
  return deserialized(() => {
    const evidence = decodeEvidence(payload, LIMITS);
    return evidence.case === "dcapEvidence"
      ? { case: "dcapEvidence", value: completeDcapEvidence(evidence.value) }
      : evidence;
  });
}

/**
 * Checks that evidence is well formed, and returns it with any NUL bytes stripped from the ends of its two JSON strings
 * (05 section 2.5). Throws `MissingField`, `InvalidContents`, `LengthMismatch` or `Key` for the first rule that is
 * violated.
 */
export function completeDcapEvidence(evidence: DcapEvidence): CompleteDcapEvidence {
  const quote = present(evidence.quote, "quote");
  const collateral = present(evidence.collateral, "collateral");
  const reportData = present(evidence.reportData, "report_data");
  return { quote, collateral: checkedCollateral(collateral), reportData: checkedReportData(reportData) };
}

function present<T>(value: T | undefined, field: string): T {
  if (value === undefined) {
    throw new AttestationError("MissingField", `evidence: ${field} is missing`, {
      data: { field },
    });
  }
  return value;
}

function checkedCollateral(collateral: Collateral): Collateral {
  checkChain(collateral.pckCrlIssuerChain, "pck_crl_issuer_chain");
  checkDer(collateral.rootCaCrl, "root_ca_crl");
  checkDer(collateral.pckCrl, "pck_crl");
  checkChain(collateral.tcbInfoIssuerChain, "tcb_info_issuer_chain");
  const tcbInfo = strippedText(collateral.tcbInfo, "tcb_info");
  checkChain(collateral.qeIdentityIssuerChain, "qe_identity_issuer_chain");
  const qeIdentity = strippedText(collateral.qeIdentity, "qe_identity");
  return { ...collateral, tcbInfo, qeIdentity };
}

function checkedReportData(contents: EnclaveReportDataContents): EnclaveReportDataContents {
  const { nonce, key, customIdentity } = contents;
  if (nonce.length !== 16) throw lengthMismatch("nonce", nonce.length, "16");
  if (key.length !== 32) {
    throw new AttestationError("Key", `report data: found a key of ${key.length} bytes, expected 32`, {
      data: { found: key.length, required: 32 },
    });
  }
  if (customIdentity.length !== 0 && customIdentity.length !== 32) {
    throw lengthMismatch("custom_identity", customIdentity.length, "none or 32");
  }
  return contents;
}

function lengthMismatch(field: string, found: number, required: string): AttestationError {
  return new AttestationError(
    "LengthMismatch",
    `report data: found a ${field} of ${found} bytes, expected ${required}`,
    { data: { field, found, required } },
  );
}

function checkChain(chain: readonly Uint8Array[], field: string): void {
  if (chain.length === 0) throw invalidContents(field, "an empty chain, expected at least one certificate");
  for (const certificate of chain) checkDer(certificate, field);
}

function strippedText(text: string, field: string): string {
  let start = 0;
  let end = text.length;
  while (start < end && text.charCodeAt(start) === 0) start += 1;
  while (end > start && text.charCodeAt(end - 1) === 0) end -= 1;
  if (start === end) throw invalidContents(field, "an empty string, expected JSON");
  return text.slice(start, end);
}

/** Checks that the bytes are exactly one DER SEQUENCE. The verifier checks its contents later. */
function checkDer(der: Uint8Array, field: string): void {
  const first = der[1];
  let header = 2;
  let length = first ?? -1;
  if (first !== undefined && first >= 0x80) {
    const octets = first & 0x7f;
    header += octets;
    length = -1;
    if (octets >= 1 && octets <= 4 && der.length >= header && der[2] !== 0) {
      length = der.subarray(2, header).reduce((sum, octet) => sum * 256 + octet, 0);
      if (length < 0x80) length = -1;
    }
  }
  if (der[0] !== 0x30 || length < 0 || header + length !== der.length) {
    throw invalidContents(field, `${der.length} bytes of invalid data, expected exactly one DER sequence`);
  }
}

function invalidContents(field: string, found: string): AttestationError {
  return new AttestationError("InvalidContents", `collateral: found ${field} with ${found}`, {
    data: { field },
  });
}

function deserialized<T>(act: () => T): T {
  try {
    return act();
  } catch (cause) {
    throw new AttestationError(
      "AttestationEvidenceDeserialization",
      `the handshake payload is not valid evidence: ${cause instanceof Error ? cause.message : "unreadable"}`,
      { cause },
    );
  }
}
