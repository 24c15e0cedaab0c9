import type { Clock } from "@mobilecoin-ts/runtime";
import { ProgressMeter } from "@mobilecoin-ts/runtime/internal";
import { type Logger, silentLogger } from "@mobilecoin-ts/service";
import type { EngineHeights, SyncState, SyncStatus } from "../model/engine.ts";

/** The maximum time that the service may take to catch up with a new block and still count as ready. */
const MAX_LAG_MS = 5_000;

/**
 * The maximum number of blocks by which a ready service may lag, regardless of how recently it learned of those blocks.
 */
const MAX_BLOCKS_BEHIND = 10n;

/** The time without a response after which the network is considered unreachable, in milliseconds. */
const MAX_SILENCE_MS = 15_000;

/**
 * How long a reported network height is remembered, in milliseconds. Remembering heights keeps a lagging node from
 * hiding a block that was already reported. The time limit allows an incorrect height to expire.
 */
const HEIGHT_MEMORY_MS = 10_000;

/** How long a ready service may follow a busy network without being synced before its feeds count as complete. */
const MAX_TRAILING_MS = 15_000;

export interface SyncProgress {
  readonly heights: EngineHeights;
  readonly accounts: readonly { readonly scannedBlockCount: bigint; readonly isInStep: boolean }[];
  /** The accounts in a long scan. They delay `isReady`, and delay `isServing` only if they are also in `accounts`. */
  readonly scanning?: SyncProgress["accounts"];
  /** Whether a balance lacks old outputs whose spends are being checked. That affects only `state` and `isSynced`. */
  readonly hasSpendChecks?: boolean;
  /** Whether some outputs have not yet been processed for the deposit feed. */
  readonly hasBacklog: boolean;
  /** Whether part of that backlog has been received, and may be deposits that the feed lacks. */
  readonly hasUnlistedOutputs?: boolean;
  /** Whether the ledger sync reports that it cannot follow the network. */
  readonly isStalled: boolean;
  /** The time since which an account's syncs have failed. Its payments may be unconfirmed even if it has every block. */
  readonly failingSince?: number | undefined;
  /** The progress of a download whose blocks are not visible yet. The accounts cannot advance until it ends. */
  readonly download?: SyncStatus["progress"];
}

/** Derives the sync status from the engine's progress, and measures how long the engine has been behind the network. */
export class SyncMonitor {
  readonly #clock: Clock;
  readonly #meter: ProgressMeter;
  /** The highest number of accounts that were far behind during the current measurement. */
  #laggingCount = 0n;
  #respondedAt: number;
  /** The time at which the latest response was requested. It may lack any later block. */
  #requestedAt = Number.NEGATIVE_INFINITY;
  /**
   * The recent reports of the network height. A report is kept only if it is higher than every later report, so the
   * first entry is both the highest and the oldest.
   */
  #reports: readonly { readonly blockCount: bigint; readonly at: number }[] = [];
  #hasCaughtUp = false;
  /** The time since which the service has been serving, but not synced. */
  #trailingSince: number | undefined;
  /** The network height that the service is working towards, and when that height was first seen. */
  #target: { readonly blockCount: bigint; readonly since: number; readonly reportedAt: number } | undefined;
  #complete = { at: Number.NEGATIVE_INFINITY, blockCount: 0n };

  constructor(clock: Clock, log: Logger = silentLogger) {
    this.#meter = new ProgressMeter(clock, { log, task: "syncing the accounts" });
    this.#clock = clock;
    this.#respondedAt = clock.now();
  }

  /** The highest block count that the network has reported recently. */
  get networkBlockCount(): bigint {
    return this.#reports[0]?.blockCount ?? 0n;
  }

  /** The latest response whose blocks are all in the deposit feed, except for the accounts that were scanning. */
  get complete(): { readonly at: number; readonly blockCount: bigint } {
    return this.#complete;
  }

  /** Records that the network reported its height. */
  noteResponse(blockCount: bigint, requestedAt = this.#clock.now()): void {
    const now = this.#clock.now();
    const higher = this.#reports.filter(
      (report) => report.blockCount > blockCount && now - report.at < HEIGHT_MEMORY_MS,
    );
    this.#reports = [...higher, { blockCount, at: now }];
    this.#respondedAt = now;
    this.#requestedAt = requestedAt;
  }

  /** Records the current progress and returns the status. Call it regularly, because lag is measured between calls. */
  update(progress: SyncProgress): Omit<SyncStatus, "unservedAccountIds"> {
    const { heights, accounts, scanning = [], hasBacklog, hasUnlistedOutputs = false, isStalled } = progress;
    const now = this.#clock.now();
    const served = findLowest(heights.local, accounts);
    const synced = findLowest(served, scanning);
    const blocksBehind = heights.network - served;
    const target = this.#target;
    const hasReachedTarget = target !== undefined && served >= target.blockCount;
    const hasResponse = this.#reports.length > 0;
    if (hasResponse && !hasUnlistedOutputs) {
      if (blocksBehind === 0n) this.#complete = { at: this.#requestedAt, blockCount: served };
      else if (hasReachedTarget) this.#complete = { at: target.reportedAt, blockCount: target.blockCount };
    }
    if (hasReachedTarget || blocksBehind === 0n) this.#target = undefined;
    if (blocksBehind > 0n)
      this.#target ??= { blockCount: heights.network, since: now, reportedAt: this.#requestedAt };
    const lagMs = now - (this.#target?.since ?? now);
    if (progress.download === undefined) this.#measure(heights, [...accounts, ...scanning]);
    const isRescanning = accounts.some(({ isInStep }) => !isInStep);

    let state: SyncState = "synced";
    if (now - this.#respondedAt > MAX_SILENCE_MS) state = "unreachable";
    else if (!hasResponse) state = "starting";
    else if (heights.local < heights.network) state = "ledgerBehind";
    // Without a quorum, nothing confirms that the ledger has the latest block.
    else if (isStalled) state = "unreachable";
    else if (blocksBehind > 0n || isRescanning || hasBacklog) state = "scanning";
    // Reaching the target also counts as catching up, because Fog may always be a block behind on a busy network.
    this.#hasCaughtUp ||= state === "synced" || (hasReachedTarget && hasResponse && !hasBacklog);
    const areOthersSynced = state === "synced";
    if (areOthersSynced && (scanning.length > 0 || progress.hasSpendChecks)) state = "scanning";
    const isSynced = state === "synced";
    const isKeepingUp = lagMs <= MAX_LAG_MS && blocksBehind <= MAX_BLOCKS_BEHIND && !isRescanning;
    const isFailing = now - (progress.failingSince ?? now) > MAX_LAG_MS;
    const isServing = this.#hasCaughtUp && state !== "unreachable" && !isStalled && !isFailing && isKeepingUp;
    const isReady = isServing && scanning.length === 0;
    this.#trailingSince = isServing && !areOthersSynced ? (this.#trailingSince ?? now) : undefined;
    const isTrailing = now - (this.#trailingSince ?? now) > MAX_TRAILING_MS;
    return {
      state,
      isSynced,
      isReady,
      isServing,
      isTrailing,
      hasCompleteFeeds: areOthersSynced || isTrailing,
      networkBlockCount: heights.network,
      syncedBlockCount: synced,
      blocksBehind: heights.network - synced,
      lagSeconds: Math.floor(lagMs / 1000),
      progress: progress.download ?? this.#meter.progress,
      depositAgeMs: now - this.#complete.at,
    };
  }

  /** Updates the meter with the average over the lagging accounts. Accounts take turns, so the slowest one often stands still. */
  #measure({ local, network }: EngineHeights, accounts: SyncProgress["accounts"]): void {
    const counts =
      accounts.length === 0 ? [local] : accounts.map(({ scannedBlockCount }) => scannedBlockCount);
    const lags = counts
      .map((count) => network - (count < local ? count : local))
      .filter((lag) => lag > MAX_BLOCKS_BEHIND);
    if (lags.length === 0 || lags.length > this.#laggingCount) this.#laggingCount = BigInt(lags.length);
    const average = lags.reduce((sum, lag) => sum + lag, 0n) / (this.#laggingCount || 1n);
    this.#meter.update(network - average, network);
  }
}

function findLowest(limit: bigint, accounts: SyncProgress["accounts"]): bigint {
  for (const { scannedBlockCount } of accounts) if (scannedBlockCount < limit) limit = scannedBlockCount;
  return limit;
}
