import { aesGcm } from "@mobilecoin-ts/crypto";
import type { RandomBytes } from "@mobilecoin-ts/curve";
import { createPartitionTasks, type PartitionThreads } from "../partitions/partition.ts";

/** Returns a deterministic byte source based on AES in counter mode. */
export function seeded(seed: number): RandomBytes {
  const key = new Uint8Array(32).fill(seed);
  let calls = 0;
  return (length) => {
    const nonce = new Uint8Array(12);
    new DataView(nonce.buffer).setUint32(0, calls++);
    return aesGcm.encrypt(key, nonce, new Uint8Array(0), new Uint8Array(length)).subarray(0, length);
  };
}

/** Returns one `size`-byte item per number, concatenated. Every 8-byte word of an item holds its number. */
export function items(numbers: readonly number[], size = 8): Uint8Array {
  const bytes = new Uint8Array(numbers.length * size);
  const view = new DataView(bytes.buffer);
  for (let at = 0; at < bytes.length; at += 8) view.setUint32(at, numbers[Math.floor(at / size)] ?? 0, true);
  return bytes;
}

/** Returns one `size`-byte item per number, concatenated. Every byte varies with the number, and 0 yields all zeros. */
export function scrambled(numbers: readonly number[], size: number): Uint8Array {
  return new Uint8Array(numbers.length * size).map((_, at) => {
    const word = Math.imul(numbers[Math.floor(at / size)] ?? 0, 0x9e3779b1 + 0x3c6ef372 * (at % size));
    return Math.imul(word ^ (word >>> 15), 0x85ebca6b) >>> 24;
  });
}

/** Returns `count` consecutive numbers. */
export function range(first: number, count: number): number[] {
  return Array.from({ length: count }, (_, i) => first + i);
}

/** Returns two partitions that run in this thread, so that a trace includes them. */
export function createThreads(): PartitionThreads {
  const threads = [createPartitionTasks(), createPartitionTasks()];
  return { size: threads.length, run: async (task, input, thread) => threads[thread]![task](input) };
}
