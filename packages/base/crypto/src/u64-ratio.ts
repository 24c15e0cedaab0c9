import { requireU64 } from "./bytes.ts";

const U64_MAX = 0xffff_ffff_ffff_ffffn;

/** A ratio of two u64 values with a nonzero denominator. Multiplication is exact (01 section 2.11.4). */
export interface U64Ratio {
  readonly numerator: bigint;
  readonly denominator: bigint;
}

/** Creates a ratio, or returns undefined if the denominator is zero. Throws `IntegerOutOfRange`. */
export function u64Ratio(numerator: bigint, denominator: bigint): U64Ratio | undefined {
  requireU64(numerator);
  requireU64(denominator);
  return denominator === 0n ? undefined : { numerator, denominator };
}

/** Returns floor(value · ratio), or undefined if the result exceeds 2^64-1. */
export function mulRoundDown({ numerator, denominator }: U64Ratio, value: bigint): bigint | undefined {
  requireU64(value);
  return withinU64((value * numerator) / denominator);
}

/** Returns ceil(value · ratio), or undefined if the result exceeds 2^64-1. */
export function mulRoundUp({ numerator, denominator }: U64Ratio, value: bigint): bigint | undefined {
  requireU64(value);
  return withinU64((value * numerator + denominator - 1n) / denominator);
}

/** Compares two ratios exactly, so that 1/2 equals 2/4. Returns -1 if a < b, 0 if they are equal, and 1 if a > b. */
export function compareU64Ratios(a: U64Ratio, b: U64Ratio): number {
  const left = a.numerator * b.denominator;
  const right = b.numerator * a.denominator;
  if (left === right) return 0;
  return left < right ? -1 : 1;
}

function withinU64(value: bigint): bigint | undefined {
  return value <= U64_MAX ? value : undefined;
}
