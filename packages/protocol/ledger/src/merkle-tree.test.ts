import {
  deriveProofAtIndex,
  impliedMerkleRoot,
  MEMBERSHIP_NIL_HASH,
  membershipNodeHash,
} from "@mobilecoin-ts/transaction";
import * as fc from "fast-check";
import { describe, expect, test } from "vitest";
import { MerkleFrontier } from "./merkle-frontier.ts";
import { type MerkleNodes, MerkleTree, pushLeaf, pushLeaves, treeHeight } from "./merkle-tree.ts";

const leaf = (index: number) => new Uint8Array(32).fill(index % 251).with(0, index >> 8);

function treeOf(count: number): MerkleTree {
  const tree = new MerkleTree();
  for (let i = 0; i < count; i++) tree.push(leaf(i));
  return tree;
}

/** A literal implementation of 03 section 2.7, which the incremental tree must match. */
function nodeHash(lo: number, hi: number, count: number): Uint8Array {
  if (lo >= count) return MEMBERSHIP_NIL_HASH;
  if (lo === hi) return leaf(lo);
  const mid = Math.floor((lo + hi) / 2);
  return membershipNodeHash(nodeHash(lo, mid, count), nodeHash(mid + 1, hi, count));
}

describe("Merkle tree", () => {
  test("matches its recursive definition, as do all proofs and derived proofs", async () => {
    await fc.assert(
      fc.property(fc.integer({ min: 1, max: 300 }), fc.nat(), (count, pick) => {
        const tree = treeOf(count);
        const size = 2 ** treeHeight(BigInt(count));
        expect(tree.rootElement()).toEqual({
          range: { from: 0n, to: BigInt(size - 1) },
          hash: nodeHash(0, size - 1, count),
        });
        const index = pick % count;
        const proof = tree.proof(BigInt(index));
        expect(proof.elements).toHaveLength(treeHeight(BigInt(count)) + 1);
        expect(impliedMerkleRoot(proof)).toEqual(tree.rootElement());
        expect(impliedMerkleRoot(deriveProofAtIndex(proof))).toEqual(treeOf(index + 1).rootElement());
      }),
      { numRuns: 60 },
    );
  });

  test("is the same whether built in bulk or leaf by leaf, and grows identically", () => {
    for (let count = 0; count <= 33; count++) {
      const whole = MerkleTree.of(Array.from({ length: count }, (_, i) => leaf(i)));
      const grown = treeOf(count);
      expect(whole.rootHash()).toEqual(grown.rootHash());
      const indices = Array.from({ length: count }, (_, i) => BigInt(i));
      expect(whole.proofs(indices)).toEqual(grown.proofs(indices));
      whole.push(leaf(count));
      expect(whole.rootHash()).toEqual(treeOf(count + 1).rootHash());
    }
  });

  test("has the same nodes and frontier for any batch size", async () => {
    await fc.assert(
      fc.property(fc.array(fc.nat({ max: 40 }), { maxLength: 8 }), fc.nat({ max: 8 }), (parts, restart) => {
        const stored = new Map<string, Uint8Array>();
        const nodes: MerkleNodes = {
          get: (level, position) => stored.get(`${level}:${position}`)!,
          set: (level, position, hash) => stored.set(`${level}:${position}`, hash),
        };
        const full = new Map<string, Uint8Array>();
        let frontier = new MerkleFrontier();
        let count = 0;
        for (const [part, length] of parts.entries()) {
          const leaves = Array.from({ length }, (_, i) => leaf(count + i));
          pushLeaves(nodes, BigInt(count), leaves);
          if (part === restart) frontier = MerkleFrontier.at(BigInt(count), nodes.get);
          for (const { level, position, hash } of leaves.flatMap((hash) => frontier.push(hash))) {
            full.set(`${level}:${position}`, hash);
          }
          count += length;
        }
        const tree = treeOf(count);
        expect(frontier.leafCount).toBe(BigInt(count));
        if (count > 0) expect(frontier.rootElement()).toEqual(tree.rootElement());
        for (const { level, position, hash } of frontier.growingNodes())
          full.set(`${level}:${position}`, hash);
        expect(stored).toEqual(full);
        for (const [place, hash] of stored) {
          const [level, position] = place.split(":");
          expect(tree.node(Number(level), BigInt(position!))).toEqual(hash);
        }
      }),
      { numRuns: 60 },
    );
  });

  test("orders a proof from the leaf up", () => {
    const ranges = (index: bigint) =>
      treeOf(6)
        .proof(index)
        .elements.map(({ range }) => [range.from, range.to]);
    expect(ranges(3n)).toEqual([
      [3n, 3n],
      [2n, 2n],
      [0n, 1n],
      [4n, 7n],
    ]);
    expect(ranges(5n)).toEqual([
      [5n, 5n],
      [4n, 4n],
      [6n, 7n],
      [0n, 3n],
    ]);
    expect(treeOf(6).proof(5n).elements[2]!.hash).toEqual(MEMBERSHIP_NIL_HASH);
  });

  test("has the nil hash and no root element when empty", () => {
    const tree = new MerkleTree();
    expect(tree.rootHash()).toEqual(MEMBERSHIP_NIL_HASH);
    expect(() => tree.rootElement()).toThrow(expect.objectContaining({ code: "NoOutputs" }));
    expect(() => tree.proof(0n)).toThrow(expect.objectContaining({ code: "TxOutIndexOutOfBounds" }));
  });

  test("fails a batch of proofs if any index is out of bounds", () => {
    expect(() => treeOf(3).proofs([0n, 3n])).toThrow(
      expect.objectContaining({ code: "TxOutIndexOutOfBounds" }),
    );
    expect(
      treeOf(3)
        .proofs([2n, 0n])
        .map(({ index }) => index),
    ).toEqual([2n, 0n]);
  });

  test("is full at 2^63 leaves", () => {
    const nodes: MerkleNodes = { get: () => new Uint8Array(32), set: () => {} };
    expect(() => pushLeaf(nodes, 1n << 63n, leaf(0))).toThrow(
      expect.objectContaining({ code: "CapacityExceeded" }),
    );
  });
});
