import { CodedError } from "@mobilecoin-ts/runtime";
/** The reasons that this package rejects input, named as in the protocol (01 section 3). */
export type CryptoErrorCode =
  /** A key, signature or DER encoding has the wrong length. `data` contains `found` and `required`. */
  | "LengthMismatch"
  /** The object identifier in a DER encoding specifies a different algorithm. */
  | "AlgorithmMismatch"
  | "InvalidPublicKey"
  | "InvalidPrivateKey"
  /** A signature has the wrong length, lacks the marker bit or has an unreduced response. */
  | "InvalidSignature"
  /** The PEM input lacks the expected label, or its body is not valid base64. */
  | "InvalidPem"
  | "InvalidHex"
  /** A number does not fit the declared width. */
  | "IntegerOutOfRange"
  /** A box or message is shorter than its fixed overhead. `data` contains `found` and `required`. */
  | "TooShort"
  | "WrongMagicBytes"
  | "UnknownAlgorithm"
  /** A box's ephemeral key is not a valid point. */
  | "Key"
  /** The authentication tag of a box does not match. */
  | "MacFailed"
  | "NoAcceptableVersions"
  | "UnknownKey"
  | "MacFailure"
  /** A decrypted message cannot be decoded. */
  | "Prost"
  /** The version of a key exchange RNG is not supported. */
  | "UnknownVersion"
  /** A Noise message is too short to contain its keys and tags (05 section 3). */
  | "MessageTooShort"
  /** A Noise tag does not match. */
  | "Aead"
  | "ReKeyNeeded"
  | "WriteOutOfOrder"
  | "ReadOutOfOrder"
  | "MissingStaticKey"
  | "ExistingStaticKey"
  | "HandshakeNotComplete";

export interface CryptoErrorOptions {
  readonly cause?: unknown;
  /** Details such as lengths, versions and algorithm numbers. Never includes key material. */
  readonly data?: Readonly<Record<string, number | bigint | string>>;
}

/** The error that this package throws for invalid input. `code` identifies the failure. */
export class CryptoError extends CodedError<CryptoErrorCode> {
  constructor(code: CryptoErrorCode, message: string, options?: CryptoErrorOptions) {
    super("CryptoError", code, message, options);
  }
}

/** Throws `LengthMismatch` unless `bytes` is exactly `required` bytes long. */
export function requireLength(bytes: Uint8Array, required: number, what: string): void {
  if (bytes.length !== required) {
    throw new CryptoError("LengthMismatch", `${what} must be ${required} bytes, got ${bytes.length}`, {
      data: { found: bytes.length, required },
    });
  }
}
