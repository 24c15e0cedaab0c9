/**
 * Constant-time arithmetic on unsigned little-endian integers. Only the lengths of the operands decide a branch or an
 * index, and every intermediate value is a small integer, which the engine does not allocate. Bigint arithmetic has
 * neither property.
 *
 * A mask is -1 for true and 0 for false. The operands of a function must have equal lengths.
 */

/** Returns a mask for whether `value` is zero. */
export function zeroMask(value: Uint8Array): number {
  let bits = 0;
  for (let i = 0; i < value.length; i++) bits |= value[i]!;
  return (bits - 1) >> 31;
}

/** Returns a mask for whether `a` is less than `b`. */
export function lessMask(a: Uint8Array, b: Uint8Array): number {
  let borrow = 0;
  for (let i = 0; i < a.length; i++) borrow = (a[i]! - b[i]! + borrow) >> 8;
  return borrow;
}

/** Adds `addend` to `target` if the mask is set. The sum must fit in `target`. */
export function addIf(mask: number, target: Uint8Array, addend: Uint8Array): void {
  let sum = 0;
  for (let i = 0; i < target.length; i++) {
    sum = target[i]! + (addend[i]! & mask) + (sum >> 8);
    target[i] = sum;
  }
}

/** Subtracts `subtrahend` from `target` if the mask is set. The difference must not be negative. */
export function subtractIf(mask: number, target: Uint8Array, subtrahend: Uint8Array): void {
  let difference = 0;
  for (let i = 0; i < target.length; i++) {
    difference = target[i]! - (subtrahend[i]! & mask) + (difference >> 8);
    target[i] = difference;
  }
}

/** Swaps the contents of `a` and `b` if the mask is set. */
export function swapIf(mask: number, a: Uint8Array, b: Uint8Array): void {
  for (let i = 0; i < a.length; i++) {
    const difference = (a[i]! ^ b[i]!) & mask;
    a[i]! ^= difference;
    b[i]! ^= difference;
  }
}
