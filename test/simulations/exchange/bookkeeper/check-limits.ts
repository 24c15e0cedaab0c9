/** Checks that all spending from a restricted API key's account complies with that key's rules. */

import type { Coin, Transaction } from "../../../testkit/bookkeeper/read-ledger.ts";
import { addressOf, b58, OUTSIDE, type RestrictedKey, TOKENS } from "../world/parties.ts";
import type { ApprovedPayment } from "../world/records.ts";
import { HIGHEST_MINIMUM_FEE } from "../world/unreliable-network.ts";

/** The default fee cap of a restricted key, which is ten times the network's minimum fee. */
const DEFAULT_MAX_FEE = 10n * BigInt(HIGHEST_MINIMUM_FEE);

/** Yields a description of each broken rule. */
export function* checkLimits(
  transactions: readonly Transaction[],
  { account, dailyLimits, approvalAbove, allowedPayees, maxFee = DEFAULT_MAX_FEE }: RestrictedKey,
  approvals: readonly ApprovedPayment[],
): Generator<string> {
  const unused = new Set(approvals);
  const isOwn = ({ owner }: Coin) => owner === account.key;
  const isAllowed = ({ owner, subaddress }: Coin) =>
    owner === OUTSIDE.key && allowedPayees?.includes(Number(subaddress));

  for (const tokenId of TOKENS) {
    const total = (coins: readonly Coin[]) =>
      coins.reduce((sum, { amount }) => (amount.tokenId === tokenId ? sum + amount.value : sum), 0n);
    let spent = 0n;
    for (const { blockIndex, inputs, outputs, fee: feeAmount } of transactions) {
      const outflow = total(inputs.filter(isOwn)) - total(outputs.filter(isOwn));
      if (outflow <= 0n) continue;
      spent += outflow;
      const fee = feeAmount?.tokenId === tokenId ? feeAmount.value : 0n;
      const payment = `in block ${blockIndex}, the ${account.name} key spent ${outflow} of token ${tokenId}`;
      if (fee > maxFee) yield `${payment} with a fee of ${fee}, but its maximum fee is ${maxFee}`;
      if (allowedPayees !== undefined && outflow !== fee + total(outputs.filter(isAllowed)))
        yield `${payment} on an address that is not allowed`;
      if (approvalAbove === undefined || outflow <= (approvalAbove[Number(tokenId)] ?? 0n)) continue;
      const payee = outputs.find(isAllowed);
      const address = payee && b58(addressOf(OUTSIDE, Number(payee.subaddress)));
      const approval = [...unused].find(
        (terms) =>
          terms.address === address &&
          terms.amount.tokenId === tokenId &&
          terms.amount.value === outflow - fee,
      );
      if (approval === undefined) yield `${payment} without an approval`;
      else unused.delete(approval);
    }
    const limit = dailyLimits?.[Number(tokenId)];
    if (limit !== undefined && spent > limit)
      yield `the ${account.name} key spent ${spent} of token ${tokenId}, but its daily limit is ${limit}`;
  }
}
