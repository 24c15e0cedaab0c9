import type { Clock } from "@mobilecoin-ts/sdk";

const MOST_IDLE_TURNS = 10_000;

interface Sleeper {
  readonly at: number;
  readonly wake: () => void;
}

/** Time that passes when everybody sleeps, so that a run takes as long as its work and always goes the same way. */
export class VirtualClock implements Clock {
  #now = 0;
  #sleepers: Sleeper[] = [];
  readonly #leisureMs: number;

  /** @param leisureMs real time before any passes here, for work that other threads do, as the platform's ciphers */
  constructor(leisureMs = 0) {
    this.#leisureMs = leisureMs;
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

  /** Lets time pass until the work is done. @throws Error when it waits for something that never comes. */
  async run<T>(work: Promise<T>): Promise<T> {
    let isDone = false;
    const done = () => {
      isDone = true;
    };
    work.then(done, done);
    for (let idle = 0; ; ) {
      // Whoever is awake comes first.
      for (let turn = 0; turn < 3; turn++) await new Promise(setImmediate);
      if (this.#leisureMs > 0) await new Promise((resolve) => setTimeout(resolve, this.#leisureMs));
      if (isDone) return work;
      const next = this.#sleepers.reduce<Sleeper | undefined>(
        (first, one) => (first === undefined || one.at < first.at ? one : first),
        undefined,
      );
      if (next === undefined) {
        // What is long is done in pieces, between which nobody sleeps.
        if (++idle > MOST_IDLE_TURNS) throw new Error("everybody waits, and nobody will come");
        continue;
      }
      idle = 0;
      this.#sleepers = this.#sleepers.filter((one) => one !== next);
      this.#now = Math.max(this.#now, next.at);
      next.wake();
    }
  }
}
