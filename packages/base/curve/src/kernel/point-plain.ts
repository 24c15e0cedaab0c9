// Non-SIMD versions of the vector operations in point.ts, built on field-plain.ts. Coordinates are stored in the order
// X, Y, T, Z, or Y - X, Y + X, 2dT, 2Z in cached form. Sums are not carried, because no product exceeds 12 units.

import { CACHING, IDENTITY_CACHED } from "./constants";
import { multiply, square } from "./field";
import { choose, difference, ELEMENT, sum } from "./field-plain";
import { POINT_PAIRS } from "./scratch";

const PAIR: usize = 2 * ELEMENT;
const POINT: usize = 4 * ELEMENT;

// Coordinate offsets.
const Y: usize = ELEMENT;
const T: usize = 2 * ELEMENT;
const Z: usize = 3 * ELEMENT;

const A: usize = POINT_PAIRS;
const B: usize = POINT_PAIRS + ELEMENT;
const C: usize = POINT_PAIRS + PAIR;
const D: usize = C + ELEMENT;
/** (F | H), then (H | F); and (E | G). */
const F: usize = POINT_PAIRS + 2 * PAIR;
const H: usize = F + ELEMENT;
const F_AGAIN: usize = H + ELEMENT;
const E: usize = POINT_PAIRS + 4 * PAIR;
const G: usize = E + ELEMENT;

/** out = (EF, GH, EH, FG). */
function finish(out: usize): void {
  memory.copy(F_AGAIN, F, ELEMENT);
  multiply(out, F, E);
  multiply(out + PAIR, H, E);
}

/** out = 2 p. */
export function double(out: usize, p: usize): void {
  square(A, p); // (A | B) = (X^2 | Y^2)
  sum(C, p, p + Y);
  memory.copy(D, p + Z, ELEMENT);
  square(C, C); // ((X + Y)^2 | Z^2)
  sum(H, A, B);
  difference(G, A, B);
  difference(E, H, C);
  sum(F, D, D);
  sum(F, F, G);
  finish(out);
}

/** Completes an addition: derives (E, F, G, H) from (A, B) and (C, D), and writes p + q to out. */
function finishSum(out: usize): void {
  difference(E, B, A);
  sum(H, B, A);
  difference(F, D, C);
  sum(G, D, C);
  finish(out);
}

/** out = p + q, q cached. */
export function addCached(out: usize, p: usize, q: usize): void {
  difference(F, p + Y, p);
  sum(H, p + Y, p);
  multiply(A, F, q);
  multiply(C, p + T, q + PAIR);
  finishSum(out);
}

/** out = p - q, with q cached. Compared with addition, p's Y - X and Y + X are swapped and C is negated. */
export function subtractCached(out: usize, p: usize, q: usize): void {
  sum(F, p + Y, p);
  difference(H, p + Y, p);
  multiply(A, F, q); // (B | A)
  multiply(C, p + T, q + PAIR);
  difference(E, A, B);
  sum(H, A, B);
  sum(F, D, C);
  difference(G, D, C);
  finish(out);
}

/** out = p, cached. */
export function toCached(out: usize, p: usize): void {
  difference(F, p + Y, p);
  sum(H, p + Y, p);
  multiply(out + PAIR, p + PAIR, CACHING);
  memory.copy(out, F, PAIR);
}

/** out = -p. */
export function negate(out: usize, p: usize): void {
  for (let i: usize = 0; i < ELEMENT; i += 8) {
    store<f64>(out + i, -load<f64>(p + i));
    store<f64>(out + Y + i, load<f64>(p + Y + i));
    store<f64>(out + T + i, -load<f64>(p + T + i));
    store<f64>(out + Z + i, load<f64>(p + Z + i));
  }
}

/** out = b if `chosen` is 1, a if it is 0. */
export function choosePoint(out: usize, a: usize, b: usize, chosen: i32): void {
  choose(out, a, b, chosen, POINT);
}

/** Returns 1 if two small integers are equal, or 0 otherwise. */
// @ts-ignore: decorator
@inline
function same(a: i32, b: i32): f64 {
  return <f64>(((a ^ b) - 1) >>> 31);
}

/** Implements `selectCached` from point.ts for eight-entry tables, by summing every entry multiplied by 1 or 0. */
export function selectCached(out: usize, table: usize, digit: i32): void {
  const sign = digit >> 31;
  const magnitude = (digit ^ sign) - sign;
  const m0 = same(magnitude, 0);
  const m1 = same(magnitude, 1);
  const m2 = same(magnitude, 2);
  const m3 = same(magnitude, 3);
  const m4 = same(magnitude, 4);
  const m5 = same(magnitude, 5);
  const m6 = same(magnitude, 6);
  const m7 = same(magnitude, 7);
  const m8 = same(magnitude, 8);
  for (let i: usize = 0; i < POINT; i += 8) {
    const entry = table + i;
    store<f64>(
      A + i,
      m0 * load<f64>(IDENTITY_CACHED + i) +
        m1 * load<f64>(entry) +
        m2 * load<f64>(entry, POINT) +
        m3 * load<f64>(entry, 2 * POINT) +
        m4 * load<f64>(entry, 3 * POINT) +
        m5 * load<f64>(entry, 4 * POINT) +
        m6 * load<f64>(entry, 5 * POINT) +
        m7 * load<f64>(entry, 6 * POINT) +
        m8 * load<f64>(entry, 7 * POINT),
    );
  }
  // Negating a point swaps Y - X with Y + X and negates 2dT.
  const negative = sign & 1;
  choose(out, A, A + Y, negative, ELEMENT);
  choose(out + Y, A + Y, A, negative, ELEMENT);
  const factor = 1 - 2 * <f64>negative;
  for (let i: usize = 0; i < ELEMENT; i += 8) {
    store<f64>(out + T + i, load<f64>(A + T + i) * factor);
    store<f64>(out + Z + i, load<f64>(A + Z + i));
  }
}

/** Splits points a and b into the pairs x, y, z and t. See lanes.ts. */
export function toLanes(x: usize, y: usize, z: usize, t: usize, a: usize, b: usize): void {
  toLane(x, y, z, t, a);
  toLane(x + ELEMENT, y + ELEMENT, z + ELEMENT, t + ELEMENT, b);
}

function toLane(x: usize, y: usize, z: usize, t: usize, p: usize): void {
  memory.copy(x, p, ELEMENT);
  memory.copy(y, p + Y, ELEMENT);
  memory.copy(t, p + T, ELEMENT);
  memory.copy(z, p + Z, ELEMENT);
}

/** Builds points a and b from the pairs x, y, z and t. */
export function fromLanes(a: usize, b: usize, x: usize, y: usize, z: usize, t: usize): void {
  fromLane(a, x, y, z, t);
  fromLane(b, x + ELEMENT, y + ELEMENT, z + ELEMENT, t + ELEMENT);
}

function fromLane(p: usize, x: usize, y: usize, z: usize, t: usize): void {
  memory.copy(p, x, ELEMENT);
  memory.copy(p + Y, y, ELEMENT);
  memory.copy(p + T, t, ELEMENT);
  memory.copy(p + Z, z, ELEMENT);
}
