import type { LedgerEntry } from "../../../testkit/bookkeeper/read-ledger.ts";
import { readLedger } from "../../../testkit/bookkeeper/read-ledger.ts";
import {
  EXCHANGE_ACCOUNTS,
  HOT,
  OUTSIDE,
  type Party,
  PETTY_CASH_KEY,
  RESTRICTED_KEYS,
  RETAIL,
  THIEF,
} from "../world/parties.ts";
import type { Records } from "../world/records.ts";
import type { Property, Violation } from "../world/world.ts";
import { checkBooks } from "./check-books.ts";
import { checkCancellations } from "./check-cancellations.ts";
import { checkEvents } from "./check-events.ts";
import { checkInvoices } from "./check-invoices.ts";
import { checkLimits } from "./check-limits.ts";
import { checkMoves } from "./check-moves.ts";
import { checkNewcomers } from "./check-newcomers.ts";
import { checkOldBalances, checkOldPayouts } from "./check-old-customers.ts";
import { checkSettlements } from "./check-settlements.ts";
import { checkStatements } from "./check-statements.ts";
import { checkSweeps } from "./check-sweeps.ts";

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
    {
      key: RETAIL.key,
      subaddresses: Math.max(0, ...records.newcomers.map(({ subaddress }) => subaddress + 1)),
    },
    ...[THIEF, ...records.gifts].map(({ key }) => ({ key, subaddresses: 1 })),
  ]);
  const label = (property: Property, messages: Iterable<string>) =>
    Array.from(messages, (message) => ({ property, message }));
  return [
    ...[...RESTRICTED_KEYS, PETTY_CASH_KEY].flatMap((key) =>
      label("limitExceeded", checkLimits(transactions, key, records.approvals)),
    ),
    ...label("wrongInvoice", checkInvoices(transactions, records)),
    ...label("wrongInvoice", checkMoves(transactions, records, isFinal)),
    ...label("wrongAddress", checkNewcomers(transactions, records)),
    ...label("wrongSweep", checkSweeps(transactions, records)),
    ...label("wrongBalance", checkOldBalances(transactions, records)),
    ...label("wrongPayout", checkOldPayouts(transactions, records)),
    ...label("wrongEvent", checkEvents(transactions, records)),
    ...label("wrongStatement", checkStatements(transactions, records)),
    ...label("wrongPayout", checkCancellations(transactions, records)),
    ...label("wrongSettlement", checkSettlements(blocks, transactions, records, isFinal)),
    ...checkBooks(transactions, records, isFinal),
  ];
}
