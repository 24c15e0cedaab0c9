import { readU64be, u64be, utf8 } from "@mobilecoin-ts/crypto";
import { TransactionError } from "../error.ts";

/** The number of data bytes that follow a memo's two type bytes (02 section 2.7.1). */
export const MEMO_DATA_LENGTH = 64;

/** The largest fee that fits in a memo's 7-byte fee field. */
export const MAX_MEMO_FEE = (1n << 56n) - 1n;

/** A field at a fixed offset in the 64 bytes of memo data. Integers are big-endian (02 section 2.7.2). */
export interface MemoField<T> {
  read(data: Uint8Array): T;
  write(data: Uint8Array, value: T): void;
}

/** Defines a field of `length` raw bytes at `offset`. Writing a value of any other length throws `BadLength`. */
export function bytesField(offset: number, length: number): MemoField<Uint8Array> {
  return {
    read: (data) => data.slice(offset, offset + length),
    write(data, value) {
      if (value.length !== length) {
        throw new TransactionError(
          "memo",
          "BadLength",
          `expected ${length} bytes for the memo field, got ${value.length}`,
          {
            data: { found: value.length, required: length },
          },
        );
      }
      data.set(value, offset);
    },
  };
}

/** Defines a one-byte field (0 to 255) at `offset`. */
export function byteField(offset: number): MemoField<number> {
  return {
    read: (data) => data[offset]!,
    write(data, value) {
      if (!Number.isInteger(value) || value < 0 || value > 255)
        throw new RangeError("expected an integer from 0 to 255");
      data[offset] = value;
    },
  };
}

/** Defines a u64 field at `offset`. */
export function u64Field(offset: number): MemoField<bigint> {
  return {
    read: (data) => readU64be(data, offset),
    write: (data, value) => data.set(u64be(value), offset),
  };
}

/** Defines a 56-bit fee field at `offset`. Writing a larger fee throws an error with the given code. */
export function feeField(offset: number, code: "FeeTooLarge" | "MaxFeeExceeded"): MemoField<bigint> {
  return {
    read(data) {
      let fee = 0n;
      for (let i = offset; i < offset + 7; i++) fee = (fee << 8n) | BigInt(data[i]!);
      return fee;
    },
    write(data, value) {
      if (value > MAX_MEMO_FEE) {
        throw new TransactionError("memo", code, "the fee does not fit in the memo's 56-bit field", {
          data: { max: MAX_MEMO_FEE },
        });
      }
      data.set(u64be(value).subarray(1), offset);
    },
  };
}

/**
 * Defines a UTF-8 text field from `offset` to the end of the data. Reading stops at the first zero byte, so a note that
 * contains a NUL character is truncated, as in every other implementation.
 *
 * Writing throws `BadLength` if the note is too long and `Utf8Decoding` if it has unpaired surrogates. Reading throws
 * `Utf8Decoding` if the bytes are not valid UTF-8.
 */
export function noteField(offset: number): MemoField<string> {
  const max = MEMO_DATA_LENGTH - offset;
  return {
    read(data) {
      const end = data.indexOf(0, offset);
      try {
        return strictUtf8.decode(data.subarray(offset, end < 0 ? data.length : end));
      } catch (cause) {
        throw new TransactionError("memo", "Utf8Decoding", "the memo note is not valid UTF-8", { cause });
      }
    },
    write(data, value) {
      data.set(encodeNote(value, max), offset);
    },
  };
}

/**
 * Encodes a note as UTF-8. Throws `BadLength` if it exceeds `max` bytes, or `Utf8Decoding` if it has unpaired
 * surrogates.
 */
export function encodeNote(note: string, max: number): Uint8Array {
  // TextEncoder would silently replace an unpaired surrogate.
  if (UNPAIRED_SURROGATE.test(note)) {
    throw new TransactionError(
      "memo",
      "Utf8Decoding",
      "the memo note has an unpaired surrogate and cannot be encoded as UTF-8",
    );
  }
  const bytes = utf8(note);
  if (bytes.length > max) {
    throw new TransactionError("memo", "BadLength", `the memo note is longer than ${max} bytes of UTF-8`, {
      data: { found: bytes.length, max },
    });
  }
  return bytes;
}

const strictUtf8 = new TextDecoder("utf-8", { fatal: true, ignoreBOM: true });

const UNPAIRED_SURROGATE = /\p{Surrogate}/u;
