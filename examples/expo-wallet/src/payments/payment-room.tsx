/** A conversation with one contact: its text, its bubbles, and the sheets that send and request money. */
import { useConversation } from "@mobilecoin-ts/client/react";
import type { NativeWallet, Chat as Payments } from "@mobilecoin-ts/client/react-native";
import { useEffect, useMemo, useState } from "react";
import type { Contact, Message } from "../chat/backend";
import { Conversation, type Item } from "../chat/conversation";
import { IconButton, Sheet } from "../ui";
import { MoneySheet } from "../wallet/money-sheet";
import { ChatBubble, type PaymentReview, Review } from "../wallet/payment-views";
import { listProfileMessages } from "./profile";

export function PaymentRoom(props: {
  wallet: NativeWallet;
  payments: Payments;
  me: Contact;
  contact: Contact;
  /** The messages of all conversations. */
  messages: readonly Message[];
  /** Whether the newest messages are loaded. One of them may have withdrawn a request or replaced an address. */
  isCurrent: boolean;
  warning: string | undefined;
  onSend: (text: string) => Promise<void>;
  onBack: () => void;
}) {
  const { wallet, payments, me, contact, isCurrent, warning, onSend, onBack } = props;
  const { name } = contact;
  const messages = useMemo(
    () => props.messages.filter(({ from, to }) => from === name || to === name),
    [props.messages, name],
  );
  const room = useConversation(payments, name, [
    ...[me, contact].flatMap(listProfileMessages),
    ...messages
      .filter(({ kind }) => kind === "mobilecoin")
      .map(({ id, from, content }) => ({ id, author: from, text: content })),
  ]);
  const [sheet, setSheet] = useState<"amount" | PaymentReview>();
  const [failure, setFailure] = useState<unknown>();
  const close = () => setSheet(undefined);

  function open(next: typeof sheet) {
    setFailure(undefined);
    setSheet(next);
  }

  function confirm(review: PaymentReview) {
    // The review has shown any warning, and the bubble shows the progress. A refused payment has only this error.
    review.confirm({ allowRepeat: true }).catch(setFailure);
    close();
  }

  const bubbles = room?.bubbles ?? [];
  const byMessage = new Map(bubbles.map((bubble) => [bubble.messageId, bubble]));
  const toItem = (bubble: (typeof bubbles)[number], time: number): Item => ({
    id: bubble.id,
    from: bubble.author,
    time,
    content: (
      <ChatBubble bubble={bubble} isMine={bubble.author === me.name} canPay={isCurrent} onReview={open} />
    ),
  });
  const items = [
    ...messages.flatMap((message) => {
      const bubble = byMessage.get(message.id);
      return bubble ? [toItem(bubble, message.time)] : message.kind === "text" ? [message] : [];
    }),
    // A payment has no message until the ledger contains it.
    ...bubbles
      .filter(({ messageId }) => messageId === undefined)
      .map((bubble) => toItem(bubble, Number(bubble.time ?? 0n) * 1000)),
  ];

  const isPayee = room?.payees.includes(name);
  const isInBubble =
    failure instanceof Error && bubbles.some(({ error }) => error?.message === failure.message);
  // A bubble's error changes with its payment, whereas this copy would outlast a cancellation.
  useEffect(() => {
    if (isInBubble) setFailure(undefined);
  }, [isInBubble]);
  return (
    <>
      <Conversation
        name={name}
        items={items}
        warning={warning ?? (isPayee === false ? `${name} has not set up payments yet.` : undefined)}
        error={isInBubble ? undefined : failure}
        accessory={
          <IconButton
            icon="plus"
            label="Send or request money"
            disabled={!isPayee || !isCurrent}
            onPress={() => open("amount")}
          />
        }
        onSend={onSend}
        onBack={onBack}
      />
      {room && sheet === "amount" && (
        <MoneySheet wallet={wallet} room={room} name={name} onReview={open} onClose={close} />
      )}
      {typeof sheet === "object" && (
        <Sheet title={`Send to ${sheet.to}`} onClose={close}>
          <Review review={sheet} onConfirm={() => confirm(sheet)} onClose={close} />
        </Sheet>
      )}
    </>
  );
}
