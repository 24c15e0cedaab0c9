import {
  createIdempotencyKey,
  formatAmount,
  type NativeWallet,
  parseAmount,
  SdkError,
} from "@mobilecoin-ts/client/react-native";
import { useState } from "react";
import { Button, Field, Problem, Screen, useAction } from "./ui";
import type { Payment } from "./use-wallet";

interface SendProps {
  wallet: NativeWallet;
  onPrepared: (payment: Payment) => void;
  onBack: () => void;
}

export function Send({ wallet, onPrepared, onBack }: SendProps) {
  const [to, setTo] = useState("");
  const [amount, setAmount] = useState("");
  const { run, isBusy, error } = useAction();

  // `prepare` sends nothing. It stores the signed payment under its idempotency key, so the key survives if the app is
  // killed, and the payment is made at most once however often the user presses Send.
  const review = () =>
    run(async () => {
      // A payment request can name another token, whose amounts have a different number of decimals.
      const code = await wallet.readCode(to.trim());
      if (code.kind !== "publicAddress")
        throw new Error("Enter an address. This app does not accept payment requests or gifts.");
      // Decimal keyboards have a comma instead of a point in many regions.
      const payee = { to: code.address, amount: parseAmount(amount.replace(",", "."), 0n) };
      onPrepared(await wallet.prepare(payee, { idempotencyKey: createIdempotencyKey() }));
    });

  return (
    <Screen
      title="Send"
      actions={
        <>
          <Button
            primary
            label={isBusy ? "Preparing…" : "Review"}
            disabled={isBusy || to === "" || amount === ""}
            onPress={review}
          />
          <Button label="Back" disabled={isBusy} onPress={onBack} />
        </>
      }
    >
      <Field label="Address" value={to} onChangeText={setTo} />
      <Field label="Amount in MOB" inputMode="decimal" value={amount} onChangeText={setAmount} />
      <Problem error={explain(error)} />
    </Screen>
  );
}

/** The SDK's messages are written for developers. Use an error's code and data to write your own. */
function explain(error: unknown): unknown {
  if (!(error instanceof SdkError && error.is("InsufficientFunds"))) return error;
  const { required, available, tokenId } = error.data;
  return `You need ${formatAmount({ value: required, tokenId })} with the fee, but ${formatAmount({ value: available, tokenId })} is available.`;
}
