import { useWallet } from "@mobilecoin-ts/client/react";
import { WalletHost } from "@mobilecoin-ts/client/react-native";
import { useEffect, useState } from "react";
import { initialWindowMetrics, SafeAreaProvider } from "react-native-safe-area-context";
import { connectBackend } from "./chat/backend";
import { Chat } from "./chat/chat";
import { readItems, writeItem } from "./chat/storage";
import { Messenger } from "./messenger";
import { openChatWallet } from "./payments/open-wallet";
import { Button, Caption, Field, Intro, Problem, Screen, useAction } from "./ui";
import { Setup } from "./wallet/setup";

export function App() {
  return (
    <SafeAreaProvider initialMetrics={initialWindowMetrics}>
      <SignIn />
      {/* Hosts the hidden WebView that runs the wallet's cryptography. */}
      <WalletHost />
    </SafeAreaProvider>
  );
}

function SignIn() {
  const [chat, setChat] = useState<Chat | "signedOut">();
  const [name, setName] = useState("");
  const { run, isBusy, error } = useAction();

  async function resume() {
    const [user] = await readItems("user");
    setChat(user ? await Chat.open(connectBackend(user)) : "signedOut");
  }
  useEffect(() => void run(resume), []);

  const signIn = () =>
    run(async () => {
      // The backend validates the name.
      await connectBackend(name.trim()).fetchInbox();
      await writeItem("user", name.trim());
      await resume();
    });

  if (chat === undefined)
    return (
      <Screen>
        <Problem error={error instanceof Error ? error.message : error} />
      </Screen>
    );
  if (chat !== "signedOut") return <Session chat={chat} onSignOut={() => setChat("signedOut")} />;
  return (
    <Screen
      footer={<Button primary label="Continue" disabled={isBusy || name.trim() === ""} onPress={signIn} />}
    >
      <Intro title="MobileCoin chat" text="A small messenger with private payments." />
      <Field
        label="Your name"
        autoCapitalize="words"
        maxLength={40}
        value={name}
        onChangeText={setName}
        onSubmitEditing={signIn}
      />
      <Caption>
        This demo has no accounts. Its backend stands in for a messenger's authenticated channel, and can read
        your messages.
      </Caption>
      {/* Signing in does not use the wallet, and the backend writes its errors for users. */}
      <Problem error={error instanceof Error ? error.message : error} />
    </Screen>
  );
}

function Session({ chat, onSignOut }: { chat: Chat; onSignOut: () => void }) {
  const { backend } = chat;
  const [phrase, setPhrase] = useState<string>();
  const [isChosen, setIsChosen] = useState(false);
  const open = phrase ? () => openChatWallet(phrase, backend) : undefined;
  const { wallet, error, retry } = useWallet(open, [phrase, backend]);

  function choose(words: string) {
    setIsChosen(true);
    setPhrase(words);
  }

  if (phrase === undefined) return <Setup onUnlocked={setPhrase} onChosen={choose} />;
  if (wallet)
    return (
      <Messenger
        wallet={wallet}
        chat={chat}
        isChosen={isChosen}
        onSignOut={onSignOut}
        onRemoved={() => setPhrase(undefined)}
      />
    );
  return (
    <Screen title="Chats" footer={error && <Button primary label="Retry" onPress={retry} />}>
      {error ? <Problem error={error} /> : <Caption>Opening your wallet…</Caption>}
    </Screen>
  );
}
