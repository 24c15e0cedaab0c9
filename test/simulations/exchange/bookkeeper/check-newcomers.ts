import type { Transaction } from "../../../testkit/bookkeeper/read-ledger.ts";
import { RETAIL } from "../world/parties.ts";
import type { Records } from "../world/records.ts";

/** Yields each address that a customer received although the ledger already had a payment to it. */
export function* checkNewcomers(
  transactions: readonly Transaction[],
  { newcomers }: Records,
): Generator<string> {
  for (const [customer, { subaddress, blockCount }] of newcomers.entries()) {
    const payment = transactions.find(({ outputs }) =>
      outputs.some((coin) => coin.owner === RETAIL.key && coin.subaddress === BigInt(subaddress)),
    );
    if (payment === undefined || payment.blockIndex >= blockCount) continue;
    const first = newcomers.findIndex((other) => other.subaddress === subaddress);
    yield `newcomer ${customer} received subaddress ${subaddress}, which newcomer ${first} had paid in block ${payment.blockIndex}`;
  }
}
