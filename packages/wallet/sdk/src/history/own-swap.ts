/** If an account takes its own offer, both amounts return to it. The transaction is then a self-transfer that costs its fee. */
import type { Amount } from "@mobilecoin-ts/transaction";
import { sumOf } from "../payments/plan/inputs.ts";
import { type Flows, includesKey } from "./block-flows.ts";
import type { HistoryEntry } from "./entry.ts";

type Description = Pick<
  HistoryEntry,
  "kind" | "amount" | "fee" | "balanceChanges" | "counterparties" | "payeeCount"
>;

/** Returns the fields that describe a swap between the account and itself, given the outputs that it created. */
export function describeOwnSwap(created: Flows["received"], fee: Amount): Description {
  const returned = created.filter(({ amount }) => amount.tokenId === fee.tokenId);
  return {
    kind: "selfTransfer",
    amount: { ...fee, value: sumOf(returned) },
    fee,
    balanceChanges: [{ ...fee, value: -fee.value }],
    counterparties: [],
    payeeCount: 0,
  };
}

/**
 * Returns a block's memo entries with one entry for an own offer that was taken without this store, or undefined if there is
 * none. A swap has no memos, so only its effect shows it: the price leaves and arrives again, and the offered token returns
 * as change, less the fee.
 */
export function joinOwnSwap(block: Flows, entries: readonly HistoryEntry[]): HistoryEntry[] | undefined {
  const outflows = entries.filter(
    ({ kind, fee, isIncomplete }) => kind === "sent" && fee === undefined && !isIncomplete,
  );
  if (outflows.length !== 2) return undefined;
  for (const price of outflows) {
    const income = entries.find(
      ({ kind, amount, counterparties, isIncomplete }) =>
        kind === "received" &&
        !isIncomplete &&
        counterparties.length === 0 &&
        amount.tokenId === price.amount.tokenId &&
        amount.value === price.amount.value,
    );
    const cost = outflows.find((outflow) => outflow !== price);
    if (income === undefined || cost === undefined) continue;

    const parts = [cost, price, income];
    const outputKeys = parts.flatMap((part) => part.outputKeys);
    const created = block.received.filter(({ txOut }) => includesKey(outputKeys, txOut.publicKey));
    const swap = { ...cost, ...describeOwnSwap(created, cost.amount), outputKeys };
    if (swap.amount.value > 0n) return [swap, ...entries.filter((entry) => !parts.includes(entry))];
  }
  return undefined;
}
