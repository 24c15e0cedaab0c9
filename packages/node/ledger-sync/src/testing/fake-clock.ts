import type { Clock } from "@mobilecoin-ts/runtime";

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

interface Waiting {
  readonly at: number;
  readonly resolve: () => void;
}

/** A clock that jumps to the next timer whenever the thread is idle. */
export class FakeClock implements Clock {
  #now = 0;
  #waiting: Waiting[] = [];
  #pumping = false;

  now(): number {
    return this.#now;
  }

  sleep(delayMs: number, signal?: AbortSignal): Promise<void> {
    return new Promise((resolve, reject) => {
      if (signal?.aborted) return reject(signal.reason);
      const entry: Waiting = {
        at: this.#now + delayMs,
        resolve: () => {
          signal?.removeEventListener("abort", onAbort);
          resolve();
        },
      };
      const onAbort = () => {
        this.#waiting = this.#waiting.filter((other) => other !== entry);
        reject(signal?.reason);
      };
      signal?.addEventListener("abort", onAbort, { once: true });
      this.#waiting.push(entry);
      void this.#pump();
    });
  }

  async #pump(): Promise<void> {
    if (this.#pumping) return;
    this.#pumping = true;
    while (this.#waiting.length > 0) {
      await idle();
      const at = Math.min(...this.#waiting.map((entry) => entry.at));
      const due = this.#waiting.filter((entry) => entry.at === at);
      this.#waiting = this.#waiting.filter((entry) => entry.at !== at);
      if (due.length > 0) this.#now = Math.max(this.#now, at);
      for (const { resolve } of due) resolve();
    }
    this.#pumping = false;
  }
}
