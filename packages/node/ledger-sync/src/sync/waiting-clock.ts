import { abortable, type Clock } from "@mobilecoin-ts/runtime";

/**
 * A clock that runs only while a request is pending. A timeout on this clock does not count local work, such as starting
 * threads or writing to a slow disk.
 */
export class WaitingClock implements Clock {
  readonly #clock: Clock;
  #pendingCount = 0;
  #earlierMs = 0;
  #startedAt = 0;
  #started = Promise.withResolvers<void>();

  constructor(clock: Clock) {
    this.#clock = clock;
  }

  now(): number {
    return this.#earlierMs + (this.#pendingCount === 0 ? 0 : this.#clock.now() - this.#startedAt);
  }

  async sleep(delayMs: number, signal?: AbortSignal): Promise<void> {
    const end = this.now() + delayMs;
    while (this.now() < end) {
      if (this.#pendingCount === 0) await abortable(this.#started.promise, signal);
      await this.#clock.sleep(Math.max(end - this.now(), 1), signal);
    }
  }

  /** Runs the clock until a request settles, and returns the request's result. */
  async runDuring<T>(request: Promise<T>): Promise<T> {
    if (this.#pendingCount++ === 0) {
      this.#startedAt = this.#clock.now();
      this.#started.resolve();
    }
    try {
      return await request;
    } finally {
      if (this.#pendingCount === 1) {
        this.#earlierMs = this.now();
        this.#started = Promise.withResolvers();
      }
      this.#pendingCount--;
    }
  }
}
