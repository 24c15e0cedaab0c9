import type { NonceMessage } from "@mobilecoin-ts/attestation";
import {
  type BlockRange,
  type PartitionOptions,
  type StoreConnection,
  type StoreReply,
  StoreStatus,
} from "@mobilecoin-ts/fog-shards";
import type { RecoveryDatabase } from "@mobilecoin-ts/recovery";
import { type Logger, PeriodicTask, type Sleep, sleep } from "@mobilecoin-ts/service";
import type { ChainStatus } from "@mobilecoin-ts/service/internal";
import { RecordLoader } from "./record-loader.ts";
import type { ViewMetrics } from "./view-metrics.ts";
import type { ViewEnclave } from "./view-server.ts";

/** The tuning options for a Fog view store. */
export interface StoreSettings extends PartitionOptions {
  /** The number of records that the store must be able to hold. Defaults to 2^20 (about one million). */
  readonly mapCapacity?: number;
  /** The number of blocks to fetch per database query. Defaults to 1000. */
  readonly batchSize?: number;
  /** The interval between database polls, in milliseconds. Defaults to 100. */
  readonly pollIntervalMs?: number;
  /** @internal Replaces the timer between polls, so that an idle server can sleep until the next block. */
  readonly pollSleep?: Sleep;
}

export interface ViewStoreOptions extends StoreSettings {
  /** An initialized, attested enclave. The caller is responsible for closing both it and the database. */
  readonly enclave: ViewEnclave;
  readonly responderId: string;
  readonly blocks: BlockRange;
  readonly database: RecoveryDatabase;
  readonly metrics: ViewMetrics;
  readonly log: Logger;
  /** Called if the oblivious map breaks. */
  readonly onFatal: (error: unknown) => void;
}

export const DEFAULT_CAPACITY: number = 2 ** 20;

/** Holds the records for a block range in an enclave, and serves router queries (06 section 2.14). */
export class ViewStore implements StoreConnection, AsyncDisposable {
  /** The enclave calls to use for direct client queries, which must not reach the map while it is loading. */
  readonly guardedEnclave: ViewEnclave;
  readonly #options: ViewStoreOptions;
  readonly #status: StoreStatus;
  readonly #loader: RecordLoader;
  readonly #loading: PeriodicTask;
  /** Whether the last load attempt failed. Each outage is logged once. */
  #isFailing = false;

  private constructor(options: ViewStoreOptions, capacity: number) {
    const { batchSize = 1000, pollIntervalMs = 100, pollSleep = sleep } = options;
    this.#options = options;
    this.#status = new StoreStatus({ ...options, capacity });
    this.guardedEnclave = this.#status.guard(options.enclave);
    this.#loader = new RecordLoader({ ...options, batchSize, status: this.#status });
    this.#loading = new PeriodicTask((signal) => this.#load(signal), {
      name: "loading of records",
      intervalMs: pollIntervalMs,
      sleep: (delayMs, signal) => (this.#isFailing ? sleep : pollSleep)(delayMs, signal),
      logger: options.log,
    });
  }

  /**
   * Creates a store and starts loading. @throws EnclaveError if there is not enough memory for `mapCapacity` records.
   */
  static async start(options: ViewStoreOptions): Promise<ViewStore> {
    const capacity = options.mapCapacity ?? DEFAULT_CAPACITY;
    await options.enclave.makeRoom({ capacity });
    return new ViewStore(options, capacity);
  }

  async #load(signal: AbortSignal): Promise<void> {
    const { log } = this.#options;
    try {
      await this.#loader.load(signal);
      if (this.#isFailing) log.info("record loading has resumed");
      this.#isFailing = false;
    } catch (error) {
      if (!this.#isFailing && !signal.aborted) log.warn({ err: error }, "cannot load records; will retry");
      this.#isFailing = true;
    }
  }

  get chainStatus(): ChainStatus {
    return this.#loader.chainStatus;
  }

  /** The number of entries that the map has received. */
  get entries(): number {
    return this.#status.entries;
  }

  async auth(request: Uint8Array): Promise<Uint8Array> {
    return (await this.#options.enclave.frontendAccept(request)).response;
  }

  async query(messages: readonly NonceMessage[]): Promise<StoreReply> {
    const { enclave, responderId, blocks } = this.#options;
    // A store that starts at block 0 can always report a height. Any other store must first load one of its blocks.
    const isEmpty = blocks.startBlock > 0n && this.#loader.blockCount <= blocks.startBlock;
    const answer =
      isEmpty || this.chainStatus.notReadyReason !== undefined
        ? ({ status: "notReady" } as const)
        : await this.#status.answerRouter(enclave, messages);
    return { answer, responderId, blocks, blockCount: this.#loader.blockCount };
  }

  /** Stops loading. */
  close(): Promise<void> {
    this.#status[Symbol.dispose]();
    return this.#loading.close();
  }

  [Symbol.asyncDispose](): Promise<void> {
    return this.close();
  }
}
