import { expect, test } from "vitest";
import { BATCH, type Operation } from "../../../packages/fog/oblivious/src/kernel.ts";
import { type Layout, layoutOf } from "../../../packages/fog/oblivious/src/layout.ts";
import { range } from "../../../packages/fog/oblivious/src/testing/fixtures.ts";
import { TracedTable } from "../../../packages/fog/oblivious/src/testing/traced-table.ts";
import { CROWDED, LARGE, LEDGER, SMALL_LAYOUTS, STRIPED } from "./map-shapes.ts";

// Every path that a map reads must be uniformly random and independent of all others, whatever the keys are.
// access-pattern.slow.test.ts checks that an observer sees nothing else.

const ABSENT = 1_000_000;

/** The accepted deviation, in standard deviations. It is high because the tests make thousands of comparisons. */
const TOLERANCE = 6;

/** Samples of a leaf. */
interface Series {
  readonly name: string;
  readonly leafCount: number;
  readonly leaves: readonly number[];
}

/** Returns whether counts fit their expected values, by a chi-squared test in the Wilson-Hilferty approximation. */
function fits(counts: readonly number[], expected: (bin: number) => number): boolean {
  const chiSquared = counts.reduce((sum, count, i) => sum + (count - expected(i)) ** 2 / expected(i), 0);
  const variance = 2 / (9 * (counts.length - 1));
  return Math.cbrt(chiSquared / (counts.length - 1)) < 1 - variance + TOLERANCE * Math.sqrt(variance);
}

function tally(bins: readonly number[], size: number): number[] {
  const counts = new Array<number>(size).fill(0);
  for (const bin of bins) counts[bin]!++;
  return counts;
}

/** Groups leaves by their high digits and by their low digits. Returns each sample's bin and each bin's probability. */
function group({ leaves, leafCount }: Series, maxBins: number) {
  const size = Math.min(maxBins, leafCount);
  const firstLeaf = (bin: number) => Math.ceil((bin * leafCount) / size);
  return [
    {
      bins: leaves.map((leaf) => Math.floor((leaf * size) / leafCount)),
      shares: range(0, size).map((bin) => (firstLeaf(bin + 1) - firstLeaf(bin)) / leafCount),
    },
    {
      bins: leaves.map((leaf) => leaf % size),
      shares: range(0, size).map((bin) => Math.ceil((leafCount - bin) / size) / leafCount),
    },
  ];
}

function isUniform(series: Series): boolean {
  const { leaves, leafCount } = series;
  // The number of distinct leaves exposes a leaf that is never chosen in a small tree, and reuse in a large one.
  const load = leaves.length / leafCount;
  const distinct = leafCount * (1 - (1 - 1 / leafCount) ** leaves.length);
  const variance = leafCount * Math.exp(-load) * (1 - (1 + load) * Math.exp(-load));
  const slack = load > 15 ? 0.5 : 3 + TOLERANCE * Math.sqrt(variance);
  if (Math.abs(new Set(leaves).size - distinct) > slack) return false;
  return [4, leaves.length >> 3]
    .flatMap((size) => group(series, size))
    .every(({ bins, shares }) => fits(tally(bins, shares.length), (bin) => shares[bin]! * leaves.length));
}

/** Returns the names of the series that are not uniform, and of the pairs that are not independent. */
function findBiases(all: readonly Series[]): string[] {
  const biases = all.filter((series) => !isUniform(series)).map(({ name }) => name);
  const grouped = all.map((series) => ({ ...series, groups: group(series, 4) }));
  for (const [i, a] of grouped.entries()) {
    for (const b of grouped.slice(0, i)) {
      const isJointlyUniform = a.groups.every((x, digits) => {
        const y = b.groups[digits]!;
        const width = y.shares.length;
        const cells = x.bins.map((bin, sample) => bin * width + y.bins[sample]!);
        const expected = (cell: number) =>
          x.shares[Math.floor(cell / width)]! * y.shares[cell % width]! * cells.length;
        return fits(tally(cells, x.shares.length * width), expected);
      });
      const isIndependent = isJointlyUniform && (a.leafCount !== b.leafCount || isUniform(subtract(a, b)));
      if (!isIndependent) biases.push(`${a.name} depends on ${b.name}`);
    }
  }
  return biases;
}

function subtract(a: Series, b: Series): Series {
  return { ...a, leaves: a.leaves.map((leaf, i) => (leaf - b.leaves[i]! + a.leafCount) % a.leafCount) };
}

/** Returns the leaves that `run` reads in each tree that has several. Checks that all stripes read the same ones. */
function sample(table: TracedTable, { stripes }: Layout, run: () => void): Series[] {
  const { leaves } = table.observe(run);
  expect(new Set(leaves.slice(-stripes.length).map(String)).size).toBe(1);
  return table.leafCounts
    .slice(0, leaves.length - stripes.length + 1)
    .map((leafCount, tree) => ({ name: `tree ${tree}`, leafCount, leaves: leaves[tree]! }))
    .filter(({ leafCount }) => leafCount > 1);
}

/** Each operation on present, absent and repeated keys. A loaded map fills up during the write. */
const STEPS: readonly (readonly [Operation, number[]])[] = [
  ["read", [1, 1, 2, 82, ABSENT, ABSENT, 0]],
  ["count", [1, ABSENT]],
  ["write", [1, ABSENT + 1, ABSENT + 2]],
  ["remove", [1, 1]],
  ["read", [1, ABSENT, ABSENT + 1, ABSENT + 2]],
];

test.each([
  ["an empty map", STRIPED, false],
  ["a bulk-loaded map", STRIPED, true],
  ["a map with an overflowing bucket", CROWDED, true],
  ...SMALL_LAYOUTS.map(([name, layout]): [string, Layout, boolean] => [name, layout, true]),
])("from a known state, all paths in %s are uniform and pairwise independent", (_name, layout, isLoaded) => {
  const table = new TracedTable(layout, { leavesOnly: true });
  const restore = table.snapshot();
  const trials = range(1, 100).map((seed) => {
    restore(seed);
    if (isLoaded) table.load(range(1, layout.maxEntries - 3));
    return sample(table, layout, () => {
      for (const [operation, keys] of STEPS) table.access(operation, keys);
    });
  });
  const series = trials[0]!.flatMap(({ name, leafCount }, tree) =>
    STEPS.flatMap(([, keys]) => keys).map((_, access) => ({
      name: `${name}, access ${access}`,
      leafCount,
      leaves: trials.map((trial) => trial[tree]!.leaves[access]!),
    })),
  );
  expect(findBiases(series)).toEqual([]);
});

const RUN = range(1, 3 * BATCH + 2);

test.each([
  ["a full map", STRIPED, [75, 3, 43, 43]],
  ["a large map", LARGE, [6823, 214, 7, 95_512]],
])(
  "long batches of hits, misses and repeats in %s read uniform, independent paths",
  (_name, layout, leafCounts) => {
    const table = new TracedTable(layout, { leavesOnly: true });
    expect(table.leafCounts).toEqual(leafCounts);
    const present = RUN.slice(0, layout.maxEntries);
    table.load(present);
    const batches = {
      hits: RUN.map((i) => 1 + (i % present.length)),
      misses: RUN.map((i) => ABSENT + i),
      "one hit": RUN.map(() => 1),
      "one miss": RUN.map(() => ABSENT),
    };
    const series = Object.entries(batches).flatMap(([batch, keys]) =>
      sample(table, layout, () => table.access("read", keys)).flatMap(({ name, leafCount, leaves }) =>
        [0, 1, BATCH].map((lag) => ({
          name: `${batch}, ${name}, lag ${lag}`,
          leafCount,
          leaves: [...leaves.slice(lag), ...leaves.slice(0, lag)],
        })),
      ),
    );
    expect(findBiases(series)).toEqual([]);
  },
);

test("a bulk load assigns every leaf equally often, and does not balance them", () => {
  const table = new TracedTable(CROWDED, { leavesOnly: true });
  const restore = table.snapshot();
  const keys = range(1, CROWDED.maxEntries);
  const loads = range(1, 10).flatMap((seed) => {
    restore(seed);
    table.load(keys);
    return sample(table, CROWDED, () => table.access("read", keys));
  });
  const { leafCount } = CROWDED;
  expect(isUniform({ name: "all", leafCount, leaves: loads.flatMap(({ leaves }) => leaves) })).toBe(true);
  // With two keys per leaf, a load leaves e^-2 of the leaves unused, which is about 58 in these loads.
  const unused = loads.reduce((sum, { leaves }) => sum + leafCount - new Set(leaves).size, 0);
  expect(unused).toBeGreaterThan(30);
  expect(unused).toBeLessThan(90);
});

test("a map for ten million entries reads uniform, independent paths", () => {
  const layout = layoutOf({ ...LEDGER, capacity: 10_000_000 });
  const table = new TracedTable(layout, { leavesOnly: true });
  table.access("write", [1]);
  const keys = range(0, 1600).map((i) => (i % 2 === 0 ? 1 : ABSENT));
  expect(findBiases(sample(table, layout, () => table.access("read", keys)))).toEqual([]);
});
