// Comparator networks, which move items in a pattern that depends only on their number. Each item is a 64-bit key in one
// array and a payload of `size` bytes at the same index in another.
//
// Two consecutive layers of a network connect the items in groups of four. A pass applies both layers to each group, which halves
// the loads and stores. A group that crosses an end of the array uses single comparators.

import { exchange, exchangeFour, less } from "./select";

/** The key of a position that holds no item. */
export const NO_ITEM: i64 = -1;

let keys: usize = 0;
let payloads: usize = 0;
let payloadSize: u32 = 0;

// @ts-ignore: decorator
@inline
function keyAt(index: u32): i64 {
  return load<i64>(keys + (usize(index) << 3));
}

// @ts-ignore: decorator
@inline
function setKey(index: u32, key: i64): void {
  store<i64>(keys + (usize(index) << 3), key);
}

// @ts-ignore: decorator
@inline
function payloadAt(index: u32): usize {
  return payloads + usize(index) * payloadSize;
}

// @ts-ignore: decorator
@inline
function swap(i: u32, j: u32, a: i64, b: i64, mask: i64): void {
  const difference = (a ^ b) & mask;
  setKey(i, a ^ difference);
  setKey(j, b ^ difference);
  const size = payloadSize;
  if (size !== 0) exchange(payloadAt(i), payloadAt(j), size, i32(mask));
}

/** The kinds of group. Each is a constant at its call site, so the compiler removes the conditions. */
const MERGING = 0;
/** The group's last two positions are in descending order. */
const MIRRORED = 1;
const SPREADING = 2;

/** Returns a mask that is set if a comparator swaps the keys of its lower and upper positions. */
// @ts-ignore: decorator
@inline
function isSwapped(kind: i32, lower: i64, upper: i64, middle: i32): i64 {
  if (kind !== SPREADING) return (upper - lower) >> 63;
  return i64(~less(i32(lower), middle) | (less(i32(upper), middle) & ~(i32(upper) >> 31)));
}

/**
 * Applies the comparators (i, k) and (j, l), and then (i, j) and (k, l).
 *
 * @param middle For spreading, the middle of the range whose quarters hold the four positions.
 */
// @ts-ignore: decorator
@inline
function applyGroup(kind: i32, i: u32, j: u32, k: u32, l: u32, middle: i32): void {
  let a = keyAt(i);
  let b = keyAt(j);
  let c = keyAt(k);
  let d = keyAt(l);
  const maskAC = isSwapped(kind, a, c, middle);
  let difference = (a ^ c) & maskAC;
  a ^= difference;
  c ^= difference;
  const maskBD = isSwapped(kind, b, d, middle);
  difference = (b ^ d) & maskBD;
  b ^= difference;
  d ^= difference;

  const quarter = i32(j - i);
  const maskAB = isSwapped(kind, a, b, middle - quarter);
  difference = (a ^ b) & maskAB;
  setKey(i, a ^ difference);
  setKey(j, b ^ difference);
  const maskCD = kind === MIRRORED ? isSwapped(kind, d, c, 0) : isSwapped(kind, c, d, middle + quarter);
  difference = (c ^ d) & maskCD;
  setKey(k, c ^ difference);
  setKey(l, d ^ difference);

  const size = payloadSize;
  if (size === 0) return;
  exchangeFour(payloadAt(i), payloadAt(j), payloadAt(k), payloadAt(l), size, i32(maskAC), i32(maskBD), i32(maskAB), i32(maskCD));
}

/** Sorts two items, unless the upper one is beyond the end. */
// @ts-ignore: decorator
@inline
function order(i: u32, j: u32, end: u32): void {
  if (j >= end) return;
  const a = keyAt(i);
  const b = keyAt(j);
  swap(i, j, a, b, isSwapped(MERGING, a, b, 0));
}

/** Sorts items by key with a bitonic network. All keys must have the same sign. `size` may be 0. */
export function sort(keyArray: usize, payloadArray: usize, size: u32, count: u32): void {
  keys = keyArray;
  payloads = payloadArray;
  payloadSize = size;
  if (count > 1) sortRange(0, 1 << (32 - clz<u32>(count - 1)), count);
}

// Every comparator sorts upward, so positions from `end` on act as infinitely large keys and can be skipped. The
// recursion finishes each range while it is in the cache.
function sortRange(start: u32, width: u32, end: u32): void {
  if (width === 2) {
    order(start, start + 1, end);
    return;
  }
  const half = width >>> 1;
  sortRange(start, half, end);
  if (start + half >= end) return;
  sortRange(start + half, half, end);

  const quarter = width >>> 2;
  for (let i = start, k = start + width - 1; i < start + quarter; i++, k--) {
    if (k < end) {
      applyGroup(MIRRORED, i, i + quarter, k, k - quarter, 0);
    } else {
      order(i + quarter, k - quarter, end);
      order(i, i + quarter, end);
    }
  }
  mergeQuarters(start, quarter, end);
}

function mergeQuarters(start: u32, quarter: u32, end: u32): void {
  const last = min(start + 4 * quarter, end);
  if (quarter === 2) for (let i = start; i < last; i += 2) order(i, i + 1, end);
  if (quarter > 2) for (let i = start; i < last; i += quarter) merge(i, quarter, end);
}

/** Sorts a bitonic range of at least four positions. */
function merge(start: u32, width: u32, end: u32): void {
  const quarter = width >>> 2;
  for (let i = start; i < start + quarter; i++) {
    const j = i + quarter;
    const k = j + quarter;
    if (k + quarter < end) {
      applyGroup(MERGING, i, j, k, k + quarter, 0);
    } else {
      order(i, k, end);
      order(i, j, end);
    }
  }
  if (quarter > 1) mergeQuarters(start, quarter, end);
}

/**
 * Moves each item to the position that its key names. The items must occupy the first of the `count` positions, with
 * strictly increasing keys, and the remaining keys must be `NO_ITEM`. A butterfly network routes such an input without
 * conflicts, because doing so is the inverse of compaction.
 */
export function spread(keyArray: usize, payloadArray: usize, size: u32, count: u32): void {
  keys = keyArray;
  payloads = payloadArray;
  payloadSize = size;
  const width: u32 = 1 << (32 - clz<u32>(count - 1));
  // The network is aligned with the end of the array. Its first positions do not exist, and no item is routed to them.
  if (count > 1) spreadRange(i32(count - width), width);
}

/** Moves two items to their sides of `middle`, unless the lower position does not exist. */
function route(i: i32, j: i32, middle: i32): void {
  if (i < 0) return;
  const a = keyAt(i);
  const b = keyAt(j);
  swap(i, j, a, b, isSwapped(SPREADING, a, b, middle));
}

function spreadRange(start: i32, width: i32): void {
  if (width === 2) {
    route(start, start + 1, start + 1);
    return;
  }
  const quarter = width >>> 2;
  const middle = start + 2 * quarter;
  for (let i = start; i < start + quarter; i++) {
    const j = i + quarter;
    const k = j + quarter;
    if (i >= 0) {
      applyGroup(SPREADING, i, j, k, k + quarter, middle);
    } else {
      route(j, k + quarter, middle);
      route(k, k + quarter, middle + quarter);
    }
  }
  if (quarter === 1) return;
  for (let i = start; i < start + width; i += quarter) if (i + quarter > 0) spreadRange(i, quarter);
}
