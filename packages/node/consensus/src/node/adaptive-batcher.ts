import { endOfTurn } from "./end-of-turn.ts";

interface Waiting<Item, Result> {
  readonly item: Item;
  readonly resolve: (result: Result) => void;
  readonly reject: (reason: unknown) => void;
}

export interface BatcherOptions {
  /** The maximum number of items in a batch. */
  readonly most: number;
  /** The number of items that a batch waits for under load. */
  readonly enough: number;
  /** The time to wait for more items, as a fraction of the previous batch's duration. */
  readonly patience: number;
  /** The upper limit on that wait, in milliseconds. */
  readonly maxWaitMs: number;
  /**
   * The maximum number of concurrent batches. Defaults to 1. With a value of 2, the next batch is already available for
   * processing while the previous batch's results are being delivered.
   */
  readonly concurrency?: number;
}

/**
 * Groups items into batches according to load. A single item runs immediately, and items that arrive while a batch is
 * running go into the next batch. A batch of several items indicates load, so the next batch waits briefly for more
 * items, because larger batches cost less per item. If the queue is long, a batch takes only half of it. The callers in
 * the first half can then prepare more work while the second half runs.
 */
export class AdaptiveBatcher<Item, Result> {
  readonly #process: (items: readonly Item[]) => Promise<readonly Result[]>;
  readonly #options: BatcherOptions;
  #waiting: Waiting<Item, Result>[] = [];
  #isDraining = false;
  #inFlight = 0;
  #lastSize = 0;
  /** The time until which the batcher considers itself under load. */
  #busyUntil = 0;
  /** Called when a batch finishes or enough items are queued for a new one. */
  #onChange: () => void = () => undefined;

  /** @param process Returns one result per item, in order. If it throws, every item in the batch fails. */
  constructor(process: (items: readonly Item[]) => Promise<readonly Result[]>, options: BatcherOptions) {
    this.#process = process;
    this.#options = options;
  }

  run(item: Item): Promise<Result> {
    return new Promise((resolve, reject) => {
      this.#waiting.push({ item, resolve, reject });
      if (this.#waiting.length >= this.#options.enough) this.#onChange();
      void this.#drain();
    });
  }

  async #drain(): Promise<void> {
    if (this.#isDraining) return;
    this.#isDraining = true;
    // Wait so that items that arrive in the same event loop turn share a batch.
    await endOfTurn();
    while (this.#waiting.length > 0 || this.#inFlight > 0) {
      if (this.#inFlight === 0) await this.#gather();
      else if (!this.#canStartAnother()) {
        await this.#change();
        continue;
      }
      const batch = this.#waiting.splice(0, this.#nextSize());
      this.#lastSize = batch.length;
      void this.#run(batch);
    }
    this.#isDraining = false;
  }

  /**
   * Returns whether another batch can start concurrently. The new batch must be at least as large as the running batch,
   * because small batches cost more per item.
   */
  #canStartAnother(): boolean {
    const { concurrency = 1, enough } = this.#options;
    return this.#inFlight < concurrency && this.#waiting.length >= Math.max(enough, this.#lastSize);
  }

  #nextSize(): number {
    const { most, enough } = this.#options;
    const { length } = this.#waiting;
    return Math.min(most, this.#inFlight > 0 ? length : Math.max(enough, Math.ceil(length / 2)));
  }

  async #run(batch: readonly Waiting<Item, Result>[]): Promise<void> {
    const { patience, maxWaitMs } = this.#options;
    this.#inFlight++;
    const started = performance.now();
    try {
      const results = await this.#process(batch.map(({ item }) => item));
      for (const [i, { resolve, reject }] of batch.entries()) {
        const result = results[i];
        if (result === undefined) reject(new Error("the batch returned fewer results than it had items"));
        else resolve(result);
      }
    } catch (error) {
      for (const { reject } of batch) reject(error);
    }
    const now = performance.now();
    if (batch.length > 1) this.#busyUntil = now + Math.min(maxWaitMs, patience * (now - started));
    this.#inFlight--;
    this.#onChange();
  }

  async #gather(): Promise<void> {
    const maxWaitMs = this.#busyUntil - performance.now();
    if (maxWaitMs <= 0 || this.#waiting.length >= this.#options.enough) return;
    const enough = this.#change();
    const timer = setTimeout(this.#onChange, maxWaitMs);
    await enough;
    clearTimeout(timer);
  }

  #change(): Promise<void> {
    return new Promise((resolve) => {
      this.#onChange = resolve;
    });
  }
}
