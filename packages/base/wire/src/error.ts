import { CodedError, reasonOf } from "@mobilecoin-ts/runtime";
/** The reasons that a message, URI or credential can be rejected. */
export type WireErrorCode = MessageErrorCode | UriErrorCode | TokenErrorCode;

/** The error codes for invalid protobuf input. */
export type MessageErrorCode =
  /**
   * The input is not valid protobuf: it is truncated, or has an overlong varint, an invalid tag or an out-of-bounds
   * length.
   */
  | "Malformed"
  /** A known field has the wrong wire type. */
  | "WireType"
  /** A fixed-length byte string has the wrong length. */
  | "Length"
  /** A field's content is invalid for its type, such as a non-canonical scalar, an invalid point or malformed UTF-8. */
  | "Content"
  /** The input exceeds a limit on size, nesting depth or number of elements. */
  | "Limit";

/** The error codes for invalid URIs and responder IDs, named as in 01 section 3. */
export type UriErrorCode =
  /** The string is not a URL. */
  | "UrlParse"
  | "MissingHost"
  /** The scheme is neither the secure nor the insecure scheme of the requested service. */
  | "UnknownScheme"
  /** The user name or password is not valid UTF-8 after percent-decoding. */
  | "PercentDecoding"
  /** The responder ID does not contain a colon. */
  | "InvalidFormat"
  /** The URI's responder ID is invalid. */
  | "ResponderId"
  /** The `consensus-msg-key` parameter is missing. */
  | "NoPubkey"
  /** `consensus-msg-key` is neither hex nor URL-safe base64. */
  | "Base64Decode"
  /** `consensus-msg-key` is not a valid Ed25519 public key. */
  | "KeyConversion"
  /** The string is not a `mob:` URI that contains a code. */
  | "MobUri";

/** The error codes for creating a credential. */
export type TokenErrorCode =
  /** The secret is not 32 bytes. */
  | "SecretLength"
  /** The user name contains a colon, which is the separator in credentials. */
  | "UserName";

/**
 * An error thrown for invalid external input. The message names the field, as in `Tx.prefix.outputs.target_key:
 * expected 32 bytes, got 31`.
 */
export class WireError extends CodedError<WireErrorCode> {
  /** The dot-separated path from the outermost message to the invalid field. */
  readonly path: string;
  readonly reason: string;

  constructor(code: WireErrorCode, reason: string, path = "", cause?: unknown) {
    super("WireError", code, path === "" ? reason : `${path}: ${reason}`, { cause });
    this.path = path;
    this.reason = reason;
  }
}

/**
 * Returns the error with `name` prepended to its path. Any error other than a `WireError` is wrapped as `Malformed`.
 */
export function locate(error: unknown, name: string): WireError {
  if (error instanceof WireError) {
    const path = error.path === "" ? name : `${name}.${error.path}`;
    return new WireError(error.code, error.reason, path, error.cause);
  }
  return new WireError("Malformed", reasonOf(error), name, error);
}
