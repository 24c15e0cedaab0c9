/** Connects the chat to the payments. */
import { useBalance } from "@mobilecoin-ts/client/react";
import { formatAmount, type NativeWallet } from "@mobilecoin-ts/client/react-native";
import { useEffect, useState, useSyncExternalStore } from "react";
import { ConflictError, type Message } from "./chat/backend";
import type { Chat } from "./chat/chat";
import { ChatList } from "./chat/chat-list";
import { Conversation } from "./chat/conversation";
import { ReceivedPayment, ReceivedRequest, SentPayment, SentRequest } from "./payments/bubbles";
import { ReceiptSender } from "./payments/send";
import { Button, Chip, IconButton, Intro, Screen } from "./ui";
import { MoneySheet } from "./wallet/money-sheet";
import { Bubble } from "./wallet/payment-views";
import { WalletScreen } from "./wallet/wallet-screen";

export function Messenger(props: { wallet: NativeWallet; chat: Chat; onSignOut: () => void }) {
  const { wallet, chat, onSignOut } = props;
  const { contacts, messages, error } = useSyncExternalStore(chat.subscribe, chat.read);
  const [page, setPage] = useState<"chats" | "wallet" | { name: string; isPaying?: boolean }>("chats");
  const goHome = () => setPage("chats");

  const { balance } = useBalance(wallet);
  useEffect(() => {
    if (balance) chat.address = String(wallet.address);
  }, [balance, chat, wallet]);

  function renderPage() {
    const warning = error === undefined ? undefined : "Offline. Messages are sent when you reconnect.";
    if (page === "wallet") return <WalletScreen wallet={wallet} people={contacts} onBack={goHome} />;
    if (page === "chats") {
      const chip = (
        <Chip
          label="Wallet"
          text={balance ? formatAmount(balance.total) : "Syncing…"}
          onPress={() => setPage("wallet")}
        />
      );
      return (
        <ChatList
          contacts={contacts}
          messages={messages}
          warning={warning}
          accessory={chip}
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
          messages={messages.filter(({ from, to }) => from === name || to === name)}
          warning={warning ?? (address ? undefined : `${name} has not set up payments yet.`)}
          renderAttachment={(message) => renderBubble(wallet, message, message.to === name, address)}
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

  if (error instanceof ConflictError) {
    return (
      <Screen footer={<Button primary label="Change name" onPress={onSignOut} />}>
        <Intro title="Cannot sign in" text={error.message} />
      </Screen>
    );
  }
  const draftKeys = messages.flatMap(({ idempotencyKey, content }) =>
    idempotencyKey && !content ? [idempotencyKey] : [],
  );
  return (
    <>
      {renderPage()}
      {draftKeys.map((key) => (
        <ReceiptSender key={key} wallet={wallet} idempotencyKey={key} sendDraft={chat.sendDraft} />
      ))}
    </>
  );
}

function renderBubble(wallet: NativeWallet, message: Message, isMine: boolean, address: string | undefined) {
  const { id, kind, content, idempotencyKey } = message;
  if (idempotencyKey)
    return <SentPayment wallet={wallet} idempotencyKey={idempotencyKey} receipt={content} />;
  if (!address) return <Bubble title="Payment" status="invalid" />;
  if (kind === "request" && isMine) return <SentRequest wallet={wallet} request={content} to={address} />;
  if (kind === "request") return <ReceivedRequest wallet={wallet} request={content} from={address} />;
  if (isMine) return <Bubble title="Payment" status="elsewhere" />;
  return <ReceivedPayment wallet={wallet} receipt={content} from={address} messageId={id} />;
}
