import type { BlockRange } from "@mobilecoin-ts/fog";
import {
  type BlockProvider,
  type ProvidedBlock,
  type ProvidedBlocks,
  pollTimestamp,
} from "@mobilecoin-ts/fog-blocks";
import { type Logger, sleep } from "@mobilecoin-ts/service";
import { TimestampResultCode } from "@mobilecoin-ts/wire/gen/watcher_pb";
import type { SpentBlock } from "../calls/index.ts";
import type { LedgerEnclave, LedgerMetrics } from "./ledger-server.ts";

const ERROR_PAUSE_MS = 1_000;
const FULL_PAUSE_MS = 5_000;

/** The maximum number of blocks by which a store can lag and still be ready. */
const READY_LAG = 100n;

export interface KeyImageFeedOptions {
  readonly enclave: Pick<LedgerEnclave, "addBlock">;
  readonly provider: BlockProvider;
  /** The store's block range. */
  readonly blocks: BlockRange;
  /** The interval between polls for a new block. Defaults to 250 ms. */
  readonly pollIntervalMs?: number;
  readonly log: Logger;
  readonly metrics: LedgerMetrics;
}

/** Feeds key images to a store's enclave, one block at a time (07 section 2.9.2). */
export class KeyImageFeed implements AsyncDisposable {
  readonly #options: KeyImageFeedOptions;
  readonly #closing = new AbortController();
  readonly #done: Promise<void>;
  #next: bigint;
  #isReady = false;

  constructor(options: KeyImageFeedOptions) {
    this.#options = options;
    this.#next = options.blocks.startBlock;
    this.#done = this.#run(this.#closing.signal).catch((error: unknown) => {
      if (!this.#closing.signal.aborted) throw error;
    });
  }

  /** Whether the store has loaded nearly all available blocks in its range. */
  get isReady(): boolean {
    return this.#isReady;
  }

  /** The first block that the enclave does not have. */
  get nextBlock(): bigint {
    return this.#next;
  }

  close(): Promise<void> {
    this.#closing.abort();
    return this.#done;
  }

  [Symbol.asyncDispose](): Promise<void> {
    return this.close();
  }

  async #run(signal: AbortSignal): Promise<void> {
    const { blocks, pollIntervalMs = 250, log } = this.#options;
    while (this.#next < blocks.endBlock) {
      const provided = await this.#read(signal);
      const [block] = provided.blocks;
      if (block !== undefined) {
        await this.#add(await this.#spentBlock(block, provided, signal), signal);
        this.#next += 1n;
      }
      const count = provided.latestBlock.index + 1n;
      const end = count < blocks.endBlock ? count : blocks.endBlock;
      this.#isReady = this.#next + READY_LAG >= end;
      if (block === undefined) await sleep(pollIntervalMs, signal);
      else signal.throwIfAborted();
    }
    log.info({ end: blocks.endBlock }, "the store has loaded its entire block range");
  }

  async #read(signal: AbortSignal): Promise<ProvidedBlocks> {
    for (;;) {
      try {
        return await this.#options.provider.blocks([this.#next]);
      } catch (error) {
        this.#options.log.error(
          { block: this.#next, err: error },
          "Unexpected error when checking for block data",
        );
        await sleep(ERROR_PAUSE_MS, signal);
      }
    }
  }

  async #spentBlock(
    { block, keyImages, timestamp }: ProvidedBlock,
    { latestBlock }: ProvidedBlocks,
    signal: AbortSignal,
  ): Promise<SpentBlock> {
    const { provider, log } = this.#options;
    return {
      index: block.index,
      timestamp:
        timestamp.code === TimestampResultCode.TimestampFound
          ? timestamp.timestamp
          : await pollTimestamp(provider, block.index, { signal, logger: log }),
      keyImages,
      txOutCount: latestBlock.cumulativeTxOutCount,
      latestBlockVersion: latestBlock.version,
    };
  }

  /** Adds a block to the enclave. A full store keeps retrying and logging until an operator increases its capacity. */
  async #add(block: SpentBlock, signal: AbortSignal): Promise<void> {
    const { enclave, log, metrics } = this.#options;
    for (;;) {
      try {
        await metrics.time("enclave_add_records_time", () => enclave.addBlock(block));
        metrics.count("blocks_added_count");
        metrics.count("keyimages_fetched_count", block.keyImages.length);
        return;
      } catch (error) {
        const { index, keyImages } = block;
        log.fatal(
          { err: error },
          `Failed adding ${keyImages.length} keyimage_outs for ${index} into enclave`,
        );
        await sleep(FULL_PAUSE_MS, signal);
      }
    }
  }
}
