import type { PartState } from "../parts/part-state.ts";
import type { Impairment } from "./health-report.ts";

/** How long the ledger may be behind without advancing. The sync reports a hanging download only after its timeout. */
const STUCK_MS = 15_000;

/** Derives a host's impairment from its parts' states. Neither an idle chain nor a lagging ledger that advances is one. */
export class ImpairmentDetector {
  #progress: { readonly blocks: number; readonly at: number } | undefined;

  /**
   * Records the parts' states, and returns the impairment.
   *
   * @param scannedBlocks The database's block count, which shows if this host's own nodes have stopped advancing.
   */
  observe(states: readonly PartState[], now: number, scannedBlocks = 0): Impairment {
    const sync = states.find((state) => state.sync !== undefined)?.sync;
    const isStuck = this.#observeProgress(sync, now, scannedBlocks);
    if (states.some((state) => state.isOnWrongChain)) return "wrongChain";
    if (states.some((state) => state.isDatabaseUnreachable)) return "database";
    return sync?.isStalled || isStuck ? "chain" : "none";
  }

  /** Returns whether the ledger is stuck. A sync that is not running, or has reached no node, is not current. */
  #observeProgress(sync: PartState["sync"], now: number, scannedBlocks: number): boolean {
    const blocks = sync?.downloadedBlocks ?? 0;
    const known = sync?.networkBlocks ?? Number.POSITIVE_INFINITY;
    if (blocks >= Math.max(known, scannedBlocks)) {
      this.#progress = undefined;
      return false;
    }
    if (this.#progress === undefined || blocks > this.#progress.blocks) this.#progress = { blocks, at: now };
    return now - this.#progress.at >= STUCK_MS;
  }
}
