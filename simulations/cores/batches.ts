export interface BatchLimits {
  /** The maximum number of payments in a batch. */
  readonly most: number;
  /** The maximum number of concurrent batches. */
  readonly concurrency: number;
}

/**
 * Groups simulated payments into batches. As in the node, a further batch starts during a running one only if it is at
 * least as large.
 */
export class Batches<Item> {
  readonly #limits: BatchLimits;
  readonly #process: (items: readonly Item[]) => Promise<void>;
  readonly #waiting: { readonly item: Item; readonly resolve: () => void }[] = [];
  #running = 0;
  #lastSize = 0;

  constructor(limits: BatchLimits, process: (items: readonly Item[]) => Promise<void>) {
    this.#limits = limits;
    this.#process = process;
  }

  /** Whether a full batch is waiting, which means that the limits hold payments back. */
  get isSaturated(): boolean {
    return this.#waiting.length >= this.#limits.most;
  }

  /** Adds a payment, and resolves when its batch has been processed. */
  add(item: Item): Promise<void> {
    return new Promise((resolve) => {
      this.#waiting.push({ item, resolve });
      // Payments that arrive together share a batch.
      queueMicrotask(() => this.#startBatches());
    });
  }

  #startBatches(): void {
    const { most, concurrency } = this.#limits;
    while (
      this.#running < concurrency &&
      this.#waiting.length >= (this.#running === 0 ? 1 : this.#lastSize)
    ) {
      const batch = this.#waiting.splice(0, most);
      this.#lastSize = batch.length;
      this.#running++;
      void this.#process(batch.map(({ item }) => item)).then(() => {
        this.#running--;
        for (const { resolve } of batch) resolve();
        this.#startBatches();
      });
    }
  }
}
