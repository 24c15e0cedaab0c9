import { keccakP } from "@noble/hashes/sha3.js";
import { swap32IfBE } from "@noble/hashes/utils.js";
import * as fc from "fast-check";
import { expect, test } from "vitest";
import { bytesToHex } from "./bytes.ts";
import * as portable from "./keccak.react-native.ts";
import * as kernel from "./keccak.ts";
import {
  BEGIN_ADDRESS,
  BLOCK_LENGTH,
  BLOCKS_ADDRESS,
  BLOCKS_END,
  CLOSING,
  STATE_LENGTH,
} from "./keccak-memory.ts";

/** Runs the bare permutation by absorbing a zero block whose padding has been canceled in advance. */
function permuted(state: Uint8Array): Uint8Array {
  kernel.memory.fill(0);
  kernel.memory.set(state);
  kernel.memory[BLOCK_LENGTH + 1]! ^= CLOSING;
  kernel.absorb(BLOCKS_ADDRESS + BLOCK_LENGTH, BLOCKS_ADDRESS + BLOCK_LENGTH);
  return kernel.memory.slice(0, STATE_LENGTH);
}

test("matches the published permutation of the zero state (first lanes)", () => {
  expect(bytesToHex(permuted(new Uint8Array(STATE_LENGTH)).subarray(0, 16))).toBe(
    "e7dde140798f25f18a47c033f9ccd584",
  );
});

test("agrees with the library on any state", async () => {
  await fc.assert(
    fc.property(fc.uint8Array({ minLength: STATE_LENGTH, maxLength: STATE_LENGTH }), (state) => {
      const words = swap32IfBE(new Uint32Array(state.slice().buffer));
      keccakP(words);
      expect(permuted(state)).toEqual(new Uint8Array(swap32IfBE(words).buffer));
    }),
  );
});

test("absorbs and pads blocks like the React Native implementation", () => {
  const start = Uint8Array.from({ length: BLOCKS_END }, (_, i) => 7 * i + (i >> 8));
  const end = BLOCKS_ADDRESS + 3 * BLOCK_LENGTH + 5;
  for (const { memory, absorb } of [kernel, portable]) {
    memory.set(start);
    absorb(end, end);
  }
  expect(portable.memory).toEqual(kernel.memory);
  const added = start.slice(0, STATE_LENGTH);
  for (let i = 0; i < BLOCK_LENGTH; i++) added[i]! ^= start[BLOCKS_ADDRESS + i]!;
  added[BLOCK_LENGTH]! ^= start[BEGIN_ADDRESS]!;
  added[BLOCK_LENGTH + 1]! ^= CLOSING;
  kernel.memory.set(start);
  kernel.absorb(BLOCKS_ADDRESS + BLOCK_LENGTH, BLOCKS_ADDRESS + BLOCK_LENGTH);
  expect(kernel.memory.slice(0, STATE_LENGTH)).toEqual(permuted(added));
});

test("frames operations of any length like the React Native implementation", async () => {
  const operations = fc.array(fc.record({ length: fc.nat(400), isMeta: fc.boolean() }), { maxLength: 25 });
  await fc.assert(
    fc.property(operations, fc.nat(BLOCK_LENGTH - 1), (all, position) => {
      const start = new Uint8Array(BLOCKS_END);
      start[BEGIN_ADDRESS] = position;
      let end = BLOCKS_ADDRESS + position;
      for (const { length, isMeta } of all) {
        const header = 2 * length + (isMeta ? 1 : 0);
        start.set([header, header >> 8, ...new Uint8Array(length).fill(length)], end);
        end += 2 + length;
      }
      for (const { memory, absorb } of [kernel, portable]) {
        memory.set(start);
        absorb(BLOCKS_ADDRESS + position, end);
      }
      expect(Buffer.compare(portable.memory, kernel.memory)).toBe(0);
    }),
    { numRuns: 50 },
  );
});
