import { CodedError } from "@mobilecoin-ts/runtime";
/** The error codes of the attested key exchange and its sessions (05 sections 2.4 to 2.7, 2.15 and 3). */
export type SessionErrorCode =
  /** The responder id has no colon. */
  | "InvalidResponderId"
  /**
   * The initiator cannot read a handshake message because it is truncated, was modified, or uses a different responder
   * id.
   */
  | "HandshakeRead"
  /** The responder cannot read a handshake message. The name comes from the reference. */
  | "HandshakeWrite"
  /** A handshake message exceeds the 64 KiB limit. */
  | "MessageTooLong"
  /** A handshake payload is not valid evidence. `cause` holds the conversion error. */
  | "AttestationEvidenceDeserialization"
  /** The evidence is well formed but failed verification. `cause` holds the verifier's error. */
  | "AttestationEvidenceVerification"
  /** The evidence attests a different key from the one used in the handshake. */
  | "BadRemoteIdentity"
  /** No trusted identity is configured, or the root is not allowed for this chain. */
  | "InvalidTrust"
  /** The call requires a pending handshake, a session or a pending report, and there is none. */
  | "InvalidState"
  /** No session has this channel id. */
  | "NotFound"
  /**
   * The authentication tag does not match: the message was modified, replayed or reordered, or has different associated
   * data.
   */
  | "Aead"
  /** The session has reached its message or byte limit. */
  | "ReKeyNeeded"
  /** No evidence has been cached yet. */
  | "NoAttestationEvidenceAvailable"
  /** A new quote covers a different report from the requested one. */
  | "ReportMismatch";

/** The error codes for malformed evidence, in the order in which they are checked (05 section 2.5). */
export type ConversionErrorCode =
  /** A required field is missing. `data.field` holds its name. */
  | "MissingField"
  /** A chain or string is empty, or a field is not exactly one DER value. */
  | "InvalidContents"
  /** The nonce or custom identity has the wrong length. `data.field` holds its name. */
  | "LengthMismatch"
  /** The key is not 32 bytes. */
  | "Key";

/** The error codes of evidence verification, one for each rule (05 sections 2.9 to 2.13 and 3). */
export type VerificationErrorCode =
  /** A quote, report or SIGSTRUCT is shorter than its declared length. */
  | "InputLength"
  /** The quote has an unsupported version. The next two codes report an unsupported key type and vendor. */
  | "Version"
  | "AttestationKeyType"
  | "QeVendorId"
  /** A signature or key in the quote is not a valid scalar or curve point. */
  | "Ecdsa"
  | "CertificationDataType"
  | "UnsupportedQuoteCertificationData"
  /** The encoding is not canonical. Only strict mode rejects this. */
  | "NotCanonical"
  /** A certificate, revocation list or extension is malformed. */
  | "Der"
  | "MissingSgxExtension"
  | "FmspcSize"
  /** A signed JSON document is malformed. */
  | "Serde"
  | "InvalidTrustAnchor"
  /** A certificate chain is empty or too long. */
  | "GeneralCertificateError"
  | "CertificateRevoked"
  | "CertificateNotYetValid"
  | "CertificateExpired"
  | "CertificatePurpose"
  | "CrlMissing"
  | "CrlNotYetValid"
  | "CrlExpired"
  | "SignatureDecodeError"
  | "SignatureVerification"
  | "FmspcMismatch"
  | "PceIdMismatch"
  | "UnsupportedTcbLevel"
  | "TcbInfoId"
  | "TcbInfoVersion"
  | "TcbInfoNotYetValid"
  | "TcbInfoExpired"
  | "QeIdentityId"
  | "QeIdentityVersion"
  | "QeIdentityNotYetValid"
  | "QeIdentityExpired"
  /** The quoting enclave does not match the QE identity or is out of date. */
  | "QeReport"
  /** The quoting enclave's report covers a different attestation key. */
  | "QeReportData"
  /** The list of trusted identities is empty. */
  | "NoIdentities"
  /** No trusted identity matches the measurement. */
  | "Identity"
  /** The measurement is trusted, but the platform's TCB status or advisories are not allowed. */
  | "Advisories"
  | "ReportData"
  | "DebugEnclave"
  /** This code and the next three apply to reports from the Intel Attestation Service (IAS). */
  | "NoChain"
  | "BadSignature"
  | "Parse"
  | "QuoteStatus"
  /** A list of trusted identities is malformed. */
  | "InvalidIdentities"
  /** The list of trusted identities has no entry for the enclave. */
  | "NoIdentitiesFound"
  /** This code and the next four apply to SIGSTRUCT parsing (05 section 2.13). */
  | "BadHeader1"
  | "BadHeader2"
  | "UnknownVendor"
  | "BadDate"
  | "NonZeroReserved"
  /** None of a server's certificates has a pinned key. */
  | "NotPinned";

export type AttestationErrorCode = SessionErrorCode | ConversionErrorCode | VerificationErrorCode;

export interface AttestationErrorOptions {
  readonly cause?: unknown;
  /** The actual and expected values. They never include a secret. */
  readonly data?: Readonly<Record<string, number | bigint | string>>;
}

/** An error thrown by this package. `code` identifies the rule that was violated. */
export class AttestationError extends CodedError<AttestationErrorCode> {
  constructor(code: AttestationErrorCode, message: string, options?: AttestationErrorOptions) {
    super("AttestationError", code, message, options);
  }
}

/** Creates an error whose one-line message states the failed step, the actual value and the expected value. */
export function verificationError(
  code: AttestationErrorCode,
  step: string,
  found: string,
  wanted: string,
  cause?: unknown,
): AttestationError {
  return new AttestationError(code, `${step}: found ${found}, expected ${wanted}`, {
    ...(cause === undefined ? {} : { cause }),
    data: { step, found, wanted },
  });
}
