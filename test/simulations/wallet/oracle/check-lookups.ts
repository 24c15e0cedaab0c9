import { bytesToHex } from "@mobilecoin-ts/crypto";
import type { History, LookupReport, Violation } from "./history.ts";
import { paysExactly } from "./intent.ts";
import { type LedgerFacts, listOutputKeys } from "./read-ledger.ts";

/** Checks that `findPayment` resolves every transaction of a store to its payment, and prefers the one that landed. */
export function* checkLookups(history: History, facts: LedgerFacts): Iterable<Violation> {
  for (const report of history.lookups) {
    const problem = findProblem(history, facts, report);
    if (problem === undefined) continue;
    const message = `${report.by} looked up ${report.name} by its ${report.kind} and found ${problem}`;
    yield { property: "wrongLookup", message };
  }
}

function findProblem(
  history: History,
  { transactions }: LedgerFacts,
  report: LookupReport,
): string | undefined {
  const { store, exposure, kind, key, found } = report;
  const isOffline = history.isSignedOffline(exposure.fingerprint);
  // The journal has no key images for a transaction whose signature never came back.
  const isIndexed = !isOffline || kind !== "key image";
  const isStored = exposure.store === store && isIndexed;
  if (found === undefined) return isStored ? "nothing" : undefined;
  const { id, state, attempt } = found;
  const hasLanded = transactions.some(({ fingerprint }) => fingerprint === exposure.fingerprint);
  if (isStored && hasLanded && state !== "paid") return `"${id}", which is ${state}, although it landed`;
  if (attempt === undefined)
    return state === "paid" && kind !== "hash" ? undefined : `"${id}" without an attempt`;
  if (kind !== "hash") {
    const keys = [...attempt.keyImages.map((one) => bytesToHex(one)), ...listOutputKeys(attempt.outputs)];
    return keys.includes(key) ? undefined : `an attempt of "${id}" without that key`;
  }
  const isSame = isOffline
    ? listOutputKeys(attempt.outputs).sort().join() === listOutputKeys(exposure.prefix.outputs).sort().join()
    : history.findExposure(attempt.id)?.fingerprint === exposure.fingerprint;
  if (!isSame) return `another attempt of "${id}"`;
  const transfers = history
    .intentsOfPayment(id, store)
    .flatMap(({ terms }) => (terms.kind === "transfer" ? terms : []));
  if (transfers.length === 0) return undefined;
  if (!transfers.some(({ legs }) => paysExactly(exposure.prefix, legs)))
    return `"${id}", which has other terms`;
  return attempt.state === "paid" && !hasLanded ? "a paid attempt that did not land" : undefined;
}
