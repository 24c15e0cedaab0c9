import { useBalance } from "@mobilecoin-ts/client/react";
import { type Conversation, formatAmount, type NativeWallet } from "@mobilecoin-ts/client/react-native";
import { useState } from "react";
import { Button, Caption, Columns, Field, Problem, Sheet, useAction } from "../ui";
import { type PaymentReview, toMob } from "./payment-views";

const REQUEST_LIFETIME_DAYS = 7;

/** Asks for an amount, and then reviews a payment to a contact or requests it from them. */
export function MoneySheet(props: {
  wallet: NativeWallet;
  room: Conversation;
  name: string;
  onReview: (review: PaymentReview) => void;
  onClose: () => void;
}) {
  const { wallet, room, name, onReview, onClose } = props;
  const { balance } = useBalance(wallet);
  const [step, setStep] = useState<"amount" | "request">("amount");
  const [typed, setTyped] = useState("");
  const [note, setNote] = useState("");
  const { run, isBusy, error } = useAction();
  const amount = toMob(typed);
  const isValid = /^\d+([.,]\d{1,12})?$/.test(typed.trim()) && /[1-9]/.test(typed);
  const titles = {
    amount: "Send or request",
    request: `Request ${amount} from ${name}`,
  };

  const review = () => room.review({ to: name, amount }).then(onReview);

  async function request() {
    await room.request({
      to: name,
      amount,
      note,
      expiresAt: Date.now() + REQUEST_LIFETIME_DAYS * 86_400_000,
    });
    onClose();
  }

  return (
    <Sheet title={titles[step]} onClose={onClose}>
      {step === "amount" && (
        <>
          <Field
            large
            autoFocus
            label="Amount in MOB"
            placeholder="0"
            inputMode="decimal"
            readOnly={isBusy}
            value={typed}
            onChangeText={setTyped}
          />
          <Caption>{balance ? `${formatAmount(balance.spendable)} available` : "Syncing…"}</Caption>
          <Problem error={error} />
          <Columns>
            <Button wide label="Request" disabled={!isValid || isBusy} onPress={() => setStep("request")} />
            <Button
              wide
              primary
              label={isBusy ? "Checking…" : "Send"}
              disabled={!isValid || isBusy}
              onPress={() => run(review)}
            />
          </Columns>
        </>
      )}
      {step === "request" && (
        <>
          <Field
            label="Note"
            placeholder="What is it for?"
            maxLength={80}
            value={note}
            onChangeText={setNote}
          />
          <Caption>The request expires in {REQUEST_LIFETIME_DAYS} days.</Caption>
          <Problem error={error} />
          <Button primary label="Send request" disabled={isBusy} onPress={() => run(request)} />
        </>
      )}
    </Sheet>
  );
}
