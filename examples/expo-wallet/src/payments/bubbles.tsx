import { type UsePaymentFlow, usePayment, useReceipt, useRequest } from "@mobilecoin-ts/client/react";
import type { NativeWallet } from "@mobilecoin-ts/client/react-native";
import { Bubble, type Closed, Review } from "../wallet/payment-views";

type Props<Name extends string> = { wallet: NativeWallet; closed?: Closed } & Record<Name, string>;
type RequestProps = Props<"request" | "contact"> & { isMine: boolean; onEnd: () => Promise<void> };

export function describePayment(payer: Omit<UsePaymentFlow, "pay" | "reset">, canPay = true) {
  const { status, payment, error, retry, cancel } = payer;
  if (payer.isLoading) return { status: "checking" as const };
  if (payer.isCancelled) return { status: "cancelled" as const };
  if (status === "idle" || status === "paid") return { status };
  if (payment?.isCancelRequested) return { status: "cancelling" as const, onCancel: cancel };
  const again = payer.needsReview ? { onReview: () => payer.review() } : { onRetry: retry };
  return { status, onCancel: payment && cancel, ...(canPay && status !== "pending" && { error, ...again }) };
}

export function SentPayment({ wallet, closed, ...message }: Props<"idempotencyKey" | "receipt">) {
  const payer = usePayment(wallet, { idempotencyKey: message.idempotencyKey });
  if (message.receipt && payer.status === "idle") return <Bubble title="Payment" status="checking" />;
  if (payer.quote && payer.needsReview && !closed)
    return <Review quote={payer.quote} onConfirm={payer.confirm} onClose={payer.dismiss} />;
  const progress = describePayment(payer, !closed);
  return <Bubble title="Payment" amount={payer.payment} closed={closed} {...progress} />;
}

export function ReceivedPayment({ wallet, ...message }: Props<"receipt" | "from" | "messageId">) {
  const { status, amount, time, paymentRequestId } = useReceipt(wallet, message);
  const title = paymentRequestId ? "Receipt for a request" : "Payment";
  return <Bubble title={title} status={status} amount={amount} time={time} />;
}

export function PaymentRequest({ wallet, request, contact, isMine, closed, onEnd }: RequestProps) {
  const message = isMine ? { request, to: contact } : { request, from: contact };
  const { status, amount, paid, missing, note, payer } = useRequest(wallet, message);
  if (status !== "open") return <Bubble title="Request" status={status} amount={amount} note={note} />;
  const terms = { title: "Request", amount, note, closed, missing: paid?.value ? missing : undefined };
  if (!payer) return <Bubble {...terms} status="open" onWithdraw={onEnd} />;
  const canPay = !closed && !terms.missing;
  if (canPay && (payer.isReviewing || payer.quote))
    return <Review quote={payer.quote} onConfirm={payer.confirm} onClose={payer.dismiss} />;
  const retry = payer.error?.code === "FeeTooHigh" ? payer.review : payer.retry;
  const progress = describePayment({ ...payer, retry }, canPay);
  if (progress.status !== "idle") return <Bubble {...terms} {...progress} onDecline={onEnd} />;
  const paying = canPay && { error: payer.error, onPay: payer.review };
  return <Bubble {...terms} {...paying} status="open" onDecline={onEnd} />;
}
