/** Tests proofs at production sizes. Hashing millions of leaves is too slow, so the tests supply the upper nodes directly. */
import { blake2b256, concat } from "@mobilecoin-ts/crypto";
import { MerkleTree, treeHeight } from "@mobilecoin-ts/ledger";
import { MEMBERSHIP_HASH_LENGTH, MEMBERSHIP_NIL_HASH } from "@mobilecoin-ts/transaction";
import { afterEach, expect, test, vi } from "vitest";
import { countTiers, MAX_OUTPUT_CAPACITY, TILE_LEVELS, TILE_SIZE } from "../calls/index.ts";
import { TiledTree } from "./tiled-tree.ts";

/** For each number of tiers, the smallest capacity and the largest, which has the widest rows. */
const CAPACITIES = [
  ...[1, 2, 3, 4, 5].flatMap((tiers) => [1025 * 8 ** tiers - 1, 1025 * 8 ** tiers]),
  MAX_OUTPUT_CAPACITY,
];

afterEach(() => void vi.restoreAllMocks());

const listBelow = (length: number) => Array.from({ length }, (_, i) => i);
const labelNode = (level: number, position: number) => blake2b256(`${level}/${position}`);

/** Returns a tree of the full height, and its rows from the lowest level. It reports every read of a row's words. */
function createFullTree(capacity: number, onRead?: (row: number, key: string) => void) {
  vi.spyOn(TiledTree.prototype, "height", "get").mockReturnValue(treeHeight(BigInt(capacity)));
  const rows: Int32Array[] = [];
  const watch = (words: Int32Array) => {
    const row = rows.push(words);
    return new Proxy(words, {
      get(target, key) {
        onRead?.(row, String(key));
        return Reflect.get(target, key);
      },
    });
  };
  vi.stubGlobal(
    "Int32Array",
    new Proxy(Int32Array, { construct: (type, args) => watch(Reflect.construct(type, args)) }),
  );
  const tree = new TiledTree(capacity, countTiers(capacity));
  vi.unstubAllGlobals();
  // The first view is the tree's working memory.
  return { tree, rows: rows.slice(1).map(({ buffer }) => new Uint8Array(buffer)) };
}

test.each(CAPACITIES)("every proof among %i outputs reads whole rows in the same order (T8)", (capacity) => {
  let reads: string[] = [];
  const { tree } = createFullTree(capacity, (row, key) => reads.push(`${row}/${key}`));
  const tiles = listBelow(tree.tilesPerProof).map(() => new Uint8Array(TILE_SIZE));
  const widestRow = capacity >> (TILE_LEVELS * countTiers(capacity));
  const traces = [0, Math.floor(capacity / 3), capacity - 1].map((index) => {
    reads = [];
    tree.prove(index, tiles);
    expect(reads.length).toBeGreaterThan((widestRow * MEMBERSHIP_HASH_LENGTH) / Int32Array.BYTES_PER_ELEMENT);
    return reads.join();
  });
  expect(new Set(traces).size).toBe(1);
});

test.each(CAPACITIES)("a proof among %i outputs has the right node from every tile and row", (capacity) => {
  const { tree, rows } = createFullTree(capacity);
  const tiers = listBelow(countTiers(capacity));
  const rowLevels = listBelow(treeHeight(BigInt(capacity))).slice(tiers.length * TILE_LEVELS);
  for (const level of rowLevels) {
    const nodes = listBelow(Math.ceil(capacity / 2 ** level)).map((i) => labelNode(level, i));
    rows[level]?.set(concat(...nodes));
  }
  const tiles = tiers.map((tier) => listBelow(8).map((i) => labelNode(tier, i)));
  expect(tree.tilesPerProof).toBe(tiles.length);

  for (const index of [
    Math.floor(capacity / 3),
    2 ** (tree.height - 1) - 1,
    2 ** (tree.height - 1),
    capacity - 1,
  ]) {
    const lower = tiles.flatMap((nodes, tier) => {
      const { elements } = MerkleTree.of(nodes).proof(BigInt((index >> (tier * TILE_LEVELS)) % 8));
      return elements.slice(tier === 0 ? 0 : 1).map(({ hash }) => hash);
    });
    const upper = rowLevels.map((level) => {
      const sibling = (index >> level) ^ 1;
      return sibling << level < capacity ? labelNode(level, sibling) : MEMBERSHIP_NIL_HASH;
    });
    expect(
      tree.prove(
        index,
        tiles.map((nodes) => concat(...nodes)),
      ),
    ).toEqual(concat(...lower, ...upper));
  }
});
