import type { LedgerEntry } from "../../../testkit/bookkeeper/read-ledger.ts";
import { readLedger } from "../../../testkit/bookkeeper/read-ledger.ts";
import { EXCHANGE_ACCOUNTS, HOT, OUTSIDE, type Party, RESTRICTED_KEYS, THIEF } from "../world/parties.ts";
import type { Records } from "../world/records.ts";
import type { Violation } from "../world/world.ts";
import { checkBooks } from "./check-books.ts";
import { checkInvoices } from "./check-invoices.ts";
import { checkLimits } from "./check-limits.ts";

/**
 * Returns every discrepancy between the ledger and the exchange's records, and every violation of an API key's rules.
 * See `checkBooks` for the meaning of `isFinal`.
 */
export function audit(
  blocks: readonly (readonly LedgerEntry[])[],
  records: Records,
  addressCount: (account: Party) => number,
  isFinal: boolean,
): Violation[] {
  const invoices = records.bills.flatMap(({ issued }) => issued?.subaddress ?? []);
  const transactions = readLedger(blocks, [
    ...EXCHANGE_ACCOUNTS.map((account) => ({
      key: account.key,
      subaddresses: addressCount(account),
      invoices: account === HOT ? invoices : [],
    })),
    { key: OUTSIDE.key, subaddresses: Math.max(...EXCHANGE_ACCOUNTS.map(addressCount)) },
    ...[THIEF, ...records.gifts].map(({ key }) => ({ key, subaddresses: 1 })),
  ]);
  const brokenRules = RESTRICTED_KEYS.flatMap((key) => [
    ...checkLimits(transactions, key, records.approvals),
  ]);
  return [
    ...brokenRules.map((message) => ({ property: "limitExceeded", message }) as const),
    ...Array.from(
      checkInvoices(transactions, records),
      (message) => ({ property: "wrongInvoice", message }) as const,
    ),
    ...checkBooks(transactions, records, isFinal),
  ];
}
