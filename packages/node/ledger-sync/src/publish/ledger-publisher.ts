import { compareBytes, utf8 } from "@mobilecoin-ts/crypto";
import { DocumentError } from "@mobilecoin-ts/documents";
import { readTextFile } from "@mobilecoin-ts/documents/files";
import {
  archiveBlockPath,
  type BlockData,
  DEFAULT_MERGE_BUCKETS,
  decodeArchiveBlock,
  encodeArchiveBlock,
  mergedArchivePath,
} from "@mobilecoin-ts/ledger";
import { type LedgerStore, mergedArchiveOf, mergedArchiveParts } from "@mobilecoin-ts/ledger-store";
import { type Clock, resourceExhaustionOf, systemClock } from "@mobilecoin-ts/runtime";
import { type Logger, type MetricsRegistry, OpMetrics, silentLogger } from "@mobilecoin-ts/service";
import { type ChainStatus, reportChainStatus } from "@mobilecoin-ts/service/internal";
import type { BlockIndex } from "@mobilecoin-ts/transaction";
import { LedgerSyncError } from "../error.ts";
import type { ArchiveDestination } from "./archive-destination.ts";
import { writeDestinationFile } from "./file-destination.ts";
import { firstMissing } from "./first-missing.ts";

/**
 * The block at which publishing starts: the first block missing from the destination (`destination`), the origin block
 * (`zero`), the next new block (`next`), or the position in the state file (`last`).
 */
export type StartFrom = "destination" | "zero" | "next" | "last";

export interface LedgerPublisherOptions {
  readonly store: LedgerStore;
  readonly destination: ArchiveDestination;
  /** Defaults to `destination`. */
  readonly startFrom?: StartFrom;
  /** The path of a file that records publishing progress. Required for `last`. */
  readonly stateFile?: string;
  /** The sizes of the merged files, in blocks. Sizes 0 and 1 are ignored. */
  readonly mergeBuckets?: readonly bigint[];
  readonly pollIntervalMs?: number;
  readonly clock?: Clock;
  readonly log?: Logger;
  readonly metrics?: MetricsRegistry;
  /** Called after each block. */
  readonly onPublished?: (blockIndex: BlockIndex) => void;
}

const DEFAULT_POLL_INTERVAL_MS = 10;

/** The delay before a write is retried after the disk was full or no file could be opened, in milliseconds. */
const EXHAUSTED_RETRY_MS = 2_000;

type PublisherMetrics = OpMetrics<{
  readonly gauge: "published_blocks";
  readonly counter: "blocks_published_count";
  readonly duration: "publish_block_time";
}>;

function distributionError(code: "DestinationMismatch" | "StateFile", text: string, cause?: unknown) {
  return new LedgerSyncError("distribution", code, text, { cause });
}

/** Writes each block of a ledger to an archive as it is appended (03 section 2.8.2). */
export class LedgerPublisher {
  readonly #options: LedgerPublisherOptions;
  readonly #buckets: readonly bigint[];
  readonly #log: Logger;
  readonly #metrics: PublisherMetrics | undefined;
  #next: bigint | undefined;

  constructor(options: LedgerPublisherOptions) {
    this.#options = options;
    this.#buckets = (options.mergeBuckets ?? DEFAULT_MERGE_BUCKETS).filter((size) => size > 1n);
    this.#log = options.log ?? silentLogger;
    const { metrics } = options;
    this.#metrics =
      metrics &&
      new OpMetrics(
        metrics,
        "ledger_distribution",
        "ledger distribution",
        "`published_blocks` is the number of blocks that have been published",
      );
    if (metrics !== undefined) reportChainStatus(metrics, "distribution", () => this.#chainStatus);
  }

  get #chainStatus(): ChainStatus {
    const { store } = this.#options;
    const servedBlocks = this.#next ?? 0n;
    const visible = store.blockCount();
    const sourceBlocks = visible + store.deferred.count();
    return {
      servedBlocks,
      sourceBlocks,
      waitingFor: servedBlocks < visible ? "archives" : servedBlocks < sourceBlocks ? "ledger" : undefined,
      notReadyReason: this.#next === undefined ? "starting" : undefined,
    };
  }

  /** The index of the next block to publish, or undefined before the first call to `publishNew`. */
  get nextBlockIndex(): BlockIndex | undefined {
    return this.#next;
  }

  /**
   * Publishes until the signal is aborted, and then resolves. If the disk is full or the open-file limit has been
   * reached, it waits until the write succeeds.
   *
   * @throws LedgerSyncError area `distribution`: `DestinationMismatch`, `StateFile`, `DestinationWrite`.
   */
  async run(signal: AbortSignal): Promise<void> {
    const { clock = systemClock, pollIntervalMs = DEFAULT_POLL_INTERVAL_MS } = this.#options;
    let isWaiting = false;
    try {
      while (!signal.aborted) {
        try {
          await this.publishNew(signal);
          isWaiting = false;
        } catch (error) {
          if (resourceExhaustionOf(error) === undefined) throw error;
          if (!isWaiting)
            this.#log.warn(
              { err: error },
              "publishing is paused until files can be written again; free disk space or file descriptors",
            );
          isWaiting = true;
        }
        await clock.sleep(isWaiting ? EXHAUSTED_RETRY_MS : pollIntervalMs, signal);
      }
    } catch (error) {
      if (!signal.aborted) throw error;
    }
  }

  /**
   * Publishes the blocks currently in the ledger and returns how many were written. Throws the same errors as `run`.
   */
  async publishNew(signal?: AbortSignal): Promise<number> {
    const { store, onPublished } = this.#options;
    let next = this.#next ?? (await this.#start(signal));
    this.#next = next;
    this.#metrics?.gauge("published_blocks", Number(next));
    let published = 0;
    for (; next < store.blockCount(); published++) {
      signal?.throwIfAborted();
      const index = next;
      const publishing = () => this.#publish(index, signal);
      await (this.#metrics?.time("publish_block_time", publishing) ?? publishing());
      next += 1n;
      this.#next = next;
      this.#metrics?.gauge("published_blocks", Number(next));
      this.#metrics?.count("blocks_published_count");
      await this.#saveState(next);
      onPublished?.(next - 1n);
    }
    return published;
  }

  async #publish(index: bigint, signal: AbortSignal | undefined): Promise<void> {
    const { store, destination } = this.#options;
    // Write the single-block file last, because a resumed run treats it as the sign that the block is complete.
    for (const size of this.#buckets) {
      if ((index + 1n) % size !== 0n) continue;
      const first = index + 1n - size;
      await this.#publishMerged(size, first, signal);
      this.#log.info({ first: first.toString(), size: size.toString() }, "merged file published");
    }
    await destination.write(archiveBlockPath(index), encodeArchiveBlock(store.blockData(index)), signal);
    this.#log.debug({ block: index.toString() }, "block published");
  }

  async #publishMerged(size: bigint, first: bigint, signal: AbortSignal | undefined): Promise<void> {
    const { store, destination } = this.#options;
    const path = mergedArchivePath(size, first);
    try {
      if (destination.writeParts === undefined)
        await destination.write(path, await mergedArchiveOf(store, size, first), signal);
      else await destination.writeParts(path, mergedArchiveParts(store, size, first, signal), signal);
    } catch (error) {
      signal?.throwIfAborted();
      throw error;
    }
  }

  async #start(signal: AbortSignal | undefined): Promise<bigint> {
    const { startFrom = "destination", store } = this.#options;
    switch (startFrom) {
      case "zero":
        return 0n;
      case "next":
        return store.blockCount();
      case "last":
        return this.#startByState(signal);
      case "destination":
        return this.#startByDestination(signal);
    }
  }

  async #startByDestination(signal: AbortSignal | undefined): Promise<bigint> {
    const { store, destination } = this.#options;
    const next = await firstMissing(store.blockCount(), (index) => {
      signal?.throwIfAborted();
      return destination.exists(archiveBlockPath(index), signal);
    });
    if (next > 0n) await this.#requireSameChain(next - 1n, signal);
    return next;
  }

  async #startByState(signal: AbortSignal | undefined): Promise<bigint> {
    const { stateFile, store } = this.#options;
    if (stateFile === undefined) {
      throw distributionError("StateFile", "starting from the last published block requires a state file");
    }
    const next = readState(stateFile);
    if (next > store.blockCount()) {
      throw distributionError(
        "StateFile",
        `${stateFile} belongs to a longer ledger: it records ${next} published blocks`,
      );
    }
    if (next > 0n) await this.#requireSameChain(next - 1n, signal);
    return next;
  }

  async #requireSameChain(index: bigint, signal: AbortSignal | undefined): Promise<void> {
    const { store, destination } = this.#options;
    const path = archiveBlockPath(index);
    const bytes = await destination.read(path, signal);
    if (bytes === undefined)
      throw distributionError("DestinationMismatch", `${path} is missing from ${destination.name}`);
    let published: BlockData;
    try {
      published = decodeArchiveBlock(bytes);
    } catch (cause) {
      throw distributionError(
        "DestinationMismatch",
        `${path} in ${destination.name} is not a valid archive file`,
        cause,
      );
    }
    if (compareBytes(published.block.id, store.block(index).id) !== 0) {
      throw distributionError(
        "DestinationMismatch",
        `${path} in ${destination.name} contains a block from a different chain`,
      );
    }
  }

  async #saveState(next: bigint): Promise<void> {
    const { stateFile } = this.#options;
    if (stateFile !== undefined) await writeDestinationFile(stateFile, utf8(`{"next_block":${next}}\n`));
  }
}

function readState(path: string): bigint {
  let text: string;
  try {
    text = readTextFile(path);
  } catch (cause) {
    if (cause instanceof DocumentError && cause.code === "NotFound") return 0n;
    throw distributionError("StateFile", `cannot read ${path}`, cause);
  }
  const found = /^\s*\{\s*"next_block"\s*:\s*([0-9]{1,20})\s*\}\s*$/.exec(text);
  if (found === null)
    throw distributionError(
      "StateFile",
      `${path} must contain {"next_block": number}; delete or fix the file`,
    );
  return BigInt(found[1]!);
}
