import type { Ledger } from "../world/ledger.ts";
import { checkBalances } from "./check-balances.ts";
import { checkEntries } from "./check-entries.ts";
import { checkKeptOutputs, checkReportedOutputs, checkTimes } from "./check-following.ts";
import { checkFreshness } from "./check-freshness.ts";
import { checkHints } from "./check-hints.ts";
import { checkKeyErrors } from "./check-key-errors.ts";
import { checkLookups } from "./check-lookups.ts";
import {
  checkCancelled,
  checkDiscarded,
  checkMerges,
  checkPaid,
  checkSpending,
  checkVoid,
} from "./check-payments.ts";
import { checkOutputCounts, checkPrivacy } from "./check-privacy.ts";
import { checkProofs } from "./check-proofs.ts";
import { checkReviews } from "./check-reviews.ts";
import { checkSeries } from "./check-series.ts";
import { checkSummaries } from "./check-summaries.ts";
import type { History, Violation } from "./history.ts";
import { readLedger } from "./read-ledger.ts";

/** Compares the history of a run with its final ledger. Returns the first violation of each property. */
export function findViolations(history: History, ledger: Ledger): Violation[] {
  const facts = readLedger(ledger.blocks);
  const all = [
    ...checkProofs(ledger),
    ...checkSpending(history, facts),
    ...checkMerges(history, facts),
    ...checkPaid(history, facts),
    ...checkVoid(history, facts),
    ...checkDiscarded(history),
    ...checkCancelled(history, facts),
    ...checkReviews(history, facts),
    ...checkSeries(history, facts),
    ...checkKeyErrors(history, facts),
    ...checkBalances(history, facts),
    ...checkFreshness(history),
    ...checkKeptOutputs(history, facts),
    ...checkReportedOutputs(history, facts),
    ...checkTimes(history, ledger.blocks),
    ...checkPrivacy(history),
    ...checkHints(history),
    ...checkOutputCounts(history, facts),
    ...checkSummaries(history),
    ...checkEntries(history, facts),
    ...checkLookups(history, facts),
    ...history.violations,
  ];
  return all.filter((one, i) => all.findIndex(({ property }) => property === one.property) === i);
}
