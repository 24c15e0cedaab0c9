import { describe, expect, test } from "vitest";
import { BATCH, type Operation } from "../../../packages/fog/oblivious/src/kernel.ts";
import { type Layout, layoutOf } from "../../../packages/fog/oblivious/src/layout.ts";
import { range } from "../../../packages/fog/oblivious/src/testing/fixtures.ts";
import { type Observation, TracedTable } from "../../../packages/fog/oblivious/src/testing/traced-table.ts";
import { CROWDED, LARGE, SMALL_LAYOUTS, STORE_SHAPES, STRIPED } from "./map-shapes.ts";

// An observer sees two things: the paths that are read, and everything else. These tests check that everything else is
// identical for all keys, values and random numbers. revealed-paths.slow.test.ts checks the paths.

const OPERATIONS = ["read", "write", "count", "remove"] as const;
const ABSENT = 1_000_000;

/** Returns the first segment that differs between two observations, although its path has the same length in both. */
function findDifference(observations: readonly Observation[]): string | undefined {
  const digests = new Map<string, string>();
  for (const [run, { segments }] of observations.entries()) {
    if (segments.length !== observations[0]?.segments.length)
      return `run ${run}: the number of paths differs`;
    for (const [i, { pathLength, digest }] of segments.entries()) {
      const label = `segment ${i} with path length ${pathLength}`;
      const expected = digests.get(label) ?? digest;
      if (digest !== expected) return `run ${run}, ${label}: expected ${expected}, got ${digest}`;
      digests.set(label, digest);
    }
  }
  return undefined;
}

/** Returns a function that observes operations on a batch. Each call starts from the same map, with new randomness. */
function prepare(layout: Layout, fill: (table: TracedTable) => void) {
  const table = new TracedTable(layout);
  fill(table);
  const restore = table.snapshot();
  let seed = 1;
  return (operations: readonly Operation[], keys: readonly number[]): Observation => {
    restore(seed++);
    const observation = table.observe(() => {
      for (const operation of operations) table.access(operation, keys);
    });
    for (const leaves of observation.leaves) expect(leaves).toHaveLength(operations.length * keys.length);
    return observation;
  };
}

/** Every order of hits and misses in three keys, followed by repeats and invalid keys. Keys 1 to 84 are present. */
const MIXES = [
  ...range(0, 8).map((bits) => range(0, 3).map((i) => 1 + bits + 36 * i + ((bits >> i) & 1) * ABSENT)),
  [84, 84, 84],
  [ABSENT, ABSENT, ABSENT],
  [1, ABSENT, 1],
  [ABSENT, 84, ABSENT],
  [0, 2, 0],
  [0, 0, 0],
];

describe.each<readonly [string, Layout]>([
  ["a striped map", STRIPED],
  ["a map with an overflowing bucket", CROWDED],
  ...SMALL_LAYOUTS,
])("%s", (_name, layout) => {
  const keys = range(1, layout.maxEntries - 1);
  const observe = prepare(layout, (table) => table.load(keys));

  test.each(OPERATIONS)("with one free entry hides hits, misses and repeats in a %s", (operation) => {
    expect(findDifference(MIXES.map((mix) => observe([operation], mix)))).toBeUndefined();
  });

  test("hides the leaves and values of a bulk load", () => {
    const table = new TracedTable(layout);
    const restore = table.snapshot();
    const loads = range(1, 3).map((seed) => {
      restore(seed);
      return table.observe(() => table.load(keys));
    });
    expect(findDifference(loads)).toBeUndefined();
  });

  test("control: the trace distinguishes operations", () => {
    expect(findDifference([observe(["read"], [1]), observe(["write"], [1])])).toMatch(/segment/);
  });
});

test("a large map that was filled by writes hides the keys of earlier operations", () => {
  const observe = prepare(LARGE, (table) => table.access("write", range(1, 84)));
  expect(findDifference(MIXES.map((mix) => observe([...OPERATIONS, "read"], mix)))).toBeUndefined();
});

// The stores send reads and writes in batches. Ingest counts one key at a time.
describe.each(STORE_SHAPES)("%s", (_name, shape) => {
  // In even trees, all paths have the same length, so every segment of these few runs is compared with all others.
  const layout = { ...layoutOf({ ...shape, capacity: 409 }), bucketCount: 32 };
  const hits = range(1, BATCH + 2);
  const misses = range(ABSENT, hits.length);
  const repeats = hits.map((i) => (i % 7 < 3 ? ABSENT : 1));
  const observe = prepare(layout, (table) => table.load(hits));

  test.each(["read", "write"] as const)("hides the keys of a %s across the batch boundary", (operation) => {
    expect(findDifference([hits, misses, repeats].map((keys) => observe([operation], keys)))).toBeUndefined();
  });
});
