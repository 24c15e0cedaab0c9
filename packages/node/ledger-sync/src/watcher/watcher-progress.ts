import type { Clock } from "@mobilecoin-ts/runtime";
import { type Progress, ProgressMeter } from "@mobilecoin-ts/runtime/internal";
import type { Logger } from "@mobilecoin-ts/service";
import { type ContentsSource, loggedName } from "../sources/contents-source.ts";

interface Reading {
  readonly meter: ProgressMeter;
  /** The source's estimated block count, or undefined while it is being estimated. */
  total: bigint | undefined;
  readonly estimating: AbortController;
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

  /** Records how many blocks of a source have been read. */
  update(source: ContentsSource, blockCount: bigint): void {
    const reading = this.#readings.get(source);
    if (reading?.total === undefined) return;
    reading.meter.update(blockCount, reading.total);
    if (blockCount >= reading.total) this.stop(source);
  }

  /** Starts to estimate the size of a source that may have many more blocks, unless that has been done. */
  start(source: ContentsSource, blockCount: bigint): void {
    if (this.#readings.has(source)) return;
    const meter = new ProgressMeter(this.#clock, { log: this.#log, task: `reading ${loggedName(source)}` });
    const reading: Reading = { meter, total: undefined, estimating: new AbortController() };
    this.#readings.set(source, reading);
    void source.estimateBlockCount?.(blockCount, reading.estimating.signal).then((total) => {
      reading.total = this.#lastIndex !== undefined && this.#lastIndex < total ? this.#lastIndex + 1n : total;
    });
  }

  stop(source: ContentsSource): void {
    this.#readings.get(source)?.estimating.abort();
    this.#readings.delete(source);
  }
}
