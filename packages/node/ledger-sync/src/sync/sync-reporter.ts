import type { LedgerStore } from "@mobilecoin-ts/ledger-store";
import { findSpaceWarning } from "@mobilecoin-ts/ledger-store/internal";
import type { ProgressMeter } from "@mobilecoin-ts/runtime/internal";
import type { Logger } from "@mobilecoin-ts/service";
import type { NetworkStateTracker } from "../network/network-state.ts";

/** Measures the progress of a catch-up, and warns if the disk is too small for it. */
export class SyncReporter {
  readonly #store: LedgerStore;
  readonly #network: NetworkStateTracker;
  readonly #log: Logger;
  readonly #meter: ProgressMeter;
  #hasWarned = false;
  #loggedPercent: number | undefined;

  constructor(store: LedgerStore, network: NetworkStateTracker, meter: ProgressMeter, log: Logger) {
    this.#store = store;
    this.#network = network;
    this.#log = log;
    this.#meter = meter;
  }

  /** Records that an attempt starts to download. */
  start(): void {
    const total = this.#findTotal();
    this.#meter.update(this.#store.deferred.storedCount(), total);
    const warning = this.#hasWarned ? undefined : findSpaceWarning(this.#store, total);
    if (warning === undefined) return;
    this.#hasWarned = true;
    this.#log.warn(warning);
  }

  /** Records a stored block. */
  update(index: bigint): void {
    // The blocks of a range are reported together, so the last one is enough.
    if (index + 1n >= this.#store.deferred.storedCount()) this.#meter.update(index + 1n, this.#findTotal());
  }

  /** Logs each tenth of an index load. */
  updateIndexing(share: number): void {
    const percent = 10 * Math.floor(10 * share);
    if (percent !== this.#loggedPercent) this.#log.info({ percent }, "building the ledger's indexes");
    this.#loggedPercent = percent;
  }

  #findTotal(): bigint {
    return (this.#network.highestBlockIndex() ?? -1n) + 1n;
  }
}
