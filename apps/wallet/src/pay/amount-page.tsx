import { Button, Field, language, Page } from "@mobilecoin-ts/ui";
import { useState } from "preact/hooks";
import { isRedemption } from "../codes/redemption.ts";
import { UnverifiedFunds } from "../ledger-device/unverified-funds.tsx";
import { FiatValue } from "../prices/fiat-value.tsx";
import { isRequestedAmount } from "../recipients/payee.ts";
import { tokenOf, useSession } from "../session/index.ts";
import { AmountField } from "./amount/amount-field.tsx";
import { Available } from "./amount/available.tsx";
import { useBalanceCheck, useMaxAmount } from "./amount/balance-check.ts";
import { useOwnTokens } from "./amount/own-tokens.ts";
import { readAmount } from "./amount/read-amount.ts";
import { SendAmountField } from "./amount/send-amount-field.tsx";
import { ExpiryWarning } from "./expiry-warning.tsx";
import { messages } from "./messages.ts";
import type { Draft } from "./pay-flow.ts";
import { PayeeHead } from "./payee-head.tsx";
import { PayeeNotices } from "./payee-notices.tsx";
import { RepeatWarning } from "./repeat-warning.tsx";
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
  const { payee, typed, tokenId, note, redemption, returnUrl } = draft;
  const { network } = useSession();
  const token = tokenOf(network, tokenId);
  const tokens = useOwnTokens(payee.asked?.tokenId);
  const parsed = readAmount(typed, token, language.value);
  const amount = "amount" in parsed ? parsed.amount : undefined;
  const max = useMaxAmount(tokenId);
  const shortfall = useBalanceCheck(amount, token, max);
  const isReady = amount !== undefined && shortfall === undefined && isRedemption(redemption);
  const [isFixed, setFixed] = useState(isRequestedAmount(payee, amount, tokenId));
  const field = {
    typed,
    token,
    tokens,
    error: shortfall,
    onInput: (value: string) => onChange({ typed: value, isMax: false }),
    onToken: (id: bigint) => onChange({ tokenId: id }),
  };
  return (
    <Page title={payee.isBurn ? messages.burn : messages.send} back="/pay">
      <PayeeHead payee={payee} />
      <ExpiryWarning payee={payee} />
      <PayeeNotices payee={payee} returnUrl={returnUrl} />
      <RepeatWarning payee={payee} />
      <form
        class="stack"
        onSubmit={(event) => {
          event.preventDefault();
          if (isReady) onNext(amount);
        }}
      >
        {isFixed ? (
          <AmountField
            {...field}
            isReadOnly
            hint={<Available tokenId={tokenId} />}
            conversion={<FiatValue value={amount ?? 0n} tokenId={tokenId} />}
            action={
              <Button kind="quiet" onClick={() => setFixed(false)}>
                <span class="amount-action">{messages.changeAmount}</span>
              </Button>
            }
          />
        ) : (
          <SendAmountField
            {...field}
            max={max}
            isMax={draft.isMax}
            onMax={(value) => onChange({ typed: value, isMax: true })}
            isRequested={payee.asked?.amount !== undefined}
          />
        )}
        {shortfall !== undefined && returnUrl && <ReturnLink url={returnUrl} />}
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
          <Button type="submit" kind="main" full disabled={!isReady}>
            {messages.continue}
          </Button>
        </div>
      </form>
    </Page>
  );
}
