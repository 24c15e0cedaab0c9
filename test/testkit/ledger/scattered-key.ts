const KEY_WORDS = 8;

/**
 * Returns 32 bytes that are distributed as evenly as a hash but are much faster to compute. The result is distinct for
 * each series and each index below 2^32.
 */
export function scatteredKey(series: number, index: number): Uint8Array {
  const words = new Uint32Array(KEY_WORDS);
  fillScattered(words, series, index);
  return new Uint8Array(words.buffer);
}

/** Fills `words` with the keys of one index in consecutive series, starting at `series`. */
export function fillScattered(words: Uint32Array, series: number, index: number): void {
  for (let i = 0; i < words.length; i++) {
    let word = index + Math.imul(series * KEY_WORDS + i + 1, 0x9e37_79b9);
    word = Math.imul(word ^ (word >>> 16), 0x21f0_aaad);
    word = Math.imul(word ^ (word >>> 15), 0x735a_2d97);
    words[i] = word ^ (word >>> 15);
  }
}
