import type { Coin, Transaction } from "../../../testkit/bookkeeper/read-ledger.ts";
import { HOT } from "../world/parties.ts";
import type { Records } from "../world/records.ts";
import { orderPaidBy } from "./check-books.ts";
import { isMove } from "./check-moves.ts";

/**
 * Compares the hot account's cancellations and their fees with the service's reports, and yields each discrepancy. In
 * the ledger, a cancellation is a transaction that costs only its fee, and is not a transfer, a merge or a move.
 */
export function* checkCancellations(
  transactions: readonly Transaction[],
  records: Records,
): Generator<string> {
  const total = (coins: readonly Coin[]) =>
    coins.reduce((sum, { owner, amount }) => (owner === HOT.key ? sum + amount.value : sum), 0n);
  const fees = transactions.flatMap(({ inputs, outputs, fee }) => {
    if (fee === undefined || total(inputs) - total(outputs) !== fee.value) return [];
    const isOther = outputs.some((coin) => records.merges.has(coin.publicKey) || orderPaidBy(coin, records));
    return isOther || isMove({ inputs, outputs }, records) ? [] : [fee.value];
  });
  const requested = [...records.cancellations].filter(([, { account }]) => account === HOT);
  const least = requested.filter(([, { result }]) => result === "cancelled").length;
  const most = requested.filter(([, { result }]) => result !== "tooLate").length;
  if (fees.length < least || fees.length > most)
    yield `the ledger has ${fees.length} cancellations, but the service's reports allow ${least} to ${most}`;
  for (const [key, { fee }] of requested) {
    if (fee === undefined) continue;
    const index = fees.indexOf(fee);
    if (index < 0) yield `cancelling ${key} was reported to cost ${fee}, but the ledger has no such fee`;
    else fees.splice(index, 1);
  }
}
