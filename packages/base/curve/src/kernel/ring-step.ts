// Computes the three commitments for a ring signature member, or for one member from each of two rings. Runs in
// variable time, because all inputs are public.

import { BASE_WINDOW, baseEntries } from "./base-entries";
import { IDENTITY } from "./constants";
import { nonAdjacent, windowCount, windows } from "./digits";
import { DOUBLED_WORK, encodeDoubled } from "./encode-doubled";
import { ENTRY, joinEntries } from "./entries";
import { PAIR, PLAIN } from "./field";
import { fromLanes, toLanes } from "./lanes";
import { doubleMultiplyBasePublic, multiplyWithTable } from "./multiply";
import { cachedOddMultiples, copyPoint, POINT } from "./point";
import { addCachedTwo, addEntriesTwo, addOddMultipleTwo, cacheTwo, doubleTwo, TWO_POINTS } from "./point-pair";
import { multiplyImageTwo } from "./ring-pair";
import { multiply as scalarMultiply } from "./scalar";
import { DIGITS, POINTS } from "./scratch";

/** 1/2 modulo the order. */
const HALF: usize = memory.data<u64>(
  [0x2c09318d2e7ae9f7, 0x0a6f7cef517bce6b, 0, 0x0800000000000000],
  16,
);

const TABLE_Q: usize = POINTS + 12 * POINT;
const SPARE: usize = POINTS + 20 * POINT; // two points

// Sized for two members.
const RESULTS: usize = memory.data(6 * POINT, 16);
const HALVES: usize = memory.data(6 * 32, 16);
const WORK: usize = memory.data(3 * DOUBLED_WORK, 16);

/** out = a p + b q. Variable time. */
export function doubleMultiplyPublic(out: usize, a: usize, p: usize, b: usize, q: usize): void {
  cachedOddMultiples(TABLE_Q, q, 8, SPARE);
  multiplyWithTable(out, a, p, b, TABLE_Q, 5);
}

/** The width of the non-adjacent form for the key image, which all members of a ring share. */
const IMAGE_WIDTH: i32 = 7;

/** The size of a key image and its cached odd multiples. The non-SIMD variant stores them for two rings. */
const IMAGE_KEPT: usize = 33 * POINT;
const IMAGES: usize = memory.data(PLAIN ? 2 * IMAGE_KEPT : IMAGE_KEPT, 16);

/** Returns the cached odd multiples of a key image, reusing them across the members of a ring. */
function imageMultiples(kept: usize, image: usize): usize {
  if (memory.compare(kept, image, POINT) != 0) {
    copyPoint(kept, image);
    cachedOddMultiples(kept + POINT, image, 1 << (IMAGE_WIDTH - 2), SPARE);
  }
  return kept + POINT;
}

const TABLE_TWO: usize = POINTS; // 8 cached multiples of two points
const ADDEND: usize = POINTS + 8 * TWO_POINTS;
const X: usize = POINTS + 9 * TWO_POINTS;
const Y: usize = X + PAIR;
const Z: usize = X + 2 * PAIR;
const T: usize = X + 3 * PAIR;

/** ADDEND = the multiples of the base point for two digits, one in each lane. */
// @ts-ignore: decorator
@inline
function joinBaseMultiples(base: usize, digits: usize): void {
  const a = <i32>load<i16>(digits);
  const b = <i32>load<i16>(digits, 2);
  joinEntries(ADDEND, base + <usize>abs(a) * ENTRY, <u32>a >> 31, base + <usize>abs(b) * ENTRY, <u32>b >> 31);
}

/** outP = c p + r B, outD = c d + s B, one in each lane. */
function multiplyTwo(outP: usize, outD: usize, c: usize, p: usize, d: usize, r: usize, s: usize): void {
  if (PLAIN) {
    doubleMultiplyBasePublic(outP, c, p, r);
    doubleMultiplyBasePublic(outD, c, d, s);
    return;
  }
  const base = baseEntries();
  // Both lanes share the digits of c. The two-byte digits of r and s are interleaved.
  const baseDigits = DIGITS + 256;
  memory.fill(DIGITS, 0, 256);
  nonAdjacent(DIGITS, c, 5, 1);
  windows(baseDigits, r, BASE_WINDOW, 4);
  windows(baseDigits + 2, s, BASE_WINDOW, 4);
  // Odd multiples of p and d.
  toLanes(X, Y, Z, T, p, d);
  cacheTwo(TABLE_TWO, X);
  doubleTwo(X, true);
  cacheTwo(ADDEND, X);
  toLanes(X, Y, Z, T, p, d);
  for (let j: usize = 1; j < 8; j++) {
    addCachedTwo(X, ADDEND, true);
    cacheTwo(TABLE_TWO + j * TWO_POINTS, X);
  }
  toLanes(X, Y, Z, T, IDENTITY, IDENTITY);
  let window = windowCount(BASE_WINDOW) - 1;
  let i: i32 = 255;
  while (i > window * BASE_WINDOW && load<i8>(DIGITS + <usize>i) == 0) i--;
  for (; i >= 0; i--) {
    const digit = <i32>load<i8>(DIGITS + <usize>i);
    const withBase = i == window * BASE_WINDOW;
    if (withBase) joinBaseMultiples(base, baseDigits + 4 * <usize>(window--));
    // T is needed only before an addition and in the final result, which always comes from an addition.
    doubleTwo(X, digit != 0 || withBase);
    if (digit != 0) addOddMultipleTwo(X, TABLE_TWO, digit, withBase);
    if (withBase) addEntriesTwo(X, ADDEND, i == 0);
  }
  fromLanes(outP, outD, X, Y, Z, T);
}

/**
 * Writes the encodings of r0 B + c p, r0 h + c q and r1 B + c d for one member, or for one member from each of two
 * rings. Each member's scalars (c, r0, r1) and points (p, h, q, d) are stored consecutively.
 */
export function ringSteps(bytes: usize, scalars: usize, points: usize, members: i32): void {
  const together = !PLAIN && members == 2;
  for (let k: i32 = 0; k < members; k++) {
    const c = HALVES + <usize>k * 96;
    const p = points + <usize>k * 4 * POINT;
    const out = RESULTS + <usize>k * 3 * POINT;
    for (let at: usize = 0; at < 96; at += 32) scalarMultiply(c + at, scalars + <usize>k * 96 + at, HALF);
    multiplyTwo(out, out + 2 * POINT, c, p, p + 3 * POINT, c + 32, c + 64);
    if (together) continue;
    const image = imageMultiples(IMAGES + <usize>k * IMAGE_KEPT, p + 2 * POINT);
    multiplyWithTable(out + POINT, c + 32, p + POINT, c, image, IMAGE_WIDTH);
  }
  if (together) multiplyImageTwo(RESULTS + POINT, RESULTS + 4 * POINT, HALVES, HALVES + 96, points, points + 4 * POINT);
  encodeDoubled(bytes, RESULTS, 3 * members, WORK);
}
