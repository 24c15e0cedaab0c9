/**
 * While an event stream syncs the wallet, reading the balance must not start a sync. An app reads its balance when it is
 * paid, so that sync would show Fog who was paid. The reader shares the result of the latest sync instead.
 */
type SyncResult = { readonly failure?: { readonly error: unknown } };

/** Tracks the event streams that sync a wallet, and the result of the latest sync since the first of them started. */
export class BackgroundSync {
  #streams = 0;
  #latest: SyncResult | undefined;
  /** The functions that end the current calls of `run`. */
  readonly #running = new Set<() => void>();
  /** Settles when the outputs of the latest sync that had to wait for the store are reported. */
  #stored: Promise<unknown> | undefined;
  #changed = Promise.withResolvers<void>();

  /** Counts a stream that syncs the wallet until `stop` aborts. */
  addStream(stop: AbortSignal): void {
    if (stop.aborted) return;
    if (this.#streams++ === 0) this.#latest = undefined;
    stop.addEventListener("abort", () => {
      this.#streams--;
      this.#notify();
    });
  }

  /**
   * Runs a stream's sync, and returns when it ends or starts to wait for the store. Only a wallet that has found an output
   * waits, so the stream's next request must not.
   */
  async run(sync: () => Promise<void>): Promise<void> {
    const released = Promise.withResolvers<void>();
    this.#running.add(released.resolve);
    try {
      await Promise.race([sync(), released.promise]);
    } finally {
      this.#running.delete(released.resolve);
    }
  }

  /** Returns the function for a sync that starts now to call if it waits for the store. It ends the earlier calls of `run`. */
  prepareRelease(): () => void {
    const running = [...this.#running];
    return () => {
      for (const release of running) release();
    };
  }

  /** Records the result of a write that the latest sync's outputs are waiting for. */
  recordWrite(stored: Promise<void>): void {
    this.#stored = stored.then(
      () => this.record({}),
      (error: unknown) => this.record({ failure: { error } }),
    );
  }

  record(result: SyncResult): void {
    this.#latest = result;
    this.#notify();
  }

  /**
   * Returns whether a stream is keeping the wallet current. If its first sync is still running, or a sync is waiting for
   * the store, waits for that sync.
   *
   * @throws The error of the latest sync, if a stream is running and that sync failed.
   */
  async confirmCurrent(): Promise<boolean> {
    if (this.#streams > 0 && this.#stored !== undefined) await this.#stored;
    while (this.#streams > 0 && this.#latest === undefined) await this.#changed.promise;
    if (this.#streams === 0) return false;
    if (this.#latest?.failure !== undefined) throw this.#latest.failure.error;
    return true;
  }

  #notify(): void {
    this.#changed.resolve();
    this.#changed = Promise.withResolvers();
  }
}
