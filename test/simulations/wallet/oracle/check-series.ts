import type { History, Violation } from "./history.ts";
import { fulfills } from "./intent.ts";
import { fingerprintOf, type LedgerFacts, listOutputKeys, openOutput } from "./read-ledger.ts";

/**
 * Checks that each payment of the series landed only if its caller had authorized that transaction, and had by then
 * been shown the change of every earlier payment. A payout reads the paid rows from the memos of that change. The check
 * does not derive the keys of the series.
 */
export function* checkSeries(
  { series, authorizations }: History,
  { transactions }: LedgerFacts,
): Iterable<Violation> {
  const payments = transactions.flatMap((landed) =>
    series.filter(({ terms }) => fulfills(landed, terms)).map(({ key }) => ({ ...landed, key })),
  );
  for (const [position, { key, fingerprint, blockIndex }] of payments.entries()) {
    const subject = `"${key}" landed in block ${blockIndex}`;
    const authorization = authorizations.find(({ prefix }) => fingerprintOf(prefix) === fingerprint);
    if (authorization === undefined) {
      yield { property: "brokenSeries", message: `${subject}, but its transaction was never authorized` };
      continue;
    }
    for (const earlier of payments.slice(0, position)) {
      const withValue = earlier.tx.prefix.outputs.filter((txOut) => openOutput(txOut)?.value !== 0n);
      if (listOutputKeys(withValue).some((publicKey) => authorization.found.has(publicKey))) continue;
      const message = `${subject}, but ${authorization.by} authorized it without having found "${earlier.key}" of block ${earlier.blockIndex}`;
      yield { property: "brokenSeries", message };
    }
  }
}
