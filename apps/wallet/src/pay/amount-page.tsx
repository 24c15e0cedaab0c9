import { amount as amountText, Button, date, Field, language, Notice, Page } from "@mobilecoin-ts/ui";
import { useState } from "preact/hooks";
import { tokenOf, useAccount, useSession } from "../session/index.ts";
import { AmountField } from "./amount/amount-field.tsx";
import { Available } from "./amount/available.tsx";
import { useOwnTokens } from "./amount/own-tokens.ts";
import { readAmount, typedAmount } from "./amount/read-amount.ts";
import { useTooMuch } from "./amount/too-much.ts";
import { words as amountWords } from "./amount/words.ts";
import { OtherServer } from "./other-server.tsx";
import type { Draft } from "./pay-flow.ts";
import { PayeeHead } from "./payee-head.tsx";
import { isRedemption } from "./redemption.ts";
import { StandingNotice } from "./standing-notice.tsx";
import { words } from "./words.ts";

export interface AmountPageProps {
  readonly draft: Draft;
  readonly onChange: (change: Partial<Draft>) => void;
  readonly onNext: (amount: bigint) => void;
}

/** Renders the page for entering a payment's amount. */
export function AmountPage({ draft, onChange, onNext }: AmountPageProps) {
  const { payee, typed, tokenId, note, redemption } = draft;
  const { network } = useSession();
  const { wallet, code } = useAccount();
  const token = tokenOf(network, tokenId);
  const tokens = useOwnTokens(payee.asked?.tokenId);
  const [isAsking, setAsking] = useState(false);
  const read = readAmount(typed, token, language.value);
  const tooMuch = useTooMuch("amount" in read ? read.amount : undefined, token);
  const isReady = "amount" in read && tooMuch === undefined && isRedemption(redemption);
  const takeAll = async () => {
    setAsking(true);
    try {
      const { afterMerging } = await wallet.maxSpendable(tokenId);
      onChange({ typed: typedAmount(afterMerging, token, language.value) });
    } catch {
      // The review step reports network errors.
    }
    setAsking(false);
  };
  return (
    <Page title={words.pay} back="/pay">
      <PayeeHead payee={payee} />
      <OtherServer payee={payee} />
      {payee.isBurn && <Notice title={words.burnWarning}>{words.burnAdvice}</Notice>}
      <Asked draft={draft} />
      {payee.code === code && <Notice title={words.ownAddress}>{words.ownAddressAdvice}</Notice>}
      <form
        class="stack"
        onSubmit={(event) => {
          event.preventDefault();
          if (isReady) onNext(read.amount);
        }}
      >
        <AmountField
          {...{ typed, token, tokens }}
          isFirst={typed === ""}
          onInput={(value) => onChange({ typed: value })}
          onToken={(id) => onChange({ tokenId: id })}
          error={tooMuch}
          hint={<Available tokenId={tokenId} />}
          action={
            <Button kind="quiet" busy={isAsking} onClick={() => void takeAll()}>
              {amountWords.all}
            </Button>
          }
        />
        {payee.isBurn && (
          <Field
            label={words.redemption}
            optional
            value={redemption}
            hint={words.redemptionHint}
            error={isRedemption(redemption) ? undefined : words.redemptionTooLong}
            onInput={(value) => onChange({ redemption: value })}
            autocomplete="off"
          />
        )}
        <Field
          label={words.note}
          optional
          value={note}
          hint={words.noteHint}
          onInput={(value) => onChange({ note: value })}
          autocomplete="off"
          maxLength={500}
        />
        <StandingNotice />
        <Button type="submit" kind="main" full disabled={!isReady}>
          {words.next}
        </Button>
      </form>
    </Page>
  );
}

/** Shows a payment request, and warns if it has already been paid. */
function Asked({ draft: { payee } }: { readonly draft: Draft }) {
  const { network } = useSession();
  const { history } = useAccount().view.value;
  const { asked } = payee;
  if (asked === undefined) return null;
  const { id, amount, tokenId, note } = asked;
  const before =
    id === undefined
      ? undefined
      : history.find((entry) => entry.kind === "sent" && entry.paymentRequestId === id);
  const wish =
    amount === undefined ? words.asksOpen : words.asks(amountText(amount, tokenOf(network, tokenId)));
  return (
    <>
      <Notice title={wish}>{note === "" ? undefined : note}</Notice>
      {before !== undefined && (
        <Notice tone="lagging" title={words.paidBefore}>
          {words.paidBeforeAdvice(
            amountText(before.amount, tokenOf(network, before.tokenId)),
            date(Number(before.time ?? 0n) * 1000),
          )}
        </Notice>
      )}
    </>
  );
}
