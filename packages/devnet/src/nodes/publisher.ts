import { exportArchive, type LedgerStore } from "@mobilecoin-ts/ledger-store";

/** Publishes a ledger's new blocks to an archive directory, one export at a time. */
export class Publisher implements AsyncDisposable {
  readonly #store: LedgerStore;
  readonly #directory: string;
  readonly #onError: (error: unknown) => void;
  #running: Promise<void> | undefined;
  #needsExport = false;
  #hasExported = false;

  constructor(store: LedgerStore, directory: string, onError: (error: unknown) => void) {
    this.#store = store;
    this.#directory = directory;
    this.#onError = onError;
  }

  /** Exports the new blocks immediately, or after the export that is running. */
  publish(): void {
    this.#needsExport = true;
    this.#running ??= this.#run();
  }

  async #run(): Promise<void> {
    while (this.#needsExport) {
      this.#needsExport = false;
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

  /** Publishes any remaining blocks and stops. */
  async close(): Promise<void> {
    await this.#running;
  }

  async [Symbol.asyncDispose](): Promise<void> {
    await this.close();
  }
}
