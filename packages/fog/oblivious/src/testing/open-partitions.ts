import { bytesToHex } from "@mobilecoin-ts/crypto";
import { expect } from "vitest";
import { createPartitionTasks } from "../partitions/partition.ts";
import { PartitionedMap, type PartitionedMapOptions } from "../partitions/partitioned-map.ts";
import { items, range, seeded } from "./fixtures.ts";

const ABSENT = 999_999;

/** Opens a map whose partitions run in this thread. Returns it with its requests, and functions that check it against a model. */
export async function openPartitions(options: PartitionedMapOptions, partitions: number) {
  const keysOf = (numbers: readonly number[]) => items(numbers, options.keySize);
  const valuesOf = (numbers: readonly number[]) => items(numbers, options.valueSize);
  const tasks = range(0, partitions).map(() => createPartitionTasks());
  const requests: Uint8Array[] = [];
  const map = new PartitionedMap(
    { random: seeded(1), ...options },
    {
      size: partitions,
      async run(task, input, thread) {
        requests.push(input.slice());
        return tasks[thread]![task](input);
      },
    },
  );
  await map.opened;
  requests.length = 0;
  const model = new Map<number, number>();
  return {
    map,
    tasks,
    requests,
    async load(keys: readonly number[], firstValue = 1) {
      await map.load(keysOf(keys), valuesOf(range(firstValue, keys.length)));
      for (const [i, key] of keys.entries()) model.set(key, firstValue + i);
    },
    async remove(key: number) {
      await map.delete(keysOf([key]));
      model.delete(key);
    },
    async check(keys: readonly number[], absent = ABSENT) {
      const { codes, values } = await map.lookUp(keysOf(keys), valuesOf([absent]));
      expect([...codes]).toEqual(keys.map((key) => (key === 0 ? 3 : Number(!model.has(key)))));
      expect(bytesToHex(values)).toBe(bytesToHex(valuesOf(keys.map((key) => model.get(key) ?? absent))));
    },
  };
}
