import { type NativeWallet, openWallet, WalletHost } from "@mobilecoin-ts/client/react-native";
import { useEffect, useState } from "react";
import { initialWindowMetrics, SafeAreaProvider } from "react-native-safe-area-context";
import { DEVNET_URL } from "./devnet";
import { Home } from "./home";
import { keys } from "./keys";
import { Setup } from "./setup";
import { Button, Note, Problem, Screen, useAction } from "./ui";

export function App() {
  return (
    <SafeAreaProvider initialMetrics={initialWindowMetrics}>
      <Start />
      {/* Hosts the hidden WebView that runs the wallet's cryptography. */}
      <WalletHost />
    </SafeAreaProvider>
  );
}

/** To use real funds, import `mainnet` and pass it as the network, with a different store name. */
function open(phrase: string): Promise<NativeWallet> {
  return openWallet({ network: DEVNET_URL, account: phrase, store: "devnet-wallet" });
}

function Start() {
  const [wallet, setWallet] = useState<NativeWallet | "none">();
  const { run, error } = useAction();

  // If the stored phrase cannot be read, this shows the error. It never offers to create a new wallet in its place.
  const load = () =>
    run(async () => {
      const phrase = await keys.load();
      setWallet(phrase === undefined ? "none" : await open(phrase));
    });
  useEffect(() => void load(), []);

  async function setUp(phrase: string) {
    // Opening validates the phrase, so a mistyped one is never saved.
    const opened = await open(phrase);
    try {
      await keys.save(phrase);
    } catch (failure) {
      await opened.close();
      throw failure;
    }
    setWallet(opened);
  }

  if (wallet === "none") return <Setup onPhrase={setUp} />;
  if (wallet !== undefined) return <Home wallet={wallet} />;
  return (
    <Screen title="Wallet" actions={error !== undefined && <Button primary label="Retry" onPress={load} />}>
      {error === undefined ? <Note>Opening your wallet…</Note> : <Problem error={error} />}
    </Screen>
  );
}
