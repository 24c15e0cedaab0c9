import type { Clock } from "@mobilecoin-ts/runtime";

interface Timer {
  readonly at: number;
  readonly fire: () => void;
}

/** A virtual clock that advances only when every task is waiting, so that the order of events is reproducible. */
export class Scheduler implements Clock {
  #now = 0;
  /** The pending timers, sorted by time. Timers with equal times fire in the order in which they were created. */
  readonly #timers: Timer[] = [];

  now(): number {
    return this.#now;
  }

  sleep(ms: number, signal?: AbortSignal): Promise<void> {
    return new Promise((resolve, reject) => {
      if (signal?.aborted) return reject(signal.reason);
      const abort = () => reject(signal?.reason);
      const fire = () => {
        signal?.removeEventListener("abort", abort);
        resolve();
      };
      signal?.addEventListener("abort", abort, { once: true });
      const at = this.#now + ms;
      this.#timers.splice(this.#timers.findLastIndex((timer) => timer.at <= at) + 1, 0, { at, fire });
    });
  }

  /**
   * Advances time until `work` settles. Returns false if `work` is still pending at `limitMs`. Rethrows the error if
   * `work` rejects.
   */
  async run(work: Promise<void>, limitMs: number): Promise<boolean> {
    let isSettled = false;
    const settle = () => {
      isSettled = true;
    };
    work.then(settle, settle);
    for (;;) {
      await new Promise(setImmediate);
      if (isSettled) return work.then(() => true);
      const next = this.#timers.shift();
      if (next === undefined || next.at > limitMs) return false;
      this.#now = next.at;
      next.fire();
    }
  }
}
