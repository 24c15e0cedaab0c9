import { usePayment } from "@mobilecoin-ts/client/react";
import { createIdempotencyKey, type NativeWallet } from "@mobilecoin-ts/client/react-native";
import { useEffect, useState } from "react";
import { Review } from "../wallet/payment-views";

export function SendPayment(props: {
  wallet: NativeWallet;
  to: string;
  amount: string;
  saveDraft: (idempotencyKey: string) => Promise<void>;
  onClose: () => void;
}) {
  const { wallet, to, amount, saveDraft, onClose } = props;
  const [idempotencyKey] = useState(createIdempotencyKey);
  const { review, quote, error, confirm } = usePayment(wallet, { idempotencyKey });
  useEffect(() => review({ to, amount }), [review, to, amount]);
  async function send() {
    await saveDraft(idempotencyKey); // The draft must be stored before money moves.
    confirm();
    onClose();
  }
  return <Review quote={quote} error={error} onConfirm={send} onClose={onClose} />;
}

export function ReceiptSender(props: {
  wallet: NativeWallet;
  idempotencyKey: string;
  sendDraft: (idempotencyKey: string, receipt: string) => void;
}) {
  const { wallet, idempotencyKey, sendDraft } = props;
  const { receipt } = usePayment(wallet, { idempotencyKey });
  useEffect(() => {
    if (receipt) sendDraft(idempotencyKey, receipt);
  }, [idempotencyKey, receipt, sendDraft]);
  return null;
}
