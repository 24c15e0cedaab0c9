import { Button, Facts, Field, Form, Page } from "@mobilecoin-ts/ui";
import { useEffect, useMemo, useState } from "preact/hooks";
import { isRedemption } from "../codes/redemption.ts";
import { UnverifiedFunds } from "../ledger-device/unverified-funds.tsx";
import { FiatValue } from "../prices/fiat-value.tsx";
import { findRequiredToken, isRequestedAmount, type Payee } from "../recipients/payee.ts";
import { useAccountFact } from "../spend/account-fact.tsx";
import { RepeatList } from "../spend/repeat-list.ts";
import { RepeatWarning } from "../spend/repeat-warning.tsx";
import { useSpender } from "../spend/use-spend-review.ts";
import { AmountAction } from "./amount/amount-field.tsx";
import { SpendAmountField } from "./amount/spend-amount-field.tsx";
import { useAmountForm } from "./amount/use-amount-form.ts";
import { ExpiryWarning } from "./expiry-warning.tsx";
import { messages } from "./messages.ts";
import type { Draft } from "./pay-flow.ts";
import { PayeeHead } from "./payee-head.tsx";
import { PayeeNotices } from "./payee-notices.tsx";
import { ReturnLink } from "./return-link/return-link.tsx";
import { SyncNotice } from "./sync-notice.tsx";
import "./actions.css";

export interface AmountPageProps {
  readonly draft: Draft;
  readonly onChange: (change: Partial<Draft>) => void;
  readonly onNext: (amount: bigint) => void;
}

/** Renders the page for entering a payment's amount. A requested amount is fixed until the user chooses to change it. */
export function AmountPage({ draft, onChange, onNext }: AmountPageProps) {
  const { payee, note, redemption, returnUrl } = draft;
  const form = useAmountForm("payment", draft, onChange, findRequiredToken(payee));
  const { amount, error, token } = form;
  const account = useAccountFact();
  const repeats = useRepeats(payee);
  const isReady = amount !== undefined && error === undefined && isRedemption(redemption);
  const [isFixed, setFixed] = useState(
    !draft.isMax && !draft.fiat && isRequestedAmount(payee, amount, token.id),
  );
  return (
    <Page title={payee.isBurn ? messages.burn : messages.send} back="/pay">
      <PayeeHead payee={payee} />
      {account && <Facts facts={[account]} />}
      <ExpiryWarning payee={payee} />
      <PayeeNotices payee={payee} returnUrl={returnUrl} />
      <RepeatWarning
        repeats={repeats}
        to={payee}
        requestAction={returnUrl && <ReturnLink url={returnUrl} />}
      />
      <Form
        class="stack"
        onSubmit={() => {
          if (isReady) onNext(amount);
        }}
      >
        {isFixed ? (
          <SpendAmountField
            key="fixed"
            form={form}
            isReadOnly
            conversion={<FiatValue value={amount ?? 0n} tokenId={token.id} />}
            action={<AmountAction label={messages.changeAmount} onClick={() => setFixed(false)} />}
          />
        ) : (
          <SpendAmountField form={form} isFirst={payee.asked?.amount !== undefined || draft.typed === ""} />
        )}
        {error !== undefined && returnUrl && <ReturnLink url={returnUrl} />}
        {payee.isBurn && (
          <Field
            label={messages.redemption}
            optional
            value={redemption}
            hint={messages.redemptionHint}
            error={isRedemption(redemption) ? undefined : messages.redemptionTooLong}
            onInput={(value) => onChange({ redemption: value })}
            autocomplete="off"
          />
        )}
        <Field
          label={messages.note}
          optional
          value={note}
          hint={messages.noteHint}
          onInput={(value) => onChange({ note: value })}
          autocomplete="off"
          maxLength={500}
        />
        <UnverifiedFunds />
        <SyncNotice />
        <div class="sticky-action">
          <Button type="submit" kind="main" full disabled={error !== undefined}>
            {messages.continue}
          </Button>
        </div>
      </Form>
    </Page>
  );
}

/** Returns the repeats that are known before the user enters an amount: a request's payments, and undecided ones. */
function useRepeats({ code, asked }: Payee) {
  const spender = useSpender();
  const list = useMemo(() => {
    const payee = { to: code, amount: asked?.amount ?? 1n, tokenId: asked?.tokenId ?? 0n };
    return new RepeatList(spender, { readSubject: () => payee });
  }, [spender.wallet, code]);
  useEffect(() => list.follow(), [list]);
  return list.all.value;
}
