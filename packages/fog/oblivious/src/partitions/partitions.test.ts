import { expect, test } from "vitest";
import { items, range, seeded } from "../testing/fixtures.ts";
import { openPartitions } from "../testing/open-partitions.ts";
import { BatchRouter } from "./batch-router.ts";
import { createPartitionTasks } from "./partition.ts";
import { computeShareSize } from "./share-size.ts";

// These tests check results. The privacy tests are in test/integration/enclave-traces, which can import the enclaves' sizes.

const SIZES = { keySize: 8, valueSize: 24 };
const open = (partitions: number, capacity: number) => openPartitions({ ...SIZES, capacity }, partitions);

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

test("keys that overflow a share still get correct results", async () => {
  // A router with the map's seed has the same hash key, so it can find keys that share a partition with key 1.
  const router = new BatchRouter({ ...SIZES, partitions: 2, maxShare: 1 }, { random: seeded(1) });
  const crowded = range(2, 400).filter(
    (key) => router.split("read", { keys: items([1, key]), values: new Uint8Array(0) }, 1) === undefined,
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
