// Sums many points, each multiplied by a small digit, with Pippenger's method. Each point is added to the bucket for
// its digit, and the buckets are then summed, weighted by their digits.
//
// Two points are added at a time, one per lane, each to its own bucket. Points are passed as entries (entries.ts), and
// buckets hold Y - X, Y + X, T and Z. Adding two points therefore takes seven multiplications. The intermediate sums
// and differences stay in column form and are carried as part of a multiplication (see `spread`).

import { ONE, TWO_D } from "./constants";
import { ELEMENT, ENTRY, joinEntries, joinWords } from "./entries";
import {
  add as addElements,
  copy,
  FUSED,
  fromColumns,
  limbs,
  multiply,
  multiplyToColumns,
  PAIR,
  PLAIN,
  setLimbs,
  subtract as subtractElements,
} from "./field";
import * as inlined from "./field-inline";
import { fromLanes } from "./lanes";
import { add, double, POINT } from "./point";
import { POINT_PAIRS, POINTS } from "./scratch";

/** The size of a bucket in bytes. */
const BUCKET: usize = 4 * ELEMENT;

// The layout of two buckets, stored as pairs.
const TWO: usize = 4 * PAIR;
const PLUS: usize = PAIR; // Y + X, after Y - X
const T: usize = 2 * PAIR;
const Z: usize = 3 * PAIR; // in columns

const C: usize = POINT_PAIRS;
const E: usize = POINT_PAIRS + PAIR;
const F: usize = POINT_PAIRS + 2 * PAIR;
const G: usize = POINT_PAIRS + 3 * PAIR;
const H: usize = POINT_PAIRS + 4 * PAIR;

const P: usize = POINTS;
const Q: usize = POINTS + TWO;
const RUNNING: usize = POINTS + 2 * TWO; // cached
const TOTAL: usize = POINTS + 3 * TWO;
const NEXT: usize = POINTS + 4 * TWO;

/** p = p + two entries, one per lane. */
function addEntries(p: usize, entries: usize): void {
  // No multiplication depends on the previous one, which avoids pipeline stalls.
  inlined.multiplyToColumns(C, p + PLUS, entries + PAIR);
  inlined.spread(E, H, C, p, entries);
  inlined.spread(F, G, p + Z, p + T, entries + 2 * PAIR);
  inlined.multiply(p + T, E, H);
  inlined.multiplyToColumns(C, G, H); // Y
  inlined.spread(p, p + PLUS, C, E, F); // E F = X
  inlined.multiplyToColumns(p + Z, F, G);
}

/** out = p in cached form: Y - X, Y + X, 2dT and 2Z. This is an entry scaled by 2Z. */
function cache(out: usize, p: usize): void {
  multiply(out + T, p + T, TWO_D);
  copy(out, p);
  copy(out + PLUS, p + PLUS);
  fromColumns(out + Z, p + Z);
  addElements(out + Z, out + Z, out + Z);
}

/** p = p + q, q cached. */
function addCached(p: usize, q: usize): void {
  fromColumns(F, p + Z);
  multiplyToColumns(p + Z, F, q + Z);
  addEntries(p, q);
}

/** Performs the inverse of `joinWords`. */
// @ts-ignore: decorator
@inline
function splitWords(a: usize, b: usize, pairs: usize, i: i32): void {
  const first = limbs(pairs, 2 * i);
  const second = limbs(pairs, 2 * i + 1);
  if (FUSED) {
    setLimbs(a, i, v128.shuffle<i64>(first, second, 0, 2));
    setLimbs(b, i, v128.shuffle<i64>(first, second, 1, 3));
  } else {
    setLimbs(a, i, v128.shuffle<i32>(first, second, 0, 2, 4, 6));
    setLimbs(b, i, v128.shuffle<i32>(first, second, 1, 3, 5, 7));
  }
}

/** Interleaves two buckets of four elements each into four pairs. */
// @ts-ignore: decorator
@inline
function joinBuckets(out: usize, a: usize, b: usize): void {
  if (PLAIN) {
    for (let i: i32 = 0; i < 4; i++) {
      memory.copy(out, a, ELEMENT);
      memory.copy(out + ELEMENT, b, ELEMENT);
      out += PAIR;
      a += ELEMENT;
      b += ELEMENT;
    }
    return;
  }
  joinWords(out, a, b, 0);
  joinWords(out, a, b, 1);
  joinWords(out, a, b, 2);
  joinWords(out, a, b, 3);
  joinWords(out, a, b, 4);
  joinWords(out, a, b, 5);
  joinWords(out, a, b, 6);
  joinWords(out, a, b, 7);
  joinWords(out, a, b, 8);
  joinWords(out, a, b, 9);
}

/** Performs the inverse of `joinBuckets`. */
// @ts-ignore: decorator
@inline
function splitBuckets(a: usize, b: usize, p: usize): void {
  if (PLAIN) {
    for (let i: i32 = 0; i < 4; i++) {
      memory.copy(a, p, ELEMENT);
      memory.copy(b, p + ELEMENT, ELEMENT);
      p += PAIR;
      a += ELEMENT;
      b += ELEMENT;
    }
    return;
  }
  splitWords(a, b, p, 0);
  splitWords(a, b, p, 1);
  splitWords(a, b, p, 2);
  splitWords(a, b, p, 3);
  splitWords(a, b, p, 4);
  splitWords(a, b, p, 5);
  splitWords(a, b, p, 6);
  splitWords(a, b, p, 7);
  splitWords(a, b, p, 8);
  splitWords(a, b, p, 9);
}

/** Returns the size in bytes of the buckets for digits up to `largest`. */
export function bucketBytes(largest: i32): usize {
  return <usize>(largest + 1) * BUCKET;
}

/** Sets both lanes to the identity. */
function setIdentity(p: usize): void {
  copy(p, ONE);
  copy(p + PLUS, ONE);
  subtractElements(p + T, ONE, ONE);
  multiplyToColumns(p + Z, ONE, ONE);
}

export function emptyBuckets(buckets: usize, largest: i32): void {
  setIdentity(P);
  const end = buckets + bucketBytes(largest);
  for (let bucket = buckets; bucket < end; bucket += BUCKET) splitBuckets(bucket, bucket, P);
}

/** Adds two entries, one per lane, to two buckets. */
function addToBuckets(a: usize, b: usize, entries: usize): void {
  joinBuckets(P, a, b);
  addEntries(P, entries);
  splitBuckets(a, b, P);
}

/** Loads two entries as pairs, negating each one if its digit is negative. */
// @ts-ignore: decorator
@inline
function fetchEntries(out: usize, a: usize, digitA: usize, b: usize, digitB: usize): void {
  joinEntries(out, a, <usize>load<u16>(digitA) >> 15, b, <usize>load<u16>(digitB) >> 15);
}

// @ts-ignore: decorator
@inline
function bucketOf(buckets: usize, digit: usize): usize {
  return buckets + <usize>abs(<i32>load<i16>(digit)) * BUCKET;
}

/** Adds n entries starting at `a` and n starting at `b` to the buckets for their two-byte digits. */
export function fillBuckets(buckets: usize, a: usize, digitsA: usize, b: usize, digitsB: usize, n: i32): void {
  let entries = Q;
  let next = NEXT;
  if (n > 0) fetchEntries(entries, a, digitsA, b, digitsB);
  while (n-- > 0) {
    let toA = bucketOf(buckets, digitsA);
    const toB = bucketOf(buckets, digitsB);
    if (toA == toB) {
      // Both target the same bucket, so add them one at a time. The bucket for digit 0 is ignored, so it takes the idle
      // lane.
      addToBuckets(toA, buckets, entries);
      toA = buckets;
    }
    a += ENTRY;
    b += ENTRY;
    digitsA += 2;
    digitsB += 2;
    // Fetch the next entries before adding the current ones, to hide memory latency.
    if (n > 0) fetchEntries(next, a, digitsA, b, digitsB);
    addToBuckets(toA, toB, entries);
    const free = entries;
    entries = next;
    next = free;
  }
}

/** Writes the points in lanes A and B to a and b, in extended coordinates. */
function toPoints(a: usize, b: usize, p: usize): void {
  // All coordinates are doubled.
  subtractElements(E, p + PLUS, p);
  addElements(F, p + PLUS, p);
  fromColumns(G, p + Z);
  addElements(G, G, G);
  addElements(H, p + T, p + T);
  fromLanes(a, b, E, F, G, H);
}

/** out = the sum of each bucket times its digit, for digits up to 2^bits. */
export function sumOfBuckets(out: usize, buckets: usize, bits: i32): void {
  // One lane handles the upper half of the buckets, whose digits are 2^(bits - 1) greater than the other lane's.
  const distance = BUCKET << <usize>(bits - 1);
  setIdentity(TOTAL);
  cache(RUNNING, TOTAL);
  for (let bucket = buckets + distance; bucket > buckets; bucket -= BUCKET) {
    joinBuckets(P, bucket, bucket + distance);
    addCached(P, RUNNING);
    cache(RUNNING, P);
    addCached(TOTAL, RUNNING);
  }
  toPoints(P, P + POINT, P);
  const upper = P + POINT;
  for (let i: i32 = 1; i < bits; i++) double(upper, upper);
  toPoints(Q, Q + POINT, TOTAL);
  add(upper, upper, Q);
  add(out, upper, Q + POINT);
}
