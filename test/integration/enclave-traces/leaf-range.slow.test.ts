import { expect, test } from "vitest";
import { layoutOf } from "../../../packages/fog/oblivious/src/layout.ts";
import { range } from "../../../packages/fog/oblivious/src/testing/fixtures.ts";
import { TracedTable } from "../../../packages/fog/oblivious/src/testing/traced-table.ts";
import { CROWDED, LARGE, LEDGER } from "./map-shapes.ts";

// Statistics cannot show that millions of leaves are all reachable. These tests fix the random word instead, and require
// every tree to read exactly the leaf that the whole word selects from the whole tree.

/** The extremes, each bit alone, and each bit cleared. */
const WORDS = [0, ...range(0, 32).map((bit) => 2 ** bit)].flatMap((word) => [word, 2 ** 32 - 1 - word]);

const repeatWord = (word: number) => (length: number) =>
  new Uint8Array(new Uint32Array(Math.ceil(length / 4)).fill(word).buffer, 0, length);

const scale = (word: number, leafCount: number) => Number((BigInt(word) * BigInt(leafCount)) >> 32n);
const selectLeaves = (table: TracedTable, word: number) =>
  table.leafCounts.map((count) => scale(word, count));
const readLeaves = (table: TracedTable, key: number) =>
  table.observe(() => table.access("read", [key])).leaves.flat();

const HUGE = layoutOf({ ...LEDGER, capacity: 32_000_000 });

test.each([
  ["a large map", LARGE],
  ["a map whose index and values each have over 2^20 leaves", HUGE],
])("an access to %s assigns the leaves that the random word selects", (_, layout) => {
  const table = new TracedTable(layout, { leavesOnly: true });
  for (const [i, word] of WORDS.entries()) {
    table.setRandom(repeatWord(word));
    table.access("write", [1 + (i % 2)]);
    table.setRandom(repeatWord(0x5555_5555));
    expect(readLeaves(table, 1 + (i % 2)), `word ${word}`).toEqual(selectLeaves(table, word));
  }
});

test("a miss reads the leaves that the random word selects, in trees with over 2^20 leaves", () => {
  const table = new TracedTable(HUGE, { leavesOnly: true });
  const isHuge = (_: number, tree: number) => table.leafCounts[tree]! > 2 ** 20;
  expect(table.leafCounts.filter(isHuge)).toHaveLength(1 + HUGE.stripes.length);
  for (const [i, word] of WORDS.entries()) {
    table.setRandom(repeatWord(word));
    expect(readLeaves(table, 1 + i).filter(isHuge), `word ${word}`).toEqual(
      selectLeaves(table, word).filter(isHuge),
    );
  }
});

test("a bulk load assigns the leaf that the random word selects, in a value tree with over 2^20 leaves", () => {
  const layout = { ...CROWDED, leafCount: 2 ** 20 + 12_345 };
  const table = new TracedTable(layout, { leavesOnly: true });
  const word = 0xffff_abcd;
  table.setRandom(repeatWord(word));
  table.load([1]);
  table.setRandom(repeatWord(0));
  expect(readLeaves(table, 1)).toEqual(selectLeaves(table, word));
});
