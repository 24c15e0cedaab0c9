// Two points at a time, one in each lane: the coordinates X, Y, Z, T of both are four pairs. A doubling takes 4 squares
// and 3 products for both points (T only where an addition follows), against 2 and 2 for one point in point.ts.
//
// For one scalar and many points. The formulas are those of point.ts.

import { IDENTITY, IDENTITY_CACHED, TWO_D } from "./constants";
import { radix16 } from "./digits";
import { carryAndStore, limbs, minus, multiply, PAIR, PLAIN, plus, setLimbs, toColumns } from "./field";
import * as inlined from "./field-inline";
import { fromLanes, toLanes } from "./lanes";
import { multiplySecret } from "./multiply";
import { DIGITS, POINT_PAIRS, POINTS } from "./scratch";

/** Bytes of two points, extended (X, Y, Z, T) or cached (Y - X, Y + X, 2dT, 2Z). */
export const TWO_POINTS: usize = 4 * PAIR;

// Where coordinates are.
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

// In both formulas no product is of what the one before it made, so that none waits.

/** p = 2 p; T only if it will be needed. */
export function doubleTwo(p: usize, withT: bool): void {
  inlined.spreadSquares(G, H, p + Y, p, A);
  twice(S, p, 0);
  twice(S, p, 1);
  twice(S, p, 2);
  twice(S, p, 3);
  twice(S, p, 4);
  inlined.square(C, p + Z);
  // 2XY by a product: with a square of X + Y there would be two more sums to carry.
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

/** p = p + q, or with a `sign` of 1, p - q. q is cached, or two entries. */
function addTwo(p: usize, q: usize, areEntries: bool, sign: usize, withT: bool): void {
  differenceAndSum(p, 0);
  differenceAndSum(p, 1);
  differenceAndSum(p, 2);
  differenceAndSum(p, 3);
  differenceAndSum(p, 4);
  if (areEntries) toColumns(S, p + Z);
  else inlined.multiplyToColumns(S, p + Z, q + 3 * PAIR);
  // Of the negative of a point, Y - X and Y + X change places; and as T changes its sign, F and G do.
  const cross = sign * PAIR;
  inlined.multiplyToColumns(B, F, q + PAIR - cross);
  inlined.spread(E, H, B, E, q + cross);
  inlined.spread(F + cross, G - cross, S, p + T, q + 2 * PAIR);
  if (withT) inlined.multiply(p + T, H, E);
  inlined.multiply(p + Y, H, G);
  inlined.multiply(p, F, E);
  inlined.multiply(p + Z, F, G);
}

/** p = p + q, q cached, without T: to be doubled next; or with, to be added to. */
// @ts-ignore: decorator
@inline
export function addCachedTwo(p: usize, q: usize, withT: bool): void {
  addTwo(p, q, false, 0, withT);
}

/** The same with two entries in lanes. */
// @ts-ignore: decorator
@inline
export function addEntriesTwo(p: usize, entries: usize, withT: bool): void {
  addTwo(p, entries, true, 0, withT);
}

/** The same with an odd digit's multiple out of a table of cached odd multiples. Variable time. */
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

/** out = cached points a and b of point.ts, one in each lane. */
export function cachedToLanes(out: usize, a: usize, b: usize): void {
  toLanes(out, out + PAIR, out + 3 * PAIR, out + 2 * PAIR, a, b);
}

/** Negates a cached point in the lanes of a mask: Y - X and Y + X change places, 2dT its sign. */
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

const TABLE: usize = POINTS; // 8 times two points, cached
const SELECTED: usize = POINTS + 8 * TWO_POINTS;
const SUM: usize = POINTS + 9 * TWO_POINTS;
const IDENTITY_TWO: usize = POINTS + 10 * TWO_POINTS;

/** out = digit times both points of the table, -8 to 8: reads all of it, the same steps whatever the digit. */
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

/** Cached multiples 1 to `size` of the two points p, one after another; p becomes its last multiple. */
export function cachedMultiplesTwo(table: usize, p: usize, size: i32): void {
  cacheTwo(table, p);
  for (let j: i32 = 1; j < size; j++) {
    addCachedTwo(p, table, true);
    cacheTwo(table + <usize>j * TWO_POINTS, p);
  }
}

/** outA = scalar a, outB = scalar b, the same steps and addresses whatever the scalar. */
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
