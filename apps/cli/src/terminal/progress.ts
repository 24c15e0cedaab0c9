import { systemClock } from "@mobilecoin-ts/runtime";
import { describeProgress, ProgressMeter } from "@mobilecoin-ts/runtime/internal";
import { escapeLine } from "./escape-controls.ts";

/**
 * Shows the progress of a slow operation. On a terminal, a single line is redrawn in place. Otherwise, a new line is
 * printed every few seconds.
 */
export class Progress {
  readonly #stream: NodeJS.WriteStream;
  readonly #interval: number;
  /**
   * The time at which progress was last shown. It is initialized to the start time, so that a fast operation prints
   * nothing.
   */
  #shownAt = performance.now();
  #open = false;
  readonly #meter = new ProgressMeter(systemClock);

  constructor(stream: NodeJS.WriteStream = process.stderr) {
    this.#stream = stream;
    this.#interval = stream.isTTY ? 100 : 5000;
  }

  /** Shows how many blocks a task has processed, with its rate and remaining time. */
  showBlocks(task: string, blockCount: bigint, targetBlockCount: bigint): void {
    this.#meter.update(blockCount, targetBlockCount);
    const progress = this.#isDue ? this.#meter.progress : undefined;
    if (progress !== undefined) this.show(`${task}: ${describeProgress(progress)}`);
  }

  /** Shows the share of a ledger's indexes that a long download has built. */
  showIndexing(share: number): void {
    this.show(`building the ledger's indexes: ${Math.floor(100 * share)}%`);
  }

  get #isDue(): boolean {
    return performance.now() - this.#shownAt >= this.#interval;
  }

  show(line: string): void {
    if (!this.#isDue) return;
    this.#shownAt = performance.now();
    if (this.#stream.isTTY) {
      this.#stream.write(`\r\x1b[K${escapeLine(line)}`);
      this.#open = true;
    } else {
      this.#stream.write(`${escapeLine(line)}\n`);
    }
  }

  /** Clears the progress line, so that results start on an empty line. */
  done(): void {
    if (this.#open) this.#stream.write("\r\x1b[K");
    this.#open = false;
  }

  [Symbol.dispose](): void {
    this.done();
  }
}
