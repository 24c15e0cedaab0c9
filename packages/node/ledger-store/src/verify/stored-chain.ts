import { compareBytes } from "@mobilecoin-ts/crypto";
import {
  type BlockData,
  type ChainHistory,
  type ChainSummary,
  ChainVerifier,
  type LedgerError,
  MerkleFrontier,
  type MerkleNode,
} from "@mobilecoin-ts/ledger";
import { txOutHash } from "@mobilecoin-ts/transaction";
import type { LedgerStore } from "../ledger-store.ts";
import { corruptBlockError } from "../store-error.ts";
import type { IndexSums } from "./index-sums.ts";

/**
 * Verifies stored blocks from any starting index, assuming that the earlier blocks are valid. Checks the chain itself,
 * and that the derived data is consistent with it: key images, outputs by key, hash and index, counts, and every Merkle
 * tree node. Only one block is held in memory at a time.
 *
 * By default, every key image, hash and public key is looked up in its index. These lookups are random reads, so they
 * are skipped if `sums` is given. The caller must then compare the checksums of the blocks with those of the indexes.
 */
export class StoredChain {
  readonly #store: LedgerStore;
  readonly #sums: IndexSums | undefined;
  readonly #tree: MerkleFrontier;
  readonly #verifier: ChainVerifier;
  #next: bigint;

  constructor(store: LedgerStore, from = 0n, sums?: IndexSums) {
    this.#store = store;
    this.#sums = sums;
    this.#next = from;
    const parent = from === 0n ? undefined : store.block(from - 1n);
    const stored = (level: number, position: bigint) => store.merkleNode(level, position);
    const tree = MerkleFrontier.at(parent?.cumulativeTxOutCount ?? 0n, stored);
    this.#tree = tree;
    this.#verifier = new ChainVerifier({
      ...(parent === undefined ? {} : { parent }),
      tree: {
        get leafCount() {
          return tree.leafCount;
        },
        push: (leaf) => this.#requireStored(tree.push(leaf)),
        rootElement: () => tree.rootElement(),
      },
      history: sums === undefined ? historyIn(store) : NO_HISTORY,
    });
  }

  /** The index of the next block to verify. */
  get next(): bigint {
    return this.#next;
  }

  get summary(): ChainSummary {
    return this.#verifier.summary;
  }

  /**
   * Verifies the next block.
   *
   * @throws LedgerError area `chain`, or `Corrupt` (area `store`). `data.index` identifies the block.
   */
  verifyNext(): void {
    const data = this.#store.blockData(this.#next);
    const hashes = data.contents.outputs.map(txOutHash);
    this.#verifier.add(data, hashes);
    this.#verifyPositions(data);
    if (this.#sums === undefined) this.#verifyIndexes(data, hashes);
    else addEntries(this.#sums, data, this.#store.firstTxOutIndexOfBlock(data.block.index), hashes);
    this.#next += 1n;
  }

  /**
   * Verifies the output count and the Merkle tree nodes that appending the next block will change. Throws `Corrupt` on
   * a mismatch.
   */
  verifyEnd(): void {
    if (this.#next === 0n) return;
    if (this.#store.txOutCount() !== this.#tree.leafCount) {
      throw corruptBlockError(this.#next - 1n, "the stored output count does not match the blocks");
    }
    this.#requireStored(this.#tree.growingNodes());
  }

  #verifyPositions({ block, contents }: BlockData): void {
    const first = this.#store.firstTxOutIndexOfBlock(block.index);
    if (first + BigInt(contents.outputs.length) !== block.cumulativeTxOutCount) {
      throw corruptBlockError(
        block.index,
        "the positions of its outputs do not match its cumulative output count",
      );
    }
    for (const i of contents.outputs.keys()) {
      if (this.#store.blockIndexOfTxOut(first + BigInt(i)) !== block.index) throw notFound(block.index);
    }
  }

  #verifyIndexes({ block, contents }: BlockData, hashes: readonly Uint8Array[]): void {
    const store = this.#store;
    for (const keyImage of contents.keyImages) {
      if (store.keyImageBlockIndex(keyImage) !== block.index)
        throw corruptBlockError(block.index, "a key image is not recorded as spent in this block");
    }
    const first = store.firstTxOutIndexOfBlock(block.index);
    for (const [i, { publicKey }] of contents.outputs.entries()) {
      const index = first + BigInt(i);
      if (store.txOutIndexByPublicKey(publicKey) !== index || store.txOutIndexByHash(hashes[i]!) !== index)
        throw notFound(block.index);
    }
  }

  /** Compares every stored node, not just the root, because a corrupt inner node would produce invalid proofs. */
  #requireStored(nodes: readonly MerkleNode[]): void {
    for (const { level, position, hash } of nodes) {
      if (compareBytes(this.#store.merkleNode(level, position), hash) === 0) continue;
      const firstBlock = this.#store.blockIndexOfTxOut(position << BigInt(level));
      throw corruptBlockError(firstBlock, "a stored Merkle tree node does not match its computed hash");
    }
  }
}

/** Adds the index entries that a block should have produced. */
function addEntries(
  sums: IndexSums,
  { block, contents }: BlockData,
  firstTxOutIndex: bigint,
  hashes: readonly Uint8Array[],
): void {
  for (const keyImage of contents.keyImages) sums.add("keyImages", keyImage, block.index);
  for (const [i, { publicKey }] of contents.outputs.entries()) {
    sums.add("txOutIndexByPublicKey", publicKey, firstTxOutIndex + BigInt(i));
    sums.add("txOutIndexByHash", hashes[i]!, firstTxOutIndex + BigInt(i));
  }
}

/**
 * Returns a history backed by the indexes. If a key occurs twice in the chain, its index records only one of the
 * occurrences.
 */
function historyIn(store: LedgerStore): ChainHistory {
  return {
    isSpentBefore(keyImage, block) {
      const index = store.keyImageBlockIndex(keyImage);
      if (index === undefined || index >= block.index) return false;
      return store.keyImagesOfBlock(index).some((spent) => compareBytes(spent, keyImage) === 0);
    },
    isOutputBefore(publicKey, block) {
      const index = store.txOutIndexByPublicKey(publicKey);
      if (index === undefined || index >= store.firstTxOutIndexOfBlock(block.index)) return false;
      return compareBytes(store.txOut(index).publicKey, publicKey) === 0;
    },
  };
}

const NO_HISTORY: ChainHistory = { isSpentBefore: () => false, isOutputBefore: () => false };

function notFound(index: bigint): LedgerError<"store"> {
  return corruptBlockError(index, "an output cannot be found by its key, hash or index");
}
