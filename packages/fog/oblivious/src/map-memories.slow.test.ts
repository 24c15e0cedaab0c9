import { expect, onTestFinished, test, vi } from "vitest";
import { listMapMemories } from "./map-memories.ts";
import { createPartitionTasks } from "./partitions/partition.ts";
import { createStoreMap } from "./partitions/store-map.ts";

const { Memory } = WebAssembly;

test.each([
  { capacity: 1, keySize: 8, valueSize: 8, partitions: 1 },
  { capacity: 1000, keySize: 1024, valueSize: 8200, partitions: 1 },
  { capacity: 16_777_216, keySize: 32, valueSize: 8, partitions: 1 },
  { capacity: 12_582_912, keySize: 16, valueSize: 240, partitions: 1 },
  { capacity: 1_000_000, keySize: 8, valueSize: 24, partitions: 3 },
])("a map's memories have the listed sizes and cannot grow: %o", async ({ partitions, ...options }) => {
  const created = vi.spyOn(WebAssembly, "Memory");
  onTestFinished(() => created.mockRestore());
  const sizes: number[] = [];
  // biome-ignore lint/complexity/useArrowFunction: a constructor cannot be an arrow function.
  created.mockImplementation(function (limits) {
    expect(limits.maximum).toBe(limits.initial);
    sizes.push(limits.initial * 65_536);
    return new Memory(limits);
  });
  const threads = Array.from({ length: partitions }, createPartitionTasks);
  await createStoreMap(options, {
    size: partitions,
    run: async (_, input, i) => threads[i]!.partition(input),
  }).opened;

  const listed = listMapMemories(options, partitions).map((bytes) => Math.ceil(bytes / 65_536) * 65_536);
  const sum = (list: number[]) => list.reduce((a, b) => a + b, 0);
  expect(listed).toEqual(expect.arrayContaining(sizes));
  expect(sum(sizes)).toBeLessThanOrEqual(sum(listed));
  expect(sum(sizes)).toBeGreaterThan(0.8 * sum(listed));
});
