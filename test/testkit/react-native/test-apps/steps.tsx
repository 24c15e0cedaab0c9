/**
 * An app that runs one SDK call at a time, for tests and benchmarks. Type a step's name and argument as JSON into its
 * only field, and it shows the result. It imports nothing from Expo, so it also runs in bare React Native.
 */
import type { NativeWallet, NativeWalletOptions } from "@mobilecoin-ts/client/react-native";
import { useState } from "react";
import { AppRegistry, Text, TextInput, View } from "react-native";

let sdk: typeof import("@mobilecoin-ts/client/react-native") | undefined;
let wallet: NativeWallet;

const steps = {
  /** The SDK is loaded on demand, so that its cost can be measured separately from React Native's startup. */
  load() {
    sdk = require("@mobilecoin-ts/client/react-native");
  },
  nothing() {},
  async open(options: NativeWalletOptions) {
    wallet = await sdk!.openWallet(options);
    return wallet.engine.kind;
  },
  sync: async () => sdk?.formatTokenAmount((await wallet.sync()).balance().total),
  activity: async () => (await wallet.history()).entries.length,
  async prepare() {
    await wallet.prepare({ to: wallet.address, amount: sdk!.parseTokenAmount("0.5") });
  },
  async pay({ to, amount, idempotencyKey }: { to: string; amount: string; idempotencyKey: string }) {
    const payment = await wallet.pay({ to, amount: sdk!.parseTokenAmount(amount) }, { idempotencyKey });
    await payment.confirmed();
    return JSON.parse(JSON.stringify(payment)).status.state;
  },
  async discardAll() {
    for (const { id } of wallet.openPayments) await wallet.discard(id);
  },
  close: () => wallet.close(),
};

async function runStep(request: string): Promise<string> {
  const { id, name, argument }: { id: number; name: keyof typeof steps; argument: never } =
    JSON.parse(request);
  const start = Date.now();
  try {
    const value = await steps[name](argument);
    return JSON.stringify({ id, value, ms: Date.now() - start });
  } catch (error) {
    const { code, stack, cause } = error as Error & { code?: string };
    return JSON.stringify({ id, error: `${code}: ${stack}\n${cause ?? ""}` });
  }
}

function Steps() {
  const [result, setResult] = useState("");
  return (
    <View>
      <TextInput aria-label="Step" onChangeText={(request) => runStep(request).then(setResult)} />
      <Text>{result}</Text>
      {sdk && <sdk.WalletHost />}
    </View>
  );
}

AppRegistry.registerComponent("main", () => Steps);
