import type { Machine } from "./machine.ts";

export interface BatchRules {
  /** Returns the batch size for the given number of waiting payments. */
  readonly taken: (waiting: number) => number;
  /**
   * The number of payments to wait for before starting a batch. It applies only if the previous batch had more than one
   * payment.
   */
  readonly enough: number;
  /** The maximum time to wait for more payments, as a fraction of the previous batch's duration. */
  readonly maxWaitFraction: number;
}

/** Processes payments in sequential batches in simulated time, grouping them like the node's `AdaptiveBatcher`. */
export class Batches {
  /** The total time spent processing batches, in milliseconds. */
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

  /** Adds a payment, and resolves when its batch has been processed. */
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
      const waitMs = this.#busyUntil - this.#machine.now;
      if (waitMs > 0 && this.waiting < this.#rules.enough) {
        const enough = new Promise<void>((resolve) => {
          this.#onEnough = resolve;
        });
        await Promise.race([enough, this.#machine.sleep(waitMs)]);
      }
      const batch = this.#waiting.splice(0, this.#rules.taken(this.waiting));
      const start = this.#machine.now;
      await this.#process(batch.length);
      const tookMs = this.#machine.now - start;
      this.busyMs += tookMs;
      if (batch.length > 1) this.#busyUntil = this.#machine.now + this.#rules.maxWaitFraction * tookMs;
      for (const resolve of batch) resolve();
    }
    this.#isRunning = false;
  }
}
