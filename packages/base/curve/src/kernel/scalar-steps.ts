// Runs a sequence of scalar operations in one call.

import { multiplyAdd, SCALAR } from "./scalar";

// @ts-ignore: decorator
@inline
function at(scalars: usize, step: usize, operand: usize): usize {
  return scalars + <usize>load<u16>(step + 2 * operand) * SCALAR;
}

/**
 * Appends n scalars to the existing `count`. Each is a b + c for three earlier scalars, whose two-byte indices are in
 * `steps`. Runs in constant time.
 */
export function scalarsSteps(scalars: usize, count: i32, steps: usize, n: i32): void {
  let out = scalars + <usize>count * SCALAR;
  for (let i: i32 = 0; i < n; i++) {
    multiplyAdd(out, at(scalars, steps, 0), at(scalars, steps, 1), at(scalars, steps, 2));
    out += SCALAR;
    steps += 6;
  }
}
