import type { Clock } from "@mobilecoin-ts/sdk";

const MAX_IDLE_TURNS = 10_000;

interface Sleeper {
  readonly at: number;
  readonly wake: () => void;
}

/**
 * A clock that advances only when all tasks are asleep, so that runs are deterministic and spend no real time waiting.
 */
export class VirtualClock implements Clock {
  #now = 0;
  #sleepers: Sleeper[] = [];
  readonly #realDelayMs: number;

  /**
   * Creates a clock that waits `realDelayMs` of real time before each advance, so that work on other threads, such as
   * platform ciphers, can finish.
   */
  constructor(realDelayMs = 0) {
    this.#realDelayMs = realDelayMs;
  }

  now(): number {
    return this.#now;
  }

  sleep(ms: number, signal?: AbortSignal): Promise<void> {
    return new Promise((wake) => {
      this.#sleepers.push({ at: this.#now + ms, wake });
      signal?.addEventListener("abort", () => wake(), { once: true });
    });
  }

  /** Advances time until `work` settles. @throws Error if the work is deadlocked. */
  async run<T>(work: Promise<T>): Promise<T> {
    let isDone = false;
    const done = () => {
      isDone = true;
    };
    work.then(done, done);
    for (let idle = 0; ; ) {
      // Let runnable tasks proceed first.
      for (let turn = 0; turn < 3; turn++) await new Promise(setImmediate);
      if (this.#realDelayMs > 0) await new Promise((resolve) => setTimeout(resolve, this.#realDelayMs));
      if (isDone) return work;
      const next = this.#sleepers.reduce<Sleeper | undefined>(
        (first, one) => (first === undefined || one.at < first.at ? one : first),
        undefined,
      );
      if (next === undefined) {
        // Long computations yield between chunks without sleeping, so tolerate some idle event loop turns before
        // reporting a deadlock.
        if (++idle > MAX_IDLE_TURNS)
          throw new Error("deadlock: all tasks are blocked and no timer is pending");
        continue;
      }
      idle = 0;
      this.#sleepers = this.#sleepers.filter((one) => one !== next);
      this.#now = Math.max(this.#now, next.at);
      next.wake();
    }
  }
}
