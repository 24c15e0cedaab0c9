import { bytesToHex } from "@mobilecoin-ts/crypto";
import type { TxOut } from "@mobilecoin-ts/transaction";
import { fogUserOf } from "../world/fog-hints.ts";
import { UNTRACKED, VIEW_LOOKALIKE } from "../world/parties.ts";
import type { Forgery, History, KeyErrorReport, Violation } from "./history.ts";
import { fulfills } from "./intent.ts";
import { type LedgerFacts, listOutputKeys, openOutput } from "./read-ledger.ts";

/**
 * Checks that the wallet rejected an idempotency key only for a valid reason: either the key was already used with
 * different terms or cancelled, or its series has a payment that the wallet cannot find, or a view-key holder interfered in a way
 * that is an accepted limitation.
 */
export function* checkKeyErrors(history: History, facts: LedgerFacts): Iterable<Violation> {
  for (const report of history.keyErrors) {
    if (isReused(report, history, facts) || hasHiddenPredecessor(report, history, facts)) continue;
    const forgeries = history.forgeries.filter(({ key }) => key === report.key);
    if (forgeries.some((forgery) => isAcceptedLimit(forgery, report, facts))) continue;
    yield {
      property: "blocked",
      message: `${report.by} reported ${report.code} for "${report.key}" without a valid reason`,
    };
  }
}

function isReused(report: KeyErrorReport, history: History, { transactions }: LedgerFacts): boolean {
  const isCertain = report.code === "IdempotencyKeyReused";
  if (report.otherTerms === "none") return false;
  if (report.otherTerms === "sameStore" && isCertain) return true;
  const others = history.intentsOf(report.key).filter((intent) => intent !== report.intent);
  if (history.isCancelRequested(report.key))
    others.push({ key: report.key, terms: { kind: "cancellation", of: report.key } });
  const landed = transactions.find((one) => others.some(({ terms }) => fulfills(one, terms)));
  return landed !== undefined && (isCertain || isUnscanned(landed.blockIndex, report));
}

/**
 * Returns whether a payment of the series was contested because of an output that Fog cannot find, in a block that the
 * wallet has not scanned. The output is a lock that the account built for the series, or a view-key holder's copy of it.
 */
function hasHiddenPredecessor(report: KeyErrorReport, history: History, { coins }: LedgerFacts): boolean {
  if (report.code !== "IdempotencyKeyContested" || !history.series.some(({ key }) => key === report.key))
    return false;
  const built = listOutputKeys(history.authorizations.flatMap(({ prefix }) => prefix.outputs));
  return coins.some(
    ({ txOut, value, blockIndex }) =>
      value === 0n &&
      fogUserOf(txOut) === undefined &&
      isUnscanned(blockIndex, report) &&
      built.includes(bytesToHex(txOut.publicKey)),
  );
}

/**
 * Returns whether a forgery falls under an accepted limitation. This is the case if a wallet cannot distinguish the
 * forgery from the account's own payment by reading the ledger.
 */
function isAcceptedLimit(
  { tx, lock, isReplay }: Forgery,
  report: KeyErrorReport,
  { transactions, coins }: LedgerFacts,
): boolean {
  const { otherTerms, isViewOnly, usesFog } = report;
  const block = transactions.find((landed) => landed.tx === tx)?.blockIndex;
  if (block === undefined) return false;
  const isInvisible = usesFog && fogUserOf(lock) === undefined;
  const hasSpent = coins.some(({ spentIn }) => spentIn === block);
  const mayHaveSpent =
    isViewOnly ||
    isUnscanned(block, report) ||
    transactions.some((one) => one.blockIndex < block && one.tx.prefix.outputs.some(isUntracked));
  // A Fog wallet cannot distinguish a replayed lock from a genuine payment whose other outputs the Fog operator is
  // hiding.
  const isConvincingReplay = isReplay && (usesFog || otherTerms !== "none");
  return isInvisible || hasSpent || mayHaveSpent || isConvincingReplay;
}

/**
 * Returns whether the report came from a Fog wallet that had not fully scanned the block. Such a block may spend
 * non-Fog funds that the wallet has not recovered.
 */
function isUnscanned(blockIndex: bigint, { usesFog, fullyScanned }: KeyErrorReport): boolean {
  return usesFog && blockIndex >= fullyScanned;
}

/**
 * Returns whether an output opens with the account's view key but is not addressed to a tracked subaddress. The account
 * may own such an output.
 */
function isUntracked(txOut: TxOut): boolean {
  const holder = openOutput(txOut)?.holder;
  return holder === UNTRACKED || holder === VIEW_LOOKALIKE;
}
