import * as wasm from "./wasm-assembler.ts";
import { leb128 } from "./wasm-assembler.ts";

const BLOCK_LENGTH = 128;
const ROUNDS = 12;
const HALF_LENGTH = 32;

// Memory layout: chaining value, message block, initialization vector, initial chaining value for a 32-byte digest.
const BLOCK_ADDRESS = 64;
const VECTOR_ADDRESS = 192;
const INITIAL_STATE_ADDRESS = 256;

// Parameters: the address of the input chaining value, the number of bytes hashed so far, a flag (-1 for the last
// block), and the addresses for the two halves of the output. The working words follow as locals.
const FROM = 0;
const COUNTER = 1;
const IS_LAST = 2;
const HALVES = [3, 4] as const;
const word = (i: number) => 5 + i;

const EIGHT = [0, 1, 2, 3, 4, 5, 6, 7];
/** The base operand for a constant address. */
const ZERO = [wasm.I32_CONST, 0];

/** The fractional parts of the square roots of the first eight primes, as in SHA-512. */
export const INITIAL_VECTOR: BigUint64Array = BigUint64Array.of(
  0x6a09e667f3bcc908n,
  0xbb67ae8584caa73bn,
  0x3c6ef372fe94f82bn,
  0xa54ff53a5f1d36f1n,
  0x510e527fade682d1n,
  0x9b05688c2b3e6c1fn,
  0x1f83d9abfb41bd6bn,
  0x5be0cd19137e2179n,
);

const PERMUTATIONS = [
  [0, 1, 2, 3, 4, 5, 6, 7, 8, 9, 10, 11, 12, 13, 14, 15],
  [14, 10, 4, 8, 9, 15, 13, 6, 1, 12, 0, 2, 11, 7, 5, 3],
  [11, 8, 12, 0, 5, 2, 15, 13, 10, 14, 3, 6, 7, 1, 9, 4],
  [7, 9, 3, 1, 13, 12, 11, 14, 2, 6, 5, 10, 4, 0, 15, 8],
  [9, 0, 5, 7, 2, 4, 10, 15, 14, 1, 11, 12, 6, 8, 3, 13],
  [2, 12, 6, 10, 0, 11, 8, 3, 4, 13, 7, 5, 15, 14, 1, 9],
  [12, 5, 1, 15, 14, 13, 4, 10, 0, 7, 6, 3, 9, 2, 8, 11],
  [13, 11, 7, 14, 12, 1, 3, 9, 5, 0, 15, 4, 8, 6, 2, 10],
  [6, 15, 14, 9, 11, 3, 0, 8, 12, 2, 13, 7, 1, 4, 10, 5],
  [10, 2, 8, 4, 7, 6, 1, 5, 15, 11, 9, 14, 3, 12, 13, 0],
];

const { memory, run } = wasm.assemble({
  parameters: 5,
  locals: [0, 16],
  body: compression(),
  data: { address: VECTOR_ADDRESS, bytes: constants() },
});
const words = new DataView(memory.buffer);
const chaining = memory.subarray(0, BLOCK_ADDRESS);
const block = memory.subarray(BLOCK_ADDRESS, BLOCK_ADDRESS + BLOCK_LENGTH);
const vector = memory.slice(VECTOR_ADDRESS, VECTOR_ADDRESS + 64);

function compress(hashed: number, isLast: boolean): void {
  run(0, hashed, isLast ? -1 : 0, 0, HALF_LENGTH);
}

/**
 * Returns the BLAKE2b hash (RFC 7693) of the concatenated parts, with no key, salt or personalization. The total length
 * must be less than 2^31 bytes. Merkle trees need two hashes per output, and WebAssembly is six times faster than
 * JavaScript's 32-bit arithmetic.
 */
export function blake2bOfParts(digestLength: 32 | 64, parts: readonly Uint8Array[]): Uint8Array {
  chaining.set(vector);
  // Parameter block: digest length, no key, fan-out 1, depth 1.
  chaining[0]! ^= digestLength;
  chaining[2]! ^= 1;
  chaining[3]! ^= 1;
  let filled = 0;
  let hashed = 0;
  for (const part of parts) {
    let read = 0;
    while (read < part.length) {
      // Hold back a full block until more input arrives, because the last block is compressed differently.
      if (filled === BLOCK_LENGTH) {
        hashed += filled;
        compress(hashed, false);
        filled = 0;
      }
      const taken = Math.min(BLOCK_LENGTH - filled, part.length - read);
      block.set(read === 0 && taken === part.length ? part : part.subarray(read, read + taken), filled);
      read += taken;
      filled += taken;
    }
  }
  block.fill(0, filled);
  compress(hashed + filled, true);
  const digest = chaining.slice(0, digestLength);
  chaining.fill(0);
  block.fill(0);
  return digest;
}

/** Implements `blake2b256PathRoot`. */
export function blake2bRoot(
  tag: Uint8Array,
  path: Uint8Array,
  stride: number,
  areLeft: readonly boolean[],
): Uint8Array {
  if (areLeft.length === 0) return path.slice(0, HALF_LENGTH);
  const source = new DataView(path.buffer, path.byteOffset, path.length);
  const left = BLOCK_ADDRESS + tag.length;
  const right = left + HALF_LENGTH;
  const length = tag.length + 2 * HALF_LENGTH;
  block.fill(0);
  block.set(tag);
  copyHash(source, 0, areLeft[0] ? right : left);
  for (let i = 0; i < areLeft.length; i++) {
    copyHash(source, (i + 1) * stride, areLeft[i] ? left : right);
    // Write the output directly to where the next level reads it.
    const next = i + 1 === areLeft.length ? 0 : areLeft[i + 1] ? right : left;
    run(INITIAL_STATE_ADDRESS, length, -1, next, HALF_LENGTH);
  }
  const root = chaining.slice(0, HALF_LENGTH);
  chaining.fill(0);
  block.fill(0);
  return root;
}

/** Writes the hash of the bytes at offset `from` in `source` to offset `to` in `target`. */
export type InPlaceHash = (source: DataView, from: number, target: DataView, to: number) => void;

/**
 * Returns a function that computes the BLAKE2b-256 hash of `tag` (at most 64 bytes) and one or two 32-byte hashes, without
 * allocating. It leaves its input in kernel memory, so use it only for public data.
 */
export function prepareBlake2b256(tag: Uint8Array, hashCount: 1 | 2): InPlaceHash {
  const padded = new Uint8Array(BLOCK_LENGTH);
  padded.set(tag);
  const first = BLOCK_ADDRESS + tag.length;
  const length = tag.length + hashCount * HALF_LENGTH;
  return (source, from, target, to) => {
    block.set(padded);
    copyHash(source, from, first);
    if (hashCount === 2) copyHash(source, from + HALF_LENGTH, first + HALF_LENGTH);
    run(INITIAL_STATE_ADDRESS, length, -1, 0, HALF_LENGTH);
    for (let i = 0; i < HALF_LENGTH; i += 4) target.setInt32(to + i, words.getInt32(i, true), true);
  };
}

/** Copies a hash into kernel memory. Unlike `set`, this needs no view of each hash. */
function copyHash(source: DataView, offset: number, address: number): void {
  for (let i = 0; i < HALF_LENGTH; i += 4)
    words.setInt32(address + i, source.getInt32(offset + i, true), true);
}

function compression(): number[] {
  const load = (base: readonly number[], address: number) => [
    ...[...base, wasm.I64_LOAD, wasm.ALIGN_8, ...leb128(address)],
  ];
  const from = [wasm.GET, FROM];
  return [
    ...EIGHT.flatMap((i) => [...load(from, 8 * i), wasm.SET, word(i)]),
    ...EIGHT.flatMap((i) => [...load(ZERO, VECTOR_ADDRESS + 8 * i), wasm.SET, word(8 + i)]),
    ...xorWith(12, [wasm.GET, COUNTER, wasm.I64_EXTEND_I32_S]),
    ...xorWith(14, [wasm.GET, IS_LAST, wasm.I64_EXTEND_I32_S]),
    ...Array.from({ length: ROUNDS }, (_, i) => round(PERMUTATIONS[i % 10]!)).flat(),
    ...EIGHT.flatMap((i) => [
      ...[wasm.GET, HALVES[i < 4 ? 0 : 1], ...load(from, 8 * i)],
      ...[wasm.GET, word(i), wasm.I64_XOR, wasm.GET, word(8 + i), wasm.I64_XOR],
      ...[wasm.I64_STORE, wasm.ALIGN_1, ...leb128(8 * (i % 4))],
    ]),
  ];
}

function xorWith(i: number, value: readonly number[]): number[] {
  return [wasm.GET, word(i), ...value, wasm.I64_XOR, wasm.SET, word(i)];
}

/** Emits one round, which mixes the columns and then the diagonals, each with two message words. */
function round(permutation: readonly number[]): number[] {
  return EIGHT.flatMap((i) => {
    const shift = i < 4 ? 0 : 1;
    const at = (row: number) => 4 * row + ((i + row * shift) % 4);
    return mix(at(0), at(1), at(2), at(3), [permutation[2 * i]!, permutation[2 * i + 1]!]);
  });
}

/** Emits the mixing function G from the RFC. */
function mix(a: number, b: number, c: number, d: number, message: readonly [number, number]): number[] {
  const half = (index: number, rotationD: number, rotationB: number) => [
    ...[wasm.GET, word(a), wasm.GET, word(b), wasm.I64_ADD],
    ...[...ZERO, wasm.I64_LOAD, wasm.ALIGN_8, ...leb128(BLOCK_ADDRESS + 8 * index)],
    ...[wasm.I64_ADD, wasm.SET, word(a)],
    ...rotate(d, a, rotationD),
    ...[wasm.GET, word(c), wasm.GET, word(d), wasm.I64_ADD, wasm.SET, word(c)],
    ...rotate(b, c, rotationB),
  ];
  return [...half(message[0], 32, 24), ...half(message[1], 16, 63)];
}

/** Emits target = (target ⊕ other) rotated right by `count` bits. */
function rotate(target: number, other: number, count: number): number[] {
  return [
    ...[wasm.GET, word(target), wasm.GET, word(other), wasm.I64_XOR],
    ...[wasm.I64_CONST, ...leb128(count), wasm.I64_ROTR, wasm.SET, word(target)],
  ];
}

/** Returns the initialization vector, followed by a copy XORed with the parameter block for 32-byte digests. */
function constants(): Uint8Array {
  const words = BigUint64Array.of(...INITIAL_VECTOR, ...INITIAL_VECTOR);
  words[8]! ^= 0x0101_0020n;
  return new Uint8Array(words.buffer);
}
