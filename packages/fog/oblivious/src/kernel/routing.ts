// Routes a batch of keys into one equally long share per partition, and routes the results back. The access pattern
// depends only on the number of keys, the number of partitions and the share size.

import { allocate, randomWord } from "./memory";
import { NO_ITEM, sort, spread } from "./networks";
import { either, equal, isZero, less, replace } from "./select";
import { sipHash } from "./sip-hash";

// A record starts with a key's alias, which is its keyed hash. These are the offsets of the remaining fields.
const ALIAS_SIZE: u32 = 16;
const POSITION: u32 = 16;
const PARTITION: u32 = 20;
const CODE: u32 = 24;
const VALUE: u32 = 32;

/** A batch has at most 2^20 keys, and there are at most 2^6 partitions. Both numbers are packed into 63-bit sort keys. */
const POSITION_BITS: u64 = 20;
const PARTITION_SHIFT: u64 = 57;

/** The destination of a record that is discarded. It sorts after every real destination. */
const NOWHERE: u32 = 0x7fff_ffff;

let keySize: u32 = 0;
let valueSize: u32 = 0;
/** The size of a record that includes a value. */
let wideSize: u32 = 0;
let partitions: u32 = 0;
let secrets: usize = 0;
/** The caller's buffers, which hold both the input and the output of each function. */
let keys: usize = 0;
let codes: usize = 0;
let values: usize = 0;
let records: usize = 0;
let sortKeys: usize = 0;
/** The way back: the rank of each slot's key in the sorted batch, and the position in the request of each rank. */
let ranks: usize = 0;
let positions: usize = 0;

/** Creates a router whose shares have up to `maxSlots` slots in total. Returns false if there is not enough memory. */
export function createRouter(keyBytes: u32, valueBytes: u32, partitionCount: u32, maxSlots: u32): bool {
  keySize = keyBytes;
  valueSize = valueBytes;
  wideSize = VALUE + ((valueBytes + 15) & ~15);
  partitions = partitionCount;
  secrets = allocate(48);
  for (let i: u32 = 0; i < 48; i += 4) store<u32>(secrets + i, randomWord());
  const keyStride = max(keyBytes, ALIAS_SIZE);
  records = allocate(u64(maxSlots) * (wideSize + keyStride + valueBytes + 8 + 4 + 4 + 1));
  keys = records + maxSlots * wideSize;
  values = keys + maxSlots * keyStride;
  sortKeys = values + maxSlots * valueBytes;
  ranks = sortKeys + maxSlots * 8;
  positions = ranks + maxSlots * 4;
  codes = positions + maxSlots * 4;
  return records !== 0;
}

export function routedKeysAddress(): usize {
  return keys;
}

export function routedCodesAddress(): usize {
  return codes;
}

export function routedValuesAddress(): usize {
  return values;
}

/**
 * Replaces `count` keys with `share` aliases per partition. If a key repeats, only its last occurrence is routed.
 *
 * @param hasValues Whether each key's value moves with it.
 * @param hasRandomPadding Whether unused slots get random aliases instead of one fixed alias.
 * @returns false if a share overflowed, in which case the output must not be used.
 */
export function routeKeys(count: u32, share: u32, hasValues: bool, hasRandomPadding: bool): bool {
  const size = hasValues ? wideSize : VALUE;
  for (let i: u32 = 0; i < count; i++) {
    const record = records + i * size;
    hashKey(keys + i * keySize, record);
    store<u32>(record, i, POSITION);
    if (hasValues) memory.copy(record + VALUE, values + i * valueSize, valueSize);
  }
  groupRecords(size, count);
  const overflows = assignSlots(size, count, share);
  const slots = share * partitions;
  moveRecords(size, count, slots);
  for (let i: u32 = 0; i < slots; i++) {
    const record = records + i * size;
    const isUnused = vacancyMask(i);
    let padding = i32x4(1, 0, 0, 0);
    if (hasRandomPadding) padding = i32x4(randomWord() | 1, randomWord(), randomWord(), randomWord());
    v128.store(keys + i * ALIAS_SIZE, v128.bitselect(padding, v128.load(record), i32x4.splat(isUnused)));
    store<u32>(ranks + i * 4, either(isUnused, NOWHERE, load<u32>(record, POSITION)));
    if (hasValues) memory.copy(values + i * valueSize, record + VALUE, valueSize);
  }
  return overflows === 0;
}

/** Replaces the code and value of each slot of the last `routeKeys` call with those of each key, in request order. */
export function routeResults(count: u32, share: u32): void {
  const slots = share * partitions;
  for (let i: u32 = 0; i < slots; i++) {
    const record = records + i * wideSize;
    store<u8>(record, load<u8>(codes + i), CODE);
    memory.copy(record + VALUE, values + i * valueSize, valueSize);
    store<u64>(sortKeys + i * 8, u64(load<u32>(ranks + i * 4)));
  }
  moveRecords(wideSize, slots, count);
  // A repeated key takes the result of its next occurrence.
  for (let i = count - 1; i > 0; i--) {
    replace(records + (i - 1) * wideSize, records + i * wideSize, wideSize, vacancyMask(i - 1));
  }
  for (let i: u32 = 0; i < count; i++) store<u64>(sortKeys + i * 8, u64(load<u32>(positions + i * 4)));
  sort(sortKeys, records, wideSize, count);
  for (let i: u32 = 0; i < count; i++) {
    const record = records + i * wideSize;
    store<u8>(codes + i, load<u8>(record, CODE));
    memory.copy(values + i * valueSize, record + VALUE, valueSize);
  }
}

/** Writes a key's alias and partition. The reserved all-zero key is its own alias, and every other alias is odd. */
function hashKey(key: usize, record: usize): void {
  const isValid = u64(i64(~isZero(key, keySize)));
  store<u64>(record, (sipHash(secrets, key, keySize) | 1) & isValid);
  store<u64>(record, sipHash(secrets + 16, key, keySize) & isValid, 8);
  store<u32>(record, u32(((sipHash(secrets + 32, key, keySize) >>> 32) * u64(partitions)) >>> 32), PARTITION);
}

/** Sorts records by partition, then by 80 bits of the alias, and then by position, in two stable passes. */
function groupRecords(size: u32, count: u32): void {
  for (let i: u32 = 0; i < count; i++) {
    store<u64>(sortKeys + i * 8, ((load<u64>(records + i * size) >>> 21) << POSITION_BITS) | u64(i));
  }
  sort(sortKeys, records, size, count);
  for (let i: u32 = 0; i < count; i++) {
    const record = records + i * size;
    const partition = u64(load<u32>(record, PARTITION)) << PARTITION_SHIFT;
    store<u64>(sortKeys + i * 8, partition | ((load<u64>(record, 8) >>> 27) << POSITION_BITS) | u64(i));
  }
  sort(sortKeys, records, size, count);
}

/** Sets the sort key of each grouped record to its slot. Returns a mask that is set if a share overflows. */
function assignSlots(size: u32, count: u32, share: u32): i32 {
  let overflows: i32 = 0;
  let previous: u32 = 0;
  let used: u32 = 0;
  for (let i: u32 = 0; i < count; i++) {
    const record = records + i * size;
    const partition = load<u32>(record, PARTITION);
    used &= equal(partition, previous);
    previous = partition;
    let repeats: i32 = 0;
    if (i + 1 < count) {
      const next = record + size;
      const difference = (load<u64>(record) ^ load<u64>(next)) | (load<u64>(record, 8) ^ load<u64>(next, 8));
      repeats = equal(u32(difference | (difference >>> 32)), 0);
    }
    overflows |= ~less(used, share);
    store<u64>(sortKeys + i * 8, u64(either(repeats, NOWHERE, partition * share + used)));
    used += 1 + repeats;
    store<u32>(positions + i * 4, load<u32>(record, POSITION));
    store<u32>(record, i, POSITION);
  }
  return overflows;
}

/** Moves each of `count` records to the destination in its sort key, which is below `length` or is `NOWHERE`. */
function moveRecords(size: u32, count: u32, length: u32): void {
  sort(sortKeys, records, size, count);
  for (let i: u32 = 0; i < count; i++) {
    const destination = load<u32>(sortKeys + i * 8);
    store<i64>(sortKeys + i * 8, i64(destination) | i64(equal(destination, NOWHERE)));
  }
  for (let i = count; i < length; i++) store<i64>(sortKeys + i * 8, NO_ITEM);
  if (length > 1) spread(sortKeys, records, size, length);
}

/** Returns a mask that is set if `moveRecords` moved no record to `index`. */
function vacancyMask(index: u32): i32 {
  return load<i32>(sortKeys + index * 8) >> 31;
}
