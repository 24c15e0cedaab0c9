// The faster SIMD backend for field.ts, using fused multiply-add on doubles (WebAssembly relaxed SIMD).
//
// An element has five 51-bit limbs. Each is a double that holds an integer from -2^50 to 2^50, plus up to 2^16; this
// bound is "one unit". Vector k of a pair holds (A[k], B[k]). Sums and differences are exact without carrying, up to
// eight units.
//
// A product of two limbs has up to 102 bits. h = a b + C1 rounds it to a multiple of 2^51, which is the unit in the
// last place between 2^103 and 2^104. Then a b + (C1 + C2 - h) is the exact remainder plus C2 = 1.5 2^52. The bit
// patterns of both results, read as integers, are linear in their values, so they are summed as integers and the
// constants are subtracted at the end. This requires |a b| < 2^102, which allows products of three units (3 x 1 or 1.7
// x 1.7) but not 2 x 2.

const C1: u64 = 0x4668000000000000; // bits of 1.5 2^103
const C1_PLUS_C2: u64 = 0x4668000000000003;
const C2: u64 = 0x4338000000000000; // bits of 1.5 2^52

/** Returns a b + C1, whose bits encode the multiple of 2^51 nearest to a b. */
// @ts-ignore: decorator
@inline
function high(a: v128, b: v128, c1: v128): v128 {
  return f64x2.relaxed_madd(a, b, c1);
}

/** Returns C2 + a b minus the multiple that `high` returned. */
// @ts-ignore: decorator
@inline
function low(a: v128, b: v128, h: v128, c12: v128): v128 {
  return f64x2.relaxed_madd(a, b, f64x2.sub(c12, h));
}

// @ts-ignore: decorator
@inline
function plus64(a: v128, b: v128): v128 {
  return i64x2.add(a, b);
}

/** Returns v, forcing it to be computed here instead of at its first use (see scripts/kernel/in-order.ts). */
// @ts-ignore: decorator
@external("compiler", "inOrder")
declare function inOrder(v: v128): v128;

/** Computes a + b immediately, because deferring the sums would leave too many products to fit in registers. */
// @ts-ignore: decorator
@inline
function sum(a: v128, b: v128): v128 {
  return inOrder(i64x2.add(a, b));
}

/**
 * Returns the offset for column k, which has three parts:
 * - A correction that cancels the constants in the terms of column k, plus 19 times the constants in column k + 5
 * (which is folded into column k).
 * - Limb k of 2^9 p, which makes the column positive for any sum below 2^59.
 * - 2^50, which `balanced` later subtracts to center the limbs on 0.
 */
function columnOffset(k: i32, lows: u64, highs: u64, lowsAbove: u64, highsAbove: u64): u64 {
  const p: u64 = k == 0 ? 0x7ffffffffffed : 0x7ffffffffffff;
  return (p << 9) + (1 << 50) - (lows + 19 * lowsAbove) * C2 - (highs + 19 * highsAbove) * C1;
}

// Constants are stored in memory for both lanes. Otherwise engines rebuild them at every use.
const CONSTANTS: usize = memory.data(16 * 11, 16);
const PRODUCT_OFFSETS: usize = memory.data(16 * 5, 16);
const SQUARE_OFFSETS: usize = memory.data(16 * 5, 16);
/** The offsets for products that are added to or subtracted from other columns, which are already positive enough. */
const BARE_OFFSETS: usize = memory.data(16 * 5, 16);
const BARE_SQUARE_OFFSETS: usize = memory.data(16 * 5, 16);
/** The offsets that convert an element's limbs, each plus C2, to columns. */
const LIMB_OFFSETS: usize = memory.data(16 * 5, 16);

// @ts-ignore: decorator
@inline
function constant(k: i32): v128 {
  return v128.load(CONSTANTS + ((<usize>k) << 4));
}

// @ts-ignore: decorator
@inline
function offset(offsets: usize, k: i32): v128 {
  return v128.load(offsets + ((<usize>k) << 4));
}

function setBoth(address: usize, value: u64): void {
  store<u64>(address, value);
  store<u64>(address, value, 8);
}

/** Initializes the constants. Must be called first. */
export function prepare(): void {
  setBoth(CONSTANTS, C1);
  setBoth(CONSTANTS + 16, C1_PLUS_C2);
  setBoth(CONSTANTS + 32, 0x7ffffffffffff); // mask of 51 bits
  setBoth(CONSTANTS + 48, 0x4330000000000000); // 2^52
  setBoth(CONSTANTS + 64, reinterpret<u64>(<f64>5629499534213120)); // 2^52 + 2^50
  store<u64>(CONSTANTS + 80, 1 << 63); // the sign in lane A
  store<u64>(CONSTANTS + 96, -1); // lane A
  setBoth(CONSTANTS + 112, reinterpret<u64>(<f64>4.440892098500626e-16)); // 2^-51
  setBoth(CONSTANTS + 128, reinterpret<u64>(<f64>8.43769498715119e-15)); // 19 times that
  setBoth(CONSTANTS + 144, 19);
  setBoth(CONSTANTS + 160, C2);
  // Count the low-half terms in columns 0 to 8. The high halves of column k go to column k + 1.
  for (let k: i32 = 0; k < 5; k++) {
    const at = 16 * <usize>k;
    const ofNothing = columnOffset(k, 0, 0, 0, 0);
    const ofProduct = columnOffset(k, k + 1, k, 4 - k, 5 - k);
    // In a square, each product of two different limbs is a single term.
    const ofSquare = columnOffset(k, (k + 2) >> 1, (k + 1) >> 1, (5 - k) >> 1, (6 - k) >> 1);
    setBoth(PRODUCT_OFFSETS + at, ofProduct);
    setBoth(BARE_OFFSETS + at, ofProduct - ofNothing);
    setBoth(SQUARE_OFFSETS + at, ofSquare);
    setBoth(BARE_SQUARE_OFFSETS + at, ofSquare - ofNothing);
    setBoth(LIMB_OFFSETS + at, ofNothing - C2);
  }
}

// @ts-ignore: decorator
@inline
function times19(v: v128): v128 {
  return i64x2.add(v, i64x2.add(i64x2.shl(v, 1), i64x2.shl(v, 4)));
}

/** Converts an integer below 2^52 to a double, by ORing it into the bits of 2^52, and subtracts 2^50. */
// @ts-ignore: decorator
@inline
function balanced(v: v128, exponent: v128, bias: v128): v128 {
  return f64x2.sub(v128.or(v, exponent), bias);
}

/** Returns the largest limb of a pair, in units. Used by the counting kernel. */
export function largestLimb(a: usize): f64 {
  let largest: f64 = 0;
  for (let i: usize = 0; i < 80; i += 8) largest = max(largest, abs(load<f64>(a + i)));
  return largest / <f64>((<i64>1) << 50);
}

/** Carries and stores five columns. */
// @ts-ignore: decorator
@inline
function carryColumns(out: usize, z0: v128, z1: v128, z2: v128, z3: v128, z4: v128): void {
  const mask = constant(2);
  const exponent = constant(3);
  const bias = constant(4);
  // The carries are below 2^11, so they fit a 32-bit multiplication, and one round leaves limbs below 2^51 + 2^16.
  const carry4 = i32x4.mul(i64x2.shr_u(z4, 51), constant(9));
  v128.store(out, balanced(plus64(v128.and(z0, mask), carry4), exponent, bias), 0);
  v128.store(out, balanced(plus64(v128.and(z1, mask), i64x2.shr_u(z0, 51)), exponent, bias), 16);
  v128.store(out, balanced(plus64(v128.and(z2, mask), i64x2.shr_u(z1, 51)), exponent, bias), 32);
  v128.store(out, balanced(plus64(v128.and(z3, mask), i64x2.shr_u(z2, 51)), exponent, bias), 48);
  v128.store(out, balanced(plus64(v128.and(z4, mask), i64x2.shr_u(z3, 51)), exponent, bias), 64);
}

/** Selects how the five columns of a product are stored. */
export enum Columns {
  /** Carry the columns. */
  Carried,
  /** Store the columns uncarried, for a later sum. */
  Kept,
  /** Compute the difference from and the sum with other columns, and carry both. */
  Spread,
}

/** Stores five columns as specified by `columns`. */
// @ts-ignore: decorator
@inline
function finish(
  columns: Columns,
  out: usize,
  second: usize,
  others: usize,
  z0: v128,
  z1: v128,
  z2: v128,
  z3: v128,
  z4: v128,
): void {
  if (columns == Columns.Kept) {
    v128.store(out, z0, 0);
    v128.store(out, z1, 16);
    v128.store(out, z2, 32);
    v128.store(out, z3, 48);
    v128.store(out, z4, 64);
  } else if (columns == Columns.Spread) {
    const o0 = v128.load(others, 0);
    const o1 = v128.load(others, 16);
    const o2 = v128.load(others, 32);
    const o3 = v128.load(others, 48);
    const o4 = v128.load(others, 64);
    carryColumns(
      out,
      i64x2.sub(o0, z0),
      i64x2.sub(o1, z1),
      i64x2.sub(o2, z2),
      i64x2.sub(o3, z3),
      i64x2.sub(o4, z4),
    );
    carryColumns(second, plus64(o0, z0), plus64(o1, z1), plus64(o2, z2), plus64(o3, z3), plus64(o4, z4));
  } else carryColumns(out, z0, z1, z2, z3, z4);
}

/** out = a b. With `Spread`, out = others - a b and second = others + a b. */
// @ts-ignore: decorator
@inline
export function product(columns: Columns, out: usize, a: usize, b: usize, second: usize, others: usize): void {
  const offsets = columns == Columns.Spread ? BARE_OFFSETS : PRODUCT_OFFSETS;
  const b0 = v128.load(b, 0);
  const b1 = v128.load(b, 16);
  const b2 = v128.load(b, 32);
  const b3 = v128.load(b, 48);
  const b4 = v128.load(b, 64);
  const c1 = constant(0);
  const c12 = constant(1);
  let p: v128;
  // Work row by row, so that only one limb of a is in a register at a time.
  const a0 = v128.load(a, 0);
  p = high(a0, b0, c1);
  let z0 = inOrder(low(a0, b0, p, c12));
  let z1 = p;
  p = high(a0, b1, c1);
  z1 = sum(z1, low(a0, b1, p, c12));
  let z2 = p;
  p = high(a0, b2, c1);
  z2 = sum(z2, low(a0, b2, p, c12));
  let z3 = p;
  p = high(a0, b3, c1);
  z3 = sum(z3, low(a0, b3, p, c12));
  let z4 = p;
  p = high(a0, b4, c1);
  z4 = sum(z4, low(a0, b4, p, c12));
  let z5 = p;
  const a1 = v128.load(a, 16);
  p = high(a1, b0, c1);
  z1 = sum(z1, low(a1, b0, p, c12));
  z2 = sum(z2, p);
  p = high(a1, b1, c1);
  z2 = sum(z2, low(a1, b1, p, c12));
  z3 = sum(z3, p);
  p = high(a1, b2, c1);
  z3 = sum(z3, low(a1, b2, p, c12));
  z4 = sum(z4, p);
  p = high(a1, b3, c1);
  z4 = sum(z4, low(a1, b3, p, c12));
  z5 = sum(z5, p);
  p = high(a1, b4, c1);
  z5 = sum(z5, low(a1, b4, p, c12));
  let z6 = p;
  const a2 = v128.load(a, 32);
  p = high(a2, b0, c1);
  z2 = sum(z2, low(a2, b0, p, c12));
  z3 = sum(z3, p);
  p = high(a2, b1, c1);
  z3 = sum(z3, low(a2, b1, p, c12));
  z4 = sum(z4, p);
  p = high(a2, b2, c1);
  z4 = sum(z4, low(a2, b2, p, c12));
  z5 = sum(z5, p);
  p = high(a2, b3, c1);
  z5 = sum(z5, low(a2, b3, p, c12));
  z6 = sum(z6, p);
  p = high(a2, b4, c1);
  z6 = sum(z6, low(a2, b4, p, c12));
  let z7 = p;
  const a3 = v128.load(a, 48);
  p = high(a3, b0, c1);
  z3 = sum(z3, low(a3, b0, p, c12));
  z4 = sum(z4, p);
  p = high(a3, b1, c1);
  z4 = sum(z4, low(a3, b1, p, c12));
  z5 = sum(z5, p);
  p = high(a3, b2, c1);
  z5 = sum(z5, low(a3, b2, p, c12));
  z6 = sum(z6, p);
  p = high(a3, b3, c1);
  z6 = sum(z6, low(a3, b3, p, c12));
  z7 = sum(z7, p);
  p = high(a3, b4, c1);
  z7 = sum(z7, low(a3, b4, p, c12));
  let z8 = p;
  const a4 = v128.load(a, 64);
  p = high(a4, b0, c1);
  z4 = sum(z4, low(a4, b0, p, c12));
  z5 = sum(z5, p);
  p = high(a4, b1, c1);
  z5 = sum(z5, low(a4, b1, p, c12));
  z6 = sum(z6, p);
  p = high(a4, b2, c1);
  z6 = sum(z6, low(a4, b2, p, c12));
  z7 = sum(z7, p);
  p = high(a4, b3, c1);
  z7 = sum(z7, low(a4, b3, p, c12));
  z8 = sum(z8, p);
  p = high(a4, b4, c1);
  z8 = sum(z8, low(a4, b4, p, c12));
  let z9 = p;
  // Fold the upper columns, using 2^255 = 19 (mod p).
  z0 = sum(z0, plus64(offset(offsets, 0), times19(z5)));
  z1 = sum(z1, plus64(offset(offsets, 1), times19(z6)));
  z2 = sum(z2, plus64(offset(offsets, 2), times19(z7)));
  z3 = sum(z3, plus64(offset(offsets, 3), times19(z8)));
  z4 = sum(z4, plus64(offset(offsets, 4), times19(z9)));
  finish(columns, out, second, others, z0, z1, z2, z3, z4);
}

/** out = a b. */
export function multiply(out: usize, a: usize, b: usize): void {
  product(Columns.Carried, out, a, b, 0, 0);
}

/** out = a b in column form, which only `spread` and `fromColumns` accept. */
export function multiplyToColumns(out: usize, a: usize, b: usize): void {
  product(Columns.Kept, out, a, b, 0, 0);
}

/** difference = c - a b and sum = c + a b, with c in column form. The results need no further carrying. */
export function spread(difference: usize, sum: usize, c: usize, a: usize, b: usize): void {
  product(Columns.Spread, difference, a, b, sum, c);
}

// @ts-ignore: decorator
@inline
function columnOfLimb(out: usize, a: usize, k: i32): void {
  const at = (<usize>k) << 4;
  v128.store(out + at, plus64(f64x2.add(v128.load(a + at), constant(10)), offset(LIMB_OFFSETS, k)));
}

/** Converts a one-unit element to column form. */
// @ts-ignore: decorator
@inline
export function toColumns(out: usize, a: usize): void {
  columnOfLimb(out, a, 0);
  columnOfLimb(out, a, 1);
  columnOfLimb(out, a, 2);
  columnOfLimb(out, a, 3);
  columnOfLimb(out, a, 4);
}

/** Converts from column form to a carried element. */
export function fromColumns(out: usize, a: usize): void {
  carryColumns(out, v128.load(a, 0), v128.load(a, 16), v128.load(a, 32), v128.load(a, 48), v128.load(a, 64));
}

/**
 * out = a^(2^n), for a of one unit and n >= 1. Intermediate squares stay in registers. If `columns` is not `Carried`,
 * computes a single square and stores it as `product` does.
 */
// @ts-ignore: decorator
@inline
export function squares(columns: Columns, out: usize, a: usize, n: i32, second: usize, others: usize): void {
  const offsets = columns == Columns.Spread ? BARE_SQUARE_OFFSETS : SQUARE_OFFSETS;
  let a0 = v128.load(a, 0);
  let a1 = v128.load(a, 16);
  let a2 = v128.load(a, 32);
  let a3 = v128.load(a, 48);
  let a4 = v128.load(a, 64);
  const c1 = constant(0);
  const c12 = constant(1);
  do {
    // Products of two different limbs count twice.
    const d0 = f64x2.add(a0, a0);
    const d1 = f64x2.add(a1, a1);
    const d2 = f64x2.add(a2, a2);
    const d3 = f64x2.add(a3, a3);
    let p: v128;
    // Column 0.
    p = high(a0, a0, c1);
    let z0 = inOrder(low(a0, a0, p, c12));
    let z1 = p;
    // Column 1.
    p = high(d0, a1, c1);
    z1 = sum(z1, low(d0, a1, p, c12));
    let z2 = p;
    // Column 2.
    p = high(d0, a2, c1);
    z2 = sum(z2, low(d0, a2, p, c12));
    let z3 = p;
    p = high(a1, a1, c1);
    z2 = sum(z2, low(a1, a1, p, c12));
    z3 = sum(z3, p);
    // Column 3.
    p = high(d0, a3, c1);
    z3 = sum(z3, low(d0, a3, p, c12));
    let z4 = p;
    p = high(d1, a2, c1);
    z3 = sum(z3, low(d1, a2, p, c12));
    z4 = sum(z4, p);
    // Column 4.
    p = high(d0, a4, c1);
    z4 = sum(z4, low(d0, a4, p, c12));
    let z5 = p;
    p = high(d1, a3, c1);
    z4 = sum(z4, low(d1, a3, p, c12));
    z5 = sum(z5, p);
    p = high(a2, a2, c1);
    z4 = sum(z4, low(a2, a2, p, c12));
    z5 = sum(z5, p);
    // Column 5.
    p = high(d1, a4, c1);
    z5 = sum(z5, low(d1, a4, p, c12));
    let z6 = p;
    p = high(d2, a3, c1);
    z5 = sum(z5, low(d2, a3, p, c12));
    z6 = sum(z6, p);
    // Column 6.
    p = high(d2, a4, c1);
    z6 = sum(z6, low(d2, a4, p, c12));
    let z7 = p;
    p = high(a3, a3, c1);
    z6 = sum(z6, low(a3, a3, p, c12));
    z7 = sum(z7, p);
    // Column 7.
    p = high(d3, a4, c1);
    z7 = sum(z7, low(d3, a4, p, c12));
    let z8 = p;
    // Column 8.
    p = high(a4, a4, c1);
    z8 = sum(z8, low(a4, a4, p, c12));
    let z9 = p;
    // Fold the upper columns, using 2^255 = 19 (mod p).
    z0 = sum(z0, plus64(offset(offsets, 0), times19(z5)));
    z1 = sum(z1, plus64(offset(offsets, 1), times19(z6)));
    z2 = sum(z2, plus64(offset(offsets, 2), times19(z7)));
    z3 = sum(z3, plus64(offset(offsets, 3), times19(z8)));
    z4 = sum(z4, plus64(offset(offsets, 4), times19(z9)));
    if (columns != Columns.Carried) {
      finish(columns, out, second, others, z0, z1, z2, z3, z4);
      return;
    }
    const mask = constant(2);
    const exponent = constant(3);
    const bias = constant(4);
    // The carries are below 2^11, so they fit a 32-bit multiplication, and one round leaves limbs below 2^51 + 2^16.
    const carry4 = i32x4.mul(i64x2.shr_u(z4, 51), constant(9));
    a0 = balanced(plus64(v128.and(z0, mask), carry4), exponent, bias);
    a1 = balanced(plus64(v128.and(z1, mask), i64x2.shr_u(z0, 51)), exponent, bias);
    a2 = balanced(plus64(v128.and(z2, mask), i64x2.shr_u(z1, 51)), exponent, bias);
    a3 = balanced(plus64(v128.and(z3, mask), i64x2.shr_u(z2, 51)), exponent, bias);
    a4 = balanced(plus64(v128.and(z4, mask), i64x2.shr_u(z3, 51)), exponent, bias);
  } while (--n > 0);
  v128.store(out, a0, 0);
  v128.store(out, a1, 16);
  v128.store(out, a2, 32);
  v128.store(out, a3, 48);
  v128.store(out, a4, 64);
}

/** out = a^(2^n), for a of one unit and n >= 1. */
export function squareTimes(out: usize, a: usize, n: i32): void {
  squares(Columns.Carried, out, a, n, 0, 0);
}

/** Returns a limb's carry, which is the nearest multiple of 2^51. */
// @ts-ignore: decorator
@inline
function carryOf(v: v128, c1: v128): v128 {
  return f64x2.sub(f64x2.add(v, c1), c1);
}

// @ts-ignore: decorator
@inline
function carriedOn(v: v128, own: v128, previous: v128, factor: v128): v128 {
  // Multiplying by a power of two (times 19) is exact, so the result is the same whether or not it is fused.
  return f64x2.relaxed_madd(previous, factor, f64x2.sub(v, own));
}

/** Carries limbs of up to eight units down to one unit and stores the pair. */
// @ts-ignore: decorator
@inline
export function carryAndStore(out: usize, v0: v128, v1: v128, v2: v128, v3: v128, v4: v128): void {
  const magic = constant(0);
  const c0 = carryOf(v0, magic);
  const c1 = carryOf(v1, magic);
  const c2 = carryOf(v2, magic);
  const c3 = carryOf(v3, magic);
  const c4 = carryOf(v4, magic);
  const down = constant(7);
  v128.store(out, carriedOn(v0, c0, c4, constant(8)), 0);
  v128.store(out, carriedOn(v1, c1, c0, down), 16);
  v128.store(out, carriedOn(v2, c2, c1, down), 32);
  v128.store(out, carriedOn(v3, c3, c2, down), 48);
  v128.store(out, carriedOn(v4, c4, c3, down), 64);
}

// @ts-ignore: decorator
@inline
function limb(pair: usize, lane: i32, i: i32): u64 {
  // Add 2^6 p to make the limb positive. Its magnitude is below 2^53.
  const p: i64 = i == 0 ? 0x7ffffffffffed : 0x7ffffffffffff;
  return <u64>(<i64>load<f64>(pair + ((<usize>i) << 4) + ((<usize>lane) << 3)) + (p << 6));
}

/** Writes one lane as 32 canonical little-endian bytes. */
export function laneToBytes(out: usize, pair: usize, lane: i32): void {
  const M: u64 = 0x7ffffffffffff;
  let h0 = limb(pair, lane, 0);
  let h1 = limb(pair, lane, 1);
  let h2 = limb(pair, lane, 2);
  let h3 = limb(pair, lane, 3);
  let h4 = limb(pair, lane, 4);
  // Two rounds of carries bring the value below 2^255.
  for (let round: i32 = 0; round < 2; round++) {
    h1 += h0 >> 51;
    h0 &= M;
    h2 += h1 >> 51;
    h1 &= M;
    h3 += h2 >> 51;
    h2 &= M;
    h4 += h3 >> 51;
    h3 &= M;
    h0 += (h4 >> 51) * 19;
    h4 &= M;
  }
  // q = 1 if the value is p or more: then value + 19 reaches 2^255.
  let q = (h0 + 19) >> 51;
  q = (h1 + q) >> 51;
  q = (h2 + q) >> 51;
  q = (h3 + q) >> 51;
  q = (h4 + q) >> 51;
  h0 += q * 19;
  h1 += h0 >> 51;
  h0 &= M;
  h2 += h1 >> 51;
  h1 &= M;
  h3 += h2 >> 51;
  h2 &= M;
  h4 += h3 >> 51;
  h3 &= M;
  h4 &= M;
  store<u64>(out, h0 | (h1 << 51), 0);
  store<u64>(out, (h1 >> 13) | (h2 << 38), 8);
  store<u64>(out, (h2 >> 26) | (h3 << 25), 16);
  store<u64>(out, (h3 >> 39) | (h4 << 12), 24);
}

// @ts-ignore: decorator
@inline
function setLimb(pair: usize, lane: i32, i: i32, value: u64): void {
  store<f64>(pair + ((<usize>i) << 4) + ((<usize>lane) << 3), <f64>(<i64>value));
}

/** Loads one lane from 32 bytes, ignoring the highest bit. Values from p to 2^255-1 are accepted unreduced. */
export function laneFromBytes(pair: usize, lane: i32, bytes: usize): void {
  const M: u64 = 0x7ffffffffffff;
  const b0 = load<u64>(bytes, 0);
  const b1 = load<u64>(bytes, 8);
  const b2 = load<u64>(bytes, 16);
  const b3 = load<u64>(bytes, 24);
  let h0 = b0 & M;
  let h1 = ((b0 >> 51) | (b1 << 13)) & M;
  let h2 = ((b1 >> 38) | (b2 << 26)) & M;
  let h3 = ((b2 >> 25) | (b3 << 39)) & M;
  let h4 = (b3 >> 12) & M;
  // Center the limbs on 0: if a limb is 2^50 or more, subtract 2^51 and carry one.
  let c = (h0 + (1 << 50)) >> 51;
  h0 -= c << 51;
  h1 += c;
  c = (h1 + (1 << 50)) >> 51;
  h1 -= c << 51;
  h2 += c;
  c = (h2 + (1 << 50)) >> 51;
  h2 -= c << 51;
  h3 += c;
  c = (h3 + (1 << 50)) >> 51;
  h3 -= c << 51;
  h4 += c;
  c = (h4 + (1 << 50)) >> 51;
  h4 -= c << 51;
  h0 += c * 19;
  setLimb(pair, lane, 0, h0);
  setLimb(pair, lane, 1, h1);
  setLimb(pair, lane, 2, h2);
  setLimb(pair, lane, 3, h3);
  setLimb(pair, lane, 4, h4);
}

// Operations on the individual vectors of a pair, used by point.ts.

/** Swaps (A, B) to (B, A). */
// @ts-ignore: decorator
@inline
export function swapLanes(v: v128): v128 {
  return v128.shuffle<i64>(v, v, 1, 0);
}

/** Returns lane A of `a` and lane B of `b`. */
// @ts-ignore: decorator
@inline
export function blendLanes(a: v128, b: v128): v128 {
  return v128.shuffle<i64>(a, b, 0, 3);
}

// @ts-ignore: decorator
@inline
export function plus(a: v128, b: v128): v128 {
  return f64x2.add(a, b);
}

// @ts-ignore: decorator
@inline
export function minus(a: v128, b: v128, _k: i32): v128 {
  return f64x2.sub(a, b);
}

// @ts-ignore: decorator
@inline
export function minusMany(a: v128, b: v128, _k: i32): v128 {
  return f64x2.sub(a, b);
}

/** Negates lane A and leaves lane B unchanged. */
// @ts-ignore: decorator
@inline
export function negateA(v: v128, _k: i32): v128 {
  return v128.xor(v, constant(5));
}

/** Keeps lane A and zeroes lane B. */
// @ts-ignore: decorator
@inline
export function onlyA(v: v128): v128 {
  return v128.and(v, constant(6));
}

/** Returns a mask of all ones in each lane whose bit is set in `lanes` (1: A, 2: B). */
// @ts-ignore: decorator
@inline
export function laneMask(lanes: i32): v128 {
  return i64x2.replace_lane(i64x2.splat(-(<i64>(lanes & 1))), 1, -(<i64>((lanes >> 1) & 1)));
}
