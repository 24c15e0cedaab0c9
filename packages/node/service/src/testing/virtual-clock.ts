import { setTimeout as delay } from "node:timers/promises";
import type { SteadyClock } from "@mobilecoin-ts/runtime";

const STEP_MS = 100;
/** The number of idle event loop iterations after which all remaining work is assumed to be waiting for the clock. */
const IDLE_TURNS = 5;

let waitingForIdle: Promise<void> | undefined;

/** Resolves when this thread is idle. It does not depend on real time, so machine load has no effect. */
function idle(): Promise<void> {
  // All clocks share one wait, because with two waits, each would treat the other as pending work.
  waitingForIdle ??= idleTurns().finally(() => {
    waitingForIdle = undefined;
  });
  return waitingForIdle;
}

async function idleTurns(): Promise<void> {
  for (let turns = 0; turns < IDLE_TURNS; turns++) {
    await new Promise((resolve) => setImmediate(resolve));
    const isBusy = process.getActiveResourcesInfo().some((name) => /^(Immediate|FSReq)/.test(name));
    if (isBusy) turns = -1;
  }
}

interface Timer {
  readonly at: number;
  readonly fire: () => void;
}

/** A clock for tests and simulations. Its time stands still unless one of its methods advances it. */
export class VirtualClock implements SteadyClock {
  #now: number;
  #isBusy = false;
  #holds = 0;
  /** The pending timers, sorted by time. Timers with equal times fire in the order in which they were created. */
  #timers: Timer[] = [];
  #nextSleep: PromiseWithResolvers<void> | undefined;

  constructor(startMs = 0) {
    this.#now = startMs;
  }

  /** Returns a clock that jumps to the next timer whenever the thread is idle. */
  static automatic(): VirtualClock {
    const clock = new VirtualClock();
    void (async () => {
      for (;;) {
        await clock.paused();
        await idle();
        clock.skipPause();
      }
    })();
    return clock;
  }

  now(): number {
    return this.#now;
  }

  timestamp(): number {
    return this.#now;
  }

  sleep(ms: number, signal?: AbortSignal): Promise<void> {
    return new Promise((resolve, reject) => {
      if (signal?.aborted) return reject(signal.reason);
      const abort = () => {
        this.#timers = this.#timers.filter((timer) => timer.fire !== fire);
        reject(signal?.reason);
      };
      const fire = () => {
        signal?.removeEventListener("abort", abort);
        resolve();
      };
      signal?.addEventListener("abort", abort, { once: true });
      const at = this.#now + ms;
      this.#timers.splice(this.#timers.findLastIndex((timer) => timer.at <= at) + 1, 0, { at, fire });
      this.#nextSleep?.resolve();
      this.#nextSleep = undefined;
    });
  }

  /** Resolves when a caller starts sleeping on this clock, or immediately if one is already sleeping. */
  paused(): Promise<void> {
    if (this.#timers.length > 0) return Promise.resolve();
    this.#nextSleep ??= Promise.withResolvers();
    return this.#nextSleep.promise;
  }

  /** Advances the time and wakes any sleeps that are due. */
  advance(ms: number): void {
    this.#advanceTo(this.#now + ms);
  }

  #advanceTo(time: number): void {
    this.#now = time;
    const dueCount = this.#timers.findLastIndex(({ at }) => at <= time) + 1;
    for (const { fire } of this.#timers.splice(0, dueCount)) fire();
  }

  /** Advances to the next timer, if there is one, and returns the skipped time. */
  skipPause(): number {
    const start = this.#now;
    this.#advanceTo(Math.max(start, this.#timers[0]?.at ?? start));
    return this.#now - start;
  }

  /** Skips successive sleeps until the work settles, and returns their durations in milliseconds. Rethrows its error. */
  async skipPauses(work: Promise<unknown>): Promise<number[]> {
    const skipped: number[] = [];
    const done = work.then(() => true);
    while (!(await Promise.race([done, this.paused().then(() => false)])))
      if (this.#timers.length > 0) skipped.push(this.skipPause());
    return skipped;
  }

  /**
   * Advances time until `work` settles. It jumps to the next timer whenever every task is waiting, so the order of
   * events is reproducible. Returns false if `work` is still pending at `limitMs`. Rethrows the error if `work` rejects.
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

  /**
   * Advances time until `signal` aborts, for code that also uses real sockets. It takes one step after each real
   * millisecond in which `noteProgress` was not called. As a result, waiting takes almost no real time, and a busy
   * machine does not cause timeouts.
   *
   * @param areThreadsIdle Returns whether other threads have finished their work. Time stands still until they have.
   */
  async runInSteps(signal: AbortSignal, areThreadsIdle = () => true): Promise<void> {
    while (!signal.aborted) {
      this.#isBusy = false;
      await delay(1);
      if (this.#isBusy || this.#holds > 0 || !areThreadsIdle()) continue;
      this.advance(STEP_MS);
    }
  }

  /** Reports that work is in progress, which postpones the next step of `runInSteps`. */
  noteProgress(): void {
    this.#isBusy = true;
  }

  /** Suspends `runInSteps` until `work` has settled. The work must not wait for this clock. */
  hold<T>(work: Promise<T>): Promise<T> {
    this.#holds++;
    return work.finally(() => {
      this.#holds--;
      this.noteProgress();
    });
  }
}
