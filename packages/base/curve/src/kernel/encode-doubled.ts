// Encodes the doubles of many points with one shared inversion, instead of one square root per point. To encode a
// product, multiply by half the scalar and encode the double.
//
// With e = 2XY, f = Z^2 + dT^2, g = Y^2 + X^2 and h = Z^2 - dT^2, the double of a point is (eh : fg : ...). Encoding it
// in this form (RFC 9496 section 4.3.2) requires only 1/(egfh). Runs in constant time.

import { D, INVSQRT_A_MINUS_D, ONE, SQRT_M1 } from "./constants";
import {
  add,
  copy,
  invert,
  laneToBytes,
  multiply,
  negate,
  PAIR,
  select,
  square,
  subtract,
} from "./field";
import { toLanes } from "./lanes";
import { POINT } from "./point";
import { absolute, negativeLanes, zeroLanes } from "./ristretto";
import { CODEC_PAIRS, POWER_PAIRS } from "./scratch";

/** The working memory per pair of points, in bytes. */
export const DOUBLED_WORK: usize = 7 * PAIR;

// Pairs 0 to 4 belong to ristretto.ts.
const X: usize = CODEC_PAIRS + 5 * PAIR;
const Y: usize = CODEC_PAIRS + 6 * PAIR;
const Z: usize = CODEC_PAIRS + 7 * PAIR;
const T: usize = CODEC_PAIRS + 8 * PAIR;
const RUNNING: usize = CODEC_PAIRS + 9 * PAIR;
const INVERSE: usize = CODEC_PAIRS + 10 * PAIR;
const Z_INVERSE: usize = CODEC_PAIRS + 11 * PAIR;
const T_INVERSE: usize = CODEC_PAIRS + 12 * PAIR;
const MAGIC: usize = CODEC_PAIRS + 13 * PAIR;
const U: usize = CODEC_PAIRS + 14 * PAIR;
const V: usize = CODEC_PAIRS + 15 * PAIR;

/** Encodes 2 p as 32 bytes for each of n points. `work` must hold DOUBLED_WORK bytes per pair of points, rounded up. */
export function encodeDoubled(bytes: usize, points: usize, n: i32, work: usize): void {
  const pairs = (n + 1) >> 1;
  copy(RUNNING, ONE);
  for (let i: i32 = 0; i < pairs; i++) {
    const a = points + <usize>i * 2 * POINT;
    const b = 2 * i + 1 < n ? a + POINT : a;
    const e = work + <usize>i * DOUBLED_WORK;
    const f = e + PAIR;
    const g = e + 2 * PAIR;
    const h = e + 3 * PAIR;
    const eg = e + 4 * PAIR;
    const fh = e + 5 * PAIR;
    const before = e + 6 * PAIR;
    toLanes(X, Y, Z, T, a, b);
    multiply(e, X, Y);
    add(e, e, e);
    square(Z, Z);
    square(T, T);
    multiply(T, T, D);
    add(f, Z, T);
    subtract(h, Z, T);
    square(X, X);
    square(Y, Y);
    add(g, Y, X);
    multiply(eg, e, g);
    multiply(fh, f, h);
    copy(before, RUNNING);
    multiply(U, eg, fh);
    select(U, U, ONE, zeroLanes(U));
    multiply(RUNNING, RUNNING, U);
  }
  invert(RUNNING, RUNNING, POWER_PAIRS);
  for (let i: i32 = pairs - 1; i >= 0; i--) {
    const e = work + <usize>i * DOUBLED_WORK;
    const f = e + PAIR;
    const g = e + 2 * PAIR;
    const h = e + 3 * PAIR;
    const eg = e + 4 * PAIR;
    const fh = e + 5 * PAIR;
    const before = e + 6 * PAIR;
    multiply(INVERSE, RUNNING, before);
    multiply(U, eg, fh);
    // If the double is the identity, there is nothing to invert. Using zero as the inverse makes the encoding zero.
    const zero = zeroLanes(U);
    select(U, U, ONE, zero);
    multiply(RUNNING, RUNNING, U);
    subtract(V, ONE, ONE);
    select(INVERSE, INVERSE, V, zero);
    multiply(Z_INVERSE, eg, INVERSE);
    multiply(T_INVERSE, fh, INVERSE);
    // Rotate by a point of order four if x y would be negative.
    multiply(U, eg, Z_INVERSE);
    const rotate = negativeLanes(U);
    negate(V, e);
    multiply(U, f, SQRT_M1);
    select(e, e, g, rotate);
    select(g, g, V, rotate);
    select(h, h, U, rotate);
    select(MAGIC, INVSQRT_A_MINUS_D, SQRT_M1, rotate);
    multiply(U, h, e);
    multiply(U, U, Z_INVERSE);
    const flip = negativeLanes(U);
    negate(V, g);
    select(g, g, V, flip);
    subtract(U, h, g);
    multiply(V, g, T_INVERSE);
    multiply(V, V, MAGIC);
    multiply(U, U, V);
    absolute(U, U);
    const at = bytes + ((<usize>i) << 6);
    laneToBytes(at, U, 0);
    if (2 * i + 1 < n) laneToBytes(at + 32, U, 1);
  }
}
