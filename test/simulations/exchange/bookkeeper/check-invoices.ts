/** Derives the state of each invoice from the ledger, and compares it with what the service reported. */

import type { Transaction } from "../../../testkit/bookkeeper/read-ledger.ts";
import { HOT } from "../world/parties.ts";
import type { Bill, Records } from "../world/records.ts";

/** Yields a description of every discrepancy. States are checked once the exchange has read them, at the end of a run. */
export function* checkInvoices(transactions: readonly Transaction[], records: Records): Generator<string> {
  const payments = transactions
    .flatMap(({ inputs, outputs }) => (inputs.length === 0 ? outputs : []))
    .filter(({ owner, publicKey }) => owner === HOT.key && !records.uncertain.has(publicKey));
  const bySubaddress = Map.groupBy(payments, ({ subaddress }) => subaddress);
  const used = new Set<bigint>();
  for (const bill of records.bills) {
    const { key, amount, issued, reported } = bill;
    if (issued === undefined) continue;
    if (used.has(issued.subaddress)) yield `${key} reuses subaddress ${issued.subaddress}`;
    used.add(issued.subaddress);
    if (reported === undefined) continue;
    const coins = bySubaddress.get(issued.subaddress) ?? [];
    const received = coins
      .filter((coin) => coin.amount.tokenId === amount.tokenId)
      .reduce((sum, coin) => sum + coin.amount.value, 0n);
    const state = expectState(bill, received);
    if (reported.state !== state || reported.received !== received)
      yield `${key} is ${reported.state} with ${reported.received}, but the ledger shows ${state} with ${received}`;
    if (reported.cancelledAt !== bill.cancelledAt)
      yield `${key} has the cancellation time ${reported.cancelledAt}, but the biller recorded ${bill.cancelledAt}`;
    const events = coins.map(({ publicKey }) => `invoice_deposit_${publicKey}`);
    if (state === "expired") events.push(`invoice_expiry_${issued.id}`);
    for (const id of events) if (!records.invoiceEvents.has(id)) yield `${key} lacks the event ${id}`;
  }
}

function expectState({ amount, isOverdue, hasTimestamps, reported }: Bill, received: bigint): string {
  if (isOverdue && received < amount.value) return "expired";
  // Without timestamps, the verdict depends on whether a quorum was polled before the payment.
  if (isOverdue && (hasTimestamps || reported?.state === "paid_late")) return "paid_late";
  if (received === 0n) return "open";
  if (received === amount.value) return "paid";
  return received < amount.value ? "partly_paid" : "overpaid";
}
