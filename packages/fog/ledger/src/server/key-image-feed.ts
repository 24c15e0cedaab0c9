import { type BlockContents, type BlockRange, NO_TIMESTAMP } from "@mobilecoin-ts/fog";
import { type BlockProvider, pollTimestamp } from "@mobilecoin-ts/fog-blocks";
import {
  BLOCK_POLL_INTERVAL_MS,
  isTimestampFinal,
  type KeyImageRange,
  LedgerHeight,
  readKeyImageRange,
} from "@mobilecoin-ts/fog-blocks/internal";
import type { StoreStatus } from "@mobilecoin-ts/fog-shards";
import { pipeBatches } from "@mobilecoin-ts/fog-shards/internal";
import { type Logger, type Sleep, sleep } from "@mobilecoin-ts/service";
import { type ChainStatus, DependencyWatch } from "@mobilecoin-ts/service/internal";
import type { LedgerEnclave, LedgerMetrics } from "./ledger-server.ts";
import { SpendBatcher } from "./spend-batcher.ts";

const ERROR_PAUSE_MS = 1_000;

/** The maximum number of blocks per read. */
const MAX_READ_SIZE = 1000;

/** The maximum number of blocks that a read can find missing from a store that is ready. */
const READY_LAG = 100n;

/** A block's time in Fog view's records, and its time in key image results. */
export type BlockTimes = Pick<BlockContents, "timestamp" | "spendTimestamp">;

export interface KeyImageFeedOptions {
  readonly enclave: Pick<LedgerEnclave, "addBlocks" | "finishLoading">;
  readonly status: StoreStatus;
  readonly provider: BlockProvider;
  /** The store's block range. */
  readonly blocks: BlockRange;
  /** The interval between polls for a new block. Defaults to 50 ms. */
  readonly pollIntervalMs?: number;
  readonly pollSleep?: Sleep;
  /** Receives each block's times before the enclave does, except for blocks that are far from the end of the ledger. */
  readonly onTimes?: ((index: bigint, times: BlockTimes) => void) | undefined;
  readonly log: Logger;
  readonly metrics: LedgerMetrics;
}

/** Feeds key images to a store's enclave (07 section 2.9.2). */
export class KeyImageFeed implements AsyncDisposable {
  readonly #options: KeyImageFeedOptions;
  readonly #closing = new AbortController();
  readonly #done: Promise<void>;
  readonly #height: LedgerHeight;
  readonly #reads = new DependencyWatch();
  #next: bigint;
  /** The index after the last block that is both in the ledger and in the store's range, as of the latest read. */
  #end: bigint;
  /** Whether a sync had pending blocks that the store needs, as of the latest read. */
  #awaitsSync = false;
  #awaitsTimestamp = false;
  #hasCaughtUp = false;

  constructor(options: KeyImageFeedOptions) {
    this.#options = options;
    this.#next = options.blocks.startBlock;
    this.#end = options.blocks.endBlock;
    this.#height = new LedgerHeight(options.provider, options.log);
    this.#done = this.#run(this.#closing.signal).catch((error: unknown) => {
      if (!this.#closing.signal.aborted) throw error;
    });
  }

  get chainStatus(): ChainStatus {
    const { blocks, status } = this.#options;
    const { blockCount, sourceBlocks } = this.#height;
    // The store's range may start after the end of the ledger.
    const servedBlocks =
      this.#next === blocks.startBlock && blockCount < this.#next ? blockCount : this.#next;
    return {
      servedBlocks,
      // The feed may have read a block since the height was polled.
      sourceBlocks: sourceBlocks !== undefined && sourceBlocks < servedBlocks ? servedBlocks : sourceBlocks,
      rangeEnd: status.chainFacts.rangeEnd,
      waitingFor: this.#waitingFor,
      notReadyReason: this.#notReadyReason,
    };
  }

  /** Whether the provider is failing or has stopped responding. */
  get isLedgerStalled(): boolean {
    return this.#height.isStalled;
  }

  get #waitingFor(): ChainStatus["waitingFor"] {
    const { blocks, status } = this.#options;
    if (status.hasStopped || this.#next >= blocks.endBlock) return undefined;
    if (this.isLedgerStalled || this.#reads.isStalled) return "ledger";
    if (this.#awaitsTimestamp) return "watcher";
    return this.#awaitsSync && this.#next >= this.#end ? "ledger" : undefined;
  }

  get #notReadyReason(): string | undefined {
    const { status } = this.#options;
    if (this.#awaitsSync && !this.#hasCaughtUp && !status.hasStopped) return "firstSync";
    return status.chainFacts.notReadyReason ?? (this.#isNearEnd ? undefined : "farBehind");
  }

  get #isNearEnd(): boolean {
    return this.#next + READY_LAG >= this.#end;
  }

  /** The first block that the enclave does not have. */
  get nextBlock(): bigint {
    return this.#next;
  }

  close(): Promise<void> {
    this.#closing.abort();
    this.#height[Symbol.dispose]();
    return this.#done;
  }

  [Symbol.asyncDispose](): Promise<void> {
    return this.close();
  }

  async #run(signal: AbortSignal): Promise<void> {
    const { blocks, status, pollIntervalMs = BLOCK_POLL_INTERVAL_MS, pollSleep = sleep, log } = this.#options;
    while (!status.hasStopped) {
      try {
        const start = this.#next;
        await pipeBatches(this.#readAvailable(signal), (provided) => this.#load(provided, signal));
        if (this.#next >= blocks.endBlock) {
          log.info({ end: blocks.endBlock }, "the store has loaded its entire block range");
          return;
        }
        if (this.#next === start) await pollSleep(pollIntervalMs, signal);
      } catch (error) {
        signal.throwIfAborted();
        if (status.stopIfRejected(error)) return;
        log.error(
          { block: this.#next, err: error },
          "cannot add key images to the enclave, and will retry; restart the server if this persists",
        );
        await sleep(ERROR_PAUSE_MS, signal);
      }
    }
  }

  /** Yields the blocks that the enclave lacks, in at least one read. */
  async *#readAvailable(signal: AbortSignal): AsyncGenerator<KeyImageRange> {
    let start = this.#next;
    do {
      const provided = await this.#read(start, signal);
      yield provided;
      if (provided.ends.length === 0) return;
      start += BigInt(provided.ends.length);
    } while (start < this.#end);
  }

  /** Reads blocks from `start`. After a failure, it retries with fewer blocks, in case the response was too large. */
  async #read(start: bigint, signal: AbortSignal): Promise<KeyImageRange> {
    const { provider, blocks, log } = this.#options;
    let size = Math.max(1, Math.min(MAX_READ_SIZE, Number(this.#end - start)));
    for (; ; size = Math.ceil(size / 4)) {
      signal.throwIfAborted();
      try {
        // Count the pending blocks first, so that the store cannot miss those that become visible in between.
        const [pending = 0n, provided] = await this.#reads.track(() =>
          Promise.all([provider.pendingBlockCount?.(), readKeyImageRange(provider, start, size)]),
        );
        const blockCount = provided.latestBlock.index + 1n;
        this.#end = blockCount < blocks.endBlock ? blockCount : blocks.endBlock;
        this.#awaitsSync = pending > 0n && blockCount < blocks.endBlock;
        return provided;
      } catch (error) {
        log.error({ block: start, err: error }, "Unexpected error when checking for block data");
        await sleep(ERROR_PAUSE_MS, signal);
      }
    }
  }

  /** Adds blocks to the enclave in batches. */
  async #load(range: KeyImageRange, signal: AbortSignal): Promise<void> {
    const { enclave, status } = this.#options;
    const onTimes = this.#end - this.#next <= 2 * MAX_READ_SIZE ? this.#options.onTimes : undefined;
    const batcher = new SpendBatcher(range, this.#next);
    const flush = async (): Promise<void> => {
      signal.throwIfAborted();
      if (batcher.nextBlock > this.#next) await this.#add(batcher, range.latestBlock);
      // The initial load is much faster than later ones, so it must include the pending blocks.
      if (this.#isNearEnd && !this.#awaitsSync && !status.isLoaded)
        await status.finishLoading(enclave, signal);
    };
    const addBlock = (timestamp: number | bigint, spendTimestamp = timestamp): void => {
      onTimes?.(batcher.nextBlock, { timestamp: BigInt(timestamp), spendTimestamp: BigInt(spendTimestamp) });
      batcher.addBlock(spendTimestamp);
    };
    for (const time of range.times) {
      if (typeof time === "number") addBlock(time);
      // The enclave reports every time as found, so clients would convert `NO_TIMESTAMP` to a date.
      else if (isTimestampFinal(time)) addBlock(time.timestamp, time.earlierTime);
      else {
        const index = batcher.nextBlock;
        // The wait can be long, so add the earlier blocks first. The origin block has no timestamp to wait for.
        if (index > 0n) await flush();
        const { timestamp, spendTimestamp } = await this.#waitForTimes(index, signal);
        addBlock(timestamp, spendTimestamp);
      }
      if (batcher.size >= status.batchSize) await flush();
    }
    await flush();
    // A ledger that has only its origin block may not have started its first sync yet.
    if (this.#notReadyReason === undefined && this.#end > 1n) this.#hasCaughtUp = true;
  }

  async #waitForTimes(index: bigint, signal: AbortSignal): Promise<BlockTimes> {
    const { provider, log } = this.#options;
    this.#awaitsTimestamp = true;
    const timestamp = await pollTimestamp(provider, index, { signal, logger: log });
    const spendTimestamp =
      timestamp === NO_TIMESTAMP
        ? await pollTimestamp(provider, index, { signal, usesEarlierTime: true })
        : timestamp;
    this.#awaitsTimestamp = false;
    return { timestamp, spendTimestamp };
  }

  async #add(
    batcher: SpendBatcher,
    { cumulativeTxOutCount: txOutCount, version: latestBlockVersion }: KeyImageRange["latestBlock"],
  ): Promise<void> {
    const { enclave, status, metrics } = this.#options;
    const startBlock = this.#next;
    const endBlock = batcher.nextBlock;
    const keyImageCount = batcher.size;
    const { keyImages, spends } = batcher.take();
    await metrics.time("enclave_add_records_time", () =>
      enclave.addBlocks({ startBlock, endBlock, keyImages, spends, txOutCount, latestBlockVersion }),
    );
    this.#next = endBlock;
    status.added(keyImageCount);
    status.reached(endBlock);
    metrics.count("blocks_added_count", Number(endBlock - startBlock));
    metrics.count("keyimages_fetched_count", keyImageCount);
  }
}
