import { pause, type Sleep, systemClock } from "@mobilecoin-ts/runtime";

export interface PollPace {
  /** How long the services stay active after a block, while it passes from one service to the next. */
  readonly activeMs: number;
  /** Returns the length of a sleep, for a service that normally polls every `intervalMs`. */
  readonly chooseDelay: (intervalMs: number, isActive: boolean) => number;
}

/** Lets Fog's services poll sooner after a new block than while the ledger is idle. */
export class PollPacer {
  readonly #pace: PollPace;
  readonly #sleepers = new Set<() => void>();
  #activeUntil: number;

  constructor(pace: PollPace) {
    this.#pace = pace;
    this.#activeUntil = systemClock.now() + pace.activeMs;
  }

  /** Ends every sleep, and starts an active period. */
  readonly wake = (): void => {
    this.#activeUntil = systemClock.now() + this.#pace.activeMs;
    for (const wake of this.#sleepers) wake();
  };

  /** Waits until a service's next poll is due. @throws the signal's reason */
  readonly sleep: Sleep = async (intervalMs, signal) => {
    signal?.throwIfAborted();
    const woken = new AbortController();
    const wake = (): void => woken.abort();
    this.#sleepers.add(wake);
    signal?.addEventListener("abort", wake);
    const delayMs = this.#pace.chooseDelay(intervalMs, systemClock.now() < this.#activeUntil);
    await pause(systemClock, delayMs, woken.signal);
    this.#sleepers.delete(wake);
    signal?.removeEventListener("abort", wake);
    signal?.throwIfAborted();
  };
}
