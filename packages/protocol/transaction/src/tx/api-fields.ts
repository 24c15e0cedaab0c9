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

type KeyField = readonly [message: ApiBytes | undefined, field: string];

/**
 * Returns two 32-byte public keys, because decoding two points takes no longer than decoding one. Throws an error with the
 * given code for the first key that is not a valid point.
 */
export function apiPublicKeys(
  fields: readonly [KeyField, KeyField],
  code: KeyErrorCode = "ArrayCastError",
): readonly [Uint8Array, Uint8Array] {
  const [[first], [second]] = fields;
  const keys = [first?.data ?? new Uint8Array(0), second?.data ?? new Uint8Array(0)] as const;
  const invalid = Point.tryDecodeBatch(keys).indexOf(undefined);
  if (invalid < 0) return keys;
  const { length } = keys[invalid]!;
  const reason = length === 32 ? "is not a valid point" : `must be 32 bytes long, got ${length}`;
  throw conversionError(code, fields[invalid]![1], reason);
}
