// The products of field.ts, written out where they are used, in the form with fused multiply-add. There a call is an eighth of
// a product's time; written out, each takes 1.6 KB of the module. For the few point formulas that most time is spent in.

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

/** difference = a^2 - b^2, of one unit, and sum = a^2 + b^2, of two at most. `scratch`: a pair. Not in the form without vectors. */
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
