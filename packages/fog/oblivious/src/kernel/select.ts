// Constant-time selection. A mask is -1 (all ones) for true and 0 for false. Unselected data is still read and written,
// so neither timing nor addresses reveal the mask. Lengths are multiples of 8.

/** Returns a mask that is set if a == b. */
// @ts-ignore: decorator
@inline
export function equal(a: u32, b: u32): i32 {
  const x = a ^ b;
  return i32((x | (0 - x)) >>> 31) - 1;
}

/** Returns a mask that is set if a < b. Both numbers must be below 2^31. */
// @ts-ignore: decorator
@inline
export function less(a: i32, b: i32): i32 {
  return (a - b) >> 31;
}

/** Returns `a` if the mask is set, or `b` otherwise. */
// @ts-ignore: decorator
@inline
export function either(mask: i32, a: u32, b: u32): u32 {
  return b ^ ((a ^ b) & u32(mask));
}

/**
 * ORs `from` into `to` if the mask is set. This acts as a copy if `to` starts at zero and only one source is selected.
 */
export function gather(to: usize, from: usize, length: u32, mask: i32): void {
  const m = i32x4.splat(mask);
  let i: u32 = 0;
  for (; i + 32 <= length; i += 32) {
    const a = v128.and(v128.load(from + i), m);
    const b = v128.and(v128.load(from + i, 16), m);
    v128.store(to + i, v128.or(v128.load(to + i), a));
    v128.store(to + i, v128.or(v128.load(to + i, 16), b), 16);
  }
  for (; i < length; i += 8) store<u64>(to + i, load<u64>(to + i) | (load<u64>(from + i) & u64(i64(mask))));
}

/** Overwrites `to` with `from` if the mask is set. */
export function replace(to: usize, from: usize, length: u32, mask: i32): void {
  const m = i32x4.splat(mask);
  let i: u32 = 0;
  for (; i + 16 <= length; i += 16) {
    v128.store(to + i, v128.bitselect(v128.load(from + i), v128.load(to + i), m));
  }
  for (; i < length; i += 8) {
    const old = load<u64>(to + i);
    store<u64>(to + i, old ^ ((old ^ load<u64>(from + i)) & u64(i64(mask))));
  }
}

/** Swaps `a` and `b` if the mask is set. */
export function exchange(a: usize, b: usize, length: u32, mask: i32): void {
  const m = i32x4.splat(mask);
  let i: u32 = 0;
  for (; i + 32 <= length; i += 32) {
    const a0 = v128.load(a + i);
    const a1 = v128.load(a + i, 16);
    const b0 = v128.load(b + i);
    const b1 = v128.load(b + i, 16);
    const d0 = v128.and(v128.xor(a0, b0), m);
    const d1 = v128.and(v128.xor(a1, b1), m);
    v128.store(a + i, v128.xor(a0, d0));
    v128.store(a + i, v128.xor(a1, d1), 16);
    v128.store(b + i, v128.xor(b0, d0));
    v128.store(b + i, v128.xor(b1, d1), 16);
  }
  for (; i < length; i += 8) {
    const x = load<u64>(a + i);
    const y = load<u64>(b + i);
    const d = (x ^ y) & u64(i64(mask));
    store<u64>(a + i, x ^ d);
    store<u64>(b + i, y ^ d);
  }
}

/** Returns a mask that is set if two byte strings are equal. */
export function sameBytes(a: usize, b: usize, length: u32): i32 {
  let differences: u64 = 0;
  for (let i: u32 = 0; i < length; i += 8) differences |= load<u64>(a + i) ^ load<u64>(b + i);
  return equal(u32(differences | (differences >>> 32)), 0);
}

/** Returns a mask that is set if a byte string is all zeros. */
export function isZero(a: usize, length: u32): i32 {
  let bits: u64 = 0;
  for (let i: u32 = 0; i < length; i += 8) bits |= load<u64>(a + i);
  return equal(u32(bits | (bits >>> 32)), 0);
}
