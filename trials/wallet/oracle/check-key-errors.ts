import type { TxOut } from "@mobilecoin-ts/transaction";
import { fogUserOf } from "../world/fog-hints.ts";
import { UNTRACKED, VIEW_LOOKALIKE } from "../world/parties.ts";
import type { Forgery, History, KeyErrorReport, Violation } from "./history.ts";
import { fulfills } from "./intent.ts";
import { type LedgerFacts, openOutput } from "./read-ledger.ts";

/** Checks that a key was only rejected if it was used for other terms, or within the accepted limits of a view-key holder. */
export function* checkKeyErrors(history: History, facts: LedgerFacts, hasFog: boolean): Iterable<Violation> {
  for (const report of history.keyErrors) {
    if (isReused(report, history, facts)) continue;
    const forgeries = history.forgeries.filter(({ key }) => key === report.key);
    if (forgeries.some((forgery) => isAcceptedLimit(forgery, report, facts, hasFog))) continue;
    yield {
      property: "blocked",
      message: `${report.by} reported ${report.code} for "${report.key}" without cause`,
    };
  }
}

function isReused(report: KeyErrorReport, history: History, { transactions }: LedgerFacts): boolean {
  const { key, code, otherTerms } = report;
  if (otherTerms === "none" || code !== "IdempotencyKeyReused") return false;
  if (otherTerms === "sameStore") return true;
  const others = history.intentsOf(key).filter((intent) => intent !== report.intent);
  return transactions.some((landed) => others.some(({ terms }) => fulfills(landed, terms)));
}

/** Returns whether the ledger leaves a wallet unable to distinguish the forgery from a payment of the account. */
function isAcceptedLimit(
  { tx, lock, isReplay }: Forgery,
  { otherTerms, isViewOnly }: KeyErrorReport,
  { transactions, coins }: LedgerFacts,
  hasFog: boolean,
): boolean {
  const block = transactions.find((landed) => landed.tx === tx)?.blockIndex;
  if (block === undefined) return false;
  const isInvisible = hasFog && fogUserOf(lock) === undefined;
  const hasSpent = coins.some(({ spentIn }) => spentIn === block);
  const mayHaveSpent =
    isViewOnly ||
    transactions.some((one) => one.blockIndex < block && one.tx.prefix.outputs.some(isUntracked));
  return isInvisible || hasSpent || mayHaveSpent || (isReplay && otherTerms !== "none");
}

/** Returns whether the account's view key opens an output that is not for a tracked subaddress. It may or may not be the account's. */
function isUntracked(txOut: TxOut): boolean {
  const holder = openOutput(txOut)?.holder;
  return holder === UNTRACKED || holder === VIEW_LOOKALIKE;
}
