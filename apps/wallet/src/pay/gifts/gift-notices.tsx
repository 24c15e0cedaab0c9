import { Button, LinkButton, Notice, toast } from "@mobilecoin-ts/ui";
import { useMaskableAmount } from "../../masking/hidden-amounts.ts";
import { messages as paymentMessages } from "../../payments/messages.ts";
import { tokenOf, useSession } from "../../session/index.ts";
import type { GiftRecord } from "../../vault/records/gift-records.ts";
import type { ListedGift } from "./gift-list.ts";
import { messages } from "./messages.ts";

function useDescription({ value, tokenId, note }: Pick<ListedGift, "value" | "tokenId" | "note">): string {
  const amountText = useMaskableAmount();
  const amount = amountText(value, tokenOf(useSession().network, tokenId));
  return note === "" ? amount : messages.amountWithNote(amount, note);
}

/** Reminds the user of a gift that is still unclaimed. */
export function ReminderNotice({ gift }: { readonly gift: ListedGift }) {
  return (
    <Notice
      tone="lagging"
      title={messages.overdue}
      action={<LinkButton to={`/gifts/${gift.number}`}>{messages.viewGift}</LinkButton>}
    >
      {useDescription(gift)}
    </Notice>
  );
}

export interface InterruptedNoticeProps {
  readonly gift: GiftRecord;
  readonly onDismiss: (id: string) => void;
}

/** Reports a gift that the user confirmed, but that never reached the journal. */
export function InterruptedNotice({ gift, onDismiss }: InterruptedNoticeProps) {
  return (
    <Notice
      tone="failed"
      title={messages.notCreatedTitle}
      action={<Button onClick={() => onDismiss(gift.id)}>{messages.dismiss}</Button>}
    >
      <p>{useDescription(gift)}</p>
      <p>{messages.notCreatedText}</p>
    </Notice>
  );
}

/** Reports a failure to store a dismissal. */
export function reportDismissFailure(): void {
  toast(paymentMessages.dismissFailed);
}
