/** Checks the moves of invoice funds. `checkBooks` checks their destination, and that they are not deposits. */
import { CHANGE_SUBADDRESS } from "@mobilecoin-ts/account";
import type { Coin, Transaction } from "../../../testkit/bookkeeper/read-ledger.ts";
import { HOT, TOKENS } from "../world/parties.ts";
import type { Records } from "../world/records.ts";
import { HIGHEST_MINIMUM_FEE } from "../world/unreliable-network.ts";

/** The documented minimum value of a move, in fees. */
export const MIN_FEES = 10n;

/** Returns whether a transaction merges invoice funds into one output and a decoy. */
export function isMove(
  { inputs, outputs }: Pick<Transaction, "inputs" | "outputs">,
  { bills }: Records,
): boolean {
  if (inputs.length === 0 || outputs.length !== 2) return false;
  if (outputs.some(({ owner, subaddress }) => owner !== HOT.key || subaddress !== CHANGE_SUBADDRESS))
    return false;
  return inputs.every(({ subaddress }) => bills.some(({ issued }) => issued?.subaddress === subaddress));
}

/** Yields each wasteful move, each wrong account status, and the funds that still need a backup at the end of a run. */
export function* checkMoves(
  transactions: readonly Transaction[],
  { bills, backupReports }: Records,
  isFinal: boolean,
): Generator<string> {
  const invoices = new Set(bills.map(({ issued }) => issued?.subaddress));
  const isOnInvoice = ({ owner, subaddress }: Coin) => owner === HOT.key && invoices.has(subaddress);
  const total = (coins: readonly Coin[], token: bigint) =>
    coins
      .filter((coin) => isOnInvoice(coin) && coin.amount.tokenId === token)
      .reduce((sum, { amount }) => sum + amount.value, 0n);
  const sumUnmoved = (token: bigint, blocks: number) =>
    transactions
      .filter(({ blockIndex }) => blockIndex < blocks)
      .reduce((sum, { inputs, outputs }) => sum + total(outputs, token) - total(inputs, token), 0n);

  for (const { blockIndex, inputs, fee } of transactions) {
    if (fee === undefined || inputs.length === 0 || !inputs.every(isOnInvoice)) continue;
    const moved = total(inputs, fee.tokenId);
    if (moved < MIN_FEES * fee.value) yield `block ${blockIndex} moves ${moved} for a fee of ${fee.value}`;
  }
  for (const token of TOKENS) {
    for (const { minBlocks, maxBlocks, funds } of backupReports) {
      const reported = funds[`${token}`] ?? 0n;
      const actual = Array.from({ length: maxBlocks - minBlocks + 1 }, (_, i) =>
        sumUnmoved(token, minBlocks + i),
      );
      if (!actual.includes(reported))
        yield `at ${minBlocks} blocks, the status shows ${reported} of token ${token} on invoices, but the ledger shows ${actual.join(" or ")}`;
    }
    const unmoved = sumUnmoved(token, Number.POSITIVE_INFINITY);
    if (isFinal && unmoved >= MIN_FEES * BigInt(HIGHEST_MINIMUM_FEE))
      yield `the recovery phrase misses ${unmoved} of token ${token}`;
  }
}
