/**
 * While an event stream syncs the wallet, reading the balance must not start a sync. An app reads its balance when it is
 * paid, so that sync would show Fog who was paid. The reader shares the result of the latest sync instead.
 */
type SyncResult = { readonly failure?: { readonly error: unknown } };

/** Tracks the event streams that sync a wallet, and the result of the latest sync since the first of them started. */
export class BackgroundSync {
  #streams = 0;
  #latest: SyncResult | undefined;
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

  record(result: SyncResult): void {
    this.#latest = result;
    this.#notify();
  }

  /**
   * Returns whether a stream is keeping the wallet current. If its first sync is still running, waits for that sync.
   *
   * @throws The error of the latest sync, if a stream is running and that sync failed.
   */
  async confirmCurrent(): Promise<boolean> {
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
