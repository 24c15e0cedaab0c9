import { type UsePaymentFlow, usePayment, useReceipt, useRequest } from "@mobilecoin-ts/client/react";
import type { NativeWallet } from "@mobilecoin-ts/client/react-native";
import { Bubble, Review } from "../wallet/payment-views";

type Props<Name extends string> = { wallet: NativeWallet } & Record<Name, string>;
type Payer = Omit<UsePaymentFlow, "pay" | "reset" | "review">;

export function describePayment({ status, payment, error, retry, cancel, isCancelled, isLoading }: Payer) {
  if (isLoading) return { status: "checking" as const };
  if (isCancelled) return { status: "cancelled" as const };
  if (status !== "pending" && status !== "unknown") return { status, error };
  const onCancel = payment && cancel;
  if (payment?.isCancelRequested) return { status: "cancelling" as const, onCancel };
  return { status, onCancel, onRetry: status === "unknown" ? retry : undefined };
}

export function SentPayment({ wallet, idempotencyKey, receipt }: Props<"idempotencyKey" | "receipt">) {
  const payer = usePayment(wallet, { idempotencyKey });
  if (receipt && payer.status === "idle") return <Bubble title="Payment" status="checking" />;
  return <Bubble title="Payment" amount={payer.payment} {...describePayment(payer)} />;
}

export function ReceivedPayment({ wallet, ...message }: Props<"receipt" | "from" | "messageId">) {
  const { status, amount, time, paymentRequestId } = useReceipt(wallet, message);
  const title = paymentRequestId ? "Receipt for a request" : "Payment";
  return <Bubble title={title} status={status} amount={amount} time={time} />;
}

export function SentRequest({ wallet, ...message }: Props<"request" | "to">) {
  const { status, amount, note } = useRequest(wallet, message);
  return <Bubble title="Request" status={status} amount={amount} note={note} />;
}

export function ReceivedRequest({ wallet, ...message }: Props<"request" | "from">) {
  const { status, amount, note, payer } = useRequest(wallet, message);
  const terms = { title: "Request", amount, note };
  if (status !== "open" || !payer) return <Bubble {...terms} status={status} />;
  if (payer.isReviewing || payer.quote)
    return <Review quote={payer.quote} onConfirm={payer.confirm} onClose={payer.dismiss} />;
  const progress = describePayment(payer);
  if (progress.status !== "idle" && progress.status !== "unpaid") return <Bubble {...terms} {...progress} />;
  return <Bubble {...terms} status="open" error={payer.error} onPay={() => payer.review()} />;
}
