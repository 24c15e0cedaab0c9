import { formatAmount, type NativeWallet } from "@mobilecoin-ts/client/react-native";
import { Button, Note, Problem, Row, Screen, useAction } from "./ui";
import { type Payment, useAddressCode } from "./use-wallet";

/** Only the outcome says whether it is safe to pay again. An error alone never means that a payment has failed. */
const OUTCOMES: Record<Payment["outcome"], string> = {
  paid: "The recipient has been paid.",
  unknown: "It may still go through, so do not start another payment for it.",
  unpaid: "No funds have moved.",
};

export const STATUSES: Record<Payment["status"]["state"], { title: string; hint?: string }> = {
  prepared: { title: "Not sent", hint: "Check the details. A payment cannot be reversed." },
  unsigned: { title: "Not signed", hint: "This payment needs a signature." },
  waiting: { title: "Waiting", hint: "It is sent after an earlier payment confirms. Keep the app open." },
  underWay: { title: "Pending", hint: "It resumes if you close the app." },
  refused: {
    title: "Not confirmed",
    hint: "The network rejected it. Sending it again here cannot pay twice.",
  },
  abandoned: { title: "Stopped", hint: "The wallet is not sending it." },
  undecided: { title: "Unknown", hint: "Check your activity." },
  paid: { title: "Confirmed" },
  void: { title: "Not paid", hint: "It was canceled or has failed." },
};

interface PaymentProps {
  wallet: NativeWallet;
  payment: Payment;
  onBack: () => void;
}

/** Shows a prepared payment for review, and then its status. */
export function PaymentDetails({ wallet, payment, onBack }: PaymentProps) {
  const { id, status, outcome, amount, fee = 0n, tokenId, recipients } = payment;
  const recipient = useAddressCode(wallet, recipients[0]);
  const { run, isBusy, error } = useAction();
  const canSend = status.state === "prepared" || status.state === "refused";
  const { title, hint } = STATUSES[status.state];

  const send = () => run(() => wallet.submit(id));
  const cancel = () => run(() => wallet.discard(id));

  return (
    <Screen
      title={canSend && isBusy ? "Working…" : title}
      actions={
        <>
          {canSend && <Button primary label="Send now" disabled={isBusy || !recipient} onPress={send} />}
          {status.state === "prepared" && (
            <Button label="Cancel payment" disabled={isBusy} onPress={cancel} />
          )}
          <Button label={canSend ? "Back" : "Done"} onPress={onBack} />
        </>
      }
    >
      <Note>{OUTCOMES[outcome]}</Note>
      {hint !== undefined && <Note>{hint}</Note>}
      <Row label="To" value={recipient ? `${recipient.slice(0, 8)}…${recipient.slice(-8)}` : ""} />
      <Row label="Amount" value={formatAmount({ amount, tokenId })} />
      <Row label="Fee" value={formatAmount({ value: fee, tokenId })} />
      <Row label="Total" value={formatAmount({ value: amount + fee, tokenId })} />
      {canSend && <Problem error={error} />}
    </Screen>
  );
}
