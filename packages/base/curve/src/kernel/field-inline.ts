// Inlined versions of the multiplications in field.ts, for the fused multiply-add variant. In that variant, call
// overhead is an eighth of a multiplication's time. Each inlined copy adds 1.6 KB to the module, so only the hottest
// point formulas use them.

import * as field from "./field";
import { count, FUSED, limbs, plus, setLimbs } from "./field";
import { Columns, product, squares } from "./field-fused";

// @ts-ignore: decorator
@inline
export function multiply(out: usize, a: usize, b: usize): void {
  if (FUSED) {
    count(a, b, 1);
    product(Columns.Carried, out, a, b, 0, 0);
  } else field.multiply(out, a, b);
}

// @ts-ignore: decorator
@inline
export function multiplyToColumns(out: usize, a: usize, b: usize): void {
  if (FUSED) {
    count(a, b, 1);
    product(Columns.Kept, out, a, b, 0, 0);
  } else field.multiplyToColumns(out, a, b);
}

// @ts-ignore: decorator
@inline
export function spread(difference: usize, sum: usize, c: usize, a: usize, b: usize): void {
  if (FUSED) {
    count(a, b, 1);
    product(Columns.Spread, difference, a, b, sum, c);
  } else field.spread(difference, sum, c, a, b);
}

// @ts-ignore: decorator
@inline
export function square(out: usize, a: usize): void {
  if (FUSED) {
    count(a, a, 1);
    squares(Columns.Carried, out, a, 1, 0, 0);
  } else field.square(out, a);
}

/**
 * difference = a^2 - b^2 (one unit) and sum = a^2 + b^2 (at most two units). `scratch` must hold one pair. Not
 * available in the non-SIMD variant.
 */
// @ts-ignore: decorator
@inline
export function spreadSquares(difference: usize, sum: usize, a: usize, b: usize, scratch: usize): void {
  if (FUSED) {
    count(a, a, 1);
    count(b, b, 1);
    squares(Columns.Kept, scratch, a, 1, 0, 0);
    squares(Columns.Spread, difference, b, 1, sum, scratch);
  } else {
    field.square(scratch, a);
    field.square(sum, b);
    field.subtract(difference, scratch, sum);
    for (let k: i32 = 0; k < 5; k++) setLimbs(sum, k, plus(limbs(scratch, k), limbs(sum, k)));
  }
}
