import { bytesToHex } from "@mobilecoin-ts/crypto";
import { remoteRefusalOf } from "@mobilecoin-ts/enclave";
import type { BlockRange } from "@mobilecoin-ts/fog-shards";
import {
  type BlockFacts,
  type IngestedBlock,
  type IngressKeyRecord,
  type RecoveryDatabase,
  RecoveryError,
} from "@mobilecoin-ts/recovery";
import type { Logger } from "@mobilecoin-ts/service";
import type { BlockCount } from "@mobilecoin-ts/transaction";
import type { StoreState } from "../enclave-api/index.ts";
import { KeyProgress } from "./key-progress.ts";
import { storeEventOf } from "./store-event.ts";
import type { ViewMetrics } from "./view-metrics.ts";
import type { ViewEnclave } from "./view-server.ts";

/** The number of records per enclave call. It is small because queries wait while records are added. */
const RECORDS_A_CALL = 16;

/** How long a store can wait for one ingress key before it logs a warning, in milliseconds. */
const STUCK_AFTER_MS = 60_000;

/** The interval between log messages about a full store, in milliseconds. */
const FULL_AGAIN_MS = 600_000;

export interface RecordLoaderOptions {
  readonly database: Pick<
    RecoveryDatabase,
    "ingressKeyRecords" | "blocksOfKey" | "userEvents" | "blockFacts"
  >;
  readonly enclave: Pick<ViewEnclave, "addRecords" | "publish">;
  /** The store's block range. */
  readonly blocks: BlockRange;
  /** The number of blocks to fetch per database query. */
  readonly batchSize: number;
  readonly metrics: ViewMetrics;
  readonly log: Logger;
  /** Returns the current time in milliseconds. */
  readonly now?: () => number;
}

/** Loads the records for a store's blocks from the recovery database into its enclave (06 section 2.16). */
export class RecordLoader {
  readonly #options: RecordLoaderOptions;
  readonly #progress: KeyProgress;
  #state: StoreState | undefined;
  #isReady = false;
  #movedAt: number;
  /** The time at which the store last logged that it is full, or undefined if it is not full. */
  #fullSaidAt: number | undefined;

  constructor(options: RecordLoaderOptions) {
    this.#options = options;
    this.#progress = new KeyProgress(options.blocks);
    this.#movedAt = this.#now;
  }

  get #now(): number {
    return (this.#options.now ?? Date.now)();
  }

  /** Whether the store has caught up with the database at least once. */
  get isReady(): boolean {
    return this.#isReady;
  }

  /** The height below which all of the store's blocks are searchable. */
  get blockCount(): BlockCount {
    return this.#state?.blockCount ?? 0n;
  }

  /** Loads all available blocks. Progress is kept if it fails. @throws RecoveryError, EnclaveError */
  async load(signal: AbortSignal): Promise<void> {
    while (!signal.aborted) {
      // Read the keys after loading blocks. A sender can use a key only once it is in the database, so this list
      // includes every key that may have been used in the loaded blocks.
      const keys = await this.#ingressKeys();
      await this.#publish(keys);
      let isMore = false;
      for (const key of keys) isMore = (await this.#loadKey(key, signal)) || isMore;
      if (!isMore) {
        this.#isReady ||= !signal.aborted && this.#fullSaidAt === undefined;
        return;
      }
    }
  }

  #ingressKeys(): Promise<readonly IngressKeyRecord[]> {
    const { metrics, database } = this.#options;
    return metrics.time("load_ingress_keys_time", () =>
      database.ingressKeyRecords({ includeLost: true, includeRetired: true }),
    );
  }

  /** Publishes the store's height and all events to the enclave. */
  async #publish(keys: readonly IngressKeyRecord[]): Promise<void> {
    const { metrics, database, enclave } = this.#options;
    const { blockCount, knownBlockCount, waitsFor } = this.#progress.height(keys);
    const before = this.#state;
    this.#noteStanding(blockCount, waitsFor);
    const isFurther = blockCount !== before?.blockCount || knownBlockCount !== before.knownBlockCount;
    // Read events after keys, so that wallets learn of every invocation whose blocks count toward the height. Reread
    // all events when there are new blocks, because a decommission event includes its invocation's last block.
    const last = before?.events.at(-1)?.id ?? 0n;
    const { events } = await metrics.time("load_missing_block_ranges_time", () =>
      database.userEvents(isFurther ? 0n : last),
    );
    if (!isFurther && events.length === 0) return;

    const known = await this.#factsBefore(knownBlockCount);
    const own = blockCount === knownBlockCount ? known : await this.#factsBefore(blockCount);
    const state: StoreState = {
      blockCount,
      blockTimestamp: own === undefined ? (before?.blockTimestamp ?? 0n) : toldTimestamp(own),
      knownBlockCount,
      knownTxOutCount: known?.cumulativeTxoCount ?? before?.knownTxOutCount ?? 0n,
      events: [...(isFurther ? [] : (before?.events ?? [])), ...events.map(storeEventOf)],
    };
    await enclave.publish(state);
    this.#state = state;
    metrics.gauge("highest_processed_block_count", Number(blockCount));
    metrics.gauge("last_known_block_count", Number(knownBlockCount));
    metrics.gauge("last_known_block_cumulative_txo_count", Number(state.knownTxOutCount));
  }

  /** Returns the facts for the last block below `blockCount`. */
  async #factsBefore(blockCount: BlockCount): Promise<BlockFacts | undefined> {
    if (blockCount === 0n) return undefined;
    try {
      return await this.#options.database.blockFacts(blockCount - 1n);
    } catch (error) {
      if (!(error instanceof RecoveryError) || error.code !== "IngestedBlockSchemaViolation") throw error;
      this.#options.log.error({ err: error }, "the recovery database contains inconsistent data");
      return undefined;
    }
  }

  #noteStanding(blockCount: BlockCount, waitsFor: IngressKeyRecord | undefined): void {
    const now = this.#now;
    if (blockCount !== this.#state?.blockCount || waitsFor === undefined) this.#movedAt = now;
    if (now - this.#movedAt < STUCK_AFTER_MS || waitsFor === undefined) return;
    this.#movedAt = now;
    this.#options.log.warn(
      { blockCount: `${blockCount}`, ingressKey: bytesToHex(waitsFor.ingressPublicKey) },
      `We seem to be stuck at highest_processed_block_count = ${blockCount}, blocked on an ingress key making progress`,
    );
  }

  /** Loads the next batch of blocks for a key. Returns false if there is nothing more to load. */
  async #loadKey(key: IngressKeyRecord, signal: AbortSignal): Promise<boolean> {
    const { metrics, database, batchSize, log } = this.#options;
    const missing = this.#progress.missing(key);
    const { ingressPublicKey, lastScannedBlock = -1n } = key;
    if (missing === undefined || lastScannedBlock < missing.startBlock || this.#isFull()) return false;
    const { startBlock, endBlock } = missing;
    const count = endBlock - startBlock < batchSize ? Number(endBlock - startBlock) : batchSize;
    const blocks = await metrics.time("get_tx_outs_by_block_time", () =>
      database.blocksOfKey(ingressPublicKey, startBlock, count),
    );
    if (blocks.length === 0) {
      const block = `${startBlock}`;
      log.warn(
        { block, ingressKey: bytesToHex(ingressPublicKey) },
        "Gaps in the data? A scanned block is missing",
      );
      return false;
    }
    let queued = blocks.reduce((sum, { records }) => sum + records.length, 0);
    metrics.count("blocks_fetched_count", blocks.length);
    metrics.count("txos_fetched_count", queued);
    for (const block of blocks) {
      metrics.gauge("db_fetcher_num_queued_records", queued);
      if (signal.aborted || !(await this.#add(block))) return false;
      this.#progress.loaded(key, block.blockIndex);
      queued -= block.records.length;
    }
    metrics.gauge("db_fetcher_num_queued_records", 0);
    return true;
  }

  /** Adds a block's records. Returns false if the enclave rejects them. */
  async #add({ blockIndex, records }: IngestedBlock): Promise<boolean> {
    const { metrics, enclave, log } = this.#options;
    try {
      for (let i = 0; i < records.length; i += RECORDS_A_CALL) {
        const some = records.slice(i, i + RECORDS_A_CALL);
        await metrics.time("enclave_add_records_time", () => enclave.addRecords({ records: some }));
      }
    } catch (error) {
      if (remoteRefusalOf(error) === undefined) throw error;
      this.#fullSaidAt = this.#now;
      log.fatal(
        { err: error },
        `Failed adding ${records.length} tx_outs of block ${blockIndex} into enclave; loading has stopped`,
      );
      return false;
    }
    metrics.count("blocks_added_count");
    metrics.count("txos_added_count", records.length);
    return true;
  }

  /** Returns whether loading has stopped because the enclave rejected records. Logs a periodic reminder if so. */
  #isFull(): boolean {
    if (this.#fullSaidAt === undefined) return false;
    if (this.#now - this.#fullSaidAt > FULL_AGAIN_MS) {
      this.#fullSaidAt = this.#now;
      this.#options.log.fatal("the enclave cannot accept more records; restart the store with more capacity");
    }
    return true;
  }
}

/** Returns the timestamp to report to wallets. An unknown timestamp is 2^64-1 in the database but 0 in responses. */
function toldTimestamp({ signatureTimestamp }: BlockFacts): bigint {
  return signatureTimestamp === 2n ** 64n - 1n ? 0n : signatureTimestamp;
}
