import { ORDER, Scalar } from "@mobilecoin-ts/curve";

// The scalars in the inner-product argument are not secret, so they use fast, variable-time bigint arithmetic. Never
// use these functions on secrets.

/** Reduces `s` to the range `0 … ℓ − 1`. */
function reduce(s: bigint): bigint {
  const remainder = s % ORDER;
  return remainder < 0n ? remainder + ORDER : remainder;
}

/** Returns the first `count` powers `s, s², s³, …`, reduced modulo the group order. */
export function successivePowers(s: bigint, count: number): bigint[] {
  const out: bigint[] = [];
  for (let i = 0, power = s; i < count; i++, power = (power * s) % ORDER) out.push(power);
  return out;
}

export function sum(scalars: readonly bigint[]): bigint {
  return scalars.reduce((total, s) => total + s, 0n);
}

/** Converts any integer to a scalar by reducing it. */
export function toScalar(s: bigint): Scalar {
  return Scalar.fromBigInt(reduce(s));
}
