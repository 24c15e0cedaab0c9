import type { Impairment } from "@mobilecoin-ts/fog-site/internal";
import { selectFact } from "../../../../health/chain-queries.ts";
import { FAULTS } from "../../../../health/faults.ts";
import { TAKEOVER_METRIC } from "../../../../health/ingest-backups.ts";
import { Query } from "../../../../health/query.ts";
import type { Sample } from "../../../../health/samples.ts";

/** How long the ledger may be behind without advancing. The sync reports a hanging download only after its timeout. */
const STUCK_MS = 15_000;

const WRONG_DATABASE = Query.select(TAKEOVER_METRIC, { reason: "wrongChain" });
const DOWNLOADED_BLOCKS = selectFact("sourceBlocks", "ledger-sync");
const KNOWN_BLOCKS = selectFact("networkBlocks", "ledger-sync");

/** Derives a host's impairment from its parts' metrics. Neither an idle chain nor a lagging ledger that advances is one. */
export class ImpairmentDetector {
  #progress: { readonly blocks: number; readonly at: number } | undefined;

  /**
   * Records a reading of the metrics, and returns the impairment.
   *
   * @param scannedBlocks The database's block count, which shows if this host's own nodes have stopped advancing.
   */
  observe(samples: readonly Sample[], now: number, scannedBlocks = 0): Impairment {
    const isStuck = this.#observeProgress(samples, now, scannedBlocks);
    const [stall] = FAULTS.syncStalled.evaluate(samples);
    if (stall?.labels.cause === "ledgerMismatch") return "wrongChain";
    if (WRONG_DATABASE.evaluate(samples).length > 0) return "wrongChain";
    if (FAULTS.databaseUnreachable.evaluate(samples).length > 0) return "database";
    return stall !== undefined || isStuck ? "chain" : "none";
  }

  /** Returns whether the ledger is stuck. A sync that is not running, or has reached no node, is not current. */
  #observeProgress(samples: readonly Sample[], now: number, scannedBlocks: number): boolean {
    const blocks = DOWNLOADED_BLOCKS.evaluate(samples)[0]?.value ?? 0;
    const known = KNOWN_BLOCKS.evaluate(samples)[0]?.value ?? Number.POSITIVE_INFINITY;
    if (blocks >= Math.max(known, scannedBlocks)) {
      this.#progress = undefined;
      return false;
    }
    if (this.#progress === undefined || blocks > this.#progress.blocks) this.#progress = { blocks, at: now };
    return now - this.#progress.at >= STUCK_MS;
  }
}
