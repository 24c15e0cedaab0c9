/** Constant-time division of unsigned little-endian integers of equal length. */
import { addIf, lessMask, subtractIf } from "@mobilecoin-ts/crypto/internal";

/** Returns `value` without its lowest `bits` bits, of which there may be up to 8. */
export function shiftRight(value: Uint8Array, bits: number): Uint8Array {
  return value.map((byte, i) => (byte | ((value[i + 1] ?? 0) << 8)) >> bits);
}

/** Returns the quotient, rounded down, by binary long division. The divisor must not be zero. */
export function divide(dividend: Uint8Array, divisor: Uint8Array): Uint8Array {
  const quotient = new Uint8Array(dividend.length);
  const remainder = new Uint8Array(dividend.length);
  for (let bit = 8 * dividend.length - 1; bit >= 0; bit--) {
    // Doubling cannot overflow, because the remainder is at most the part of the dividend that was read so far.
    addIf(-1, remainder, remainder);
    remainder[0]! |= (dividend[bit >> 3]! >> (bit & 7)) & 1;
    const fits = ~lessMask(remainder, divisor);
    subtractIf(fits, remainder, divisor);
    quotient[bit >> 3]! |= (fits & 1) << (bit & 7);
  }
  return quotient;
}
