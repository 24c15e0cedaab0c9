// Multiscalar multiplication. Products are passed as a list of four-byte address pairs: a scalar, then a point or
// table.

import { bucketBytes, emptyBuckets, fillBuckets, sumOfBuckets } from "./buckets";
import { nonAdjacent, radix16, windowCount, windows } from "./digits";
import { ENTRY, entriesWork, makeEntries } from "./entries";
import { addOddMultiple } from "./multiply";
import {
  POINT,
  add,
  addCached,
  cachedMultiples,
  cachedOddMultiples,
  choosePoint,
  copyPoint,
  double,
  selectCached,
  setIdentity,
} from "./point";
import { ZERO } from "./scalar";
import { POINTS } from "./scratch";

// The first 12 points are reserved for buckets.ts.
const SELECTED: usize = POINTS + 12 * POINT;
const SUM: usize = POINTS + 13 * POINT;
const TOTAL: usize = POINTS + 14 * POINT;
const SPARE: usize = POINTS + 15 * POINT; // two points

// @ts-ignore: decorator
@inline
function scalarOf(list: usize, i: usize): usize {
  return <usize>load<u32>(list + (i << 3));
}

// @ts-ignore: decorator
@inline
function pointOf(list: usize, i: usize): usize {
  return <usize>load<u32>(list + (i << 3), 4);
}

/**
 * out = the sum of n products. Control flow and memory accesses do not depend on the scalars. `work` must hold 64 + 8
 * POINT bytes per product, and is zeroed afterwards.
 */
export function multiSecret(out: usize, n: i32, list: usize, work: usize): void {
  const tables = work;
  const digits = work + <usize>n * 8 * POINT;
  for (let i: usize = 0; i < <usize>n; i++) {
    radix16(digits + 64 * i, scalarOf(list, i));
    cachedMultiples(tables + i * 8 * POINT, pointOf(list, i), 8, SUM);
  }
  setIdentity(SUM);
  for (let position: i32 = 63; position >= 0; position--) {
    double(SUM, SUM);
    double(SUM, SUM);
    double(SUM, SUM);
    double(SUM, SUM);
    for (let i: usize = 0; i < <usize>n; i++) {
      selectCached(SELECTED, tables + i * 8 * POINT, <i32>load<i8>(digits + 64 * i + <usize>position));
      addCached(SUM, SUM, SELECTED);
    }
  }
  memory.fill(work, 0, <usize>n * (64 + 8 * POINT));
  copyPoint(out, SUM);
}

/** out = the sum of ones[i] if bits[i] is 1, or zeros[i] if it is 0. Each bit takes one byte. Runs in constant time. */
export function selectedSum(out: usize, n: i32, bits: usize, zeros: usize, ones: usize): void {
  setIdentity(SUM);
  for (let i: i32 = 0; i < n; i++) {
    choosePoint(SELECTED, zeros, ones, load<u8>(bits) & 1);
    add(SUM, SUM, SELECTED);
    bits += 1;
    zeros += POINT;
    ones += POINT;
  }
  copyPoint(out, SUM);
}

/**
 * out = the sum of n products, using Straus's interleaved windows. `work` must hold 8 POINT + 256 bytes per product,
 * plus 2048. Runs in variable time.
 */
export function straus(out: usize, n: i32, list: usize, work: usize): void {
  const odd = work;
  const digits = work + <usize>n * 8 * POINT;
  // Digits for the same power of two are stored together. Most are zero, so they can be skipped eight at a time.
  const row = (<usize>n + 7) & ~(<usize>7);
  memory.fill(digits, 0, row << 8);
  for (let i: usize = 0; i < <usize>n; i++) {
    nonAdjacent(digits + i, scalarOf(list, i), 5, row);
    cachedOddMultiples(odd + i * 8 * POINT, pointOf(list, i), 8, SPARE);
  }
  setIdentity(SUM);
  let started = false;
  for (let position: i32 = 254; position >= 0; position--) {
    if (started) double(SUM, SUM);
    const line = digits + <usize>position * row;
    for (let group: usize = 0; group < row; group += 8) {
      if (load<u64>(line + group) == 0) continue;
      started = true;
      for (let i = group; i < group + 8; i++) {
        const d = <i32>load<i8>(line + i);
        if (d != 0) addOddMultiple(SUM, odd + i * 8 * POINT, d);
      }
    }
  }
  copyPoint(out, SUM);
}

/** Returns the working memory that `pippenger` needs, in bytes. */
export function pippengerWork(n: i32, bits: i32): usize {
  return (
    <usize>n * (POINT + ENTRY + (<usize>windowCount(bits) << 1)) + entriesWork(n) + bucketBytes(1 << (bits - 1))
  );
}

/** out = the sum of n products, using Pippenger's bucket method with `bits`-bit windows. Runs in variable time. */
export function pippenger(out: usize, n: i32, list: usize, bits: i32, work: usize): void {
  const count = windowCount(bits);
  const largest = 1 << (bits - 1);
  const line = <usize>n << 1;
  const half = <usize>(n >> 1);
  const points = work;
  const entries = points + <usize>n * POINT;
  const inverting = entries + <usize>n * ENTRY;
  const last = inverting - ENTRY;
  const buckets = inverting + entriesWork(n);
  const digits = buckets + bucketBytes(largest);
  for (let i: usize = 0; i < <usize>n; i++) {
    copyPoint(points + i * POINT, pointOf(list, i));
    windows(digits + (i << 1), scalarOf(list, i), bits, line);
  }
  makeEntries(entries, points, n, inverting);
  setIdentity(SUM);
  for (let w: i32 = count - 1; w >= 0; w--) {
    if (w != count - 1) for (let i: i32 = 0; i < bits; i++) double(SUM, SUM);
    emptyBuckets(buckets, largest);
    const digitsA = digits + <usize>w * line;
    fillBuckets(buckets, entries, digitsA, entries + half * ENTRY, digitsA + 2 * half, <i32>half);
    // If n is odd, add the last point with a zero digit in the other lane.
    if (n & 1) fillBuckets(buckets, last, digitsA + line - 2, last, ZERO, 1);
    sumOfBuckets(TOTAL, buckets, bits - 1);
    add(SUM, SUM, TOTAL);
  }
  copyPoint(out, SUM);
}
