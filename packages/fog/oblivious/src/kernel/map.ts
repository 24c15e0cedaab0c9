// A cuckoo hash table over two ORAMs. Each key has one candidate bucket in each ORAM, and every lookup reads both. Key
// and value sizes are multiples of 8 bytes, and an all-zero key marks an empty entry (06 section 2.20).

import { allocate, randomWord } from "./memory";
import { close, makeOram, Oram, open, stashed } from "./oram";
import { either, equal, exchange, isZero, less, replace, sameBytes } from "./select";
import { sipHash } from "./sip-hash";

export const FOUND: u32 = 0;
export const NOT_FOUND: u32 = 1;
export const OVERFLOW: u32 = 2;
export const INVALID_KEY: u32 = 3;

/** The maximum number of entries that an insert displaces before it fails. */
const MAX_MOVES: u32 = 64;

let keySize: u32 = 0;
let valueSize: u32 = 0;
let entrySize: u32 = 0;
let entriesABucket: u32 = 0;
let bucketsAnArray: u32 = 0;
let first: usize = 0;
let second: usize = 0;
let secrets: usize = 0;
let entries: u32 = 0;

/** The buffer for a key and its value, used for the caller's arguments and results. */
let entry: usize = 0;
/** The buffer for the entry that `count` inserts, which may have a dummy key. */
let filler: usize = 0;
/** The undo log of an insert: the array, bucket and entry of each displacement. */
let moves: usize = 0;

/** Creates this instance's map. Returns false if there is not enough memory. */
export function makeMap(
  keyBytes: u32,
  valueBytes: u32,
  bucketEntries: u32,
  buckets: u32,
  levelsInside: u32,
): bool {
  keySize = keyBytes;
  valueSize = valueBytes;
  entrySize = keyBytes + valueBytes;
  entriesABucket = bucketEntries;
  bucketsAnArray = buckets;
  secrets = allocate(32);
  entry = allocate(entrySize);
  filler = allocate(entrySize);
  moves = allocate((MAX_MOVES + 1) * 8);
  for (let i: u32 = 0; i < 32; i += 4) store<u32>(secrets + i, randomWord());
  first = makeOram(buckets, entrySize * bucketEntries, levelsInside, 0);
  second = makeOram(buckets, entrySize * bucketEntries, levelsInside, 1);
  return first !== 0 && second !== 0;
}

/** Returns the address at which the caller writes a key and its value, and reads the result. */
export function entryAddress(): usize {
  return entry;
}

export function entryCount(): u32 {
  return entries;
}

// @ts-ignore: decorator
@inline
function array(which: u32): Oram {
  return changetype<Oram>(which === 0 ? first : second);
}

/** Returns a key's bucket in one array. Uses multiply-shift instead of a remainder, and supports any bucket count. */
function bucketOf(key: usize, which: u32): u32 {
  const hash = sipHash(secrets + which * 16, key, keySize);
  return u32(((hash >>> 32) * u64(bucketsAnArray)) >>> 32);
}

/**
 * Reads the value for `entry`'s key from an open bucket, or writes it if `write` is set. Returns a mask that is set if
 * the key was found.
 */
function visit(o: Oram, write: i32): i32 {
  let found: i32 = 0;
  for (let i: u32 = 0; i < entriesABucket; i++) {
    const at = o.block + i * entrySize;
    const here = sameBytes(at, entry, keySize);
    replace(entry + keySize, at + keySize, valueSize, here & ~write);
    replace(at + keySize, entry + keySize, valueSize, here & write);
    found |= here;
  }
  return found;
}

/** Visits both buckets for `entry`'s key. All results and writes are selected with masks, without branches. */
function visitBoth(write: i32): i32 {
  let found: i32 = 0;
  for (let which: u32 = 0; which < 2; which++) {
    const o = array(which);
    open(o, bucketOf(entry, which));
    found |= visit(o, write);
    close(o);
  }
  return found;
}

/** Reads the value for the key at `entry`. Leaves the value buffer unchanged if the key is absent. */
export function read(): u32 {
  const found = visitBoth(0);
  return either(isZero(entry, keySize), INVALID_KEY, either(found, FOUND, NOT_FOUND));
}

/** Inserts or overwrites an entry. The access pattern reveals whether the key was present and how full the map is. */
export function write(): u32 {
  if (isZero(entry, keySize) !== 0) return INVALID_KEY;
  if (visitBoth(-1) !== 0) return FOUND;
  return insert(entry) ? NOT_FOUND : OVERFLOW;
}

/** Removes a key. The access pattern does not reveal whether it was present. */
export function remove(): u32 {
  let found: i32 = 0;
  for (let which: u32 = 0; which < 2; which++) {
    const o = array(which);
    open(o, bucketOf(entry, which));
    for (let i: u32 = 0; i < entriesABucket; i++) {
      const at = o.block + i * entrySize;
      const here = sameBytes(at, entry, keySize);
      for (let j: u32 = 0; j < entrySize; j += 8) store<u64>(at + j, load<u64>(at + j) & ~u64(i64(here)));
      found |= here;
    }
    close(o);
  }
  const isKey = ~isZero(entry, keySize);
  entries += u32(found & isKey);
  return either(~isKey, INVALID_KEY, either(found, FOUND, NOT_FOUND));
}

/**
 * Increments a key's counter and writes the previous count to the first word of the value at `entry`. Always inserts
 * exactly one entry, using a dummy key if this key was present, so the access pattern reveals neither the key nor
 * whether it is new (06 section 2.6).
 */
export function count(): u32 {
  if (isZero(entry, keySize) !== 0) return INVALID_KEY;
  let found: i32 = 0;
  let uses: u64 = 0;
  for (let which: u32 = 0; which < 2; which++) {
    const o = array(which);
    open(o, bucketOf(entry, which));
    for (let i: u32 = 0; i < entriesABucket; i++) {
      const at = o.block + i * entrySize;
      const here = sameBytes(at, entry, keySize);
      const value = load<u64>(at + keySize);
      uses |= value & u64(i64(here));
      store<u64>(at + keySize, value - u64(i64(here)));
      found |= here;
    }
    close(o);
  }
  for (let i: u32 = 0; i < keySize; i += 4) store<u32>(filler + i, randomWord());
  memory.fill(filler + keySize, 0, valueSize);
  store<u64>(filler + keySize, 1);
  replace(filler, entry, keySize, ~found);
  memory.fill(entry + keySize, 0, valueSize);
  store<u64>(entry + keySize, uses);
  if (!insert(filler)) return OVERFLOW;
  return either(found, FOUND, NOT_FOUND);
}

/** Returns the number of empty entries in an open bucket. */
function vacancies(o: Oram): i32 {
  let vacant: i32 = 0;
  for (let i: u32 = 0; i < entriesABucket; i++) vacant -= isZero(o.block + i * entrySize, keySize);
  return vacant;
}

/** Swaps an entry with the first empty entry in an open bucket, if the mask is set. */
function place(o: Oram, added: usize, mask: i32): void {
  let waiting = mask;
  for (let i: u32 = 0; i < entriesABucket; i++) {
    const at = o.block + i * entrySize;
    const here = isZero(at, keySize) & waiting;
    exchange(at, added, entrySize, here);
    waiting &= ~here;
  }
}

/** Swaps an entry with the one at `index` in an open bucket. */
function exchangeEntry(o: Oram, index: u32, other: usize): void {
  for (let i: u32 = 0; i < entriesABucket; i++) {
    exchange(o.block + i * entrySize, other, entrySize, equal(i, index));
  }
}

/**
 * Inserts an entry whose key is absent. If both buckets are full, it displaces other entries to their alternate
 * buckets, and the number of moves depends on the load. If that fails, it undoes all moves and returns false.
 */
function insert(added: usize): bool {
  const o0 = array(0);
  const o1 = array(1);
  open(o0, bucketOf(added, 0));
  open(o1, bucketOf(added, 1));
  const room0 = vacancies(o0);
  const room1 = vacancies(o1);
  if ((room0 | room1) !== 0) {
    const intoFirst = less(room1, room0);
    place(o0, added, intoFirst);
    place(o1, added, ~intoFirst);
    close(o0);
    close(o1);
    entries += 1;
    return true;
  }
  close(o1);
  // The bucket of the first array is open, and full.
  let which: u32 = 0;
  let bucket = bucketOf(added, 0);
  let taken: u32 = 0;
  for (;;) {
    const o = array(which);
    const index = randomWord() % entriesABucket;
    exchangeEntry(o, index, added);
    close(o);
    store<u32>(moves + taken * 8, (bucket << 1) | which);
    store<u32>(moves + taken * 8, index, 4);
    taken += 1;
    which ^= 1;
    bucket = bucketOf(added, which);
    const next = array(which);
    open(next, bucket);
    if (vacancies(next) !== 0) {
      place(next, added, -1);
      close(next);
      entries += 1;
      return true;
    }
    if (taken === MAX_MOVES) {
      close(next);
      break;
    }
  }
  while (taken > 0) {
    taken -= 1;
    const at = load<u32>(moves + taken * 8);
    const o = array(at & 1);
    open(o, at >>> 1);
    exchangeEntry(o, load<u32>(moves + taken * 8, 4), added);
    close(o);
  }
  return false;
}

/** Returns the larger of the two stash occupancies. Used by tests. */
export function stashedBlocks(): u32 {
  return max(stashed(array(0)), stashed(array(1)));
}

/** Returns the address of one tree, so that tests can interpret traced accesses. */
export function treeAddress(which: u32): usize {
  return array(which).nodes;
}
