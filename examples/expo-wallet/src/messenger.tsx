/** Connects the chat to the payments. */
import { useBalance, useChat } from "@mobilecoin-ts/client/react";
import { formatAmount, type NativeWallet } from "@mobilecoin-ts/client/react-native";
import { useCallback, useEffect, useState, useSyncExternalStore } from "react";
import type { Chat } from "./chat/chat";
import { ChatList } from "./chat/chat-list";
import { DOMAIN } from "./config";
import { PaymentRoom } from "./payments/payment-room";
import { useContactAddresses, useIsAddressShared } from "./payments/profile";
import { Button, Chip, Intro, Problem, Screen, useAction } from "./ui";
import { WalletScreen } from "./wallet/wallet-screen";

export function Messenger(props: {
  wallet: NativeWallet;
  chat: Chat;
  /** Whether the user has just created or restored the wallet. */
  isChosen: boolean;
  onSignOut: () => void;
  onRemoved: () => void;
}) {
  const { wallet, chat, isChosen, onSignOut, onRemoved } = props;
  const { me, contacts, messages, isCurrent, error } = useSyncExternalStore(chat.subscribe, chat.read);
  const [page, setPage] = useState<"chats" | "wallet" | { name: string }>("chats");
  const goHome = () => setPage("chats");

  const send = useCallback((name: string, text: string) => chat.send(name, "mobilecoin", text), [chat]);
  const payments = useChat(wallet, { domain: DOMAIN, user: me.name, send });

  const addresses = useContactAddresses(payments, contacts);
  const isUnshared = useIsAddressShared(payments, me) === false && isCurrent;
  const isFirstWallet = me.profile.length === 0;
  const sharing = useAction();
  const share = () =>
    sharing.run(async () => {
      if (payments) await chat.backend.publishProfile(await payments.addressMessage());
    });
  // Any other wallet needs a tap, so that an old device cannot take the payments back.
  const sharesUnasked = isUnshared && isChosen && isFirstWallet && sharing.error === undefined;
  useEffect(() => {
    if (sharesUnasked) void share();
  }, [sharesUnasked]);

  if (page === "wallet")
    return <WalletScreen wallet={wallet} contacts={addresses} onRemoved={onRemoved} onBack={goHome} />;
  if (isUnshared && !sharesUnasked) {
    return (
      <Screen
        footer={
          <>
            <Button primary label="Use this wallet" disabled={sharing.isBusy} onPress={share} />
            <Button label="Open wallet" onPress={() => setPage("wallet")} />
            <Button label="Change name" onPress={onSignOut} />
          </>
        }
      >
        {isFirstWallet ? (
          <Intro
            title="Receive payments here?"
            text="Your contacts cannot pay you until you choose a wallet."
          />
        ) : (
          <Intro
            title="Replace your wallet?"
            text="This name uses another wallet. If you use this one instead, your contacts will pay it from now on. Your open requests end, and your funds stay in the other wallet."
          />
        )}
        <Problem error={sharing.error} />
      </Screen>
    );
  }

  const warning = error === undefined ? undefined : "Offline. Messages are sent when you reconnect.";
  const contact = page === "chats" ? undefined : contacts.find(({ name }) => name === page.name);
  if (!contact || !payments) {
    return (
      <ChatList
        contacts={contacts}
        messages={messages}
        warning={warning}
        accessory={<BalanceChip wallet={wallet} onPress={() => setPage("wallet")} />}
        onOpen={(name) => setPage({ name })}
      />
    );
  }
  return (
    <PaymentRoom
      key={contact.name}
      wallet={wallet}
      payments={payments}
      me={me}
      contact={contact}
      messages={messages}
      isCurrent={isCurrent}
      warning={warning}
      onSend={(text) => chat.send(contact.name, "text", text)}
      onBack={goHome}
    />
  );
}

function BalanceChip({ wallet, onPress }: { wallet: NativeWallet; onPress: () => void }) {
  const { balance } = useBalance(wallet);
  return <Chip label="Wallet" text={balance ? formatAmount(balance.total) : "Syncing…"} onPress={onPress} />;
}
