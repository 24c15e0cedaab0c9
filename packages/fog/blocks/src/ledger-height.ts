import type { Logger } from "@mobilecoin-ts/service";
import { DependencyWatch } from "@mobilecoin-ts/service/internal";
import type { BlockProvider } from "./block-provider.ts";

/** The default interval at which a server checks its own operator's ledger for a block that wallets are waiting for. */
export const BLOCK_POLL_INTERVAL_MS = 50;

const POLL_INTERVAL_MS = 1_000;

/**
 * Polls the number of blocks in the ledger. Queries and health checks therefore never wait for the provider, and the
 * height stays current while the server itself waits for something else.
 */
export class LedgerHeight implements Disposable {
  readonly #provider: BlockProvider;
  readonly #log: Logger;
  readonly #timer: NodeJS.Timeout;
  readonly #watch = new DependencyWatch();
  #blockCount = 0n;
  #sourceBlocks: bigint | undefined;
  #isPolling = false;
  /** A failing provider is polled only once a second, because every failure is logged. */
  readonly #pollsPerRetry: number;
  #pollsToSkip = 0;

  constructor(provider: BlockProvider, log: Logger, intervalMs: number = POLL_INTERVAL_MS) {
    this.#pollsPerRetry = Math.ceil(POLL_INTERVAL_MS / intervalMs);
    this.#provider = provider;
    this.#log = log;
    this.#timer = setInterval(() => void this.#poll(), intervalMs).unref();
    void this.#poll();
  }

  /** The number of visible blocks at the last successful poll, or 0 before the first one. */
  get blockCount(): bigint {
    return this.#blockCount;
  }

  /** The number of visible and pending blocks at the last successful poll, or undefined before the first one. */
  get sourceBlocks(): bigint | undefined {
    return this.#sourceBlocks;
  }

  /** Whether the provider is failing or has stopped responding. */
  get isStalled(): boolean {
    return this.#watch.isStalled;
  }

  [Symbol.dispose](): void {
    clearInterval(this.#timer);
  }

  async #poll(): Promise<void> {
    if (this.#isPolling) return;
    if (this.#pollsToSkip-- > 0) return;
    this.#isPolling = true;
    const provider = this.#provider;
    try {
      const [visible, pending = 0n] = await this.#watch.track(() =>
        Promise.all([provider.blockCount(), provider.pendingBlockCount?.()]),
      );
      this.#blockCount = visible;
      this.#sourceBlocks = visible + pending;
    } catch (error) {
      this.#pollsToSkip = this.#pollsPerRetry - 1;
      this.#log.error({ err: error }, "Unexpected error when checking for block data");
    } finally {
      this.#isPolling = false;
    }
  }
}
