import { amount as amountText, Button, language } from "@mobilecoin-ts/ui";
import { useState } from "preact/hooks";
import { EnablePricesSheet } from "../../prices/enable-prices-sheet.tsx";
import { FiatValue, TestFundsNote } from "../../prices/fiat-value.tsx";
import { useSession } from "../../session/index.ts";
import { describeAvailable } from "./amount-entry.ts";
import { AmountAction, AmountField, type AmountFieldProps } from "./amount-field.tsx";
import { fiatUnit, tokenToFiat } from "./fiat-entry.ts";
import { messages } from "./messages.ts";
import { readAmount } from "./read-amount.ts";
import type { AmountForm } from "./use-amount-form.ts";

export interface SpendAmountFieldProps extends Partial<AmountFieldProps> {
  readonly form: AmountForm;
}

/** Renders an amount to spend, with the available amount, a Max button and a toggle for the user's local currency. */
export function SpendAmountField({ form, ...overrides }: SpendAmountFieldProps) {
  const { entry, change, token, limits, rate, amount } = form;
  const { typed, fiat } = entry;
  const hasRates = useSession().settings.values.value.rates !== undefined;
  const [isEnabling, setEnabling] = useState(false);
  const read = readAmount(typed, token, language.value);
  const tooLarge = "problem" in read && read.problem === "tooLarge" ? messages.problems.tooLarge : undefined;
  const fiatField = fiat && {
    typed: fiat.text,
    onInput: (text: string) => change({ fiat: { ...fiat, text, isEdited: true } }),
    token: fiatUnit(fiat.currency),
    tokens: [],
    error: rate === undefined ? messages.noPrice(token.symbol) : (tooLarge ?? form.error),
    conversion: (
      <>
        <span class="quiet small">
          {amount !== undefined && amountText(amount, token)} <TestFundsNote />
        </span>
        <Button kind="quiet" onClick={() => change({ fiat: undefined })}>
          {messages.enterIn(token.symbol)}
        </Button>
      </>
    ),
  };
  // Toggling alone must not round the token amount, which may come from Max or a payment request.
  const enterFiat =
    rate &&
    (() => {
      const text = tokenToFiat(typed, rate, token, language.value);
      change({ isMax: false, fiat: { text, currency: rate.currency, isEdited: false } });
    });
  return (
    <div>
      <AmountField
        typed={typed}
        onInput={(text) => change({ typed: text, isMax: false })}
        token={token}
        tokens={form.tokens}
        onToken={(tokenId) => change({ tokenId })}
        error={form.error}
        hint={describeAvailable(form)}
        isFirst={typed === ""}
        action={
          <AmountAction
            disabled={limits.max < limits.min}
            onClick={() => change({ isMax: true, fiat: undefined })}
          />
        }
        conversion={
          token.id === 0n && (
            <>
              <FiatValue value={amount ?? 0n} />
              {rate !== undefined && (
                <Button kind="quiet" onClick={enterFiat}>
                  {messages.enterIn(rate.currency)}
                </Button>
              )}
              {!hasRates && (
                <Button kind="quiet" onClick={() => setEnabling(true)}>
                  {messages.showLocalCurrency}
                </Button>
              )}
            </>
          )
        }
        {...fiatField}
        {...overrides}
      />
      {isEnabling && <EnablePricesSheet onClose={() => setEnabling(false)} />}
    </div>
  );
}
