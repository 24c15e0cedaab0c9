// Arithmetic modulo p = 2^255 - 19 on two independent elements ("lanes" A and B) at a time.
//
// One of three backends is selected at compile time: vectors of doubles with fused multiply-add (field-fused.ts), vectors of
// integers (field-integer.ts) or plain doubles (field-plain.ts). Each measures limb sizes in "units". Sums and differences
// need not be carried before a multiplication if they stay within the bounds that every backend allows:
//
//   multiplication: 3 units by 1 (the integer backend also allows 5 by 3); square: 1 unit (the integer backend allows 2).
//
// In the SIMD backends, a pair of elements occupies five vectors, and this file also exports operations on individual vectors.
// The plain backend has separate versions of the code that uses them (point-plain.ts).

import * as fused from "./field-fused";
import * as integer from "./field-integer";
import * as plain from "./field-plain";

/** Whether this kernel multiplies with fused multiply-add. */
export const FUSED: bool = ASC_FEATURE_RELAXED_SIMD;

/** Whether this kernel is built without SIMD. */
export const PLAIN: bool = !ASC_FEATURE_SIMD;

/** The size of a pair of field elements in bytes. */
export const PAIR: usize = PLAIN ? 192 : 80;

/** Returns vector k of a pair. */
// @ts-ignore: decorator
@inline
export function limbs(pair: usize, k: i32): v128 {
  return v128.load(pair + ((<usize>k) << 4));
}

// @ts-ignore: decorator
@inline
export function setLimbs(pair: usize, k: i32, v: v128): void {
  v128.store(pair + ((<usize>k) << 4), v);
}

/** The number of field multiplications so far (two per pair). Only the counting kernel updates it. */
export let counted: f64 = 0;

/** The largest limb product |a b| so far, in units. Only the counting kernel's double-based backends update it. */
export let largest: f64 = 0;

// @ts-ignore: decorator
@inline
export function count(a: usize, b: usize, pairs: i32): void {
  if (isDefined(COUNTING)) {
    counted += <f64>(2 * pairs);
    if (PLAIN) largest = max(largest, plain.largestLimb(a) * plain.largestLimb(b));
    else if (ASC_FEATURE_RELAXED_SIMD) largest = max(largest, fused.largestLimb(a) * fused.largestLimb(b));
  }
}

/** out = a b in both lanes. */
// @ts-ignore: decorator
@inline
export function multiply(out: usize, a: usize, b: usize): void {
  count(a, b, 1);
  if (PLAIN) plain.multiply(out, a, b);
  else if (ASC_FEATURE_RELAXED_SIMD) fused.multiply(out, a, b);
  else integer.multiply(out, a, b);
}

/**
 * out = a b in both lanes, in column form. The carry is skipped on backends where that is faster, so the result may be
 * passed only to `spread` or `fromColumns`.
 */
// @ts-ignore: decorator
@inline
export function multiplyToColumns(out: usize, a: usize, b: usize): void {
  if (PLAIN || !ASC_FEATURE_RELAXED_SIMD) multiply(out, a, b);
  else {
    count(a, b, 1);
    fused.multiplyToColumns(out, a, b);
  }
}

/**
 * difference = c - a b and sum = c + a b, where c comes from `multiplyToColumns`. Both results are one unit. In the
 * integer backend they are three and two units, which any multiplication there accepts.
 */
export function spread(difference: usize, sum: usize, c: usize, a: usize, b: usize): void {
  if (FUSED) {
    count(a, b, 1);
    fused.spread(difference, sum, c, a, b);
    return;
  }
  multiply(sum, a, b);
  if (PLAIN) {
    subtract(difference, c, sum);
    add(sum, c, sum);
  } else {
    for (let k: i32 = 0; k < 5; k++) {
      setLimbs(difference, k, minus(limbs(c, k), limbs(sum, k), k));
      setLimbs(sum, k, plus(limbs(c, k), limbs(sum, k)));
    }
  }
}

/** Converts a one-unit element to the column form that `multiplyToColumns` produces. */
// @ts-ignore: decorator
@inline
export function toColumns(out: usize, a: usize): void {
  if (FUSED) fused.toColumns(out, a);
  else copy(out, a);
}

/** Converts a result of `multiplyToColumns` to a normal element. */
// @ts-ignore: decorator
@inline
export function fromColumns(out: usize, a: usize): void {
  if (PLAIN || !ASC_FEATURE_RELAXED_SIMD) copy(out, a);
  else fused.fromColumns(out, a);
}

/** out = a^2 in both lanes. */
// @ts-ignore: decorator
@inline
export function square(out: usize, a: usize): void {
  count(a, a, 1);
  if (PLAIN) plain.squareTimes(out, a, 1);
  else if (ASC_FEATURE_RELAXED_SIMD) fused.squareTimes(out, a, 1);
  else integer.square(out, a);
}

/** Writes one lane (0 or 1) as 32 canonical little-endian bytes. */
// @ts-ignore: decorator
@inline
export function laneToBytes(out: usize, pair: usize, lane: i32): void {
  if (PLAIN) plain.laneToBytes(out, pair, lane);
  else if (ASC_FEATURE_RELAXED_SIMD) fused.laneToBytes(out, pair, lane);
  else integer.laneToBytes(out, pair, lane);
}

/** Loads one lane from 32 bytes, ignoring the highest bit. Values from p to 2^255-1 are accepted unreduced. */
// @ts-ignore: decorator
@inline
export function laneFromBytes(pair: usize, lane: i32, bytes: usize): void {
  if (PLAIN) plain.laneFromBytes(pair, lane, bytes);
  else if (ASC_FEATURE_RELAXED_SIMD) fused.laneFromBytes(pair, lane, bytes);
  else integer.laneFromBytes(pair, lane, bytes);
}

/** Swaps (A, B) to (B, A). */
// @ts-ignore: decorator
@inline
export function swapLanes(v: v128): v128 {
  if (ASC_FEATURE_RELAXED_SIMD) return fused.swapLanes(v);
  else return integer.swapLanes(v);
}

/** Returns lane A of `a` and lane B of `b`. */
// @ts-ignore: decorator
@inline
export function blendLanes(a: v128, b: v128): v128 {
  if (ASC_FEATURE_RELAXED_SIMD) return fused.blendLanes(a, b);
  else return integer.blendLanes(a, b);
}

/** Adds two vectors without carrying. */
// @ts-ignore: decorator
@inline
export function plus(a: v128, b: v128): v128 {
  if (ASC_FEATURE_RELAXED_SIMD) return fused.plus(a, b);
  else return integer.plus(a, b);
}

/** Returns a - b for vector k, without carrying. b must be at most one unit. */
// @ts-ignore: decorator
@inline
export function minus(a: v128, b: v128, k: i32): v128 {
  if (ASC_FEATURE_RELAXED_SIMD) return fused.minus(a, b, k);
  else return integer.minus(a, b, k);
}

/** Returns a - b for vector k. b may be uncarried, and the result must be carried. */
// @ts-ignore: decorator
@inline
export function minusMany(a: v128, b: v128, k: i32): v128 {
  if (ASC_FEATURE_RELAXED_SIMD) return fused.minusMany(a, b, k);
  else return integer.minusMany(a, b, k);
}

/** Negates lane A of vector k and leaves lane B unchanged. v must be at most one unit. */
// @ts-ignore: decorator
@inline
export function negateA(v: v128, k: i32): v128 {
  if (ASC_FEATURE_RELAXED_SIMD) return fused.negateA(v, k);
  else return integer.negateA(v, k);
}

/** Keeps lane A and zeroes lane B. */
// @ts-ignore: decorator
@inline
export function onlyA(v: v128): v128 {
  if (ASC_FEATURE_RELAXED_SIMD) return fused.onlyA(v);
  else return integer.onlyA(v);
}

/** Returns a mask of all ones in each lane whose bit is set in `lanes` (1: A, 2: B). */
// @ts-ignore: decorator
@inline
export function laneMask(lanes: i32): v128 {
  if (ASC_FEATURE_RELAXED_SIMD) return fused.laneMask(lanes);
  else return integer.laneMask(lanes);
}

/** Carries five vectors to one unit and stores the pair. */
// @ts-ignore: decorator
@inline
export function carryAndStore(out: usize, v0: v128, v1: v128, v2: v128, v3: v128, v4: v128): void {
  if (ASC_FEATURE_RELAXED_SIMD) fused.carryAndStore(out, v0, v1, v2, v3, v4);
  else integer.carryAndStore(out, v0, v1, v2, v3, v4);
}

/** Initializes the constants. Must be called first. */
// @ts-ignore: decorator
@inline
export function prepare(): void {
  if (ASC_FEATURE_RELAXED_SIMD) fused.prepare();
}

/** Carries a pair of up to eight units down to one unit. */
export function carry(out: usize, a: usize): void {
  if (PLAIN) plain.carry(out, a);
  else carryAndStore(out, limbs(a, 0), limbs(a, 1), limbs(a, 2), limbs(a, 3), limbs(a, 4));
}

/** out = (-a^2 in lane A, a^2 in lane B), at the cost of one square. Available only in the integer backend. */
// @ts-ignore: decorator
@inline
export function squareNegateA(out: usize, a: usize): void {
  count(a, a, 1);
  if (!ASC_FEATURE_RELAXED_SIMD) integer.squareNegateA(out, a);
}

/** out = a + b, carried. */
export function add(out: usize, a: usize, b: usize): void {
  if (PLAIN) plain.add(out, a, b);
  else carryAndStore(
    out,
    plus(limbs(a, 0), limbs(b, 0)),
    plus(limbs(a, 1), limbs(b, 1)),
    plus(limbs(a, 2), limbs(b, 2)),
    plus(limbs(a, 3), limbs(b, 3)),
    plus(limbs(a, 4), limbs(b, 4)),
  );
}

/** out = a - b, carried. */
export function subtract(out: usize, a: usize, b: usize): void {
  if (PLAIN) plain.subtract(out, a, b);
  else carryAndStore(
    out,
    minusMany(limbs(a, 0), limbs(b, 0), 0),
    minusMany(limbs(a, 1), limbs(b, 1), 1),
    minusMany(limbs(a, 2), limbs(b, 2), 2),
    minusMany(limbs(a, 3), limbs(b, 3), 3),
    minusMany(limbs(a, 4), limbs(b, 4), 4),
  );
}

/** out = -a, carried. */
export function negate(out: usize, a: usize): void {
  if (PLAIN) {
    plain.negate(out, a);
    return;
  }
  const zero = i32x4.splat(0);
  carryAndStore(
    out,
    minusMany(zero, limbs(a, 0), 0),
    minusMany(zero, limbs(a, 1), 1),
    minusMany(zero, limbs(a, 2), 2),
    minusMany(zero, limbs(a, 3), 3),
    minusMany(zero, limbs(a, 4), 4),
  );
}

// @ts-ignore: decorator
@inline
export function copy(out: usize, a: usize): void {
  if (PLAIN) memory.copy(out, a, PAIR);
  else for (let k: i32 = 0; k < 5; k++) setLimbs(out, k, limbs(a, k));
}

/** out = a with its lanes swapped. */
export function swap(out: usize, a: usize): void {
  if (PLAIN) plain.swap(out, a);
  else for (let k: i32 = 0; k < 5; k++) setLimbs(out, k, swapLanes(limbs(a, k)));
}

/** out = b in the selected lanes and a in the others, without branching. */
export function select(out: usize, a: usize, b: usize, lanes: i32): void {
  if (PLAIN) {
    plain.select(out, a, b, lanes);
    return;
  }
  const mask = laneMask(lanes);
  for (let k: i32 = 0; k < 5; k++) setLimbs(out, k, v128.bitselect(limbs(b, k), limbs(a, k), mask));
}

/** out = -a in the selected lanes and a in the others. */
export function negateWhere(out: usize, a: usize, lanes: i32, scratch: usize): void {
  negate(scratch, a);
  select(out, a, scratch, lanes);
}

/** out = a^(2^n), n at least 1. */
export function squareTimes(out: usize, a: usize, n: i32): void {
  count(a, a, n);
  if (PLAIN) plain.squareTimes(out, a, n);
  else if (ASC_FEATURE_RELAXED_SIMD) fused.squareTimes(out, a, n);
  else {
    integer.square(out, a);
    for (let i: i32 = 1; i < n; i++) integer.square(out, out);
  }
}

/**
 * t0 = a^(2^250 - 1), t1 = a^11 (the common part of the inversion and the square root).
 * `scratch` holds four pairs: t0..t3.
 */
function powerChain(scratch: usize, a: usize): void {
  const t0 = scratch;
  const t1 = scratch + PAIR;
  const t2 = scratch + 2 * PAIR;
  const t3 = scratch + 3 * PAIR;
  square(t0, a); // 2
  squareTimes(t2, t0, 2); // 8
  multiply(t2, t2, a); // 9
  multiply(t1, t0, t2); // 11
  square(t0, t1); // 22
  multiply(t0, t0, t2); // 2^5 - 1
  squareTimes(t2, t0, 5);
  multiply(t0, t2, t0); // 2^10 - 1
  squareTimes(t2, t0, 10);
  multiply(t2, t2, t0); // 2^20 - 1
  squareTimes(t3, t2, 20);
  multiply(t2, t3, t2); // 2^40 - 1
  squareTimes(t2, t2, 10);
  multiply(t0, t2, t0); // 2^50 - 1
  squareTimes(t2, t0, 50);
  multiply(t2, t2, t0); // 2^100 - 1
  squareTimes(t3, t2, 100);
  multiply(t2, t3, t2); // 2^200 - 1
  squareTimes(t2, t2, 50);
  multiply(t0, t2, t0); // 2^250 - 1
}

/** out = 1/a, computed as a^(p - 2), so 0 maps to 0. `scratch` must hold four pairs. `out` may alias `a`. */
export function invert(out: usize, a: usize, scratch: usize): void {
  powerChain(scratch, a);
  squareTimes(scratch, scratch, 5);
  multiply(out, scratch, scratch + PAIR); // 2^255 - 32 + 11
}

/** out = a^((p - 5) / 8) = a^(2^252 - 3). `scratch` must hold four pairs and must not overlap `out`. */
export function powerP58(out: usize, a: usize, scratch: usize): void {
  powerChain(scratch, a);
  squareTimes(scratch, scratch, 2);
  multiply(out, scratch, a);
}
