// Computes the key image term for members of two rings, one ring per lane. The scalars differ, so each lane has its own
// digits, but at shared positions. Runs in variable time.

import { IDENTITY, IDENTITY_CACHED } from "./constants";
import { blendLanes, laneMask, limbs, minus, PAIR, setLimbs } from "./field";
import { jointWindows } from "./joint-windows";
import { fromLanes, toLanes } from "./lanes";
import { POINT } from "./point";
import { addCachedTwo, cachedMultiplesTwo, cachedToLanes, doubleTwo, TWO_POINTS } from "./point-pair";

/** The window widths for hashed keys, which differ per member, and for key images, which a ring's members share. */
const KEY_WIDTH: i32 = 5;
const IMAGE_WIDTH: i32 = 6;

const KEY_DIGITS: usize = memory.data(512, 16);
const IMAGE_DIGITS: usize = memory.data(512, 16);

// Cached multiples 0, 1, 2, ... of two points.
const KEY_TABLE: usize = memory.data((1 + (1 << (KEY_WIDTH - 1))) * TWO_POINTS, 16);
const IMAGE_TABLE: usize = memory.data((1 + (1 << (IMAGE_WIDTH - 1))) * TWO_POINTS, 16);

/** The key images that IMAGE_TABLE was built for. */
const IMAGES: usize = memory.data(2 * POINT, 16);

const ADDEND: usize = memory.data(TWO_POINTS, 16);
const X: usize = memory.data(TWO_POINTS, 16);
const Y: usize = X + PAIR;
const Z: usize = X + 2 * PAIR;
const T: usize = X + 3 * PAIR;

function makeTable(table: usize, a: usize, b: usize, width: i32): void {
  cachedToLanes(table, IDENTITY_CACHED, IDENTITY_CACHED);
  toLanes(X, Y, Z, T, a, b);
  cachedMultiplesTwo(table + TWO_POINTS, X, 1 << (width - 1));
}

/** Adds to each lane of X the table entry for that lane's digit. */
function addMultiples(table: usize, digits: usize, withT: bool): void {
  const digitA = <i32>load<i8>(digits);
  const digitB = <i32>load<i8>(digits, 1);
  const a = table + <usize>abs(digitA) * TWO_POINTS;
  const b = table + <usize>abs(digitB) * TWO_POINTS;
  // Negating a point swaps Y - X with Y + X and negates 2dT.
  const swappedA: usize = digitA < 0 ? PAIR : 0;
  const swappedB: usize = digitB < 0 ? PAIR : 0;
  const negative = laneMask(i32(digitA < 0) | (i32(digitB < 0) << 1));
  const zero = i32x4.splat(0);
  for (let k: i32 = 0; k < 5; k++) {
    setLimbs(ADDEND, k, blendLanes(limbs(a + swappedA, k), limbs(b + swappedB, k)));
    setLimbs(ADDEND + PAIR, k, blendLanes(limbs(a + PAIR - swappedA, k), limbs(b + PAIR - swappedB, k)));
    const t = blendLanes(limbs(a + 2 * PAIR, k), limbs(b + 2 * PAIR, k));
    setLimbs(ADDEND + 2 * PAIR, k, v128.bitselect(minus(zero, t, k), t, negative));
    setLimbs(ADDEND + 3 * PAIR, k, blendLanes(limbs(a + 3 * PAIR, k), limbs(b + 3 * PAIR, k)));
  }
  addCachedTwo(X, ADDEND, withT);
}

/**
 * out = r0 h + c q for one member from each of two rings. The scalars (c, r0) and points (p, h, q, d) are laid out as
 * in `ringSteps`. Not available in the non-SIMD variant.
 */
export function multiplyImageTwo(
  outA: usize,
  outB: usize,
  scalarsA: usize,
  scalarsB: usize,
  pointsA: usize,
  pointsB: usize,
): void {
  const imageA = pointsA + 2 * POINT;
  const imageB = pointsB + 2 * POINT;
  if (memory.compare(IMAGES, imageA, POINT) != 0 || memory.compare(IMAGES + POINT, imageB, POINT) != 0) {
    memory.copy(IMAGES, imageA, POINT);
    memory.copy(IMAGES + POINT, imageB, POINT);
    makeTable(IMAGE_TABLE, imageA, imageB, IMAGE_WIDTH);
  }
  makeTable(KEY_TABLE, pointsA + POINT, pointsB + POINT, KEY_WIDTH);
  jointWindows(KEY_DIGITS, scalarsA + 32, scalarsB + 32, KEY_WIDTH);
  jointWindows(IMAGE_DIGITS, scalarsA, scalarsB, IMAGE_WIDTH);
  toLanes(X, Y, Z, T, IDENTITY, IDENTITY);
  let started = false;
  for (let at: usize = 512; at > 0; ) {
    at -= 2;
    const withKey = load<u16>(KEY_DIGITS + at) != 0;
    const withImage = load<u16>(IMAGE_DIGITS + at) != 0;
    // T is needed only before an addition and in the final result.
    const last = at == 0;
    started = started || withKey || withImage;
    if (!started && !last) continue;
    doubleTwo(X, withKey || withImage || last);
    if (withKey) addMultiples(KEY_TABLE, KEY_DIGITS + at, withImage || last);
    if (withImage) addMultiples(IMAGE_TABLE, IMAGE_DIGITS + at, last);
  }
  fromLanes(outA, outB, X, Y, Z, T);
}
