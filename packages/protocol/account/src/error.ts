import { CodedError, type ErrorData } from "@mobilecoin-ts/runtime";

// The codes are named as in 01 section 3. The error reference is generated from the comments below, in which `@remedy`
// describes how to handle the error.
/** Maps each `AccountError` code to the type of its `data`. None of these errors is retryable. */
export interface AccountErrorData {
  /**
   * An entropy value, key or hash has the wrong length.
   * @remedy Check the source of the bytes.
   */
  readonly LengthMismatch: {
    /** The actual length, in bytes. */
    readonly found: number;
    /** The expected length, in bytes. */
    readonly required: number;
  };
  /**
   * An account or subaddress index is out of range for its integer type.
   * @remedy Use a non-negative integer.
   */
  readonly IndexOutOfRange: ErrorData;
  /**
   * A key in an address or account is missing or invalid. `cause` has the details.
   * @remedy Request the address or file again.
   */
  readonly Key: ErrorData;
  /**
   * The recovery phrase is invalid: a word is missing, misspelled or out of order.
   * @remedy Ask the user to check each word and their order.
   */
  readonly InvalidMnemonic: ErrorData & {
    /** Set if a word is not in the BIP-39 list, to the position of the first such word, counted from 1. */
    readonly position?: number;
    /** Set if all words are in the list but their number is invalid, to that number. */
    readonly wordCount?: number;
  };
  /**
   * The entropy length is not supported by BIP-39.
   * @remedy Use 16, 20, 24, 28 or 32 bytes.
   */
  readonly MnemonicSize: ErrorData;
  /**
   * A printable code contains invalid characters.
   * @remedy Request the code again.
   */
  readonly B58: ErrorData;
  /**
   * A printable code is too short.
   * @remedy Request the complete code.
   */
  readonly InsufficientBytes: ErrorData;
  /**
   * A printable code contains a typo.
   * @remedy Request the code again, and copy or scan it instead of typing it.
   */
  readonly ChecksumMismatch: ErrorData;
  /**
   * The contents of a printable code cannot be decoded.
   * @remedy Request the code again.
   */
  readonly Deserialization: ErrorData;
  /**
   * The content does not fit in a printable code.
   * @remedy Shorten the memo.
   */
  readonly Serialization: ErrorData;
  /**
   * A transfer payload does not contain exactly one entropy value of a valid length.
   * @remedy Request the code again.
   */
  readonly TransferPayloadEntropy: ErrorData;
  /**
   * A key file is not valid JSON or lacks a required field.
   * @remedy Correct the file at the location given in the message.
   */
  readonly Json: ErrorData;
  /**
   * A file does not contain the expected address or account.
   * @remedy Use the file that contains the address or account.
   */
  readonly Encode: ErrorData;
  /**
   * A key file has no recovery phrase.
   * @remedy Use the key file that contains the phrase.
   */
  readonly NoMnemonic: ErrorData;
  /**
   * A key file has a recovery phrase but no account index.
   * @remedy Add `account_index`.
   */
  readonly NoAccountIndex: ErrorData;
  /**
   * A key file has only some of the settings that a Fog address needs.
   * @remedy Add the missing Fog settings, or remove them all.
   */
  readonly MissingFogDetails: ErrorData;
  /**
   * The requested account index differs from the one in the key file.
   * @remedy Request the key file's account, or use the recovery phrase directly.
   */
  readonly AccountIndex: ErrorData;
  /**
   * A Fog address has no authority signature.
   * @remedy Request the address again.
   */
  readonly NoSignature: ErrorData;
  /**
   * The authority signature of an address is malformed.
   * @remedy Request the address again.
   */
  readonly SignatureParse: ErrorData;
  /**
   * The authority signature of an address does not match its Fog service.
   * @remedy Do not send funds to this address. Request the address again.
   */
  readonly Authority: ErrorData;
}

export type AccountErrorCode = keyof AccountErrorData;

export interface AccountErrorOptions {
  /** The underlying error, which becomes the standard `Error.cause`. */
  readonly cause?: unknown;
  /** Lengths and field names. It never contains a key, a phrase or an address. */
  readonly data?: Readonly<Record<string, number | string>>;
}

/** An error thrown by this package. `code` identifies the rule that was violated. */
export class AccountError extends CodedError<AccountErrorCode, AccountErrorData> {
  constructor(code: AccountErrorCode, message: string, options?: AccountErrorOptions) {
    super("AccountError", code, message, options);
  }

  /** Makes `instanceof AccountError` also accept the errors of another copy of this package, such as the client package's. */
  static override [Symbol.hasInstance](value: unknown): boolean {
    // biome-ignore lint/complexity/noThisInStatic: subclasses inherit this method, and need the standard check.
    return super[Symbol.hasInstance](value) || (this === AccountError && isNamedAccountError(value));
  }
}

function isNamedAccountError(value: unknown): boolean {
  return value instanceof Error && value.name === "AccountError" && "is" in value;
}

/** Throws `LengthMismatch` unless `bytes` is exactly `required` bytes long. */
export function requireLength(bytes: Uint8Array, required: number, what: string): void {
  if (bytes.length !== required) {
    throw new AccountError("LengthMismatch", `${what} must be ${required} bytes, got ${bytes.length}`, {
      data: { found: bytes.length, required },
    });
  }
}
