/**
 * The schedule depends only on time, block counts, failed syncs and the app's visibility and subaddresses. It never sees
 * outputs, receipts or signer errors, so it cannot show Fog who expects or has received a payment.
 *
 * A held request is one to which Fog responds when it has a new block. It occupies a connection, so only one wallet per
 * browser origin or React Native app sends any. Other wallets poll, as do insecure pages and custom transports.
 *
 * | Situation | The wallet syncs |
 * |---|---|
 * | The response has the new blocks' contents (at most eight blocks and 16 KiB) | Immediately, by scanning them without a query |
 * | The response only announces a block | At most once a second on average, or every five seconds for a minute after a failure or a false announcement |
 * | A request is held, and no block arrives | Every five minutes |
 * | No request is held, one service lags, or the last sync failed | Every five seconds |
 * | The app is hidden | Once a minute, and immediately when it returns |
 * | A payment is pending | Also at the pace of `TrackingPace`, even while the app is hidden |
 *
 * An explicit `sync()` always queries Fog. A scan can find outputs that Fog view never reports, such as a payment without a
 * Fog hint, so two devices can show different balances until the other one runs `recover`. Such scans do not change the
 * snapshot's `coverage`.
 */
import { abortable, type Clock, pause } from "@mobilecoin-ts/runtime";
import type { BlockCount } from "@mobilecoin-ts/transaction";
import type { BlockWatcher } from "../../network/block-watcher.ts";
import { type AppActivity, POLL_INTERVAL_MS } from "./app-activity.ts";

/** The longest pause between syncs. It limits the delay if servers hold requests but never announce a block. */
const MAX_QUIET_MS = 300_000;
/** The minimum average pause between syncs that follow announcements. */
const ANNOUNCED_INTERVAL_MS = 1_000;
/** How long the poll interval replaces that pause after a failed sync or a false announcement. Fog may be overloaded. */
const CAUTION_MS = 60_000;
/** How many syncs can start early after a quiet period. */
const MAX_EARLY_SYNCS = 2;
/** How far the replica that serves a sync can be behind the one that announced the block. */
const REPLICA_LAG_MS = 1_000;

export interface ScheduledWallet {
  readonly clock: Clock;
  readonly blocks: BlockWatcher;
  /** Returns the synced block count, or undefined if the latest sync failed. */
  readonly readSyncedCount: () => BlockCount | undefined;
  /** Returns whether the wallet must query Fog even without a new block. If a block is announced, it queries without waiting for the next poll. */
  readonly isSyncNeeded: () => boolean;
  /** Syncs, and reports a failure instead of throwing it. */
  readonly sync: () => Promise<void>;
  /** Works like `sync`, but uses the contents of the announced blocks instead of queries. */
  readonly follow: () => Promise<void>;
  /** Runs in place of each skipped poll. `isCurrent` is true if held requests show that there is no new block. */
  readonly onIdle: (isCurrent: boolean) => Promise<void>;
}

/** Decides when a wallet syncs, for `events`, the React hooks and the web wallet. */
export class SyncScheduler {
  readonly #wallet: ScheduledWallet;
  readonly #activity: AppActivity;
  readonly #stop: AbortSignal;
  #sleep = new AbortController();
  #isWoken = false;
  /** The number of intervals by which earlier pauses were longer than required. Later pauses can be shorter by as much. */
  #credit = 1;
  #cautiousUntil = Number.NEGATIVE_INFINITY;
  readonly #interrupt = () => this.#sleep.abort();

  constructor(wallet: ScheduledWallet, activity: AppActivity, stop: AbortSignal) {
    this.#wallet = wallet;
    this.#activity = activity;
    this.#stop = stop;
  }

  /** Syncs until the signal aborts. Throws if one of the app's callbacks fails. */
  async run(): Promise<void> {
    const { blocks, clock, sync, follow, readSyncedCount } = this.#wallet;
    const wake = async () => {
      this.#isWoken = true;
      // The request's connection may have died while the app was suspended or offline.
      blocks.unwatch(this);
      this.#interrupt();
    };
    this.#stop.addEventListener("abort", this.#interrupt);
    try {
      await this.#untilStopped(this.#activity.setWake(wake));
      let announced: BlockCount | undefined;
      let isRetry = false;
      while (!this.#stop.aborted) {
        // A wake-up during a sync causes another one, because the current sync may have read the ledger already.
        this.#isWoken = false;
        const follows = announced !== undefined && this.#hasContents();
        const startedAt = clock.now();
        await this.#untilStopped(follows ? follow() : sync());
        const synced = readSyncedCount();
        let isConfirmed = announced === undefined || synced === undefined ? undefined : synced >= announced;
        if (isConfirmed === false && blocks.awaitSilentServices()) isConfirmed = undefined;
        if (synced === undefined || isConfirmed === false) this.#cautiousUntil = clock.now() + CAUTION_MS;
        isRetry = isConfirmed === false && !isRetry;
        if (isConfirmed !== undefined && !isRetry) blocks.recordResult(isConfirmed);
        // No request has shown how long a scan took, so the next one must not show it either.
        const pausedAt = follows && isConfirmed ? startedAt : clock.now();
        announced = await this.#waitUntilDue(synced, pausedAt, isRetry ? REPLICA_LAG_MS : 0);
      }
    } catch (error) {
      if (!this.#stop.aborted) throw error;
    } finally {
      blocks.unwatch(this);
    }
  }

  #hasContents(): boolean {
    const { blocks, readSyncedCount, isSyncNeeded } = this.#wallet;
    const synced = readSyncedCount();
    return synced !== undefined && !isSyncNeeded() && blocks.findContents(synced) !== undefined;
  }

  /** Waits until the next sync is due. Returns the announced block count if that is the reason. */
  async #waitUntilDue(
    synced: BlockCount | undefined,
    startedAt: number,
    minMs: number,
  ): Promise<BlockCount | undefined> {
    const { blocks, clock, onIdle, readSyncedCount, isSyncNeeded } = this.#wallet;
    // A timer can fire slightly before the clock has advanced by its delay.
    let sleptMs = 0;
    while (!this.#stop.aborted && !this.#isWoken) {
      this.#sleep = new AbortController();
      const { interval, mayHold } = await this.#untilStopped(this.#activity.readPace());
      const holds = mayHold && synced !== undefined && readSyncedCount() !== undefined;
      if (holds) blocks.watch(synced, this);
      else blocks.unwatch(this);

      const hasBlock = holds && blocks.announced > synced;
      const isCurrent = holds && !hasBlock && blocks.isHolding && !isSyncNeeded();
      const quietMs = isCurrent ? MAX_QUIET_MS : interval;
      // Following sends no queries, so an earlier failure does not delay it. The watcher sets its pace.
      if (hasBlock && minMs === 0 && this.#hasContents()) return blocks.announced;
      const isQuick = hasBlock && clock.now() >= this.#cautiousUntil;
      const pauseMs = isQuick ? Math.min(interval, ANNOUNCED_INTERVAL_MS) : interval;
      const dueMs = hasBlock ? Math.max(Math.round((1 - this.#credit) * pauseMs), minMs) : quietMs;
      const waitedMs = Math.max(sleptMs, clock.now() - startedAt);
      if (waitedMs >= dueMs) {
        this.#credit = Math.min(this.#credit + waitedMs / pauseMs - 1, MAX_EARLY_SYNCS);
        return hasBlock ? blocks.announced : undefined;
      }

      const woken = AbortSignal.any([this.#sleep.signal, blocks.changed]);
      if (sleptMs > 0) await this.#untilStopped(onIdle(isCurrent));
      const tickMs = Math.min(interval, POLL_INTERVAL_MS);
      const delayMs = Math.min(dueMs - waitedMs, tickMs - (waitedMs % tickMs));
      await pause(clock, delayMs, woken);
      if (!woken.aborted) sleptMs = waitedMs + delayMs;
    }
    return undefined;
  }

  #untilStopped<T>(result: T | Promise<T>): Promise<T> {
    return abortable(Promise.resolve(result), this.#stop);
  }
}
