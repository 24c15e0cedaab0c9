/**
 * Only a new block can settle a payment. While the wallet's scheduler waits for one, pending payments rely on it. Otherwise
 * they poll, less often as they age. They never hold a request themselves, and all of them share each sync.
 */
import { type Clock, pause } from "@mobilecoin-ts/runtime";
import { findFetchedCount } from "../../account/account-source.ts";
import type { BlockWatcher } from "../../network/block-watcher.ts";
import type { AccountSync } from "../../sync/account-sync.ts";

/** How long a transaction is polled at the source's own interval. Most are in a block by then. */
const EAGER_MS = 10_000;
/** The longest interval, as a multiple of the source's. It also applies to a held request, whose connection may be dead. */
const MAX_SLOWDOWN = 10;

export interface PaceOptions {
  readonly sync: AccountSync;
  readonly clock: Clock;
  readonly blocks?: BlockWatcher;
}

/** Decides when one wait for a payment reads the ledger. */
export class TrackingPace {
  readonly #options: PaceOptions;
  #startedAt: number;
  /** The total of the ticks since a read. An injected clock may sleep without advancing. */
  #slept = { since: {}, ms: 0 };

  constructor(options: PaceOptions) {
    this.#options = options;
    this.#startedAt = options.clock.now();
  }

  /** Returns to the shortest interval, for a new transaction. */
  restart(): void {
    this.#startedAt = this.#options.clock.now();
  }

  /** Returns whether the latest read should be repeated. A caller's `maxMs` limits the interval. */
  isDue(read: { readonly endedAt: number }, maxMs = Number.POSITIVE_INFINITY): boolean {
    const { sync, clock } = this.#options;
    if (read !== this.#slept.since) this.#slept = { since: read, ms: 0 };
    const waitedMs = Math.max(clock.now() - read.endedAt, this.#slept.ms);
    // The time is rounded to the nearest tick, because timers can fire early.
    return waitedMs + sync.source.pollInterval / 2 >= Math.min(this.#intervalMs, maxMs);
  }

  /** Waits for `delayMs`, or until Fog announces a block or `signal` aborts. It sends no request. */
  async tick(
    signal: AbortSignal | undefined,
    delayMs = this.#options.sync.source.pollInterval,
  ): Promise<void> {
    const { clock, blocks } = this.#options;
    const signals = [signal, blocks?.changed].filter((one) => one !== undefined);
    await pause(clock, delayMs, AbortSignal.any(signals));
    this.#slept.ms += delayMs;
  }

  get #intervalMs(): number {
    const { sync, clock, blocks } = this.#options;
    const { pollInterval } = sync.source;
    const blockCount = findFetchedCount(sync.source);
    const isAnnounced = blocks !== undefined && blocks.announced > blockCount;
    if (isAnnounced && blocks.findContents(blockCount) === undefined) return pollInterval;
    // The scheduler follows blocks that have contents. Polls would stop at the one with the payment, and show it to Fog.
    if (blocks?.isFollowing) return Number.POSITIVE_INFINITY;
    const longestMs = MAX_SLOWDOWN * pollInterval;
    if (blocks?.isHolding) return longestMs;
    const overdueMs = clock.now() - this.#startedAt - EAGER_MS;
    return Math.min(longestMs, Math.max(pollInterval, overdueMs / 2));
  }
}
