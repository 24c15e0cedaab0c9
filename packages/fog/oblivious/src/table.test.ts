import { bytesToHex } from "@mobilecoin-ts/crypto";
import { describe, expect, test } from "vitest";
import { Kernel, OPERATIONS } from "./kernel.ts";
import { type Layout, layoutOf } from "./layout.ts";
import { Table } from "./table.ts";
import { items, range, seeded } from "./testing/fixtures.ts";
import { stashOccupancy } from "./testing/stash-occupancy.ts";

describe("a table", () => {
  const base = layoutOf({ capacity: 2400, keySize: 8, valueSize: 248 });
  const stripes = [
    { offset: 0, size: 128 },
    { offset: 128, size: 112 },
    { offset: 240, size: 8 },
  ];

  test.each<[string, Partial<Layout>]>([
    ["several stripes", { stripes }],
    ["a position map that recurses twice", { bucketCount: 1500, scanLimit: 4 }],
    ["full buckets", { bucketCount: 90, overflowCount: 600 }],
  ])("returns staged and written values if it has %s", (_name, changes) => {
    const table = new Table({ ...base, ...changes }, { random: seeded(1) });
    const [staged, written] = [range(1, 2900), range(2801, 200)];
    expect(table.stage(items(staged), items(staged, 248))).toBe(true);
    table.finishStaging();
    table.access("write", items(written), items(range(5000, 200), 248));
    const values = new Uint8Array(3001 * 248);
    const codes = table.access("read", items(range(1, 3001)), values);
    expect([...codes]).toEqual([...new Array(3000).fill(0), 1]);
    expect(bytesToHex(values)).toBe(bytesToHex(items([...range(1, 2800), ...range(5000, 200), 0], 248)));
  });

  test("rejects a key, and loses none, if its bucket and the overflow list are full", () => {
    const layout = { ...base, bucketCount: 1, overflowCount: 2 };
    const table = new Table(layout, { random: seeded(1) });
    expect(table.stage(items(range(1, 34)), items(range(1, 34), 248))).toBe(false);
    table.finishStaging();
    expect([...table.access("write", items([33, 34]), items([1, 1], 248))]).toEqual([0, 2]);
    expect([...table.access("read", items(range(1, 34)), new Uint8Array(34 * 248))].indexOf(1)).toBe(33);
  });
});

test("key ids are SipHash-2-4 digests", () => {
  const kernel = new Kernel(2 ** 20, { random: (length) => Uint8Array.from(range(0, length)) });
  const { exports } = kernel;
  exports.createIndex(16, 1, 1, 1, 1, 1);
  kernel.bytes(exports.keysAddress(), 16).set(range(0, 16));
  exports.accessKeys(OPERATIONS.read, 1);
  // The test vector for a 16-byte message, from the SipHash reference implementation.
  expect(bytesToHex(kernel.bytes(exports.ticketsAddress(), 8))).toBe("db9bc2577fcc2a3f");
});

test.each([2048, 3000])("the stash of a full tree with %i leaves is rarely occupied", (leafCount) => {
  const accesses = 100_000;
  const counts = stashOccupancy(leafCount, accesses, seeded(1));
  // The bound that the README states, with a factor of two for sampling error.
  for (const size of [1, 2, 4, 6, 8]) {
    const atLeast = counts.slice(size).reduce((sum, count) => sum + count, 0);
    expect(atLeast / accesses).toBeLessThan(2 * 2 ** -(5 + size));
  }
});
