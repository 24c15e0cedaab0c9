import { formatAmount, type NativeWallet } from "mobilecoin-ts/sdk/react-native";
import { Button, Note, Problem, Row, Screen, useAction } from "./ui";
import { type Payment, useAddressCode } from "./use-wallet";

/** The status always comes from the wallet's journal. An error alone never means that a payment has failed. */
export const STATUSES: Record<Payment["status"]["state"], { title: string; meaning: string }> = {
  prepared: { title: "Not sent", meaning: "Check the details. A payment cannot be reversed." },
  unsigned: { title: "Not signed", meaning: "This payment needs a signature." },
  waiting: { title: "Waiting", meaning: "It is sent after an earlier payment confirms. Keep the app open." },
  underWay: { title: "Pending", meaning: "Do not send it again. It resumes if you close the app." },
  refused: { title: "Not confirmed", meaning: "The network rejected it. Sending it again cannot pay twice." },
  abandoned: {
    title: "Stopped",
    meaning: "The wallet is not sending it. It can still confirm until it expires.",
  },
  undecided: { title: "Unknown", meaning: "Check your activity before you pay again." },
  paid: { title: "Confirmed", meaning: "The recipient has been paid." },
  void: { title: "Not paid", meaning: "It was canceled or has failed. No funds have moved." },
};

interface PaymentProps {
  wallet: NativeWallet;
  payment: Payment;
  onBack: () => void;
}

/** Shows a prepared payment for review, and then its status. */
export function PaymentDetails({ wallet, payment, onBack }: PaymentProps) {
  const { id, status, amount, fee = 0n, tokenId, recipients } = payment;
  const recipient = useAddressCode(wallet, recipients[0]);
  const { run, isBusy, error } = useAction();
  const canSend = status.state === "prepared" || status.state === "refused";
  const { title, meaning } = STATUSES[status.state];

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
      <Note>{meaning}</Note>
      <Row label="To" value={recipient ? `${recipient.slice(0, 8)}…${recipient.slice(-8)}` : ""} />
      <Row label="Amount" value={formatAmount({ amount, tokenId })} />
      <Row label="Fee" value={formatAmount({ value: fee, tokenId })} />
      <Row label="Total" value={formatAmount({ value: amount + fee, tokenId })} />
      {canSend && <Problem error={error} />}
    </Screen>
  );
}
