import type { BlockProvider } from "@mobilecoin-ts/fog-blocks";
import type { Logger } from "@mobilecoin-ts/service";

const POLL_INTERVAL_MS = 1_000;

/** Polls the number of blocks in the ledger, so that key image queries never wait for the provider. */
export class LedgerHeight implements Disposable {
  readonly #provider: BlockProvider;
  readonly #log: Logger;
  readonly #timer: NodeJS.Timeout;
  #blockCount = 0n;
  #isPolling = false;

  constructor(provider: BlockProvider, log: Logger) {
    this.#provider = provider;
    this.#log = log;
    this.#timer = setInterval(() => void this.#poll(), POLL_INTERVAL_MS).unref();
    void this.#poll();
  }

  /** The number of blocks at the last successful poll, or 0 before the first one. */
  get blockCount(): bigint {
    return this.#blockCount;
  }

  [Symbol.dispose](): void {
    clearInterval(this.#timer);
  }

  async #poll(): Promise<void> {
    if (this.#isPolling) return;
    this.#isPolling = true;
    try {
      this.#blockCount = await this.#provider.blockCount();
    } catch (error) {
      this.#log.error({ err: error }, "Unexpected error when checking for block data");
    } finally {
      this.#isPolling = false;
    }
  }
}
