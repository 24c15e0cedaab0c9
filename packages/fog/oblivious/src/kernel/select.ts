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

/** Swaps `a` and `b` if the mask is set. The length must be a multiple of 16. */
// @ts-ignore: decorator
@inline
export function exchange(a: usize, b: usize, length: u32, mask: i32): void {
  const m = i32x4.splat(mask);
  let i: u32 = 0;
  for (; i + 32 <= length; i += 32) {
    exchangeVector(a + i, b + i, m, 0);
    exchangeVector(a + i, b + i, m, 16);
  }
  if (i < length) exchangeVector(a + i, b + i, m, 0);
}

// @ts-ignore: decorator
@inline
function exchangeVector(a: usize, b: usize, mask: v128, offset: usize): void {
  const x = v128.load(a + offset);
  const y = v128.load(b + offset);
  const difference = v128.and(v128.xor(x, y), mask);
  v128.store(a + offset, v128.xor(x, difference));
  v128.store(b + offset, v128.xor(y, difference));
}

/**
 * Swaps `a` with `c` and `b` with `d`, and then `a` with `b` and `c` with `d`, each if its mask is set. It reads and writes each
 * byte once. The length must be a multiple of 16.
 */
// @ts-ignore: decorator
@inline
export function exchangeFour(
  a: usize,
  b: usize,
  c: usize,
  d: usize,
  length: u32,
  maskAC: i32,
  maskBD: i32,
  maskAB: i32,
  maskCD: i32,
): void {
  const ac = i32x4.splat(maskAC);
  const bd = i32x4.splat(maskBD);
  const ab = i32x4.splat(maskAB);
  const cd = i32x4.splat(maskCD);
  for (let i: u32 = 0; i < length; i += 16) {
    let w = v128.load(a + i);
    let x = v128.load(b + i);
    let y = v128.load(c + i);
    let z = v128.load(d + i);
    let difference = v128.and(v128.xor(w, y), ac);
    w = v128.xor(w, difference);
    y = v128.xor(y, difference);
    difference = v128.and(v128.xor(x, z), bd);
    x = v128.xor(x, difference);
    z = v128.xor(z, difference);
    difference = v128.and(v128.xor(w, x), ab);
    v128.store(a + i, v128.xor(w, difference));
    v128.store(b + i, v128.xor(x, difference));
    difference = v128.and(v128.xor(y, z), cd);
    v128.store(c + i, v128.xor(y, difference));
    v128.store(d + i, v128.xor(z, difference));
  }
}

/** Returns a mask that is set if a byte string is all zeros. */
export function isZero(a: usize, length: u32): i32 {
  let bits: u64 = 0;
  for (let i: u32 = 0; i < length; i += 8) bits |= load<u64>(a + i);
  return equal(u32(bits | (bits >>> 32)), 0);
}
