import { blake2b512, utf8 } from "@mobilecoin-ts/crypto";
import { Point, Scalar } from "@mobilecoin-ts/curve";
import { valueGenerator } from "@mobilecoin-ts/transaction/proofs";

/** The contents of a commitment. The value may be negative or exceed 64 bits. */
export interface Opening {
  value: bigint;
  tokenId: bigint;
  blinding: bigint;
  /** The token that the signature declares, if it is not the real one. */
  declaredTokenId?: bigint;
}

/** Returns a function that computes each result once. The arguments must be plain data. */
export function memoize<Args extends unknown[], Result>(
  compute: (...args: Args) => Result,
): (...args: Args) => Result {
  const results = new Map<string, Result>();
  return (...args) => {
    const key = JSON.stringify(args, (_, value) => (typeof value === "bigint" ? String(value) : value));
    const result = results.get(key) ?? compute(...args);
    results.set(key, result);
    return result;
  };
}

/** Returns a fixed scalar for a label. Forgeries need no secrecy, and fixed values let them share range proofs. */
export const deriveScalar = memoize((label: string) =>
  Scalar.fromBytesWide(blake2b512("forgery", utf8(label))).toBigInt(),
);

export const multiplyBase = memoize((scalar: bigint) => Point.multiplyBase(Scalar.fromBigInt(scalar)));

/** Returns the commitment to an opening, without checking its range. */
export const commitTo = memoize(({ value, tokenId, blinding }: Opening) => {
  const point = valueGenerator(tokenId).multiplyPublic(Scalar.fromBigInt(value)).add(multiplyBase(blinding));
  return { point, bytes: point.encode() };
});

/** Returns a valid point that no honest transaction contains. */
export function createUnrelatedPoint(): Uint8Array {
  return multiplyBase(deriveScalar("unrelated")).encode();
}

/** Returns an invalid encoding that a lenient decoder would read as the same point. */
export function setHighBit(point: Uint8Array): Uint8Array {
  return point.with(31, point[31]! | 0x80);
}

export function flipBit(bytes: Uint8Array): Uint8Array {
  return bytes.with(-1, bytes.at(-1)! ^ 1);
}
