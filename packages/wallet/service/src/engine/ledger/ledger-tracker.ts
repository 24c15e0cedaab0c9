import { abortable, type Clock, pause, systemClock } from "@mobilecoin-ts/runtime";
import { type LedgerAccess, type NetworkState, SdkError } from "@mobilecoin-ts/sdk";
import { StoreAccess } from "@mobilecoin-ts/sdk/files";
import type { EngineEvent, EngineHeights, SyncStatus, WalletEngine } from "../../model/engine.ts";
import type { LedgerReads } from "../../model/ledger-reads.ts";
import type { EngineOptions } from "../open-engine.ts";
import { SyncMonitor } from "../sync-monitor.ts";
import { LedgerLookups } from "./ledger-lookups.ts";

/** The interval between queries of the network's height, in milliseconds. */
const STATE_INTERVAL_MS = 2_000;

/** The part of an engine that needs no wallet. */
export type LedgerView = Pick<
  WalletEngine,
  "heights" | "ledger" | "network" | "networkState" | "syncStatus" | "watch"
>;

export interface LedgerTrackerOptions
  extends Pick<
    EngineOptions,
    "watcher" | "blockTimes" | "syncStall" | "downloadProgress" | "pollInterval" | "clock" | "logger"
  > {
  /** The ledger to serve. The caller closes it after closing the tracker. */
  readonly network: LedgerAccess;
  /** Aborts the start, which may wait for the nodes. */
  readonly signal?: AbortSignal;
}

/** Tracks the heights of a ledger and its network for a service that has no wallet. It stores nothing. */
export class LedgerTracker implements LedgerView, AsyncDisposable {
  readonly ledger: LedgerReads;
  readonly network: LedgerAccess;
  readonly #options: LedgerTrackerOptions;
  readonly #clock: Clock;
  readonly #monitor: SyncMonitor;
  readonly #listeners = new Set<(event: EngineEvent) => void>();
  readonly #closing = new AbortController();
  #work: Promise<unknown> = Promise.resolve();
  #local = 0n;
  #stored: bigint | undefined;
  #mismatch: string | undefined;

  private constructor(options: LedgerTrackerOptions) {
    const { network, watcher, blockTimes, clock = systemClock, logger } = options;
    const store = network instanceof StoreAccess ? network.store : undefined;
    this.ledger = new LedgerLookups(network, store, watcher, blockTimes);
    this.network = network;
    this.#options = options;
    this.#clock = clock;
    this.#monitor = new SyncMonitor(clock, logger);
  }

  /** Reads the ledger's height, and then polls until the tracker is disposed. Throws only if the signal aborts. */
  static async start(options: LedgerTrackerOptions): Promise<LedgerTracker> {
    const tracker = new LedgerTracker(options);
    // The first poll repeats a failed read, and reports the error.
    await abortable(
      tracker.#readLedger().catch(() => {}),
      options.signal,
    );
    tracker.#work = Promise.all([
      tracker.#poll(() => tracker.networkState(), STATE_INTERVAL_MS),
      tracker.#poll(() => tracker.#readLedger(), options.pollInterval ?? 200),
    ]);
    return tracker;
  }

  get heights(): EngineHeights {
    const reported: bigint = this.#monitor.networkBlockCount;
    return {
      local: this.#local,
      network: reported > this.#local ? reported : this.#local,
      ...(this.#stored !== undefined && { stored: this.#stored }),
    };
  }

  get syncStatus(): SyncStatus {
    const status = { ...this.#updateMonitor(), unservedAccountIds: [] };
    const mismatch = this.#mismatch;
    return mismatch === undefined ? status : { ...status, state: "ledgerMismatch", mismatch };
  }

  async networkState(): Promise<NetworkState> {
    const requestedAt = this.#clock.now();
    const state = await this.network.networkState();
    this.#monitor.noteResponse(state.blockCount, requestedAt);
    return state;
  }

  watch(listener: (event: EngineEvent) => void): () => void {
    this.#listeners.add(listener);
    return () => this.#listeners.delete(listener);
  }

  async [Symbol.asyncDispose](): Promise<void> {
    this.#closing.abort();
    await this.#work;
  }

  async #poll(read: () => Promise<unknown>, intervalMs: number): Promise<void> {
    const { signal } = this.#closing;
    while (!signal.aborted) {
      await abortable(read(), signal).catch((error: unknown) => {
        if (!signal.aborted) this.#emit({ type: "unreachable", error });
      });
      this.#updateMonitor();
      await pause(this.#clock, intervalMs, signal);
    }
  }

  async #readLedger(): Promise<void> {
    const { network } = this;
    const heights = await (network.heights?.() ?? network.networkState()).catch((error: unknown) => {
      if (error instanceof SdkError && error.is("LedgerMismatch")) this.#mismatch = error.message;
      throw error;
    });
    const { blockCount } = heights;
    const hasNewBlocks = blockCount > this.#local;
    this.#mismatch = undefined;
    this.#local = blockCount;
    this.#stored = "storedBlockCount" in heights ? heights.storedBlockCount : undefined;
    if (hasNewBlocks) this.#emit({ type: "blocks", blockCount });
  }

  #updateMonitor() {
    const { syncStall, downloadProgress } = this.#options;
    return this.#monitor.update({
      heights: this.heights,
      accounts: [],
      hasBacklog: false,
      isStalled: this.#mismatch !== undefined || syncStall?.() !== undefined,
      download: downloadProgress?.(),
    });
  }

  #emit(event: EngineEvent): void {
    for (const listener of this.#listeners) listener(event);
  }
}
