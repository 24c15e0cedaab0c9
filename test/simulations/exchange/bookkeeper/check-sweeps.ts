import type { Coin, Transaction } from "../../../testkit/bookkeeper/read-ledger.ts";
import { COLD, SHOP, SWEEP_ADDRESS } from "../world/parties.ts";
import type { Records } from "../world/records.ts";

/**
 * Checks that each sweep made one payment, whose amount was fixed before its first transaction, and left its reserve.
 * Yields each discrepancy. Sweeps run one after another, so a transaction's block identifies its sweep.
 */
export function* checkSweeps(
  transactions: readonly Transaction[],
  { sweeps, approvals }: Records,
): Generator<string> {
  const total = (coins: readonly Coin[]) =>
    coins.reduce(
      (sum, { owner, amount }) => (owner === SHOP.key && amount.tokenId === 0n ? sum + amount.value : sum),
      0n,
    );
  const balanceBefore = (block: number) =>
    transactions
      .filter(({ blockIndex }) => blockIndex < block)
      .reduce((sum, { inputs, outputs }) => sum + total(outputs) - total(inputs), 0n);

  for (const [index, { key, reserve, firstBlock, result }] of sweeps.entries()) {
    if (result === undefined) continue;
    const end = sweeps[index + 1]?.firstBlock ?? Number.POSITIVE_INFINITY;
    const spends = transactions.filter(
      ({ blockIndex, inputs }) => blockIndex >= firstBlock && blockIndex < end && total(inputs) > 0n,
    );
    const payments = spends.flatMap(({ blockIndex, outputs }) =>
      outputs.filter(({ owner }) => owner === COLD.key).map(({ amount }) => ({ blockIndex, ...amount })),
    );
    const [[first], [payment]] = [spends, payments];
    if (first === undefined || payment === undefined || payments.length > 1) {
      yield `${key} made ${payments.length} payments`;
      continue;
    }
    const paid = `${key} paid ${payment.value}`;
    if (!approvals.some(({ address, amount }) => address === SWEEP_ADDRESS && amount.value === payment.value))
      yield `${paid}, which the operator did not approve`;
    if (result.amount !== undefined && result.amount !== payment.value)
      yield `${paid}, but its log shows ${result.amount}`;
    if (result.isAmountFixed && result.amount === undefined)
      yield `${paid}, but its key was reported as reused although no store was lost`;
    const available = balanceBefore(first.blockIndex) - reserve;
    if (result.isAmountFixed && payment.value > available)
      yield `${paid}, but only ${available} was available before its first transaction`;
    // If the fee rises after the amount is fixed, the reserve pays the difference.
    const fees = spends.reduce((sum, { fee }) => sum + (fee?.value ?? 0n), 0n);
    const remaining = balanceBefore(payment.blockIndex + 1);
    if (remaining < reserve - fees) yield `${paid}, which left ${remaining} of a reserve of ${reserve}`;
  }
}
