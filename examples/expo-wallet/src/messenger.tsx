/** Connects the chat to the payments. */
import { useBalance } from "@mobilecoin-ts/client/react";
import { formatAmount, type NativeWallet } from "@mobilecoin-ts/client/react-native";
import { memo, useEffect, useState, useSyncExternalStore } from "react";
import { ConflictError, type Message, OtherWalletError } from "./chat/backend";
import type { Chat } from "./chat/chat";
import { ChatList } from "./chat/chat-list";
import { Conversation } from "./chat/conversation";
import { PaymentRequest, ReceivedPayment, SentPayment } from "./payments/bubbles";
import { ReceiptSender } from "./payments/send";
import { useRequestEnds } from "./request-ends";
import { Button, Chip, IconButton, Intro, Note, Problem, Screen, useAction } from "./ui";
import { MoneySheet } from "./wallet/money-sheet";
import { Bubble, type Closed } from "./wallet/payment-views";
import { WalletScreen } from "./wallet/wallet-screen";

export function Messenger(props: {
  wallet: NativeWallet;
  chat: Chat;
  onSignOut: () => void;
  onRemoved: () => void;
}) {
  const { wallet, chat, onSignOut, onRemoved } = props;
  const { contacts, messages, error } = useSyncExternalStore(chat.subscribe, chat.read);
  const [page, setPage] = useState<"chats" | "wallet" | { name: string; isPaying?: boolean }>("chats");
  const goHome = () => setPage("chats");

  const findRequest = useRequestEnds(wallet, messages);
  const replacement = useAction();

  function renderAttachment(message: Message, name: string, currentAddress: string | undefined) {
    const { id, kind, content, idempotencyKey } = message;
    const isMine = message.to === name;
    const request = kind === "request" ? findRequest(message) : undefined;
    const { fromAddress, toAddress } = request?.original ?? message;
    const [own, contact] = isMine ? [fromAddress, toAddress] : [toAddress, fromAddress];
    if (!own || !contact) return <Bubble title="Payment" status="invalid" />;
    // This wallet can neither verify another wallet's payments, nor see whether that wallet has paid a request.
    if (own !== String(wallet.address))
      return <Bubble title={request ? "Request" : "Payment"} status="otherWallet" />;
    const closed = request?.closed ?? (contact === currentAddress ? undefined : "replaced");
    const fields = { id, kind, content, idempotencyKey, name, contact, isMine, closed };
    return <Attachment wallet={wallet} chat={chat} {...fields} />;
  }

  function renderPage() {
    const warning = error === undefined ? undefined : "Offline. Messages are sent when you reconnect.";
    if (page === "wallet")
      return <WalletScreen wallet={wallet} people={contacts} onRemoved={onRemoved} onBack={goHome} />;
    if (error instanceof ConflictError) return renderConflict(error);
    const visible = messages.filter(({ kind }) => kind !== "decline" && kind !== "withdraw");
    if (page === "chats") {
      return (
        <ChatList
          contacts={contacts}
          messages={visible}
          warning={warning}
          accessory={<BalanceChip wallet={wallet} onPress={() => setPage("wallet")} />}
          onOpen={(name) => setPage({ name })}
        />
      );
    }
    const { name, isPaying } = page;
    const address = contacts.find((contact) => contact.name === name)?.address;
    return (
      <>
        <Conversation
          name={name}
          messages={visible.filter(({ from, to }) => from === name || to === name)}
          warning={warning ?? (address ? undefined : `${name} has not set up payments yet.`)}
          renderAttachment={(message) => renderAttachment(message, name, address)}
          accessory={
            <IconButton
              icon="plus"
              label="Send or request money"
              disabled={!address}
              onPress={() => setPage({ name, isPaying: true })}
            />
          }
          onSend={(text) => chat.send(name, "text", text)}
          onBack={goHome}
        />
        {isPaying && address && (
          <MoneySheet
            wallet={wallet}
            chat={chat}
            name={name}
            address={address}
            onClose={() => setPage({ name })}
          />
        )}
      </>
    );
  }

  function renderConflict(conflict: ConflictError) {
    const canReplace = conflict instanceof OtherWalletError;
    const replace = () => replacement.run(() => chat.backend.replaceAddress(String(wallet.address)));
    return (
      <Screen
        footer={
          <>
            {canReplace && (
              <Button primary label="Use this wallet" disabled={replacement.isBusy} onPress={replace} />
            )}
            <Button label="Open wallet" onPress={() => setPage("wallet")} />
            <Button label="Change name" onPress={onSignOut} />
          </>
        }
      >
        <Intro title={canReplace ? "Replace your wallet?" : "Cannot sign in"} text={conflict.message} />
        {canReplace && (
          <Note>
            If you use this wallet instead, your contacts will pay it from now on. Your open requests end, and
            your funds stay in the other wallet.
          </Note>
        )}
        <Problem error={replacement.error} />
      </Screen>
    );
  }

  const draftKeys = messages.flatMap(({ idempotencyKey, content }) =>
    idempotencyKey && !content ? [idempotencyKey] : [],
  );
  return (
    <>
      {renderPage()}
      <AddressPublisher wallet={wallet} chat={chat} />
      {draftKeys.map((key) => (
        <ReceiptSender key={key} wallet={wallet} idempotencyKey={key} sendDraft={chat.sendDraft} />
      ))}
    </>
  );
}

/** Publishes the address after the first sync. It is a separate component, so that a poll does not render the messages. */
function AddressPublisher({ wallet, chat }: { wallet: NativeWallet; chat: Chat }) {
  const hasSynced = useBalance(wallet).balance !== undefined;
  useEffect(() => {
    chat.address = hasSynced ? String(wallet.address) : undefined;
  }, [hasSynced, chat, wallet]);
  return null;
}

function BalanceChip({ wallet, onPress }: { wallet: NativeWallet; onPress: () => void }) {
  const { balance } = useBalance(wallet);
  return <Chip label="Wallet" text={balance ? formatAmount(balance.total) : "Syncing…"} onPress={onPress} />;
}

interface AttachmentProps extends Pick<Message, "id" | "kind" | "content" | "idempotencyKey"> {
  wallet: NativeWallet;
  chat: Chat;
  name: string;
  /** The contact's address at the time of the message. */
  contact: string;
  isMine: boolean;
  closed: Closed | undefined;
}

/** Its props are stable, so a new message does not render the other bubbles again. */
const Attachment = memo(function Attachment(props: AttachmentProps) {
  const { wallet, chat, id, kind, content, idempotencyKey, name, contact, isMine, closed } = props;
  if (idempotencyKey) return <SentPayment wallet={wallet} idempotencyKey={idempotencyKey} closed={closed} />;
  if (kind === "request") {
    const onEnd = () => chat.send(name, isMine ? "withdraw" : "decline", content);
    return (
      <PaymentRequest
        wallet={wallet}
        request={content}
        contact={contact}
        isMine={isMine}
        closed={closed}
        onEnd={onEnd}
      />
    );
  }
  if (isMine) return <Bubble title="Payment" status="elsewhere" />;
  return <ReceivedPayment wallet={wallet} receipt={content} from={contact} messageId={id} />;
});
