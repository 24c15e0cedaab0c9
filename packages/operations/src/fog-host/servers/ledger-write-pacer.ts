import { type FSWatcher, watch } from "node:fs";
import { systemClock } from "@mobilecoin-ts/runtime";
import { PollPacer } from "./poll-pacer.ts";

/** How long a part polls quickly after a write to the ledger. It covers the commit, and ingest's work on the block. */
const ACTIVE_MS = 300;
const ACTIVE_POLL_MS = 8;

/** Makes a part poll quickly after another process writes to the ledger. Without file events, it polls at its normal rate. */
export class LedgerWritePacer extends PollPacer implements Disposable {
  readonly #watcher: FSWatcher | undefined;
  #wokenAt = Number.NEGATIVE_INFINITY;

  constructor(ledgerDirectory: string) {
    super({
      activeMs: ACTIVE_MS,
      chooseDelay: (intervalMs, isActive) => (isActive ? Math.min(intervalMs, ACTIVE_POLL_MS) : intervalMs),
    });
    try {
      this.#watcher = watch(ledgerDirectory, { persistent: false }, () => this.#noteWrite());
      this.#watcher.on("error", () => this[Symbol.dispose]());
    } catch {
      // The system has no file events, or has reached its limit of watches. Polling still finds every block.
    }
  }

  /** A commit consists of many writes, which must not cause a poll each. */
  #noteWrite(): void {
    if (systemClock.now() - this.#wokenAt < ACTIVE_POLL_MS) return;
    this.#wokenAt = systemClock.now();
    this.wake();
  }

  [Symbol.dispose](): void {
    this.#watcher?.close();
  }
}
