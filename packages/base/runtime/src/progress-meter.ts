import type { Clock } from "./clock.ts";

/** The state of a long pass over the ledger's blocks. */
export interface Progress {
  readonly blockCount: number;
  readonly targetBlockCount: number;
  /** The average over the last minute or so. */
  readonly blocksPerSecond: number;
  /** The estimated time until the target is reached, or undefined if no block was processed recently. */
  readonly remainingSeconds: number | undefined;
}

interface ProgressLogging {
  readonly log: { info(fields: object, message: string): void };
  /** The start of each message, such as "syncing the ledger". */
  readonly task: string;
}

/** The time over which the rate is averaged. */
const WINDOW_MS = 60_000;
/** The time between samples. Shorter work has no progress. */
const SAMPLE_MS = 1_000;
/** The time without an advance after which the wait lowers the rate. */
const STALL_MS = 15_000;
const REPORT_MS = 10_000;

/** Estimates the rate and the remaining time of a pass over the ledger's blocks. */
export class ProgressMeter {
  readonly #clock: Pick<Clock, "now">;
  readonly #logging: ProgressLogging | undefined;
  #samples: { readonly at: number; readonly count: number }[] = [];
  #count = 0;
  #target = 0;
  #advancedAt = 0;
  #reportedAt = 0;

  /** @param logging If set, the progress is logged every ten seconds while `update` is being called. */
  constructor(clock: Pick<Clock, "now">, logging?: ProgressLogging) {
    this.#clock = clock;
    this.#logging = logging;
  }

  /** Records the current state. Reaching the target or going back starts a new measurement. */
  update(blockCount: bigint, targetBlockCount: bigint): void {
    const [at, count] = [this.#clock.now(), Number(blockCount)];
    if (count < this.#count || this.#count >= this.#target) {
      this.#samples = [];
      this.#reportedAt = at;
    } else if (count > this.#count) {
      // The rate is measured between advances, because blocks arrive in ranges and the first one includes startup.
      this.#advancedAt = at;
      if (at - (this.#samples.at(-1)?.at ?? Number.NEGATIVE_INFINITY) >= SAMPLE_MS)
        this.#samples.push({ at, count });
      while (at - (this.#samples[1]?.at ?? at) >= WINDOW_MS) this.#samples.shift();
    }
    this.#count = count;
    this.#target = Number(targetBlockCount);
    if (at - this.#reportedAt < REPORT_MS) return;
    this.#reportedAt = at;
    const { progress } = this;
    if (progress !== undefined)
      this.#logging?.log.info(progress, `${this.#logging.task}: ${describeProgress(progress)}`);
  }

  /** The current progress, or undefined if the work is finished or has only just started. */
  get progress(): Progress | undefined {
    const isStalled = this.#clock.now() - this.#advancedAt > STALL_MS;
    const now = isStalled ? this.#clock.now() : this.#advancedAt;
    const start = this.#samples.findLast(({ at }) => now - at >= WINDOW_MS) ?? this.#samples[0];
    if (start === undefined || this.#count >= this.#target || now - start.at < SAMPLE_MS) return undefined;
    const rate = (1_000 * (this.#count - start.count)) / (now - start.at);
    return {
      blockCount: this.#count,
      targetBlockCount: this.#target,
      blocksPerSecond: Math.round(10 * rate) / 10,
      remainingSeconds: rate > 0 ? Math.ceil((this.#target - this.#count) / rate) : undefined,
    };
  }
}

/** Returns a line such as "12,000 of 4,000,000 blocks (0%), 1,500 per second, 44 min left". */
export function describeProgress({
  blockCount,
  targetBlockCount,
  blocksPerSecond,
  remainingSeconds,
}: Progress): string {
  const format = (value: number) =>
    value.toLocaleString("en-US", { maximumFractionDigits: value < 10 ? 1 : 0 });
  const percent = Math.floor((100 * blockCount) / targetBlockCount);
  const left = remainingSeconds === undefined ? "" : `, ${formatDuration(remainingSeconds)} left`;
  return `${format(blockCount)} of ${format(targetBlockCount)} blocks (${percent}%), ${format(blocksPerSecond)} per second${left}`;
}

/** Returns progress as it appears in the status of an admin API, or undefined if there is none. */
export function toProgressJson(progress: Progress | undefined): object | undefined {
  if (progress === undefined) return undefined;
  return {
    block_count: progress.blockCount,
    target_block_count: progress.targetBlockCount,
    blocks_per_second: progress.blocksPerSecond,
    remaining_seconds: progress.remainingSeconds ?? null,
  };
}

function formatDuration(seconds: number): string {
  if (seconds < 90) return `${seconds} s`;
  const minutes = Math.round(seconds / 60);
  return minutes < 90 ? `${minutes} min` : `${Math.floor(minutes / 60)} h ${minutes % 60} min`;
}
