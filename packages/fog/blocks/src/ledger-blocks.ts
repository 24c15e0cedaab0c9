import { type Block, LedgerError } from "@mobilecoin-ts/ledger";
import { LedgerStore } from "@mobilecoin-ts/ledger-store";
import type { TxOutFormat } from "@mobilecoin-ts/ledger-store/internal";
import { observeLedger, WatcherDb } from "@mobilecoin-ts/ledger-sync";
import type { MetricsRegistry } from "@mobilecoin-ts/service";
import type { BlockIndex } from "@mobilecoin-ts/transaction";
import { TimestampResultCode } from "@mobilecoin-ts/wire/gen/watcher_pb";
import type {
  BlockKeyImages,
  BlockProvider,
  BlockTimestamp,
  KeyImageRange,
  ProvenTxOut,
  ProvidedBlocks,
  ProvidedKeyImages,
  TxOutLocation,
  TxOutLocations,
  TxOutRange,
} from "./block-provider.ts";
import { BlockProviderError } from "./error.ts";
import {
  noTimestamp,
  readTimes,
  signatureTimestamps,
  type TimestampSource,
  watcherTimestamps,
} from "./timestamps.ts";

export interface LedgerBlocksOptions {
  /** The ledger to read. The caller is responsible for closing it. */
  readonly ledger: LedgerStore;
  /** The source of block timestamps. If omitted, blocks have no timestamps. */
  readonly timestamps?: TimestampSource;
}

/** Returns a provider that reads blocks from an open ledger. */
export function ledgerBlocks(options: LedgerBlocksOptions): BlockProvider {
  return new LedgerBlocks(options, async () => undefined);
}

export interface OpenLedgerBlocksOptions {
  readonly ledgerFolder: string;
  /**
   * The watcher directory that supplies block timestamps. If omitted, the signing time of the ledger's own node is
   * used.
   */
  readonly watcherFolder?: string;
  /** The registry that receives ledger metrics. */
  readonly metrics?: MetricsRegistry;
}

/**
 * Returns a provider that reads a ledger directory written by another process.
 *
 * @throws LedgerError or LedgerSyncError if the ledger or the watcher database does not exist.
 */
export function openLedgerBlocks(options: OpenLedgerBlocksOptions): BlockProvider {
  const { ledgerFolder, watcherFolder, metrics } = options;
  const watcher = watcherFolder === undefined ? undefined : new WatcherDb(watcherFolder);
  let ledger: LedgerStore;
  try {
    ledger = LedgerStore.open(ledgerFolder, { readOnly: true });
  } catch (error) {
    void watcher?.close();
    throw error;
  }
  if (metrics !== undefined) observeLedger(metrics, ledger);
  const timestamps = watcher === undefined ? signatureTimestamps(ledger) : watcherTimestamps(watcher);
  return new LedgerBlocks({ ledger, timestamps }, async () => {
    await Promise.all([ledger.close(), watcher?.close()]);
  });
}

class LedgerBlocks implements BlockProvider {
  readonly #ledger: LedgerStore;
  readonly #timestamps: TimestampSource;
  readonly close: () => Promise<void>;

  constructor({ ledger, timestamps }: LedgerBlocksOptions, close: () => Promise<void>) {
    this.#ledger = ledger;
    this.#timestamps = timestamps ?? (() => noTimestamp(TimestampResultCode.Unavailable));
    this.close = close;
  }

  // The methods below never await between reads, so each one sees a consistent ledger state.

  async blockCount(): Promise<bigint> {
    return reading(() => this.#ledger.blockCount());
  }

  async deferredBlockCount(): Promise<bigint> {
    return reading(() => this.#ledger.deferred.count());
  }

  async pendingBlockCount(): Promise<bigint> {
    return reading(() => {
      const ledger = this.#ledger;
      const target = ledger.syncTarget.read();
      return target > ledger.deferred.storedCount() ? target - ledger.blockCount() : ledger.deferred.count();
    });
  }

  async latestBlock(): Promise<Block> {
    return reading(() => this.#ledger.latestBlock());
  }

  async blocks(indices: readonly bigint[]): Promise<ProvidedBlocks> {
    return this.#readEach(indices, (index) => ({
      block: this.#ledger.block(index),
      txOuts: this.#ledger.encodedTxOutsOfBlock(index),
      ...this.#keyImagesOf(index),
    }));
  }

  async countTxOuts(indices: readonly bigint[]): Promise<number> {
    const countThrough = (index: bigint) =>
      index < 0n ? 0n : this.#ledger.block(index).cumulativeTxOutCount;
    return reading(() =>
      Number(indices.reduce((sum, index) => sum + countThrough(index) - countThrough(index - 1n), 0n)),
    );
  }

  async keyImages(indices: readonly bigint[]): Promise<ProvidedKeyImages> {
    return this.#readEach(indices, (index) => this.#keyImagesOf(index));
  }

  async keyImageRange(start: bigint, count: number): Promise<KeyImageRange> {
    return reading(() => {
      const latestBlock = this.#ledger.latestBlock();
      const first = Number(start);
      const { keyImages, ends } = this.#ledger.ranges.readKeyImages(first, first + count);
      return { keyImages, ends, times: readTimes(this.#timestamps, first, ends.length), latestBlock };
    });
  }

  async txOutRange(start: bigint, targetCount: number, format: TxOutFormat): Promise<TxOutRange> {
    return reading(() => {
      const latestBlock = this.#ledger.latestBlock();
      const first = Number(start);
      const end = first + targetCount;
      const { records, endBlock } = this.#ledger.ranges.readTxOuts(first, end, targetCount, format);
      return { records, endBlock: BigInt(endBlock), latestBlock };
    });
  }

  #readEach<Parts>(indices: readonly bigint[], read: (index: bigint) => Parts) {
    return reading(() => {
      const latestBlock = this.#ledger.latestBlock();
      return {
        latestBlock,
        blocks: indices.map((index) => (index > latestBlock.index ? undefined : read(index))),
      };
    });
  }

  #keyImagesOf(index: bigint): BlockKeyImages {
    return { keyImages: this.#ledger.keyImagesOfBlock(index), timestamp: this.#timestamps(index) };
  }

  async timestamp(blockIndex: BlockIndex): Promise<BlockTimestamp> {
    return this.#timestamps(blockIndex);
  }

  async provenTxOuts(indices: readonly bigint[]): Promise<readonly (ProvenTxOut | undefined)[]> {
    return reading(() => {
      const count = this.#ledger.txOutCount();
      return indices.map((index) => {
        if (index >= count) return undefined;
        return { txOut: this.#ledger.txOut(index), proof: this.#ledger.membershipProofs([index])[0]! };
      });
    });
  }

  async txOutLocations(publicKeys: readonly Uint8Array[]): Promise<TxOutLocations> {
    return reading(() => ({
      latestBlock: this.#ledger.latestBlock(),
      locations: publicKeys.map((publicKey) => this.#location(publicKey)),
    }));
  }

  #location(publicKey: Uint8Array): TxOutLocation {
    const globalIndex = this.#ledger.txOutIndexByPublicKey(publicKey);
    if (globalIndex === undefined) return { kind: "notFound" };
    let blockIndex: BlockIndex;
    try {
      blockIndex = this.#ledger.blockIndexOfTxOut(globalIndex);
    } catch (error) {
      if (!(error instanceof LedgerError)) throw error;
      return { kind: "databaseError", globalIndex };
    }
    return { kind: "found", globalIndex, blockIndex, timestamp: this.#timestamps(blockIndex) };
  }

  [Symbol.asyncDispose](): Promise<void> {
    return this.close();
  }
}

function reading<T>(read: () => T): T {
  try {
    return read();
  } catch (cause) {
    if (!(cause instanceof LedgerError)) throw cause;
    const code = cause.code === "NotFound" ? "NotFound" : "LedgerDb";
    throw new BlockProviderError(code, `cannot read the ledger: ${cause.message}`, cause);
  }
}
