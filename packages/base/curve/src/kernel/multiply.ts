// Scalar multiplication of a single point.

import { BASE } from "./constants";
import { nonAdjacent, radix16 } from "./digits";
import {
  addCached,
  cachedMultiples,
  cachedOddMultiples,
  copyPoint,
  double,
  POINT,
  selectCached,
  setIdentity,
  subtractCached,
} from "./point";
import { DIGITS, POINTS } from "./scratch";

const TABLE: usize = POINTS;
const SELECTED: usize = POINTS + 8 * POINT;
const SUM: usize = POINTS + 9 * POINT;
const SPARE: usize = POINTS + 10 * POINT;

// @ts-ignore: decorator
@inline
function digit(digits: usize, i: i32): i32 {
  return <i32>load<i8>(digits + <usize>i);
}

/** out = scalar p. Control flow and memory accesses do not depend on the scalar. */
export function multiplySecret(out: usize, scalar: usize, p: usize): void {
  radix16(DIGITS, scalar);
  cachedMultiples(TABLE, p, 8, SUM);
  setIdentity(SUM);
  for (let i: i32 = 63; i >= 0; i--) {
    double(SUM, SUM);
    double(SUM, SUM);
    double(SUM, SUM);
    double(SUM, SUM);
    selectCached(SELECTED, TABLE, digit(DIGITS, i));
    addCached(SUM, SUM, SELECTED);
  }
  copyPoint(out, SUM);
}

/** The size in bytes of a table for `multiplyFixedSecret`. */
export const FIXED_TABLE: usize = 64 * 8 * POINT;

/** Fills a table with the cached points j 16^i p, j from 1 to 8, i from 0 to 63. */
export function makeFixedTable(table: usize, p: usize): void {
  copyPoint(SPARE, p);
  for (let i: i32 = 0; i < 64; i++) {
    cachedMultiples(table, SPARE, 8, SUM);
    double(SPARE, SUM); // twice 8 times
    table += 8 * POINT;
  }
}

/** out = scalar p, where p is the table's point. Control flow and memory accesses do not depend on the scalar. */
export function multiplyFixedSecret(out: usize, scalar: usize, table: usize): void {
  radix16(DIGITS, scalar);
  setIdentity(SUM);
  for (let i: i32 = 0; i < 64; i++) {
    selectCached(SELECTED, table, digit(DIGITS, i));
    addCached(SUM, SUM, SELECTED);
    table += 8 * POINT;
  }
  copyPoint(out, SUM);
}

/** out = scalar p, where p is the table's point. Runs in variable time. */
export function multiplyFixedPublic(out: usize, scalar: usize, table: usize): void {
  radix16(DIGITS, scalar);
  setIdentity(SUM);
  for (let i: i32 = 0; i < 64; i++) {
    const d = digit(DIGITS, i);
    if (d > 0) addCached(SUM, SUM, table + <usize>(d - 1) * POINT);
    else if (d < 0) subtractCached(SUM, SUM, table + <usize>(-d - 1) * POINT);
    table += 8 * POINT;
  }
  copyPoint(out, SUM);
}

/** p += d times a point, looked up in its table of cached odd multiples. */
// @ts-ignore: decorator
@inline
export function addOddMultiple(p: usize, table: usize, d: i32): void {
  if (d > 0) addCached(p, p, table + <usize>(d >> 1) * POINT);
  else if (d < 0) subtractCached(p, p, table + <usize>(-d >> 1) * POINT);
}

/** out = scalar p. Variable time. */
export function multiplyPublic(out: usize, scalar: usize, p: usize): void {
  memory.fill(DIGITS, 0, 256);
  nonAdjacent(DIGITS, scalar, 5, 1);
  cachedOddMultiples(TABLE, p, 8, SUM);
  setIdentity(SUM);
  let i: i32 = 255;
  while (i >= 0 && digit(DIGITS, i) == 0) i--;
  for (; i >= 0; i--) {
    double(SUM, SUM);
    addOddMultiple(SUM, TABLE, digit(DIGITS, i));
  }
  copyPoint(out, SUM);
}

/** The width of the non-adjacent form for the base point in public sums. */
const BASE_WIDTH: i32 = 8;

/** Cached odd multiples 1 to 127 of the base point, for variable-time use. */
const BASE_MULTIPLES: usize = memory.data(64 * POINT, 16);

/** The base point's table for `multiplyFixedSecret`. */
const BASE_FIXED: usize = memory.data(FIXED_TABLE, 16);

let baseMultiplesMade: bool = false;
let baseFixedMade: bool = false;

function baseMultiples(): usize {
  if (!baseMultiplesMade) {
    cachedOddMultiples(BASE_MULTIPLES, BASE, 1 << (BASE_WIDTH - 2), SPARE);
    baseMultiplesMade = true;
  }
  return BASE_MULTIPLES;
}

/** Returns the base point's table, building it on first use. */
export function baseFixed(): usize {
  if (!baseFixedMade) {
    makeFixedTable(BASE_FIXED, BASE);
    baseFixedMade = true;
  }
  return BASE_FIXED;
}

/**
 * out = a p + b q, in variable time. `odd` holds the cached odd multiples of q for a non-adjacent form of the given
 * width.
 */
export function multiplyWithTable(out: usize, a: usize, p: usize, b: usize, odd: usize, width: i32): void {
  memory.fill(DIGITS, 0, 512);
  nonAdjacent(DIGITS, a, 5, 1);
  nonAdjacent(DIGITS + 256, b, width, 1);
  cachedOddMultiples(TABLE, p, 8, SUM);
  setIdentity(SUM);
  let i: i32 = 255;
  while (i >= 0 && (digit(DIGITS, i) | digit(DIGITS + 256, i)) == 0) i--;
  for (; i >= 0; i--) {
    double(SUM, SUM);
    addOddMultiple(SUM, TABLE, digit(DIGITS, i));
    addOddMultiple(SUM, odd, digit(DIGITS + 256, i));
  }
  copyPoint(out, SUM);
}

/** out = a p + b B, where B is the base point. Runs in variable time. */
export function doubleMultiplyBasePublic(out: usize, a: usize, p: usize, b: usize): void {
  multiplyWithTable(out, a, p, b, baseMultiples(), BASE_WIDTH);
}
