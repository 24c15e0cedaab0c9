import { sleep as platformSleep, type Sleep } from "@mobilecoin-ts/runtime";
import { type Logger, silentLogger } from "../logger.ts";

export interface PeriodicTaskOptions {
  readonly name: string;
  /** The delay between the end of one run and the start of the next. */
  readonly intervalMs: number;
  /** Whether to wait for one interval before the first run. Defaults to false. */
  readonly startDelayed?: boolean;
  readonly logger?: Logger;
  readonly sleep?: Sleep;
}

/** Runs a function repeatedly, without overlapping runs. A failed run is logged and does not stop later runs. */
export class PeriodicTask implements AsyncDisposable {
  readonly #stop = new AbortController();
  readonly #done: Promise<void>;

  constructor(work: (signal: AbortSignal) => Promise<void> | void, options: PeriodicTaskOptions) {
    this.#done = this.#run(work, options);
  }

  /** Aborts the signal of the current run and waits for the run to finish. */
  close(): Promise<void> {
    this.#stop.abort();
    return this.#done;
  }

  [Symbol.asyncDispose](): Promise<void> {
    return this.close();
  }

  async #run(
    work: (signal: AbortSignal) => Promise<void> | void,
    options: PeriodicTaskOptions,
  ): Promise<void> {
    const { name, intervalMs, startDelayed = false, logger = silentLogger, sleep = platformSleep } = options;
    const { signal } = this.#stop;
    const wait = () => sleep(intervalMs, signal).catch(() => {});
    if (startDelayed) await wait();
    else await Promise.resolve();
    while (!signal.aborted) {
      try {
        await work(signal);
      } catch (error) {
        if (!signal.aborted) logger.error({ task: name, err: error }, "a periodic task failed");
      }
      if (!signal.aborted) await wait();
    }
  }
}
