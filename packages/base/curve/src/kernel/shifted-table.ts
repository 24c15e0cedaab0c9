// Multiscalar multiplication with fixed points. A table holds 2^(SHIFT i) p for every i, so all windows of all scalars
// share one set of buckets and no doublings are needed. Each table entry is read once, sequentially, which matters
// because tables for many points do not fit in the fastest CPU caches.

import { bucketBytes, emptyBuckets, fillBuckets, sumOfBuckets } from "./buckets";
import { windowCount, windows } from "./digits";
import { ENTRY, entriesWork, makeEntries } from "./entries";
import { copyPoint, double, POINT } from "./point";
import { ZERO } from "./scalar";
import { DIGITS } from "./scratch";

/** The window width in bits. */
const SHIFT: i32 = 11;

/** Returns the number of entries in a table. */
// @ts-ignore: decorator
@inline
function entryCount(): i32 {
  return windowCount(SHIFT);
}

/** Returns the size of one point's table in bytes. */
export function shiftedTableBytes(): usize {
  return <usize>entryCount() * ENTRY;
}

/** Returns the working memory that `makeShiftedTables` needs, in bytes. */
export function shiftedTableWork(): usize {
  return <usize>entryCount() * POINT + entriesWork(entryCount());
}

/** Fills the tables of n points. */
export function makeShiftedTables(tables: usize, points: usize, n: i32, work: usize): void {
  const end = work + <usize>entryCount() * POINT;
  for (let i: i32 = 0; i < n; i++) {
    copyPoint(work, points);
    for (let p = work + POINT; p < end; p += POINT) {
      double(p, p - POINT);
      for (let j: i32 = 1; j < SHIFT; j++) double(p, p);
    }
    makeEntries(tables, work, entryCount(), end);
    tables += shiftedTableBytes();
    points += POINT;
  }
}

/** Returns the working memory that `shiftedSum` needs, in bytes. */
export function shiftedSumWork(): usize {
  return bucketBytes(1 << (SHIFT - 1));
}

const CACHE_LINE: usize = 64;

/** A sink for the prefetched data, which stops the compiler from removing the loads. */
const FETCHED: usize = memory.data(4, 4);

/** Prefetches two tables into the L1 cache. Back-to-back loads overlap, so the CPU stalls only once. */
function fetchTables(a: usize, b: usize): void {
  let any: u32 = 0;
  for (let at: usize = 0; at < shiftedTableBytes(); at += CACHE_LINE) any ^= load<u32>(a + at) ^ load<u32>(b + at);
  store<u32>(FETCHED, any);
}

/** out = the sum of n products. `list` holds the scalar and table addresses for each. Runs in variable time. */
export function shiftedSum(out: usize, n: i32, list: usize, work: usize): void {
  const count = entryCount();
  const others = DIGITS + 2 * <usize>count;
  emptyBuckets(work, 1 << (SHIFT - 1));
  for (let i: i32 = 0; i < n; i += 2) {
    // Process two at a time. If n is odd, pair the last point with itself times 0.
    const isPair = i + 1 < n;
    windows(DIGITS, <usize>load<u32>(list), SHIFT, 2);
    windows(others, isPair ? <usize>load<u32>(list, 8) : ZERO, SHIFT, 2);
    const table = <usize>load<u32>(list, 4);
    const other = isPair ? <usize>load<u32>(list, 12) : table;
    fetchTables(table, other);
    fillBuckets(work, table, DIGITS, other, others, count);
    list += 16;
  }
  sumOfBuckets(out, work, SHIFT - 1);
}
