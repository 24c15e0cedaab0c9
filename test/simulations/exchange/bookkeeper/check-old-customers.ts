import type { Coin, Transaction } from "../../../testkit/bookkeeper/read-ledger.ts";
import { OUTSIDE, RECOVERED } from "../world/parties.ts";
import type { Records } from "../world/records.ts";

/** Yields each balance of the recovered account that exceeds what it has owned since the blocks that it had scanned. */
export function* checkOldBalances(transactions: readonly Transaction[], records: Records): Generator<string> {
  const sum = (coins: readonly Coin[]) =>
    coins
      .filter(({ owner, amount }) => owner === RECOVERED.key && amount.tokenId === 0n)
      .reduce((total, { amount }) => total + amount.value, 0n);
  const changes = transactions
    .map(({ blockIndex, inputs, outputs }) => ({ blockIndex, change: sum(outputs) - sum(inputs) }))
    .filter(({ change }) => change !== 0n);
  for (const { blockCount, value } of records.unspentReports) {
    let balance = 0n;
    let highest = 0n;
    for (const { blockIndex, change } of changes) {
      balance += change;
      if (blockIndex < blockCount || balance > highest) highest = balance;
    }
    if (value > highest)
      yield `the recovered account reported ${value} as unspent after ${blockCount} blocks, but has had at most ${highest} since`;
  }
}

/** Yields each payout of the recovered account that was reported as paid, and is not in the ledger exactly once. */
export function* checkOldPayouts(transactions: readonly Transaction[], records: Records): Generator<string> {
  const paid = transactions
    .filter(({ inputs }) => inputs[0]?.owner === RECOVERED.key)
    .flatMap(({ outputs }) => outputs.filter(({ owner }) => owner === OUTSIDE.key));
  for (const value of records.recoveredPayouts) {
    const times = paid.filter(({ amount }) => amount.value === value).length;
    if (times !== 1) yield `the recovered account's payout of ${value} was paid ${times} times`;
  }
}
