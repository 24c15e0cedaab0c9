import { Point } from "@mobilecoin-ts/curve";
import { TransactionError, type TransactionErrorCodes } from "../error.ts";

/** A public API message that wraps a single byte string. */
export interface ApiBytes {
  readonly data: Uint8Array;
}

/**
 * Creates the error for an invalid API message. `field` is the path to the invalid field, using the protocol's field
 * names.
 */
export function conversionError(
  code: TransactionErrorCodes["conversion"],
  field: string,
  reason: string,
  cause?: unknown,
): TransactionError<"conversion"> {
  return new TransactionError("conversion", code, `${field} ${reason}`, { data: { field }, cause });
}

/**
 * Returns `bytes` if it has the expected length, and throws `ArrayCastError` otherwise. A missing value counts as
 * empty.
 */
export function apiArray(bytes: Uint8Array | undefined, length: number, field: string): Uint8Array {
  const found = bytes?.length ?? 0;
  if (bytes === undefined || found !== length) {
    throw conversionError("ArrayCastError", field, `must be ${length} bytes long, got ${found}`);
  }
  return bytes;
}

/** Returns the bytes in a wrapper message. Throws `ArrayCastError` if they have the wrong length. */
export function apiWrapped(message: ApiBytes | undefined, length: number, field: string): Uint8Array {
  return apiArray(message?.data, length, field);
}

/**
 * Returns the bytes in a wrapper message, or undefined if it is missing or empty. Throws `ArrayCastError` if they have
 * the wrong length.
 */
export function apiOptional(
  message: ApiBytes | undefined,
  length: number,
  field: string,
): Uint8Array | undefined {
  return message === undefined || message.data.length === 0 ? undefined : apiWrapped(message, length, field);
}

/** The error code for an invalid key. The reference uses `KeyCastError` only for the keys of outputs. */
type KeyErrorCode = Extract<TransactionErrorCodes["conversion"], "ArrayCastError" | "KeyCastError">;

/** Returns a 32-byte public key. Throws an error with the given code if it is not a valid point. */
export function apiPublicKey(
  message: ApiBytes | undefined,
  field: string,
  code: KeyErrorCode = "ArrayCastError",
): Uint8Array {
  const bytes = message?.data ?? new Uint8Array(0);
  if (bytes.length !== 32) throw conversionError(code, field, `must be 32 bytes long, got ${bytes.length}`);
  if (Point.tryDecode(bytes) === undefined) throw conversionError(code, field, "is not a valid point");
  return bytes;
}
