import type { Block } from "../world/ledger.ts";
import { UNTRACKED } from "../world/parties.ts";
import type { History, Violation } from "./history.ts";
import { describeLeg, type LedgerFacts } from "./read-ledger.ts";

/**
 * Checks that a wallet keeps each output that it found while it synced the output's block, even if Fog view never reports it.
 * That includes the snapshots between a restart and its first sync. Other devices need not have the output.
 */
export function* checkKeptOutputs({ balances }: History, { coins }: LedgerFacts): Iterable<Violation> {
  for (const reports of Map.groupBy(balances, ({ lineage }) => lineage).values()) {
    for (const coin of coins) {
      let wasCovered = false;
      let wasFound = false;
      for (const { by, blockCount, verified, unverified } of reports) {
        if (coin.spentIn !== undefined && coin.spentIn < blockCount) continue;
        const isCovered = coin.blockIndex < blockCount;
        const isListed = verified.has(coin.globalIndex) || unverified.has(coin.globalIndex);
        if (!wasCovered) wasFound = isListed;
        wasCovered = isCovered;
        if (!isCovered || !wasFound || isListed) continue;
        const message = `${by} lost ${describeLeg(coin)} (block ${coin.blockIndex}) at ${blockCount} blocks`;
        yield { property: "lostOutput", message };
      }
    }
  }
}

/**
 * Checks that no reported output disappears: the process that reported it keeps it until it is spent, and so does every
 * process that opens the store later, once it has synced.
 */
export function* checkReportedOutputs({ balances }: History, { coins }: LedgerFacts): Iterable<Violation> {
  for (const coin of coins) {
    /** The position of each store's first report of the coin. */
    const firstReports = new Map<string, number>();
    const reporters = new Set<object>();
    for (const [i, report] of balances.entries()) {
      const { by, store, process, blockCount, verified, unverified, isSynced } = report;
      if (verified.has(coin.globalIndex) || unverified.has(coin.globalIndex)) {
        if (!firstReports.has(store)) firstReports.set(store, i);
        reporters.add(process);
        continue;
      }
      if (coin.blockIndex >= blockCount || (coin.spentIn ?? blockCount) < blockCount) continue;
      // A crash can lose an issued subaddress, and with it the records that Fog view has for it.
      const isInherited =
        coin.holder !== UNTRACKED && (firstReports.get(store) ?? i) < process.earlierReports;
      if (!reporters.has(process) && !(isInherited && isSynced)) continue;
      const message = `${by} lacks ${describeLeg(coin)} (block ${coin.blockIndex}) at ${blockCount} blocks, although its store has reported it`;
      yield { property: "lostOutput", message };
    }
  }
}

/** Checks that each time in a history is that of the entry's block. */
export function* checkTimes({ listings }: History, blocks: readonly Block[]): Iterable<Violation> {
  for (const { balance, entries } of listings) {
    for (const { blockIndex, time } of entries) {
      const expected = blocks[Number(blockIndex)]?.signedAt;
      if (time === undefined || time === expected) continue;
      const message = `the history of ${balance.by} has the time ${time} in block ${blockIndex}, expected ${expected}`;
      yield { property: "wrongEntry", message };
    }
  }
}
