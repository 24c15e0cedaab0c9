import { exportArchive, type LedgerStore } from "@mobilecoin-ts/ledger-store";
import { pause, systemClock } from "@mobilecoin-ts/runtime";

/** How long after the last block of several they are published, milliseconds: the nodes need the processors first. */
const PAUSE_MS = 200;

/** How long after the first of them at most. */
const MAX_PAUSE_MS = 5_000;

/** Publishes a ledger's blocks to a folder as they come, one pass after the other. */
export class Publisher implements AsyncDisposable {
  readonly #store: LedgerStore;
  readonly #folder: string;
  readonly #onError: (error: unknown) => void;
  readonly #closing = new AbortController();
  #running: Promise<void> | undefined;
  #again = false;
  #hasExported = false;

  constructor(store: LedgerStore, folder: string, onError: (error: unknown) => void) {
    this.#store = store;
    this.#folder = folder;
    this.#onError = onError;
  }

  /** Tells that there are new blocks. */
  publish(): void {
    this.#again = true;
    this.#running ??= this.#run();
  }

  async #run(): Promise<void> {
    while (this.#again) {
      await this.#quiet();
      try {
        await exportArchive(this.#store, this.#folder, { isContinued: this.#hasExported });
        this.#hasExported = true;
      } catch (error) {
        this.#onError(error);
      }
    }
    // In the same step as the last look: a block that comes next must not be left to the one after it.
    this.#running = undefined;
  }

  /** Resolves when no more blocks come, or after long enough. */
  async #quiet(): Promise<void> {
    const latest = systemClock.now() + MAX_PAUSE_MS;
    while (this.#again && systemClock.now() < latest && !this.#closing.signal.aborted) {
      this.#again = false;
      await pause(systemClock, PAUSE_MS, this.#closing.signal);
    }
    this.#again = false;
  }

  /** Publishes what is left. */
  async close(): Promise<void> {
    this.#closing.abort();
    await this.#running;
  }

  async [Symbol.asyncDispose](): Promise<void> {
    await this.close();
  }
}
