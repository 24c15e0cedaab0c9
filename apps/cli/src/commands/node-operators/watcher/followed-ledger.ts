import { LedgerStore } from "@mobilecoin-ts/ledger-store";
import { reasonOf } from "@mobilecoin-ts/runtime";
import type { Logger } from "@mobilecoin-ts/service";

const REOPEN_MS = 10_000;

/** A ledger that another process writes, and may not have created yet. */
export class FollowedLedger {
  readonly #directory: string;
  readonly #logger: Logger;
  #store: LedgerStore | undefined;
  #retryAt = 0;

  constructor(directory: string, logger: Logger) {
    this.#directory = directory;
    this.#logger = logger;
  }

  /** Returns the number of blocks, or 0 while the ledger cannot be read. */
  readonly blockCount = (): bigint => {
    if (performance.now() < this.#retryAt) return 0n;
    try {
      this.#store ??= LedgerStore.open(this.#directory, { readOnly: true });
      return this.#store.blockCount();
    } catch (error) {
      this.#retryAt = performance.now() + REOPEN_MS;
      this.#logger.info({ reason: reasonOf(error) }, "cannot read --ledger-db yet; will retry");
      return 0n;
    }
  };

  async close(): Promise<void> {
    await this.#store?.close();
  }
}
