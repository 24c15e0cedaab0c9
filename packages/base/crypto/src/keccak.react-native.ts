import { keccakP } from "@noble/hashes/sha3.js";
import {
  AD,
  BEGIN_ADDRESS,
  BLOCK_LENGTH,
  BLOCKS_ADDRESS,
  BLOCKS_END,
  CLOSING,
  META_AD,
  STATE_LENGTH,
} from "./keccak-memory.ts";

/** The shared memory. See keccak.ts. */
export const memory: Uint8Array = new Uint8Array(BLOCKS_END);

const words = new Uint32Array(memory.buffer, 0, STATE_LENGTH / 4);

/** Implements `absorb` from keccak.ts without WebAssembly. */
export function absorb(operation: number, end: number): void {
  let next = operation;
  for (let block = BLOCKS_ADDRESS; ; block += BLOCK_LENGTH) {
    while (next < Math.min(end, block + BLOCK_LENGTH)) {
      const header = memory[next]! | (memory[next + 1]! << 8);
      memory[next] = memory[BEGIN_ADDRESS]!;
      memory[next + 1] = header & 1 ? META_AD : AD;
      memory[BEGIN_ADDRESS] = next - block + 1;
      next += 2 + (header >> 1);
    }
    if (end - block < BLOCK_LENGTH) return;
    for (let i = 0; i < BLOCK_LENGTH; i++) memory[i]! ^= memory[block + i]!;
    memory[BLOCK_LENGTH]! ^= memory[BEGIN_ADDRESS]!;
    memory[BLOCK_LENGTH + 1]! ^= CLOSING;
    memory[BEGIN_ADDRESS] = 0;
    keccakP(words);
  }
}
