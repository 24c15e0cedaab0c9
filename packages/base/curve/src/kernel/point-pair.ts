// Processes two points at a time, one per lane, so their coordinates X, Y, Z and T form four pairs. Doubling both
// points takes 4 squarings and 3 multiplications (T is computed only if an addition follows), compared with 2 and 2 for
// a single point in point.ts.
//
// This is used to multiply many points by one scalar. The formulas are the same as in point.ts.

import { IDENTITY, IDENTITY_CACHED, TWO_D } from "./constants";
import { radix16 } from "./digits";
import { carryAndStore, limbs, minus, multiply, PAIR, PLAIN, plus, setLimbs, toColumns } from "./field";
import * as inlined from "./field-inline";
import { fromLanes, toLanes } from "./lanes";
import { multiplySecret } from "./multiply";
import { DIGITS, POINT_PAIRS, POINTS } from "./scratch";

/** The size in bytes of two points, either extended (X, Y, Z, T) or cached (Y - X, Y + X, 2dT, 2Z). */
export const TWO_POINTS: usize = 4 * PAIR;

// Coordinate offsets.
const Y: usize = PAIR;
const Z: usize = 2 * PAIR;
const T: usize = 3 * PAIR;

// Working pairs.
const A: usize = POINT_PAIRS;
const B: usize = POINT_PAIRS + PAIR;
const C: usize = POINT_PAIRS + 2 * PAIR;
const S: usize = POINT_PAIRS + 3 * PAIR;
const E: usize = POINT_PAIRS + 4 * PAIR;
const F: usize = POINT_PAIRS + 5 * PAIR;
const G: usize = POINT_PAIRS + 6 * PAIR;
const H: usize = POINT_PAIRS + 7 * PAIR;

// @ts-ignore: decorator
@inline
function carrySum(out: usize, a: usize, b: usize): void {
  carryAndStore(
    out,
    plus(limbs(a, 0), limbs(b, 0)),
    plus(limbs(a, 1), limbs(b, 1)),
    plus(limbs(a, 2), limbs(b, 2)),
    plus(limbs(a, 3), limbs(b, 3)),
    plus(limbs(a, 4), limbs(b, 4)),
  );
}

// @ts-ignore: decorator
@inline
function carryDifference(out: usize, a: usize, b: usize): void {
  carryAndStore(
    out,
    minus(limbs(a, 0), limbs(b, 0), 0),
    minus(limbs(a, 1), limbs(b, 1), 1),
    minus(limbs(a, 2), limbs(b, 2), 2),
    minus(limbs(a, 3), limbs(b, 3), 3),
    minus(limbs(a, 4), limbs(b, 4), 4),
  );
}

// @ts-ignore: decorator
@inline
function twice(out: usize, a: usize, k: i32): void {
  setLimbs(out, k, plus(limbs(a, k), limbs(a, k)));
}

/** F = 2C - G. */
// @ts-ignore: decorator
@inline
function doubleF(k: i32): void {
  const c = limbs(C, k);
  setLimbs(F, k, minus(plus(c, c), limbs(G, k), k));
}

// In both formulas, no multiplication depends on the previous one, which avoids pipeline stalls.

/** p = 2 p. Computes T only if `withT` is set. */
export function doubleTwo(p: usize, withT: bool): void {
  inlined.spreadSquares(G, H, p + Y, p, A);
  twice(S, p, 0);
  twice(S, p, 1);
  twice(S, p, 2);
  twice(S, p, 3);
  twice(S, p, 4);
  inlined.square(C, p + Z);
  // Compute 2XY by multiplication. Squaring X + Y would leave two more sums to carry.
  inlined.multiply(E, S, p + Y);
  doubleF(0);
  doubleF(1);
  doubleF(2);
  doubleF(3);
  doubleF(4);
  inlined.multiply(p + Y, H, G);
  inlined.multiply(p, F, E);
  if (withT) inlined.multiply(p + T, H, E);
  inlined.multiply(p + Z, F, G);
}

/** E = Y - X, F = Y + X. */
// @ts-ignore: decorator
@inline
function differenceAndSum(p: usize, k: i32): void {
  const x = limbs(p, k);
  const y = limbs(p + Y, k);
  setLimbs(E, k, minus(y, x, k));
  setLimbs(F, k, plus(y, x));
}

/** p = p + q, or p - q if `sign` is 1. q is either in cached form or a pair of entries. */
function addTwo(p: usize, q: usize, areEntries: bool, sign: usize, withT: bool): void {
  differenceAndSum(p, 0);
  differenceAndSum(p, 1);
  differenceAndSum(p, 2);
  differenceAndSum(p, 3);
  differenceAndSum(p, 4);
  if (areEntries) toColumns(S, p + Z);
  else inlined.multiplyToColumns(S, p + Z, q + 3 * PAIR);
  // Negating q swaps Y - X with Y + X. It also negates T, which swaps F with G.
  const cross = sign * PAIR;
  inlined.multiplyToColumns(B, F, q + PAIR - cross);
  inlined.spread(E, H, B, E, q + cross);
  inlined.spread(F + cross, G - cross, S, p + T, q + 2 * PAIR);
  if (withT) inlined.multiply(p + T, H, E);
  inlined.multiply(p + Y, H, G);
  inlined.multiply(p, F, E);
  inlined.multiply(p + Z, F, G);
}

/** p = p + q, with q cached. Set `withT` if an addition follows; a doubling does not need T. */
// @ts-ignore: decorator
@inline
export function addCachedTwo(p: usize, q: usize, withT: bool): void {
  addTwo(p, q, false, 0, withT);
}

/** Works like `addCachedTwo`, but adds two entries, one per lane. */
// @ts-ignore: decorator
@inline
export function addEntriesTwo(p: usize, entries: usize, withT: bool): void {
  addTwo(p, entries, true, 0, withT);
}

/**
 * Works like `addCachedTwo`, but adds an odd digit's multiple from a table of cached odd multiples. Runs in variable
 * time.
 */
// @ts-ignore: decorator
@inline
export function addOddMultipleTwo(p: usize, table: usize, digit: i32, withT: bool): void {
  addTwo(p, table + <usize>(abs(digit) >> 1) * TWO_POINTS, false, <u32>digit >> 31, withT);
}

/** out = p, cached. */
export function cacheTwo(out: usize, p: usize): void {
  carryDifference(out, p + Y, p);
  carrySum(out + PAIR, p + Y, p);
  carrySum(out + 3 * PAIR, p + Z, p + Z);
  multiply(out + 2 * PAIR, p + T, TWO_D);
}

/** Converts the cached points a and b from the layout of point.ts to one point per lane. */
export function cachedToLanes(out: usize, a: usize, b: usize): void {
  toLanes(out, out + PAIR, out + 3 * PAIR, out + 2 * PAIR, a, b);
}

/** Negates a cached point in the lanes selected by the mask, by swapping Y - X with Y + X and negating 2dT. */
// @ts-ignore: decorator
@inline
function negateCachedTwo(q: usize, negative: v128): void {
  const zero = i32x4.splat(0);
  for (let k: i32 = 0; k < 5; k++) {
    const difference = limbs(q, k);
    const sum = limbs(q + PAIR, k);
    const t = limbs(q + 2 * PAIR, k);
    setLimbs(q, k, v128.bitselect(sum, difference, negative));
    setLimbs(q + PAIR, k, v128.bitselect(difference, sum, negative));
    setLimbs(q + 2 * PAIR, k, v128.bitselect(minus(zero, t, k), t, negative));
  }
}

const TABLE: usize = POINTS; // 8 cached multiples of two points
const SELECTED: usize = POINTS + 8 * TWO_POINTS;
const SUM: usize = POINTS + 9 * TWO_POINTS;
const IDENTITY_TWO: usize = POINTS + 10 * TWO_POINTS;

/** out = digit times both of the table's points, for a digit from -8 to 8. Reads the whole table, in constant time. */
function selectTwo(out: usize, digit: i32): void {
  const sign = digit >> 31;
  const magnitude = (digit ^ sign) - sign;
  for (let at: usize = 0; at < TWO_POINTS; at += PAIR) {
    let v0 = limbs(IDENTITY_TWO + at, 0);
    let v1 = limbs(IDENTITY_TWO + at, 1);
    let v2 = limbs(IDENTITY_TWO + at, 2);
    let v3 = limbs(IDENTITY_TWO + at, 3);
    let v4 = limbs(IDENTITY_TWO + at, 4);
    let entry = TABLE + at;
    for (let j: i32 = 1; j <= 8; j++) {
      const mask = i32x4.splat(((j ^ magnitude) - 1) >> 31);
      v0 = v128.bitselect(limbs(entry, 0), v0, mask);
      v1 = v128.bitselect(limbs(entry, 1), v1, mask);
      v2 = v128.bitselect(limbs(entry, 2), v2, mask);
      v3 = v128.bitselect(limbs(entry, 3), v3, mask);
      v4 = v128.bitselect(limbs(entry, 4), v4, mask);
      entry += TWO_POINTS;
    }
    setLimbs(out + at, 0, v0);
    setLimbs(out + at, 1, v1);
    setLimbs(out + at, 2, v2);
    setLimbs(out + at, 3, v3);
    setLimbs(out + at, 4, v4);
  }
  negateCachedTwo(out, i32x4.splat(sign));
}

/**
 * Fills the table with the cached multiples 1 to `size` of the two points in p. Overwrites p with the last multiple.
 */
export function cachedMultiplesTwo(table: usize, p: usize, size: i32): void {
  cacheTwo(table, p);
  for (let j: i32 = 1; j < size; j++) {
    addCachedTwo(p, table, true);
    cacheTwo(table + <usize>j * TWO_POINTS, p);
  }
}

/** outA = scalar a and outB = scalar b. Control flow and memory accesses do not depend on the scalar. */
export function multiplyTwoSecret(outA: usize, outB: usize, scalar: usize, a: usize, b: usize): void {
  if (PLAIN) {
    multiplySecret(outA, scalar, a);
    multiplySecret(outB, scalar, b);
    return;
  }
  radix16(DIGITS, scalar);
  toLanes(SUM, SUM + Y, SUM + Z, SUM + T, a, b);
  cachedToLanes(IDENTITY_TWO, IDENTITY_CACHED, IDENTITY_CACHED);
  cachedMultiplesTwo(TABLE, SUM, 8);
  toLanes(SUM, SUM + Y, SUM + Z, SUM + T, IDENTITY, IDENTITY);
  for (let i: i32 = 63; i >= 0; i--) {
    doubleTwo(SUM, false);
    doubleTwo(SUM, false);
    doubleTwo(SUM, false);
    doubleTwo(SUM, true);
    selectTwo(SELECTED, <i32>load<i8>(DIGITS + <usize>i));
    if (i > 0) addCachedTwo(SUM, SELECTED, false);
    else addCachedTwo(SUM, SELECTED, true);
  }
  fromLanes(outA, outB, SUM, SUM + Y, SUM + Z, SUM + T);
}
