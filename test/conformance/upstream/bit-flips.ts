import { TransactionError } from "@mobilecoin-ts/transaction";
import { WireError } from "@mobilecoin-ts/wire";

/** Returns a copy of the bytes with one bit flipped. The bit rotates with the offset. */
export function flipBit(bytes: Uint8Array, offset = 0): Uint8Array {
  return bytes.map((byte, i) => (i === offset ? byte ^ (1 << (offset % 8)) : byte));
}

/** Returns the offsets from `start` up to but excluding `end`. */
export function listOffsets(start: number, end: number, stride = 1): number[] {
  return Array.from({ length: Math.ceil((end - start) / stride) }, (_, i) => start + i * stride);
}

/**
 * Flips one bit in every `stride`-th byte, and returns the offsets at which `isValid` still returns true. A decoding or
 * transaction error counts as a rejection. Throws any other error, or if the original bytes are invalid.
 */
export function findAcceptedFlips(
  bytes: Uint8Array,
  isValid: (bytes: Uint8Array) => boolean,
  stride = 1,
): number[] {
  if (!isValid(bytes)) throw new Error("the original bytes are invalid, so a rejection would prove nothing");
  const accepted: number[] = [];
  for (const offset of listOffsets(0, bytes.length, stride)) {
    try {
      if (isValid(flipBit(bytes, offset))) accepted.push(offset);
    } catch (error) {
      if (!(error instanceof WireError || error instanceof TransactionError)) throw error;
    }
  }
  return accepted;
}
