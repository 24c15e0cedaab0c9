import { setTimeout as delay } from "node:timers/promises";
import type { Clock } from "@mobilecoin-ts/sdk";

const STEP_MS = 100;

/**
 * A virtual clock for code that also uses real sockets. The clock advances by one step after each real millisecond in
 * which `noteProgress` was not called. As a result, waiting takes almost no real time, and a busy machine does not
 * cause timeouts.
 */
export class StepClock implements Clock {
  #now = 0;
  #isBusy = false;
  #holds = 0;
  readonly #sleepers = new Set<{ readonly at: number; readonly wake: () => void }>();

  now(): number {
    return this.#now;
  }

  readonly sleep = (ms: number, signal?: AbortSignal): Promise<void> =>
    new Promise((resolve) => {
      if (signal?.aborted) return resolve();
      const wake = () => {
        this.#sleepers.delete(sleeper);
        signal?.removeEventListener("abort", wake);
        resolve();
      };
      const sleeper = { at: this.#now + ms, wake };
      this.#sleepers.add(sleeper);
      signal?.addEventListener("abort", wake);
    });

  /** Reports that work is in progress, which postpones the clock's next step. */
  noteProgress(): void {
    this.#isBusy = true;
  }

  /** Stops the time until `work` has settled. The work must not wait for this clock. */
  hold<T>(work: Promise<T>): Promise<T> {
    this.#holds++;
    return work.finally(() => {
      this.#holds--;
      this.noteProgress();
    });
  }

  /** Advances the time until `signal` aborts. */
  async run(signal: AbortSignal): Promise<void> {
    while (!signal.aborted) {
      this.#isBusy = false;
      await delay(1);
      if (this.#isBusy || this.#holds > 0) continue;
      this.#now += STEP_MS;
      for (const { at, wake } of [...this.#sleepers]) if (at <= this.#now) wake();
    }
  }
}
