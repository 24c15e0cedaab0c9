import { bytesToHex, compareBytes, equalBytes, u64le } from "@mobilecoin-ts/crypto";
import { type Block, blockCodec, NO_PARENT_ID } from "@mobilecoin-ts/ledger";
import { assertInvariant } from "@mobilecoin-ts/runtime/internal";
import { MAX_BLOCK_VERSION } from "@mobilecoin-ts/transaction";
import { BLOCK_COUNT_KEY, readBlockCount, STORED_COUNT_KEY, TX_OUT_COUNT_KEY } from "../count-keys.ts";
import { MetadataStore } from "../metadata-store.ts";
import { MintStore } from "../mint-store.ts";
import { corruptBlockError, storeError } from "../store-error.ts";
import { txOutsByBlockCodec } from "../stored-records.ts";
import { integerKey, type LedgerTables, readIntegerKey } from "../tables.ts";
import { TxOutStore } from "../tx-out-store.ts";
import { discardDeferred } from "./discard-deferred.ts";
import { IndexRuns } from "./index-runs.ts";
import { type BlockRows, blockRowsCodec, type PreparedBlock } from "./prepared-block.ts";

/** The first block version that requires metadata. */
export const METADATA_SINCE_VERSION = 3;

/** The number of blocks that were stored, and the reason if that is not all of them. */
export interface RangeResult {
  readonly count: number;
  readonly error?: unknown;
}

type Tip = Pick<Block, "index" | "id" | "version">;

/** An accepted block, with the global index of its first output. */
interface PlacedBlock {
  readonly block: PreparedBlock;
  readonly rows: BlockRows;
  readonly txOutIndex: bigint;
}

/** The end of the ledger before a range is appended. */
interface RangeStart {
  readonly first: bigint;
  readonly firstTxOutIndex: bigint;
  readonly parent: Tip | undefined;
}

/** Appends ranges of blocks to a ledger's tables (03 section 2.9.1). A single block is a range of one. */
export class RangeWriter {
  readonly #tables: LedgerTables;
  readonly #txOuts: TxOutStore;
  readonly #mints: MintStore;
  readonly #metadata: MetadataStore;

  constructor(tables: LedgerTables) {
    this.#tables = tables;
    this.#txOuts = new TxOutStore(tables);
    this.#mints = new MintStore(tables);
    this.#metadata = new MetadataStore(tables);
  }

  /**
   * Appends blocks in one transaction, which is on disk before any reader can see it. If a block is rejected, the blocks
   * before it are stored. Never throws.
   *
   * @param isDeferred Whether to store the blocks after the deferred ones, and leave the duplicate and minting checks to
   * `DeferredBlocks.publish`. Otherwise, the ledger must have no deferred blocks.
   */
  append(blocks: readonly PreparedBlock[], isDeferred = false): RangeResult {
    if (blocks.length === 0) return { count: 0 };
    let accepted = 0;
    try {
      const first = this.#clearPosition(isDeferred);
      this.#tables.write(() => {
        const firstTxOutIndex = isDeferred ? this.#txOuts.countBefore(first) : this.#txOuts.count();
        const indexed: PlacedBlock[] = [];
        let txOutIndex = firstTxOutIndex;
        const parent = this.#readLatest(first);
        let latest: Tip | undefined = parent;
        // The indexes come first, so that their pages lie together. Every range rewrites many of them, and the kernel
        // writes back their neighbors too.
        for (const block of blocks) {
          const rows = blockRowsCodec.decode(block.rows);
          requireNext(latest, block, rows.parentId);
          this.#requireAppendable(block, rows, !isDeferred);
          if (!isDeferred) this.#index(block, rows, txOutIndex);
          indexed.push({ block, rows, txOutIndex });
          txOutIndex += BigInt(rows.outputs.length);
          latest = block;
          accepted += 1;
        }
        for (const one of indexed) this.#store(one.block, one.rows, one.txOutIndex);
        this.#txOuts.extendTree(
          firstTxOutIndex,
          indexed.flatMap(({ rows }) => rows.merkleLeaves),
        );
        const count = integerKey(first + BigInt(blocks.length));
        this.#tables.put("counts", isDeferred ? STORED_COUNT_KEY : BLOCK_COUNT_KEY, count);
        if (isDeferred) new IndexRuns(this.#tables.absoluteDirectory).write(indexed);
        else this.#tables.put("txOutCounts", TX_OUT_COUNT_KEY, integerKey(txOutIndex));
        this.#assertAppended({ first, firstTxOutIndex, parent }, indexed, isDeferred);
      });
      return { count: blocks.length };
    } catch (error) {
      // The write itself has failed, for example because the disk is full, or an assertion has failed.
      if (accepted === blocks.length) return { count: 0, error };
      const earlier = this.append(blocks.slice(0, accepted), isDeferred);
      return earlier.count < accepted ? earlier : { count: accepted, error };
    }
  }

  /** Returns the index that a range must start at, after finishing an interrupted deletion of invalid blocks. */
  #clearPosition(isDeferred: boolean): bigint {
    const tables = this.#tables;
    // Another thread may have written the previous range.
    tables.renewSnapshot();
    const count = readBlockCount(tables);
    const stored = tables.unfiltered(() => tables.get("counts", STORED_COUNT_KEY));
    if (stored === undefined) return count;
    if (readIntegerKey(stored) > count) {
      if (isDeferred) return readIntegerKey(stored);
      throw storeError(
        "InUse",
        "the ledger has downloaded blocks that are not indexed yet; finish the sync first",
      );
    }
    Array.from(discardDeferred(tables));
    return count;
  }

  #readLatest(count: bigint): Block | undefined {
    if (count === 0n) return undefined;
    const value = this.#tables.get("blocks", integerKey(count - 1n));
    if (value === undefined)
      throw storeError("NotFound", `block ${count - 1n} not found`, { index: count - 1n });
    const block = blockCodec.decode(value);
    if (block.index !== count - 1n)
      throw corruptBlockError(count - 1n, `its header has the index ${block.index}`);
    return block;
  }

  /**
   * Throws unless the uncommitted rows continue the ledger. It reads back only the ends of the range, so that a long sync
   * pays nothing per block. Invalid blocks and a damaged header have already been rejected with a `LedgerError`.
   */
  #assertAppended(start: RangeStart, placed: readonly PlacedBlock[], isDeferred: boolean): void {
    let end = start.first;
    let txOutEnd = start.firstTxOutIndex;
    for (const { block, rows } of placed) {
      assertInvariant(block.index === end, "block indices are contiguous");
      assertInvariant(
        [rows.hashes, rows.publicKeys, rows.merkleLeaves].every(
          ({ length }) => length === rows.outputs.length,
        ),
        "each output has its index keys and one Merkle leaf",
      );
      end += 1n;
      txOutEnd += BigInt(rows.outputs.length);
    }

    const readHeader = (index: bigint) => {
      const value = this.#tables.get("blocks", integerKey(index));
      assertInvariant(value !== undefined, "each appended block has a header");
      return blockCodec.decode(value);
    };
    const { parentId } = readHeader(start.first);
    assertInvariant(
      equalBytes(parentId, start.parent?.id ?? NO_PARENT_ID),
      "a stored header links to its parent",
    );
    const checkedId = placed.at(-1)?.block.id ?? NO_PARENT_ID;
    assertInvariant(
      equalBytes(readHeader(end - 1n).id, checkedId),
      "the stored header is the one that was checked",
    );

    const count = this.#tables.get("counts", isDeferred ? STORED_COUNT_KEY : BLOCK_COUNT_KEY);
    assertInvariant(
      count !== undefined && readIntegerKey(count) === end,
      "the block count ends at the last block",
    );
    assertInvariant(this.#txOuts.countBefore(end) === txOutEnd, "the last block ends at the last output");
    if (!isDeferred)
      assertInvariant(this.#txOuts.count() === txOutEnd, "the output count ends at the last output");
  }

  #requireAppendable(
    block: PreparedBlock,
    { outputs, keyImages, publicKeys }: BlockRows,
    checksIndexes: boolean,
  ): void {
    const { mintTxs, validatedMintConfigTxs, faults } = block;
    if (outputs.length === 0 && validatedMintConfigTxs.length === 0) {
      throw storeError("NoOutputs", "the block has neither outputs nor mint configurations");
    }
    if (outputs.length < mintTxs.length)
      throw storeError("TooFewOutputs", "the block has fewer outputs than mint transactions");
    if (
      block.index !== 0n &&
      keyImages.length === 0 &&
      mintTxs.length === 0 &&
      validatedMintConfigTxs.length === 0
    ) {
      throw storeError(
        "NoKeyImages",
        "the block has no key images, mint transactions or mint configurations",
      );
    }
    if (faults.includes("contentsHash")) {
      throw storeError(
        "InvalidBlockContents",
        "the block contents do not match the contents hash in the header",
      );
    }
    if (faults.includes("missingAmount")) {
      throw storeError("MissingMaskedAmount", "an output has no masked amount in a supported format");
    }
    if (checksIndexes && keyImages.some((keyImage) => this.#tables.has("keyImages", keyImage))) {
      throw storeError("KeyImageAlreadySpent", "the block contains a key image that is already spent");
    }
    if (
      checksIndexes &&
      publicKeys.some((publicKey) => this.#tables.has("txOutIndexByPublicKey", publicKey))
    ) {
      throw storeError(
        "DuplicateOutputPublicKey",
        "the block contains an output whose public key is already in the ledger",
      );
    }
    if (faults.includes("id")) {
      throw storeError("InvalidBlockID", "the block id does not match the header", {
        id: bytesToHex(block.id),
      });
    }
    this.#mints.requireFreshNonces(block);
    if (block.version >= METADATA_SINCE_VERSION && block.metadata === undefined) {
      throw storeError("BlockMetadataRequired", `version ${block.version} blocks must have metadata`);
    }
  }

  /** Writes the records that the checks of later blocks read. */
  #index(block: PreparedBlock, { keyImages, hashes, publicKeys }: BlockRows, firstTxOutIndex: bigint): void {
    const spentIn = u64le(block.index);
    // No duplicate check here: as in the reference, a key image repeated within one block overwrites its own entry.
    for (const keyImage of keyImages) this.#tables.put("keyImages", keyImage, spentIn);
    for (const [i, hash] of hashes.entries())
      this.#txOuts.index(firstTxOutIndex + BigInt(i), hash, publicKeys[i]!);
    this.#mints.applyBlock(block.index, block);
  }

  #store(block: PreparedBlock, rows: BlockRows, firstTxOutIndex: bigint): void {
    const tables = this.#tables;
    const key = integerKey(block.index);
    this.#mints.storeBlock(block.index, block);
    tables.put("keyImagesByBlock", key, rows.keyImageList);
    for (const [i, output] of rows.outputs.entries()) {
      const txOutKey = integerKey(firstTxOutIndex + BigInt(i));
      tables.put("txOutByIndex", txOutKey, output);
      tables.put("blockNumberByTxOutIndex", txOutKey, key);
    }
    const txOuts = { firstTxOutIndex, txOutCount: BigInt(rows.outputs.length) };
    tables.put("txOutsByBlock", key, txOutsByBlockCodec.encode(txOuts));
    tables.put("blocks", key, rows.header);
    if (block.signature !== undefined) tables.put("blockSignatures", key, block.signature);
    if (block.metadata !== undefined) this.#metadata.put(key, block.metadata);
  }
}

function requireNext(latest: Tip | undefined, { version, index, id }: Tip, parentId: Uint8Array): void {
  if (latest === undefined) {
    if (version !== 0)
      throw storeError("InvalidBlockVersion", "the first block must have version 0", { version });
    if (index !== 0n) throw storeError("InvalidBlockIndex", "the first block must have index 0", { index });
    if (compareBytes(parentId, NO_PARENT_ID) !== 0) {
      throw storeError("InvalidParentBlockID", "the first block must not have a parent", {
        id: bytesToHex(id),
      });
    }
    return;
  }
  if (version < latest.version || version > MAX_BLOCK_VERSION) {
    throw storeError(
      "InvalidBlockVersion",
      `a version ${version} block cannot follow a version ${latest.version} block`,
      { version },
    );
  }
  if (index !== latest.index + 1n)
    throw storeError("InvalidBlockIndex", `expected block index ${latest.index + 1n}, got ${index}`, {
      index,
    });
  if (compareBytes(parentId, latest.id) !== 0) {
    throw storeError("InvalidParentBlockID", "the parent id does not match the latest block", {
      parentId: bytesToHex(parentId),
    });
  }
}
