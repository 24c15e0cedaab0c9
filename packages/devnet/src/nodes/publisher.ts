import { exportArchive, type LedgerStore } from "@mobilecoin-ts/ledger-store";
import { pause, systemClock } from "@mobilecoin-ts/runtime";

/**
 * The debounce delay before publishing, in milliseconds. It keeps exports from competing with the nodes for CPU time
 * during a burst of blocks.
 */
const PAUSE_MS = 200;

/** The maximum delay between the first block of a burst and its publication, in milliseconds. */
const MAX_PAUSE_MS = 5_000;

/** Publishes a ledger's new blocks to an archive directory, one export at a time. */
export class Publisher implements AsyncDisposable {
  readonly #store: LedgerStore;
  readonly #directory: string;
  readonly #onError: (error: unknown) => void;
  readonly #closing = new AbortController();
  #running: Promise<void> | undefined;
  #needsExport = false;
  #hasExported = false;

  constructor(store: LedgerStore, directory: string, onError: (error: unknown) => void) {
    this.#store = store;
    this.#directory = directory;
    this.#onError = onError;
  }

  /** Schedules an export of the new blocks. */
  publish(): void {
    this.#needsExport = true;
    this.#running ??= this.#run();
  }

  async #run(): Promise<void> {
    while (this.#needsExport) {
      await this.#debounce();
      try {
        await exportArchive(this.#store, this.#directory, { isContinued: this.#hasExported });
        this.#hasExported = true;
      } catch (error) {
        this.#onError(error);
      }
    }
    // Clear this field synchronously after the last check. Otherwise, a block that arrives between the check and this
    // line would not be published until the next block arrives.
    this.#running = undefined;
  }

  /** Resolves when blocks stop arriving or the maximum delay has passed. */
  async #debounce(): Promise<void> {
    const latest = systemClock.now() + MAX_PAUSE_MS;
    while (this.#needsExport && systemClock.now() < latest && !this.#closing.signal.aborted) {
      this.#needsExport = false;
      await pause(systemClock, PAUSE_MS, this.#closing.signal);
    }
    this.#needsExport = false;
  }

  /** Publishes any remaining blocks and stops. */
  async close(): Promise<void> {
    this.#closing.abort();
    await this.#running;
  }

  async [Symbol.asyncDispose](): Promise<void> {
    await this.close();
  }
}
