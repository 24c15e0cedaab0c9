import type { NativeWallet } from "@mobilecoin-ts/client/react-native";
import { Share } from "react-native";
import { Button, Code, Note, Problem, Screen, useAction } from "./ui";
import { useAddressCode } from "./use-wallet";

export function Receive({ wallet, onBack }: { wallet: NativeWallet; onBack: () => void }) {
  const code = useAddressCode(wallet, wallet.address);
  const { run, error } = useAction();
  return (
    <Screen
      title="Receive"
      actions={
        <>
          {code && <Button primary label="Share" onPress={() => run(() => Share.share({ message: code }))} />}
          <Button label="Back" onPress={onBack} />
        </>
      }
    >
      <Note>Give this address to the sender. It does not reveal your balance or your payments.</Note>
      <Code>{code}</Code>
      <Problem error={error} />
    </Screen>
  );
}
