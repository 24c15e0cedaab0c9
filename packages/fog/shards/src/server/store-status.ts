import { Code, ConnectError } from "@connectrpc/connect";
import type { NonceMessage } from "@mobilecoin-ts/attestation";
import { remoteRefusalOf } from "@mobilecoin-ts/enclave";
import type { BlockRange } from "@mobilecoin-ts/fog";
import { abortable, systemClock } from "@mobilecoin-ts/runtime";
import type { Logger } from "@mobilecoin-ts/service";
import type { ChainStatus } from "@mobilecoin-ts/service/internal";
import { ALL_BLOCKS } from "../shard-blocks.ts";
import { answerOf, type ShardEnclave, type StoreAnswer } from "./store-connection.ts";

/** The number of entries per enclave call during the initial load. */
const BULK_BATCH_SIZE = 16_384;

/** The number of entries per enclave call after the initial load. It is small because queries wait for each call. */
const LIVE_BATCH_SIZE = 16;

/** The share of its capacity from which a store logs warnings. The `FogStoreIsNearlyFull` alert uses the same value. */
const NEARLY_FULL = 0.8;

const PROGRESS_INTERVAL_MS = 10_000;
const REMINDER_INTERVAL_MS = 600_000;

/** The error codes after which an oblivious map is unusable. */
const BROKEN_MAP_CODES: readonly unknown[] = ["StashFull", "Damaged"];

/** The gauges that every store exports. */
export type StoreGauge = "map_entries" | "map_capacity" | "range_is_complete" | "loading_has_stopped";

export interface StoreStatusOptions {
  /** The number of entries that the store's map can hold. */
  readonly capacity: number;
  /** @internal Whether a supervisor enlarges the map in time, so that a nearly full map needs no warning. */
  readonly growsAutomatically?: boolean | undefined;
  /** The store's block range. */
  readonly blocks: BlockRange;
  readonly metrics: { gauge(op: StoreGauge, value: number): void };
  readonly log: Logger;
  /** Called if the map breaks. The caller must then close the server. */
  readonly onFatal: (error: unknown) => void;
}

/**
 * Tracks the state of a store's oblivious map on the host, reports it in logs and gauges, and keeps queries away from
 * the map until the initial load is complete. An earlier lookup would end the bulk load.
 */
export class StoreStatus implements Disposable {
  readonly #options: StoreStatusOptions;
  readonly #timer: NodeJS.Timeout;
  readonly #startedAt = systemClock.now();
  #phase: "reading" | "building" | "loaded" = "reading";
  #failure: "rejected" | "broken" | undefined;
  #entries = 0;
  #blockCount = 0n;
  #remindedAt = Number.NEGATIVE_INFINITY;

  constructor(options: StoreStatusOptions) {
    this.#options = options;
    this.#timer = setInterval(() => this.#report(), PROGRESS_INTERVAL_MS).unref();
    this.#updateGauges();
  }

  /** @internal The number of entries that the map has received. */
  get entries(): number {
    return this.#entries;
  }

  /** Whether the initial load is complete. */
  get isLoaded(): boolean {
    return this.#phase === "loaded";
  }

  /** Whether the store can never load another block, because its map is full or broken or an entry is invalid. */
  get hasStopped(): boolean {
    return this.#failure !== undefined;
  }

  /** Whether routers may use the store. */
  get isAvailable(): boolean {
    return this.isLoaded && !this.hasStopped;
  }

  /** @internal The end of the store's block range, and the reason why its map is unavailable, if it is. */
  get chainFacts(): Pick<ChainStatus, "rangeEnd" | "notReadyReason"> {
    const { endBlock } = this.#options.blocks;
    return {
      rangeEnd: endBlock === ALL_BLOCKS.endBlock ? undefined : endBlock,
      notReadyReason: this.hasStopped ? "loadingStopped" : this.isLoaded ? undefined : "loading",
    };
  }

  /** The number of entries to send in one enclave call. */
  get batchSize(): number {
    return this.isLoaded ? LIVE_BATCH_SIZE : BULK_BATCH_SIZE;
  }

  /** Records that the enclave accepted `count` more entries. */
  added(count: number): void {
    this.#entries += count;
    this.#updateGauges();
  }

  /** Records that the map has the entries of all of the store's blocks below `blockCount`. */
  reached(blockCount: bigint): void {
    this.#blockCount = blockCount;
    this.#updateGauges();
  }

  /**
   * Completes the initial load, which blocks the enclave for several seconds per million entries.
   *
   * @throws EnclaveError; the signal's reason, without waiting for the enclave
   */
  async finishLoading(
    enclave: { finishLoading(input: object): Promise<unknown> },
    signal: AbortSignal,
  ): Promise<void> {
    signal.throwIfAborted();
    this.#phase = "building";
    this.#report();
    try {
      await abortable(enclave.finishLoading({}), signal);
    } catch (error) {
      this.#phase = "reading";
      throw error;
    }
    this.#phase = "loaded";
    this.#options.log.info(this.#progress(), "the initial load is complete");
  }

  /** Stops loading permanently if `error` is a rejection by the enclave. Returns false for any other error. */
  stopIfRejected(error: unknown): boolean {
    if (remoteRefusalOf(error) === undefined) return false;
    if (!this.#stopIfBroken(error)) this.stopLoading(error);
    return true;
  }

  /** @internal Stops loading permanently, because the map cannot accept the next entries. */
  stopLoading(error: unknown): void {
    if (this.hasStopped) return;
    this.#stop("rejected");
    this.#remindedAt = systemClock.now();
    this.#options.log.fatal(
      { err: error, ...this.#progress() },
      "Failed adding entries to the enclave; loading has stopped and the store is not ready",
    );
  }

  /** Passes a router's query to the enclave, unless the store is unavailable. */
  async answerRouter(
    enclave: Pick<ShardEnclave, "answerRouter">,
    messages: readonly NonceMessage[],
  ): Promise<StoreAnswer> {
    if (!this.isAvailable) return { status: "notReady" };
    return answerOf(enclave, messages, (error) => {
      if (!this.#stopIfBroken(error)) this.#options.log.error({ err: error }, "failed to process a query");
    });
  }

  /**
   * Returns `enclave` with a guard on direct client queries, which fail with UNAVAILABLE during the initial load. A
   * full store still responds to them, with the height that it has reached, unless `rejectIfStopped` is set.
   */
  guard<Enclave extends Pick<ShardEnclave, "answerClient">>(
    enclave: Enclave,
    { rejectIfStopped = false }: { readonly rejectIfStopped?: boolean } = {},
  ): Enclave {
    const answerClient: ShardEnclave["answerClient"] = async (query) => {
      if ((rejectIfStopped || !this.isLoaded) && this.#failure === "rejected") {
        throw new ConnectError(
          "the server stopped loading because its oblivious map is full or rejected an entry; the operator must check the log and restart it with a larger --omap-capacity",
          Code.Unavailable,
        );
      }
      if (!this.isLoaded) throw new ConnectError("the server has not finished loading", Code.Unavailable);
      try {
        return await enclave.answerClient(query);
      } catch (error) {
        this.#stopIfBroken(error);
        throw error;
      }
    };
    return { ...enclave, answerClient };
  }

  [Symbol.dispose](): void {
    clearInterval(this.#timer);
  }

  #stopIfBroken(error: unknown): boolean {
    const code = remoteRefusalOf(error)?.code;
    if (!BROKEN_MAP_CODES.includes(code)) return false;
    if (this.#failure === "broken") return true;
    this.#stop("broken");
    this.#options.onFatal(
      new Error(`the oblivious map is broken (${code}); restart the server to rebuild it`, { cause: error }),
    );
    return true;
  }

  #stop(failure: "rejected" | "broken"): void {
    this.#failure = failure;
    this.#updateGauges();
  }

  get #isRangeComplete(): boolean {
    return this.#blockCount >= this.#options.blocks.endBlock;
  }

  #updateGauges(): void {
    const { metrics, capacity } = this.#options;
    metrics.gauge("map_entries", this.#entries);
    metrics.gauge("map_capacity", capacity);
    metrics.gauge("range_is_complete", Number(this.#isRangeComplete));
    metrics.gauge("loading_has_stopped", Number(this.hasStopped));
  }

  #progress(): object {
    return {
      entries: this.#entries,
      capacity: this.#options.capacity,
      blockCount: `${this.#blockCount}`,
      uptimeSeconds: Math.round((systemClock.now() - this.#startedAt) / 1000),
    };
  }

  /** Logs the progress of the initial load, or a periodic reminder if the store needs more capacity. */
  #report(): void {
    const { log, capacity, growsAutomatically } = this.#options;
    if (!this.isLoaded && !this.hasStopped) {
      log.info(this.#progress(), this.#phase === "reading" ? "loading blocks" : "building the oblivious map");
      return;
    }
    if (systemClock.now() - this.#remindedAt < REMINDER_INTERVAL_MS) return;
    if (this.#failure === "rejected") {
      this.#remindedAt = systemClock.now();
      log.fatal("the enclave cannot accept more records; restart the store with more capacity");
    } else if (this.#entries >= capacity * NEARLY_FULL && !this.#isRangeComplete && !growsAutomatically) {
      this.#remindedAt = systemClock.now();
      log.warn(this.#progress(), "the oblivious map is nearly full; increase its capacity");
    }
  }
}
