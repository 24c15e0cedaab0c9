import type { Machine } from "./machine.ts";

export interface BatchRules {
  /** How many of the payments that wait a batch takes. */
  readonly taken: (waiting: number) => number;
  /** Payments that a batch waits for after one of several. */
  readonly enough: number;
  /** How long it waits at most, as a part of the time that the one before took. */
  readonly patience: number;
}

/** Does something for payments together, one batch after another, in simulated time; gathers them as the node's `AdaptiveBatcher`. */
export class Batches {
  /** For how long a batch was under way, milliseconds. */
  busyMs = 0;
  readonly #machine: Machine;
  readonly #rules: BatchRules;
  readonly #process: (count: number) => Promise<void>;
  #waiting: (() => void)[] = [];
  #isRunning = false;
  #busyUntil = 0;
  #onEnough: () => void = () => undefined;

  constructor(machine: Machine, rules: BatchRules, process: (count: number) => Promise<void>) {
    this.#machine = machine;
    this.#rules = rules;
    this.#process = process;
  }

  get waiting(): number {
    return this.#waiting.length;
  }

  /** Resolves when the batch of this payment is done. */
  add(): Promise<void> {
    return new Promise((resolve) => {
      this.#waiting.push(resolve);
      if (this.waiting >= this.#rules.enough) this.#onEnough();
      void this.#drain();
    });
  }

  async #drain(): Promise<void> {
    if (this.#isRunning) return;
    this.#isRunning = true;
    await this.#machine.sleep(0);
    while (this.waiting > 0) {
      const patienceMs = this.#busyUntil - this.#machine.now;
      if (patienceMs > 0 && this.waiting < this.#rules.enough) {
        const enough = new Promise<void>((resolve) => {
          this.#onEnough = resolve;
        });
        await Promise.race([enough, this.#machine.sleep(patienceMs)]);
      }
      const batch = this.#waiting.splice(0, this.#rules.taken(this.waiting));
      const start = this.#machine.now;
      await this.#process(batch.length);
      const tookMs = this.#machine.now - start;
      this.busyMs += tookMs;
      if (batch.length > 1) this.#busyUntil = this.#machine.now + this.#rules.patience * tookMs;
      for (const resolve of batch) resolve();
    }
    this.#isRunning = false;
  }
}
