import { isAlwaysDelivered } from "../world/fixtures.ts";
import { fogUserOf } from "../world/fog-hints.ts";
import { GIFT, UNTRACKED } from "../world/parties.ts";
import type { History, Violation } from "./history.ts";
import { sumOf } from "./intent.ts";
import { describeLeg, type LedgerFacts } from "./read-ledger.ts";

/**
 * Checks that each reported balance was correct at its block, and that it included all funds that the wallet claimed to
 * cover.
 */
export function* checkBalances({ balances }: History, { coins }: LedgerFacts): Iterable<Violation> {
  for (const report of balances) {
    const { by, blockCount, ledgerBlockCount, totals, verified, unverified, fullyScanned, isViewOnly } =
      report;
    if (blockCount > ledgerBlockCount) {
      const message = `${by} reported ${blockCount} blocks while the ledger had ${ledgerBlockCount}`;
      yield { property: "inventedBlocks", message };
    }
    const unspent = coins.filter(
      ({ blockIndex, spentIn }) =>
        blockIndex < blockCount && (spentIn === undefined || spentIn >= blockCount),
    );
    const counted = unspent.filter(({ globalIndex }) => verified.has(globalIndex));
    for (const tokenId of new Set([0n, 1n, ...totals.keys()])) {
      const [expected, actual] = [sumOf(counted, tokenId), totals.get(tokenId) ?? 0n];
      if (expected === actual) continue;
      const message = `${by} reported ${actual} of token ${tokenId} at ${blockCount} blocks, expected ${expected}`;
      yield { property: "wrongBalance", message };
    }
    for (const coin of unspent) {
      if (isViewOnly && coin.holder === GIFT) {
        if (verified.has(coin.globalIndex) || unverified.has(coin.globalIndex))
          yield { property: "wrongBalance", message: `${by} is view-only, but counted a gift as its funds` };
        continue;
      }
      if (verified.has(coin.globalIndex) || unverified.has(coin.globalIndex)) continue;
      const isSearched = report.hasSearchedNewSubaddress && fogUserOf(coin.txOut) === UNTRACKED;
      if (coin.value === 0n || (coin.holder === UNTRACKED && !isSearched)) continue;
      const isVisible = isAlwaysDelivered(coin.txOut);
      if (!isVisible && coin.blockIndex >= fullyScanned) continue;
      const message = `${by} omitted ${describeLeg(coin)} (block ${coin.blockIndex}) at ${blockCount} blocks but did not report its balance as incomplete`;
      yield { property: isVisible ? "wrongBalance" : "hiddenFunds", message };
    }
  }
}
