// A bump allocator that never frees. Each module instance belongs to one map and is discarded with it.

let next: usize = (__heap_base + 63) & ~(<usize>63);

/** Allocates zeroed, 64-byte-aligned memory. Returns 0 if the memory is too small. */
export function allocate(bytes: u64): usize {
  const end = u64(next) + ((bytes + 63) & ~(<u64>63));
  if (end >= u64(memory.size()) << 16) return 0;
  const address = next;
  next = usize(end);
  return address;
}

// @ts-ignore: decorator
@external("host", "fillRandom")
declare function fillRandom(address: usize, length: u32): void;

const POOL_BYTES: u32 = 16384;
const pool: usize = allocate(POOL_BYTES);
let taken: u32 = POOL_BYTES;

/** Returns a uniformly random word and wipes it from the pool. */
export function randomWord(): u32 {
  if (taken === POOL_BYTES) {
    fillRandom(pool, POOL_BYTES);
    taken = 0;
  }
  const word = load<u32>(pool + taken);
  store<u32>(pool + taken, 0);
  taken += 4;
  return word;
}

/** Returns a random number below `limit`. Multiplies instead of dividing, because division is not constant-time. */
export function randomBelow(limit: u32): u32 {
  return u32((u64(randomWord()) * u64(limit)) >>> 32);
}
