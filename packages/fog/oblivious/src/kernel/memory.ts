// A bump allocator that never frees. Each module instance holds one map and is discarded with it.

let next: usize = (__heap_base + 63) & ~(<usize>63);

/** Allocates zeroed, 64-byte-aligned memory. Returns 0 if the memory cannot grow. */
export function allocate(bytes: u64): usize {
  const end = u64(next) + ((bytes + 63) & ~(<u64>63));
  if (end > 0xffff_0000) return 0;
  const missing = i64(end) - (i64(memory.size()) << 16);
  if (missing > 0 && memory.grow(i32((missing + 0xffff) >> 16)) < 0) return 0;
  const address = next;
  next = usize(end);
  return address;
}

/** The size of the pool of random words, which the caller refills as needed before an operation. */
export const RANDOM_WORDS: u32 = 4096;
export const randomPool: usize = allocate(RANDOM_WORDS * 4);
let taken: u32 = RANDOM_WORDS;

/** Returns the number of unused words in the pool. */
export function randomWordsLeft(): u32 {
  return RANDOM_WORDS - taken;
}

/** Marks the pool as full. Call this after refilling it. */
export function randomPoolFilled(): void {
  taken = 0;
}

/** Returns a uniformly random word and wipes it from the pool. */
export function randomWord(): u32 {
  if (taken === RANDOM_WORDS) unreachable();
  const at = randomPool + usize(taken) * 4;
  taken += 1;
  const word = load<u32>(at);
  store<u32>(at, 0);
  return word;
}
