import { type Amount, createIdempotencyKey } from "@mobilecoin-ts/sdk/worker";
import { Button, date, Field, Form, go, Page } from "@mobilecoin-ts/ui";
import { useState } from "preact/hooks";
import { useAccount } from "../../session/index.ts";
import { SpendSheet } from "../../spend/spend-sheet.tsx";
import { useSpender } from "../../spend/use-spend-review.ts";
import type { AmountEntry } from "../amount/amount-entry.ts";
import { SpendAmountField } from "../amount/spend-amount-field.tsx";
import { useAmountForm } from "../amount/use-amount-form.ts";
import { useOrder } from "../merge-for.tsx";
import { fundingPath } from "./funding-page.tsx";
import type { GiftList } from "./gift-list.ts";
import { messages } from "./messages.ts";
import { newGiftSpend } from "./new-gift-spend.ts";
import { readReminder } from "./read-reminder.ts";

/** The maximum size of a gift note in the ledger, in bytes. */
const MAX_NOTE_BYTES = 53;

/** Renders the form and the review for a new gift. */
export function NewGiftPage({ list }: { readonly list: Pick<GiftList, "funding"> }) {
  const spender = { ...useSpender(), code: useAccount().code };
  const [entry, setEntry] = useState<AmountEntry>({ typed: "" });
  const [note, setNote] = useState("");
  const [day, setDay] = useState("");
  const form = useAmountForm("gift", entry, setEntry);
  const { order, review, mergePage, sheet } = useOrder<Amount & { readonly id: string }>("/gifts/new");
  const { amount: value } = form;
  const isTooLong = new TextEncoder().encode(note.trim()).length > MAX_NOTE_BYTES;
  const { remindAt, problem: dayProblem } = readReminder(day, new Date());
  const isReady = value !== undefined && form.error === undefined && !isTooLong && dayProblem === undefined;

  if (mergePage) return mergePage;
  return (
    <Page title={messages.createGift} back="/gifts">
      <Form
        class="stack"
        onSubmit={() => {
          // Each review funds a different gift.
          if (isReady) review({ id: createIdempotencyKey(), value, tokenId: form.token.id });
        }}
      >
        <SpendAmountField form={form} />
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
        <Button type="submit" kind="main" full disabled={form.error !== undefined}>
          {messages.review}
        </Button>
      </Form>
      {order !== undefined && (
        <SpendSheet
          key={order.id}
          {...sheet}
          title={messages.reviewGift}
          amount={order}
          pays={order}
          spend={newGiftSpend(spender, list, order.id, {
            value: order.value,
            tokenId: order.tokenId,
            note: note.trim(),
            remindAt,
          })}
          facts={[remindAt && { name: messages.reminder, value: date(remindAt) }]}
          label={messages.holdToCreate}
          onSent={() => go(fundingPath(order.id), { replace: true })}
        />
      )}
    </Page>
  );
}
