import { usePayment } from "@mobilecoin-ts/client/react";
import type { NativeWallet } from "@mobilecoin-ts/client/react-native";
import { useState } from "react";
import { Button, Code, Field, Note, Problem, Screen } from "../ui";
import { Review, Transfer, toMob } from "./payment-views";

/** Pays an address or a payment request from outside the chat. After a relaunch, it shows an unfinished payment first. */
export function SendToAddress({ wallet, onBack }: { wallet: NativeWallet; onBack: () => void }) {
  const payer = usePayment(wallet);
  const [to, setTo] = useState("");
  const [typed, setTyped] = useState("");
  const review = () => payer.review(typed === "" ? { to } : { to, amount: toMob(typed) });
  function leave() {
    payer.dismiss();
    payer.reset();
    onBack();
  }

  if (payer.status !== "idle" && !payer.quote) {
    return (
      <Screen title="Send" onBack={leave} footer={<Button label="Done" onPress={leave} />}>
        <Transfer payer={payer} />
      </Screen>
    );
  }
  if (payer.quote) {
    return (
      <Screen
        title="Review"
        onBack={payer.dismiss}
        footer={
          <Review
            quote={payer.quote}
            warning={payer.display.error}
            onConfirm={payer.confirm}
            onClose={leave}
          />
        }
      >
        <Note>To</Note>
        <Code>{payer.payment ? String(payer.payment.recipients) : to}</Code>
      </Screen>
    );
  }
  return (
    <Screen
      title="Send"
      onBack={leave}
      footer={<Button primary label="Review" disabled={to === "" || payer.isReviewing} onPress={review} />}
    >
      <Field
        label="Address or payment request"
        readOnly={payer.isReviewing}
        value={to}
        onChangeText={(text) => setTo(text.trim())}
      />
      <Field
        label="Amount in MOB"
        placeholder="Optional for a request"
        inputMode="decimal"
        value={typed}
        onChangeText={setTyped}
      />
      <Problem error={payer.error} />
    </Screen>
  );
}
