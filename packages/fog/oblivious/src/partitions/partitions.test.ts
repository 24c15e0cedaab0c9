import { bytesToHex } from "@mobilecoin-ts/crypto";
import { expect, test } from "vitest";
import { type TracedKernel, tracedKernel } from "../../../../../scripts/kernel/traced-kernel.ts";
import { kernelCode } from "../generated/kernel.ts";
import type { KernelExports } from "../kernel.ts";
import { items, range, scrambled, seeded } from "../testing/fixtures.ts";
import { ALIAS_SIZE, BatchRouter, type Purpose } from "./batch-router.ts";
import { createPartitionTasks } from "./partition.ts";
import { PartitionedMap } from "./partitioned-map.ts";
import { computeShareSize } from "./share-size.ts";

const SIZES = { keySize: 8, valueSize: 24 };
const ABSENT = 999_999;
const valuesOf = (numbers: readonly number[]) => items(numbers, SIZES.valueSize);

async function open(partitions: number, capacity: number, seed = 1) {
  const tasks = range(0, partitions).map(() => createPartitionTasks());
  const requests: Uint8Array[] = [];
  const map = new PartitionedMap(
    { ...SIZES, capacity, random: seeded(seed) },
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
      await map.load(items(keys), valuesOf(range(firstValue, keys.length)));
      for (const [i, key] of keys.entries()) model.set(key, firstValue + i);
    },
    async remove(key: number) {
      await map.delete(items([key]));
      model.delete(key);
    },
    async check(keys: readonly number[], absent = ABSENT) {
      const { codes, values } = await map.lookUp(items(keys), valuesOf([absent]));
      expect([...codes]).toEqual(keys.map((key) => (key === 0 ? 3 : Number(!model.has(key)))));
      expect(bytesToHex(values)).toBe(bytesToHex(valuesOf(keys.map((key) => model.get(key) ?? absent))));
    },
  };
}

test.each([2, 3, 7])("%i partitions behave like one map, up to its capacity", async (partitions) => {
  const { load, remove, check } = await open(partitions, 600);
  await load([...range(1, 298), 5, 5]);
  await load([7], 1000);
  for (const count of [0, 1, 2, 3, 65, 333]) await check(range(0, count).map((i) => (i * i) % 401));
  await expect(load([400, 0])).rejects.toMatchObject({ code: "Argument" });
  await load([9, ...range(299, 297), 9], 2000);
  await expect(load([700])).rejects.toMatchObject({ code: "Full" });
  await Promise.all([3, 4, 5, 400, 700].map(remove));
  await check(range(0, 701));
});

test("deleting an entry releases its capacity, but deleting an absent key does not", async () => {
  const { load, remove, check } = await open(3, 40);
  for (let first = 1; first < 200; first += 40) {
    await load(range(first, 40));
    await expect(load([500])).rejects.toMatchObject({ code: "Full" });
    await check(range(1, 200));
    await Promise.all([...range(first, 40), first, 500].map(remove));
  }
});

test("which keys share a partition depends on the secret hash key", () => {
  const [first, second] = [1, 2].map((seed) => {
    const router = new BatchRouter({ ...SIZES, partitions: 2, maxShare: 1 }, { random: seeded(seed) });
    return range(2, 400).map(
      (key) => router.split("read", { keys: items([1, key]), values: valuesOf([]) }, 1) === undefined,
    );
  });
  const agreements = range(0, 400).filter((i) => first?.[i] === second?.[i]);
  expect(Math.abs(agreements.length - 200)).toBeLessThan(40);
});

test("a bulk load of several chunks fits in the partitions", async () => {
  const { load, check } = await open(2, 34_000);
  await load([...range(1, 33_999), 1]);
  await check([1, ...range(32_700, 200), 33_999, 34_000]);
});

test("lookups that arrive during a batch share the next one", async () => {
  const { map, load, check, requests } = await open(2, 100);
  await load(range(1, 100));
  await map.finishLoading();
  requests.length = 0;
  const first = check([1]);
  await Promise.resolve();
  expect(requests).toHaveLength(2);
  await Promise.all([first, check([2, 3]), check([]), check([3, 200])]);
  expect(requests).toHaveLength(4);
  await Promise.all([check([200], 1), check([200], 2)]);
});

test("request sizes depend on neither the hash key nor the queried keys", async () => {
  const observe = async (seed: number, keys: readonly number[]) => {
    const { load, check, requests } = await open(4, 300, seed);
    await load(range(1, 200));
    await check(keys);
    await load([201]);
    return requests.map(({ length }) => length);
  };
  const expected = await observe(1, range(1, 200));
  expect(await observe(2, range(1, 200).fill(7))).toEqual(expected);
  expect(await observe(3, range(1, 200).fill(0))).toEqual(expected);
});

test("no alias repeats in a bulk load, even if the host repeats a key in another chunk", async () => {
  const { load, requests } = await open(2, 70_000);
  await load([...range(1, 33_000), 1, ...range(33_001, 33_000)]);
  const aliases = requests.flatMap((request) => {
    const view = new DataView(request.buffer, request.byteOffset + 1);
    const count = (request.length - 1) / (ALIAS_SIZE + SIZES.valueSize);
    return range(0, count).map((i) => view.getBigUint64(i * ALIAS_SIZE));
  });
  expect(aliases).toHaveLength(4 * computeShareSize(32_768, 2));
  expect(new Set(aliases).size).toBe(aliases.length);
});

test("keys that overflow a share still get correct results", async () => {
  // A router with the map's seed has the same hash key, so it can find keys that share a partition with key 1.
  const router = new BatchRouter({ ...SIZES, partitions: 2, maxShare: 1 }, { random: seeded(1) });
  const crowded = range(2, 400).filter(
    (key) => router.split("read", { keys: items([1, key]), values: valuesOf([]) }, 1) === undefined,
  );
  expect(Math.abs(crowded.length - 200)).toBeLessThan(40);
  const { map, load, check, requests } = await open(2, 1000);
  await map.finishLoading();
  await load(crowded.slice(10));
  requests.length = 0;
  await check(crowded);
  expect(requests.length).toBeGreaterThan(2);
});

test("a map that has lost a partition fails instead of reporting keys as absent", async () => {
  const { load, check, tasks } = await open(2, 10);
  await load([1]);
  await check([1]);
  tasks[1] = createPartitionTasks();
  await expect(check([1])).rejects.toMatchObject({ code: "Damaged" });
  await expect(check([])).rejects.toMatchObject({ code: "Damaged" });
});

test.each([2, 3, 4, 16, 64])(
  "the exact overflow probability of %i partitions is below 2^-41",
  (partitions) => {
    for (const count of [...range(1, 130), 1000, 4096, 32_768]) {
      const share = computeShareSize(count, partitions);
      let tail = 0;
      for (let k = count, log = -count * Math.log2(partitions); k > share; k--) {
        tail += 2 ** log;
        log += Math.log2((k * (partitions - 1)) / (count - k + 1));
      }
      expect(partitions * tail, `${count} keys`).toBeLessThanOrEqual(2 ** -41);
      if (count >= 1000) expect(partitions * tail, `${count} keys`).toBeGreaterThan(2 ** -50);
    }
  },
);

const CODE = kernelCode();

function traceRouting(purpose: Purpose, seed: number, keys: readonly number[]) {
  const share = computeShareSize(keys.length, 3);
  let kernel: TracedKernel | undefined;
  const random = seeded(seed);
  const router = new BatchRouter(
    { ...SIZES, partitions: 3, maxShare: share },
    {
      random,
      instantiate(imports) {
        kernel = tracedKernel(CODE, { imports });
        return kernel.exports as object as KernelExports;
      },
    },
  );
  const results = range(0, 3).map(() => ({
    codes: random(share).map((byte) => byte & 1),
    values: random(share * SIZES.valueSize),
  }));
  return kernel?.trace(() => {
    router.split(
      purpose,
      { keys: scrambled(keys, SIZES.keySize), values: scrambled(keys, SIZES.valueSize) },
      share,
    );
    if (purpose === "read") router.merge(results, keys.length, share);
  });
}

test.each(["read", "write", "stage"] as const)(
  "routing a %s has one access pattern per batch size",
  (purpose) => {
    const keys = range(1, 45);
    const expected = traceRouting(purpose, 1, keys);
    const others = [keys, range(900, 45), keys.map(() => 7), keys.map(() => 0), keys.map((key) => key % 4)];
    for (const [i, other] of others.entries()) expect(traceRouting(purpose, i + 2, other)).toEqual(expected);
    expect(traceRouting(purpose, 1, range(1, 44))).not.toEqual(expected);
  },
);
