import type { Token } from "@mobilecoin-ts/sdk/worker";
import { language } from "@mobilecoin-ts/ui";
import { useEffect, useMemo, useState } from "preact/hooks";
import { useHiddenAmounts } from "../../masking/hidden-amounts.ts";
import { isFresh, type Rate } from "../../network/rates/rate.ts";
import { tokenOf, useAccount, useSession } from "../../session/index.ts";
import {
  computeLimits,
  estimateLimits,
  fetchAllConditions,
  findKnownFee,
  type SpendKind,
} from "../../spend/limits.ts";
import {
  type AmountEntry,
  checkMaximum,
  checkMinimum,
  chooseToken,
  type Funds,
  listTokenIds,
  resolveEntry,
} from "./amount-entry.ts";
import { parseAmount } from "./read-amount.ts";

/** The state of an amount form. `SpendAmountField` renders it. */
export interface AmountForm extends Funds {
  /** The entry, with its token and its token amount resolved. */
  readonly entry: AmountEntry;
  readonly change: (change: Partial<AmountEntry>) => void;
  readonly tokens: readonly Token[];
  /** The token's price, if it has a fresh one in the entry's currency. */
  readonly rate: Rate | undefined;
  /** The entered amount, even if it is outside the limits. */
  readonly amount: bigint | undefined;
  readonly error: string | undefined;
}

/**
 * Checks an entry against the account's funds.
 *
 * @param requiredToken the only token to offer, even if the account does not hold it
 */
export function useAmountForm(
  kind: SpendKind,
  entered: AmountEntry,
  onChange: (entry: AmountEntry) => void,
  requiredToken?: bigint,
): AmountForm {
  const session = useSession();
  const { network } = session;
  const { balances } = useAccount().view.value;
  const tokenIds = listTokenIds(network.tokens, balances, entered.tokenId, requiredToken);
  const tokens = tokenIds.map((id) => tokenOf(network, id));
  const tokenId = entered.tokenId ?? chooseToken(tokens, balances);
  const funds = useFunds(kind, tokenId);

  const latest = tokenId === 0n ? session.rate.value : undefined;
  const isUsable = latest && isFresh(latest) && (entered.fiat ?? latest).currency === latest.currency;
  const rate = isUsable ? latest : undefined;
  const entry = { ...entered, tokenId, typed: resolveEntry(entered, funds, rate, language.value) };
  const amount = parseAmount(entry.typed, funds.token, language.value);
  const error =
    amount === undefined ? undefined : (checkMinimum(amount, funds) ?? checkMaximum(amount, funds));
  return {
    ...funds,
    entry,
    change: (change) => onChange({ ...entry, ...change }),
    tokens,
    rate,
    amount,
    error,
  };
}

/**
 * Returns the account's funds for a spend. The limits are estimates until the network responds. All fees are requested when
 * the user opens the form. A new balance causes no request, which would show that a payment arrived.
 */
export function useFunds(kind: SpendKind, tokenId: bigint): Funds {
  const { wallet, view } = useAccount();
  const { balances, syncStatus, blockIndex } = view.value;
  const { total = 0n, spendable = 0n, unverified = 0n } = balances.get(tokenId) ?? {};
  const allConditions = useResult(
    () => fetchAllConditions(wallet),
    [wallet],
    [syncStatus.state === "offline"],
  );
  const conditions = allConditions?.get(tokenId);
  const limits = useResult(
    async () => conditions && computeLimits(wallet, kind, tokenId, conditions),
    [conditions, spendable],
    [total],
  );
  // Unverified funds may cover an unsigned payment. Its review then asks for a sync with the signing device.
  const isKnown = blockIndex !== undefined && (kind !== "unsigned" || unverified === 0n);
  return {
    token: tokenOf(useSession().network, tokenId),
    limits: limits ?? estimateLimits(kind, { value: spendable, tokenId }, findKnownFee(wallet, tokenId)),
    balance: isKnown ? { total, spendable } : undefined,
    areHidden: useHiddenAmounts().areHidden,
  };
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
