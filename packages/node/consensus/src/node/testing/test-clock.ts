import type { Clock } from "@mobilecoin-ts/runtime";

interface Pause {
  readonly until: number;
  readonly end: () => void;
}

/** A clock that advances only when a test moves it. */
export class TestClock implements Clock {
  #now = 1_700_000_000_000;
  readonly #pauses = new Set<Pause>();
  #paused = Promise.withResolvers<void>();

  timestamp(): number {
    return this.now();
  }

  now(): number {
    return this.#now;
  }

  async sleep(milliseconds: number, signal?: AbortSignal): Promise<void> {
    signal?.throwIfAborted();
    const { promise: ended, resolve } = Promise.withResolvers<void>();
    const pause: Pause = {
      until: this.#now + milliseconds,
      end: () => {
        if (this.#pauses.delete(pause) && this.#pauses.size === 0) this.#paused = Promise.withResolvers();
        resolve();
      },
    };
    this.#pauses.add(pause);
    this.#paused.resolve();
    signal?.addEventListener("abort", pause.end, { once: true });
    await ended;
    signal?.throwIfAborted();
  }

  /** Resolves when a caller starts sleeping on this clock, or immediately if one is already sleeping. */
  paused(): Promise<void> {
    return this.#paused.promise;
  }

  /** Advances the time and wakes any sleeps that are due. */
  advance(milliseconds: number): void {
    this.#now += milliseconds;
    for (const pause of [...this.#pauses]) if (pause.until <= this.#now) pause.end();
  }

  /** Skips successive sleeps until the work settles, and returns their durations in milliseconds. */
  async skipPauses(work: Promise<unknown>): Promise<number[]> {
    const skipped: number[] = [];
    const done = work.then(
      () => true,
      () => true,
    );
    while (!(await Promise.race([done, this.paused().then(() => false)]))) {
      const ends = [...this.#pauses].map(({ until }) => until);
      if (ends.length === 0) continue;
      const milliseconds = Math.min(...ends) - this.#now;
      skipped.push(milliseconds);
      this.advance(milliseconds);
    }
    return skipped;
  }
}
