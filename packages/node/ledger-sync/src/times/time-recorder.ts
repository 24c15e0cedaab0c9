import { setImmediate } from "node:timers/promises";
import type { LedgerStore } from "@mobilecoin-ts/ledger-store";
import { pause, reasonOf, systemClock } from "@mobilecoin-ts/runtime";
import { ProgressMeter } from "@mobilecoin-ts/runtime/internal";
import type { Logger } from "@mobilecoin-ts/service";
import type { ContentsSource } from "../sources/contents-source.ts";
import type { WatcherDb } from "../watcher/watcher-db.ts";
import type { BlockCopy } from "./signature-reader.ts";
import { type BlockTime, TimeFinder, type TimeOptions } from "./time-finder.ts";

/** The name of a backfill in progress messages. */
export const BACKFILL_TASK = "reading missing block times";
const BACKFILL_BLOCKS = 1_000n;
const RETRY_MS = 1_000;

interface Options extends TimeOptions {
  readonly db: WatcherDb;
  readonly store: LedgerStore;
  readonly archives: readonly (string | ContentsSource)[];
  readonly log: Logger;
  readonly signal: AbortSignal;
}

/** Stores one result per ledger block in a watcher database: a plausible signature, or the fact that there is none. */
export class TimeRecorder {
  readonly meter: ProgressMeter;
  readonly #options: Required<Options>;
  readonly #finder: TimeFinder;
  /** The number of blocks that were stored before this recorder existed. */
  readonly #backfillEnd: bigint;

  constructor(options: Options) {
    this.#options = { clock: systemClock, trustsMajority: false, ...options };
    const { archives, clock, log, store } = this.#options;
    this.meter = new ProgressMeter(clock, { log, task: BACKFILL_TASK });
    this.#finder = new TimeFinder(archives, this.#options);
    this.#backfillEnd = store.deferred.storedCount();
  }

  get isBackfilling(): boolean {
    return this.#firstUnchecked < this.#backfillEnd;
  }

  get #firstUnchecked(): bigint {
    return this.#options.db.readTimedCount() ?? 1n;
  }

  /** Records the times of consecutive downloaded blocks. If the signal aborts, the next backfill finds the rest. */
  async record(blocks: readonly BlockCopy[]): Promise<void> {
    if (blocks.length === 0) return;
    const missing = blocks.filter(({ index }) => this.#isMissing(index));
    await this.#findAndStore(this.#finder, missing, blocks[0]!.index, blocks.at(-1)!.index + 1n);
  }

  /** Finds the times that the ledger's existing blocks lack. Retries after errors, and resolves if the signal aborts. */
  async backfill(): Promise<void> {
    const { store, archives, clock, log, signal } = this.#options;
    const finder = new TimeFinder(archives, this.#options);
    while (!signal.aborted && this.isBackfilling) {
      try {
        const first = this.#firstUnchecked;
        const boundary = first - (first % BACKFILL_BLOCKS) + BACKFILL_BLOCKS;
        const end = boundary < this.#backfillEnd ? boundary : this.#backfillEnd;
        // Deferred blocks cannot be read until the sync publishes them.
        if (store.blockCount() < end) {
          await pause(clock, RETRY_MS, signal);
          continue;
        }

        const missing = Array.from({ length: Number(end - first) }, (_, i) => first + BigInt(i))
          .filter((index) => this.#isMissing(index))
          .map((index) => ({ index, id: store.block(index).id, signature: undefined }));
        await this.#findAndStore(finder, missing, first, end);
        this.meter.update(end, this.#backfillEnd);
        await setImmediate();
      } catch (error) {
        log.error(
          { reason: reasonOf(error) },
          "failed to record block times, and will retry; check the disk",
        );
        await pause(clock, RETRY_MS, signal);
      }
    }
  }

  #isMissing(index: bigint): boolean {
    return index > 0n && !this.#options.db.hasTimeResult(index);
  }

  /** Completes the range from `first` to `end - 1`, in which only `missing` have no result. */
  async #findAndStore(
    finder: TimeFinder,
    missing: readonly BlockCopy[],
    first: bigint,
    end: bigint,
  ): Promise<void> {
    const { db, log, signal } = this.#options;
    const times: BlockTime[] = [];
    const runs = Map.groupBy(missing, ({ index }, position) => index - BigInt(position));
    try {
      for (const run of runs.values())
        for await (const time of finder.find(run, db.findTimeBefore(run[0]!.index), signal)) times.push(time);
    } catch (error) {
      if (!signal.aborted) throw error;
    }

    db.inTransaction(() => {
      for (const time of times) db.recordTime(time);
      const checked = this.#firstUnchecked;
      if (times.length === missing.length && first <= checked && checked < end) db.writeTimedCount(end);
    });
    for (const [message, blocks] of Map.groupBy(times, findWarning))
      if (message !== undefined)
        log.warn({ firstBlock: `${blocks[0]!.index}`, blocks: blocks.length }, message);
  }
}

function findWarning({ found, isAheadOfClock }: BlockTime): string | undefined {
  if (found !== undefined)
    return isAheadOfClock
      ? "this machine's clock is behind most archives, so their block times are used; synchronize the clock"
      : undefined;
  return isAheadOfClock
    ? "some block times are ahead of this machine's clock, which may be slow; continuing without their timestamps"
    : "no archive has a plausible time for some blocks; continuing without their timestamps";
}
