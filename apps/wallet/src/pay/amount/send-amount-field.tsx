import type { Token } from "@mobilecoin-ts/sdk/worker";
import { amount as amountText, Button, language } from "@mobilecoin-ts/ui";
import { useLayoutEffect, useState } from "preact/hooks";
import { isFresh } from "../../network/rates/rate.ts";
import { EnablePricesSheet } from "../../prices/enable-prices-sheet.tsx";
import { FiatValue, TestFundsNote } from "../../prices/fiat-value.tsx";
import { useSession } from "../../session/index.ts";
import { AmountField } from "./amount-field.tsx";
import { Available } from "./available.tsx";
import { fiatToToken, fiatUnit, tokenToFiat } from "./fiat-entry.ts";
import { messages } from "./messages.ts";
import { readAmount, typedAmount } from "./read-amount.ts";

export interface SendAmountFieldProps {
  /** The token amount as text, even while the user enters a fiat amount. */
  readonly typed: string;
  readonly onInput: (typed: string) => void;
  readonly token: Token;
  readonly tokens: readonly Token[];
  readonly onToken: (id: bigint) => void;
  readonly max: bigint;
  /** Whether the amount was last set through `onMax`. It then follows `max`, such as when the token changes. */
  readonly isMax?: boolean | undefined;
  readonly onMax: (typed: string) => void;
  readonly error: string | undefined;
  /** Whether the user is changing a requested amount. The field then takes the focus, and has no Max button. */
  readonly isRequested?: boolean;
}

/** The state of the field while it shows a fiat amount. */
interface FiatInput {
  readonly text: string;
  readonly currency: string;
  /** Whether the user typed the text, so that it determines the token amount. */
  readonly isEdited: boolean;
}

/** Renders an amount field with a Max button and a toggle between the token and the user's local currency. */
export function SendAmountField({
  typed,
  onInput,
  token,
  tokens,
  onToken,
  max,
  isMax,
  onMax,
  error,
  isRequested,
}: SendAmountFieldProps) {
  const session = useSession();
  const [fiat, setFiat] = useState<FiatInput>();
  const [isEnabling, setEnabling] = useState(false);
  const hasPrice = token.id === 0n;
  const latest = session.rate.value;
  const isUsable =
    hasPrice && latest !== undefined && (fiat === undefined || fiat.currency === latest.currency);
  const rate = isUsable && isFresh(latest) ? latest : undefined;
  // Toggling alone must not round the token amount, which may come from Max or a payment request.
  useLayoutEffect(() => {
    if (fiat?.isEdited)
      onInput(rate === undefined ? "" : fiatToToken(fiat.text, rate, token, language.value));
  }, [fiat, rate]);
  const typedMax = typedAmount(max, token, language.value);
  useLayoutEffect(() => {
    if (isMax && fiat === undefined && typed !== typedMax) onMax(typedMax);
  }, [typedMax, fiat]);

  const parsed = readAmount(typed, token, language.value);
  const amount = "amount" in parsed ? parsed.amount : undefined;
  const fiatError =
    rate === undefined
      ? messages.noPrice(token.symbol)
      : "problem" in parsed && parsed.problem === "tooLarge"
        ? messages.problems.tooLarge
        : error;
  const field =
    fiat === undefined
      ? { typed, onInput, token, tokens, error }
      : {
          typed: fiat.text,
          onInput: (text: string) => setFiat({ ...fiat, text, isEdited: true }),
          token: fiatUnit(fiat.currency),
          tokens: [],
          error: fiatError,
        };
  const enterMax = () => {
    setFiat(undefined);
    onMax(typedMax);
  };
  const enterFiat =
    rate &&
    (() =>
      setFiat({
        text: tokenToFiat(typed, rate, token, language.value),
        currency: rate.currency,
        isEdited: false,
      }));
  return (
    <div>
      <AmountField
        {...field}
        onToken={onToken}
        isFirst={isRequested || typed === ""}
        hint={<Available tokenId={token.id} />}
        action={
          !isRequested && (
            <Button kind="quiet" disabled={max === 0n} onClick={enterMax}>
              <span class="amount-action">{messages.max}</span>
            </Button>
          )
        }
        conversion={
          fiat !== undefined ? (
            <>
              <span class="quiet small">
                {amount !== undefined && amountText(amount, token)} <TestFundsNote />
              </span>
              <Button kind="quiet" onClick={() => setFiat(undefined)}>
                {messages.enterIn(token.symbol)}
              </Button>
            </>
          ) : (
            hasPrice && (
              <>
                <FiatValue value={amount ?? 0n} />
                {rate !== undefined && (
                  <Button kind="quiet" onClick={enterFiat}>
                    {messages.enterIn(rate.currency)}
                  </Button>
                )}
                {session.settings.values.value.rates === undefined && (
                  <Button kind="quiet" onClick={() => setEnabling(true)}>
                    {messages.showLocalCurrency}
                  </Button>
                )}
              </>
            )
          )
        }
      />
      {isEnabling && <EnablePricesSheet onClose={() => setEnabling(false)} />}
    </div>
  );
}
