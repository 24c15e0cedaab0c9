import { createIdempotencyKey } from "@mobilecoin-ts/sdk/worker";
import { Button, date, Field, go, language, Page } from "@mobilecoin-ts/ui";
import { useMemo, useState } from "preact/hooks";
import { tokenOf, useAccount, useSession } from "../../session/index.ts";
import { estimateMax } from "../../spend/fees.ts";
import { sendTracked } from "../../spend/journaled.ts";
import type { Cost } from "../../spend/spend-review.ts";
import { SpendSheet } from "../../spend/spend-sheet.tsx";
import { AmountField } from "../amount/amount-field.tsx";
import { Available } from "../amount/available.tsx";
import { useBalanceCheck, useMaxAmount } from "../amount/balance-check.ts";
import { useOwnTokens } from "../amount/own-tokens.ts";
import { readAmount } from "../amount/read-amount.ts";
import { MergeFor } from "../merge-for.tsx";
import { fundingPath } from "./funding-page.tsx";
import type { GiftList } from "./gift-list.ts";
import { messages } from "./messages.ts";
import { readReminder } from "./read-reminder.ts";

/** The maximum size of a gift note in the ledger, in bytes. */
const MAX_NOTE_BYTES = 53;

/** Renders the form and the review for a new gift. */
export function NewGiftPage({ list }: { readonly list: Pick<GiftList, "funding"> }) {
  const { network } = useSession();
  const account = useAccount();
  const [typed, setTyped] = useState("");
  const [tokenId, setTokenId] = useState(0n);
  const [note, setNote] = useState("");
  const [day, setDay] = useState("");
  const [isReviewing, setReviewing] = useState(false);
  const [mergeCost, setMergeCost] = useState<Cost>();
  const token = tokenOf(network, tokenId);
  const tokens = useOwnTokens();
  const read = readAmount(typed, token, language.value);
  const value = "amount" in read ? read.amount : undefined;
  // Each review funds a different gift.
  const id = useMemo(createIdempotencyKey, [isReviewing, value, tokenId]);
  const balanceError = useBalanceCheck(value, token, useMaxAmount(tokenId));
  const isTooLong = new TextEncoder().encode(note.trim()).length > MAX_NOTE_BYTES;
  // Claiming or canceling a gift pays a fee from it.
  const isTooSmall = value !== undefined && estimateMax(value, tokenId) === 0n;
  const amountError = isTooSmall ? messages.tooSmall : balanceError;
  const { remindAt, problem: dayProblem } = readReminder(day, new Date());
  const isReady = value !== undefined && amountError === undefined && !isTooLong && dayProblem === undefined;

  if (value !== undefined && mergeCost !== undefined) {
    return (
      <MergeFor amount={value} cost={mergeCost} back="/gifts" onMerged={() => setMergeCost(undefined)} />
    );
  }
  return (
    <Page title={messages.createGift} back="/gifts">
      <form
        class="stack"
        onSubmit={(event) => {
          event.preventDefault();
          if (isReady) setReviewing(true);
        }}
      >
        <AmountField
          {...{ typed, token, tokens }}
          isFirst
          onInput={setTyped}
          onToken={setTokenId}
          error={amountError}
          hint={<Available tokenId={tokenId} />}
        />
        <Field
          label={messages.note}
          optional
          value={note}
          onInput={setNote}
          hint={messages.noteHint}
          error={isTooLong ? messages.noteTooLong : undefined}
          autocomplete="off"
        />
        <Field
          label={messages.remindOn}
          optional
          type="date"
          value={day}
          onInput={setDay}
          hint={messages.remindHint}
          error={dayProblem && messages.remindProblems[dayProblem]}
        />
        <p class="quiet small">{messages.supportedWallets}</p>
        <Button type="submit" kind="main" full disabled={!isReady}>
          {messages.review}
        </Button>
      </form>
      {isReviewing && value !== undefined && (
        <SpendSheet
          key={id}
          title={messages.reviewGift}
          amount={{ value, tokenId }}
          pays={{ value, tokenId }}
          spend={{
            action: "createGift",
            terms: { id, purpose: "fundGift", tokenId, amount: value },
            outflow: { value, tokenId },
            // A gift has the same fee as any other payment.
            quote: () => account.wallet.quote({ to: account.code, amount: value, tokenId }),
            send: (maxFee) =>
              sendTracked(account, list.funding({ value, tokenId, note: note.trim(), remindAt }, maxFee, id)),
          }}
          facts={[remindAt && { name: messages.reminder, value: date(remindAt) }]}
          label={messages.holdToCreate}
          onInPieces={setMergeCost}
          onSent={() => go(fundingPath(id), { replace: true })}
          onClose={() => setReviewing(false)}
        />
      )}
    </Page>
  );
}
