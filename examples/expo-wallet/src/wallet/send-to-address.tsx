import { usePayment } from "@mobilecoin-ts/client/react";
import type { NativeWallet } from "@mobilecoin-ts/client/react-native";
import { useState } from "react";
import { Button, Code, Field, Note, Problem, Screen, useAction } from "../ui";
import { type PaymentReview, Review, Transfer, toMob } from "./payment-views";

/**
 * Pays an address or a payment request from outside the chat, and shows the result.
 *
 * @param props.retry The review of an unfinished payment, which replaces the form.
 */
export function SendToAddress(props: { wallet: NativeWallet; retry?: PaymentReview; onBack: () => void }) {
  const { wallet, retry, onBack } = props;
  const [to, setTo] = useState("");
  const [typed, setTyped] = useState("");
  const [review, setReview] = useState(retry);
  const [sentId, setSentId] = useState<string>();
  const payment = usePayment(wallet, sentId);
  const { run, isBusy, error } = useAction();

  async function load() {
    setReview(await wallet.review(typed === "" ? { to } : { to, amount: toMob(typed) }));
  }
  function confirm(accepted: PaymentReview) {
    // The review has shown any warning, and the payment's status shows any failure.
    void accepted.confirm({ allowRepeat: true });
    setSentId(accepted.id);
    setReview(undefined);
  }

  if (review) {
    return (
      <Screen
        title="Review"
        onBack={review === retry ? onBack : () => setReview(undefined)}
        footer={
          <Review
            review={review}
            confirmLabel={review.warning && "Send anyway"}
            onConfirm={() => confirm(review)}
            onClose={onBack}
          />
        }
      >
        <Note>To</Note>
        <Code>{review.to}</Code>
        {review.note ? <Note>{`Note from the request: ${review.note}`}</Note> : null}
      </Screen>
    );
  }
  if (sentId !== undefined) {
    return (
      <Screen title="Send" onBack={onBack} footer={<Button label="Done" onPress={onBack} />}>
        {payment && <Transfer payment={payment} onReview={setReview} />}
      </Screen>
    );
  }
  return (
    <Screen
      title="Send"
      onBack={onBack}
      footer={
        <Button
          primary
          label={isBusy ? "Checking…" : "Review"}
          disabled={to === "" || isBusy}
          onPress={() => run(load)}
        />
      }
    >
      <Field
        label="Address or payment request"
        readOnly={isBusy}
        value={to}
        onChangeText={(text) => setTo(text.trim())}
      />
      <Field
        label="Amount in MOB"
        placeholder="Optional for a request"
        inputMode="decimal"
        readOnly={isBusy}
        value={typed}
        onChangeText={setTyped}
      />
      <Problem error={error} />
    </Screen>
  );
}
