/** Generates the ledger and the block times of a Fog host, for a chain with the main network's block sizes. */
import { join } from "node:path";
import {
  type Block,
  blockCodec,
  blockIdOf,
  blockSignatureCodec,
  DEFAULT_ROOT_ELEMENT,
  MerkleFrontier,
  NO_PARENT_ID,
} from "@mobilecoin-ts/ledger";
import { LedgerStore } from "@mobilecoin-ts/ledger-store";
import { WatcherDb } from "@mobilecoin-ts/ledger-sync";
import {
  ENCRYPTED_FOG_HINT_LENGTH,
  ENCRYPTED_MEMO_LENGTH,
  merkleLeafOfHash,
  type TxOut,
  txOutCodec,
  txOutHash,
} from "@mobilecoin-ts/transaction";
import { BLOCK_COUNT_KEY, TX_OUT_COUNT_KEY } from "../../packages/node/ledger-store/src/count-keys.ts";
import {
  keyImageListCodec,
  txOutsByBlockCodec,
} from "../../packages/node/ledger-store/src/stored-records.ts";
import { integerKey } from "../../packages/node/ledger-store/src/tables.ts";
import { rangeKey } from "../../packages/node/ledger-store/src/tx-out-store.ts";
import { BulkTables } from "../../test/testkit/ledger/bulk-tables.ts";
import { generateOnce } from "../../test/testkit/ledger/generate-once.ts";
import { fillScattered, scatteredKey } from "../../test/testkit/ledger/scattered-key.ts";

const BLOCKS_PER_TRANSACTION = 50_000;
const BLOCK_VERSIONS = 4;
const START_SECONDS = 1_600_000_000;
/** The main network's average. */
const SECONDS_PER_BLOCK = 47;
const SERIES = { outputs: 0, keyImages: 9, contents: 10, signatures: 11 };

const countOutputsBefore = (block: number): number => Math.floor((5 * block) / 2);
/** The origin block spends nothing, and every three later blocks spend five outputs. */
const countSpendsBefore = (block: number): number => Math.floor((5 * Math.max(0, block - 1)) / 3);
const findTime = (block: number): bigint => BigInt(START_SECONDS + block * SECONDS_PER_BLOCK);

function listRange(start: number, end: number): number[] {
  return Array.from({ length: end - start }, (_, i) => start + i);
}

/** A chain whose contents follow from their indices. Each quarter has the output layout of one block version, from 0 to 3. */
export class RestartChain {
  readonly outputCount: number;
  readonly blockCount: number;
  readonly keyImageCount: number;

  /** @param outputCount A multiple of 10. */
  constructor(outputCount: number) {
    this.outputCount = outputCount;
    this.blockCount = (2 * outputCount) / 5;
    this.keyImageCount = countSpendsBefore(this.blockCount);
  }

  /** Returns an output, whose keys are not valid points. Its fields are views of `buffer`. */
  createOutput(index: number, buffer = new ArrayBuffer(264)): TxOut {
    fillScattered(new Uint32Array(buffer), SERIES.outputs, index);
    const version = this.#findVersion(index);
    return {
      maskedAmount: {
        version: version === 3 ? 2 : 1,
        commitment: new Uint8Array(buffer, 0, 32),
        maskedValue: new DataView(buffer).getBigUint64(32),
        maskedTokenId: new Uint8Array(buffer, 40, version >= 2 ? 8 : 0),
      },
      targetKey: new Uint8Array(buffer, 48, 32),
      publicKey: new Uint8Array(buffer, 80, 32),
      eFogHint: new Uint8Array(buffer, 112, ENCRYPTED_FOG_HINT_LENGTH),
      eMemo: version === 0 ? undefined : new Uint8Array(buffer, 196, ENCRYPTED_MEMO_LENGTH),
    };
  }

  /** Returns a key image, and the index and timestamp of the block that spends it if the chain is long enough. */
  createSpend(index: number) {
    const block = Math.ceil((3 * (index + 1)) / 5);
    return {
      keyImage: scatteredKey(SERIES.keyImages, index),
      spentAt: BigInt(block),
      timestamp: findTime(block),
    };
  }

  /** Returns a directory that contains `ledger` and `watcher`, and generates it on the first call. */
  prepare(cacheDirectory: string): Promise<string> {
    return generateOnce(join(cacheDirectory, `restart-${this.outputCount}`), async (partial) => {
      await this.#writeLedger(join(partial, "ledger"));
      await this.#writeTimes(join(partial, "watcher"));
    });
  }

  #findVersion(outputIndex: number): number {
    return Math.floor((BLOCK_VERSIONS * outputIndex) / this.outputCount);
  }

  /**
   * Writes only the rows that Fog reads at its start, and the Merkle root. The headers form a chain, but do not commit to
   * the contents.
   */
  async #writeLedger(directory: string): Promise<void> {
    await LedgerStore.open(directory, { create: true }).close();
    const tables = new BulkTables(directory);
    const tree = MerkleFrontier.at(0n, () => new Uint8Array(32));
    const buffer = new ArrayBuffer(264);
    let parent: Block | undefined;
    for (const blocks of this.#listTransactions("block")) {
      tables.write(() => {
        for (const block of blocks) {
          parent = this.#writeBlock(tables, block, parent);
          for (const index of listRange(countOutputsBefore(block), countOutputsBefore(block + 1))) {
            const output = this.createOutput(index, buffer);
            tables.put("txOutByIndex", integerKey(BigInt(index)), txOutCodec.encode(output));
            tree.push(merkleLeafOfHash(txOutHash(output)));
          }
        }
      });
    }

    tables.write(() => {
      for (const { level, position, hash } of tree.growingNodes())
        tables.put("merkleHashByRange", rangeKey(level, position), hash);
      tables.put("counts", BLOCK_COUNT_KEY, integerKey(BigInt(this.blockCount)));
      tables.put("txOutCounts", TX_OUT_COUNT_KEY, integerKey(BigInt(this.outputCount)));
    });
    await tables.close();
  }

  #writeBlock(tables: BulkTables, index: number, parent: Block | undefined): Block {
    const firstTxOutIndex = BigInt(countOutputsBefore(index));
    const header = {
      version: this.#findVersion(countOutputsBefore(index)),
      parentId: parent?.id ?? NO_PARENT_ID,
      index: BigInt(index),
      cumulativeTxOutCount: BigInt(countOutputsBefore(index + 1)),
      rootElement: DEFAULT_ROOT_ELEMENT,
      contentsHash: scatteredKey(SERIES.contents, index),
    };
    const block = { ...header, id: blockIdOf(header) };
    const txOutCount = header.cumulativeTxOutCount - firstTxOutIndex;
    const keyImages = listRange(countSpendsBefore(index), countSpendsBefore(index + 1)).map((spend) =>
      scatteredKey(SERIES.keyImages, spend),
    );

    const key = integerKey(header.index);
    tables.put("blocks", key, blockCodec.encode(block));
    tables.put("txOutsByBlock", key, txOutsByBlockCodec.encode({ firstTxOutIndex, txOutCount }));
    tables.put("keyImagesByBlock", key, keyImageListCodec.encode({ keyImages }));
    return block;
  }

  /** Stores one signature per block, with the method that the ledger sync of `fog run` uses. */
  async #writeTimes(directory: string): Promise<void> {
    await using watcher = new WatcherDb(directory, []);
    const signer = scatteredKey(SERIES.signatures, 0);
    const words = new Uint32Array(16);
    for (const blocks of this.#listTransactions("time")) {
      watcher.inTransaction(() => {
        for (const block of blocks.filter((index) => index > 0)) {
          fillScattered(words, SERIES.signatures, block);
          const signedAt = findTime(block);
          const signature = blockSignatureCodec.encode({
            signature: new Uint8Array(words.buffer),
            signer,
            signedAt,
          });
          const found = { signature, signedAt };
          watcher.recordTime({ index: BigInt(block), found, earlier: undefined, isAheadOfClock: false });
        }
      });
    }
    watcher.writeTimedCount(BigInt(this.blockCount));
  }

  /** Yields the block indices of each database transaction, and prints the progress. */
  *#listTransactions(subject: string): Generator<number[]> {
    for (let start = 0; start < this.blockCount; start += BLOCKS_PER_TRANSACTION) {
      process.stderr.write(`${subject} ${start} of ${this.blockCount}\n`);
      yield listRange(start, Math.min(start + BLOCKS_PER_TRANSACTION, this.blockCount));
    }
  }
}
