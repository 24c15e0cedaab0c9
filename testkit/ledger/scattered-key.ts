/**
 * Returns 32 bytes that are distributed as evenly as a hash but are much faster to compute. The result is distinct for
 * each series and each index below 2^32.
 */
export function scatteredKey(series: number, index: number): Uint8Array {
  const words = new Uint32Array(8);
  for (let i = 0; i < words.length; i++) {
    let word = index + Math.imul(series * words.length + i + 1, 0x9e37_79b9);
    word = Math.imul(word ^ (word >>> 16), 0x21f0_aaad);
    word = Math.imul(word ^ (word >>> 15), 0x735a_2d97);
    words[i] = word ^ (word >>> 15);
  }
  return new Uint8Array(words.buffer);
}
