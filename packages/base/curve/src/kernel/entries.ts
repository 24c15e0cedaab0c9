// Table entries for points that are added many times. An entry holds (y - x) / 2, (y + x) / 2 and dxy in affine
// coordinates, stored as a single lane. Building one takes an inversion, but adding it takes one multiplication fewer
// than a cached point.

import { D, IDENTITY, ONE } from "./constants";
import {
  add,
  copy,
  FUSED,
  invert,
  laneMask,
  limbs,
  minus,
  multiply,
  PAIR,
  PLAIN,
  setLimbs,
  subtract,
} from "./field";
import * as plain from "./field-plain";
import { toLanes } from "./lanes";
import { POINT } from "./point";
import { POINT_PAIRS, POINTS, POWER_PAIRS } from "./scratch";

/** The size of a single-lane element in bytes. */
export const ELEMENT: usize = PAIR / 2;

/** The size of an entry in bytes. */
export const ENTRY: usize = 3 * ELEMENT;

const C: usize = POINT_PAIRS;
const E: usize = POINT_PAIRS + PAIR;
const F: usize = POINT_PAIRS + 2 * PAIR;

/** Builds vectors 2i and 2i + 1 of consecutive pairs from the eight-byte words 2i and 2i + 1 of each lane. */
// @ts-ignore: decorator
@inline
export function joinWords(out: usize, a: usize, b: usize, i: i32): void {
  const wordsA = limbs(a, i);
  const wordsB = limbs(b, i);
  if (FUSED) {
    setLimbs(out, 2 * i, v128.shuffle<i64>(wordsA, wordsB, 0, 2));
    setLimbs(out, 2 * i + 1, v128.shuffle<i64>(wordsA, wordsB, 1, 3));
  } else {
    setLimbs(out, 2 * i, v128.shuffle<i32>(wordsA, wordsB, 0, 4, 1, 5));
    setLimbs(out, 2 * i + 1, v128.shuffle<i32>(wordsA, wordsB, 2, 6, 3, 7));
  }
}

/** Returns the last vector of a pair, built from the last word of each lane's element. */
// @ts-ignore: decorator
@inline
function lastJoined(a: usize, b: usize): v128 {
  const low = v128.load64_zero(a, 32);
  if (FUSED) return v128.load_lane<u64>(b, low, 1, 32);
  return v128.shuffle<i32>(low, v128.load64_zero(b, 32), 0, 4, 1, 5);
}

/** Builds a pair from one element per lane. */
// @ts-ignore: decorator
@inline
function join(out: usize, a: usize, b: usize): void {
  if (PLAIN) {
    memory.copy(out, a, ELEMENT);
    memory.copy(out + ELEMENT, b, ELEMENT);
    return;
  }
  joinWords(out, a, b, 0);
  joinWords(out, a, b, 1);
  setLimbs(out, 4, lastJoined(a, b));
}

/** Negates vector k of a pair in the lanes selected by the mask. */
// @ts-ignore: decorator
@inline
function negateLanes(pair: usize, k: i32, negative: v128): void {
  const v = limbs(pair, k);
  if (FUSED) setLimbs(pair, k, v128.xor(v, i64x2.shl(negative, 63)));
  else setLimbs(pair, k, v128.bitselect(minus(i32x4.splat(0), v, k), v, negative));
}

/** Loads two entries as pairs, negating each one if its sign is 1. */
export function joinEntries(out: usize, a: usize, signA: usize, b: usize, signB: usize): void {
  // Negating a point swaps y - x with y + x and negates dxy.
  const crossA = signA * ELEMENT;
  const crossB = signB * ELEMENT;
  join(out, a + crossA, b + crossB);
  join(out + PAIR, a + ELEMENT - crossA, b + ELEMENT - crossB);
  out += 2 * PAIR;
  join(out, a + 2 * ELEMENT, b + 2 * ELEMENT);
  if (PLAIN) {
    if (signA) plain.difference(out, IDENTITY, out);
    if (signB) plain.difference(out + ELEMENT, IDENTITY, out + ELEMENT);
    return;
  }
  const negative = laneMask(<i32>(signA | (signB << 1)));
  negateLanes(out, 0, negative);
  negateLanes(out, 1, negative);
  negateLanes(out, 2, negative);
  negateLanes(out, 3, negative);
  negateLanes(out, 4, negative);
}

/** Writes one lane of a pair as an element. */
function storeLane(out: usize, pair: usize, lane: usize): void {
  if (PLAIN) {
    memory.copy(out, pair + lane * ELEMENT, ELEMENT);
    return;
  }
  for (let k: usize = 0; k < 5; k++) {
    if (FUSED) store<u64>(out + 8 * k, load<u64>(pair + 16 * k + 8 * lane));
    else {
      store<u32>(out + 8 * k, load<u32>(pair + 16 * k + 4 * lane));
      store<u32>(out + 8 * k, load<u32>(pair + 16 * k + 4 * lane, 8), 4);
    }
  }
}

/** Returns the working memory that `makeEntries` needs, in bytes. */
export function entriesWork(n: i32): usize {
  return <usize>((n + 1) >> 1) * PAIR;
}

/** Converts n points to entries with a single inversion. */
export function makeEntries(out: usize, points: usize, n: i32, work: usize): void {
  const last = points + <usize>(n - 1) * POINT;
  const x = POINTS;
  const y = POINTS + PAIR;
  const z = POINTS + 2 * PAIR;
  const t = POINTS + 3 * PAIR;
  const inverse = POINTS + 4 * PAIR;
  copy(inverse, ONE);
  let p = points;
  for (; p <= last; p += 2 * POINT) {
    toLanes(x, y, z, t, p, min(p + POINT, last));
    copy(work, inverse);
    work += PAIR;
    add(z, z, z);
    multiply(inverse, inverse, z);
  }
  invert(inverse, inverse, POWER_PAIRS);
  while (p > points) {
    p -= 2 * POINT;
    work -= PAIR;
    toLanes(x, y, z, t, p, min(p + POINT, last));
    add(z, z, z);
    multiply(C, inverse, work); // 1 / 2Z
    multiply(inverse, inverse, z);
    multiply(x, x, C);
    multiply(y, y, C);
    multiply(t, t, C);
    add(t, t, t);
    multiply(t, t, D);
    subtract(E, y, x);
    add(F, y, x);
    let entry = out + ((p - points) / POINT) * ENTRY;
    for (let lane: usize = 0; lane < 2; lane++) {
      if (lane == 1 && p == last) break;
      storeLane(entry, E, lane);
      storeLane(entry + ELEMENT, F, lane);
      storeLane(entry + 2 * ELEMENT, t, lane);
      entry += ENTRY;
    }
  }
}
