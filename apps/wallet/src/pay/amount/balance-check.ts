import type { MaxSpendable } from "@mobilecoin-ts/sdk";
import { INTERNALS } from "@mobilecoin-ts/sdk/internal/values";
import type { Token } from "@mobilecoin-ts/sdk/worker";
import { useEffect, useMemo, useState } from "preact/hooks";
import { useAccount, useSession } from "../../session/index.ts";
import { estimateMax } from "../../spend/fees.ts";
import { describeShortfall } from "./shortfall.ts";

/**
 * Returns an error message if the account cannot afford the amount, or undefined if it can or the balance is unknown.
 *
 * @param max the result of `useMaxAmount`, if the network fee must fit as well
 */
export function useBalanceCheck(amount: bigint | undefined, token: Token, max?: bigint): string | undefined {
  const { balances, blockIndex } = useAccount().view.value;
  const { hidesBalances } = useSession().settings.values.value;
  if (amount === undefined || blockIndex === undefined) return undefined;
  const balance = balances.get(token.id) ?? { total: 0n, spendable: 0n };
  return describeShortfall(amount, balance, { token, max, hidesBalances });
}

/** Returns the largest amount that the account can send after fees. It is an estimate until the network responds. */
export function useMaxAmount(tokenId: bigint): bigint {
  const spendable = useAccount().view.value.balances.get(tokenId)?.spendable ?? 0n;
  return useMaxSpendable(tokenId)?.afterMerging ?? estimateMax(spendable, tokenId);
}

/** Returns the largest amount that the account can offer. An offer needs a single coin, and only a merge costs a fee. */
export function useMaxOffer(tokenId: bigint): bigint {
  const { wallet, view } = useAccount();
  const { total, spendable = 0n } = view.value.balances.get(tokenId) ?? {};
  let max = useMaxAmount(tokenId);
  const coins = useResult(async () => wallet.snapshot.unspent, [wallet], [total]);
  for (const { amount } of coins ?? [])
    if (amount.tokenId === tokenId && amount.value > max && amount.value <= spendable) max = amount.value;
  return max;
}

/**
 * Returns the largest amounts that the account can send, or undefined while they are unknown. It requests the fee when
 * the user opens the form or selects a token. A new balance causes no request, which would show that a payment arrived.
 */
export function useMaxSpendable(tokenId: bigint): MaxSpendable | undefined {
  const { wallet, view } = useAccount();
  const { balances, syncStatus } = view.value;
  const isOffline = syncStatus.state === "offline";
  const conditions = useResult(
    () => wallet[INTERNALS].fetchConditions(tokenId),
    [wallet, tokenId],
    [isOffline],
  );
  const { total, spendable } = balances.get(tokenId) ?? {};
  return useResult(
    async () => conditions && wallet[INTERNALS].computeMaxSpendable(tokenId, conditions),
    [conditions, spendable],
    [total],
  );
}

/**
 * Returns the result of `read` for the current `inputs`, or undefined until there is one.
 *
 * @param triggers further values that repeat the read when they change, but keep the last result until it ends
 */
function useResult<T>(
  read: () => Promise<T>,
  inputs: readonly unknown[],
  triggers: readonly unknown[],
): T | undefined {
  const key = useMemo(() => Symbol(), inputs);
  const [last, setLast] = useState<{ readonly key: symbol; readonly result: T }>();
  useEffect(() => {
    let isCurrent = true;
    read().then(
      (result) => isCurrent && setLast({ key, result }),
      // The form works without the result, and the review reports the error.
      () => {},
    );
    return () => {
      isCurrent = false;
    };
  }, [key, ...triggers]);
  return last?.key === key ? last.result : undefined;
}
