import type { Clock } from "@mobilecoin-ts/runtime";
import { type Progress, ProgressMeter } from "@mobilecoin-ts/runtime/internal";
import type { Logger } from "@mobilecoin-ts/service";
import { type ContentsSource, loggedName } from "../sources/contents-source.ts";

interface Reading {
  readonly meter: ProgressMeter;
  /** The source's estimated block count, or undefined while it is being estimated. */
  total: bigint | undefined;
}

/** Measures and logs the progress of the sources that a watcher is far behind. */
export class WatcherProgress {
  readonly #clock: Clock;
  readonly #log: Logger;
  readonly #lastIndex: bigint | undefined;
  readonly #readings = new Map<ContentsSource, Reading>();

  /** @param lastIndex The index of the last block that the watcher reads, if there is a limit. */
  constructor(clock: Clock, log: Logger, lastIndex: bigint | undefined) {
    this.#clock = clock;
    this.#log = log;
    this.#lastIndex = lastIndex;
  }

  get slowest(): Progress | undefined {
    const all = [...this.#readings.values()].flatMap(({ meter }) => meter.progress ?? []);
    return all.toSorted((a, b) => (b.remainingSeconds ?? 0) - (a.remainingSeconds ?? 0))[0];
  }

  /** Records how many blocks of a source have been read, and whether it may have many more. */
  update(
    source: ContentsSource,
    blockCount: bigint,
    hasMore: boolean,
    signal: AbortSignal | undefined,
  ): void {
    const reading = this.#readings.get(source);
    if (reading === undefined) {
      if (hasMore) void this.#start(source, blockCount, signal ?? new AbortController().signal);
    } else if (reading.total !== undefined) {
      reading.meter.update(blockCount, reading.total);
      if (blockCount >= reading.total) this.#readings.delete(source);
    }
  }

  async #start(source: ContentsSource, blockCount: bigint, signal: AbortSignal): Promise<void> {
    const meter = new ProgressMeter(this.#clock, { log: this.#log, task: `reading ${loggedName(source)}` });
    const reading: Reading = { meter, total: undefined };
    this.#readings.set(source, reading);
    // The watcher reports a failing source itself, and the next full round repeats the estimate.
    const total =
      (await source.estimateBlockCount?.(blockCount, signal).catch(() => undefined)) ?? blockCount;
    reading.total = this.#lastIndex !== undefined && this.#lastIndex < total ? this.#lastIndex + 1n : total;
  }
}
