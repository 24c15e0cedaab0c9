// Sums of products with points that never change. A table holds 2^(SHIFT i) p for all i: all windows of all scalars then go
// into one set of buckets, no doubling is done, and each table entry is read once, in order (tables of many points are too
// large for the nearer caches).

import { bucketBytes, emptyBuckets, fillBuckets, sumOfBuckets } from "./buckets";
import { windowCount, windows } from "./digits";
import { ENTRY, entriesWork, makeEntries } from "./entries";
import { copyPoint, double, POINT } from "./point";
import { ZERO } from "./scalar";
import { DIGITS } from "./scratch";

/** Bits of a window. */
const SHIFT: i32 = 11;

/** Points in a table. */
// @ts-ignore: decorator
@inline
function entryCount(): i32 {
  return windowCount(SHIFT);
}

/** Bytes of the table of one point. */
export function shiftedTableBytes(): usize {
  return <usize>entryCount() * ENTRY;
}

/** Bytes of work `makeShiftedTables` needs. */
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

/** Bytes of work `shiftedSum` needs. */
export function shiftedSumWork(): usize {
  return bucketBytes(1 << (SHIFT - 1));
}

const CACHE_LINE: usize = 64;

/** Where something of what is fetched is put, or the compiler would leave the fetching out. */
const FETCHED: usize = memory.data(4, 4);

/** Has two tables brought into the nearest cache: the processor waits once for all that is read in a row. */
function fetchTables(a: usize, b: usize): void {
  let any: u32 = 0;
  for (let at: usize = 0; at < shiftedTableBytes(); at += CACHE_LINE) any ^= load<u32>(a + at) ^ load<u32>(b + at);
  store<u32>(FETCHED, any);
}

/** out = the sum of n products with tables; `list`: addresses of scalar and table for each. Variable time. */
export function shiftedSum(out: usize, n: i32, list: usize, work: usize): void {
  const count = entryCount();
  const others = DIGITS + 2 * <usize>count;
  emptyBuckets(work, 1 << (SHIFT - 1));
  for (let i: i32 = 0; i < n; i += 2) {
    // Two at a time; of an odd number the last with 0 times itself.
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
