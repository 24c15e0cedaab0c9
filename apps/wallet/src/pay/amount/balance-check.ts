import type { Token } from "@mobilecoin-ts/sdk/worker";
import { useEffect, useState } from "preact/hooks";
import { useAccount } from "../../session/index.ts";
import { estimateMax } from "../../spend/fees.ts";
import { messages } from "./messages.ts";
import { shortfallOf } from "./shortfall.ts";

/**
 * Returns an error message if the account cannot afford the amount, or undefined if it can or the balance is unknown.
 *
 * @param max the result of `useMaxAmount`, if the network fee must fit as well
 */
export function useBalanceCheck(amount: bigint | undefined, token: Token, max?: bigint): string | undefined {
  const { balances, blockIndex } = useAccount().view.value;
  if (amount === undefined || blockIndex === undefined) return undefined;
  const shortfall = shortfallOf(amount, balances.get(token.id) ?? { total: 0n, spendable: 0n }, max);
  return shortfall && messages.shortfalls[shortfall];
}

/** Returns the largest amount that the account can send after fees. It is an estimate until the network responds. */
export function useMaxAmount(tokenId: bigint): bigint {
  const { id, wallet, view } = useAccount();
  const { balances, syncStatus } = view.value;
  const spendable = balances.get(tokenId)?.spendable ?? 0n;
  const key = `${id} ${tokenId} ${spendable}`;
  const [exact, setExact] = useState<{ readonly key: string; readonly max: bigint }>();
  useEffect(() => {
    let isCurrent = true;
    wallet.maxSpendable(tokenId).then(
      ({ afterMerging }) => isCurrent && setExact({ key, max: afterMerging }),
      // The estimate remains in use, and the review reports network errors.
      () => {},
    );
    return () => {
      isCurrent = false;
    };
  }, [key, syncStatus.state === "offline"]);
  return exact?.key === key ? exact.max : estimateMax(spendable, tokenId);
}
