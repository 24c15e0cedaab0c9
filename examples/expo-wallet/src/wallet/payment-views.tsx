/** The appearance of payments. These components display their props, and never call the wallet. */
import {
  type Bubble,
  formatAmount,
  formatAmountParts,
  type Review as PaymentReview,
  type PaymentView,
} from "@mobilecoin-ts/client/react-native";
import type { ReactNode } from "react";
import { View } from "react-native";
import { Body, Button, Caption, Figure, formatDate, Note, Problem, Row, type Tone, useAction } from "../ui";

export type { PaymentReview };

type Status = [label: string, tone: Tone, hint?: string];

const STATUSES = {
  open: ["Not paid yet", "muted"],
  pending: ["Pending", "amber", "Not confirmed by the network yet."],
  paid: ["Paid", "green"],
  failed: ["Failed", "red", "This payment was not sent."],
  closed: ["Closed", "muted"],
  unverified: ["Not verified", "muted", "This message is for another wallet or a newer app."],
  invalid: ["Invalid", "red", "This message does not prove a payment or a request."],
} satisfies Record<Bubble["status"], Status>;

const REASONS = {
  declined: ["Declined", "muted"],
  withdrawn: ["Withdrawn", "muted"],
  expired: ["Expired", "muted"],
  replaced: ["Wallet changed", "muted", "The wallet that this was for has been replaced."],
  partlyPaid: ["Partly paid", "amber", "The rest needs a new request."],
} satisfies Record<NonNullable<Bubble["reason"]>, Status>;

/** The statuses of a payment outside the chat. */
const TRANSFER_STATUSES = {
  absent: ["Not sent from this device", "muted"],
  pending: STATUSES.pending,
  paid: STATUSES.paid,
  unpaid: STATUSES.failed,
  unknown: ["Not confirmed", "amber", "It may still go through, so do not send another."],
  cancelling: ["Canceling…", "amber", "It may still go through."],
  cancelled: ["Canceled", "muted"],
} satisfies Record<PaymentView["status"], Status>;

function Card(props: {
  title: string;
  status: Status;
  amount: Parameters<typeof formatAmount>[0] | undefined;
  isVoid: boolean;
  note?: string;
  children: ReactNode;
}) {
  const { title, status, amount, isVoid, note, children } = props;
  const [label, tone, hint] = status;
  return (
    <View testID="payment" style={{ minWidth: 200, gap: 4 }}>
      <View style={{ flexDirection: "row", justifyContent: "space-between", gap: 16 }}>
        <Caption>{title}</Caption>
        <Caption tone={tone} bold>
          {label}
        </Caption>
      </View>
      {amount !== undefined && <Figure size={24} {...formatAmountParts(amount)} isMuted={isVoid} />}
      {note ? <Body numberOfLines={3}>{note}</Body> : null}
      {hint !== undefined && <Caption>{hint}</Caption>}
      {children}
    </View>
  );
}

export function ChatBubble(props: {
  bubble: Bubble;
  isMine: boolean;
  canPay: boolean;
  onReview: (review: PaymentReview) => void;
}) {
  const { bubble, isMine, canPay, onReview } = props;
  const { kind, status, reason, amount, note, time, requestId, error } = bubble;
  const { review, cancel, decline, withdraw } = bubble.actions;
  const { run, isBusy, error: actionError } = useAction();
  const hasArrived = kind === "payment" && status === "paid";
  const paymentTitle = requestId === undefined ? "Payment" : "Payment for a request";
  return (
    <Card
      title={kind === "request" ? "Request" : paymentTitle}
      status={hasArrived && !isMine ? ["Received", "green"] : reason ? REASONS[reason] : STATUSES[status]}
      amount={amount}
      isVoid={status !== "open" && status !== "pending" && status !== "paid"}
      note={note}
    >
      {/* An old payment's message can be sent again, and only this date shows that. */}
      {hasArrived && time !== undefined && <Caption>Arrived {formatDate(time)}</Caption>}
      <Problem error={actionError ?? error} />
      {review && canPay && (
        <Button
          primary={status === "open"}
          label={status === "open" ? "Pay" : "Retry"}
          disabled={isBusy}
          onPress={() => run(() => review().then(onReview))}
        />
      )}
      {cancel && <Button label="Cancel payment" disabled={isBusy} onPress={() => run(cancel)} />}
      {cancel && status === "pending" && <Caption>Canceling costs one network fee.</Caption>}
      {decline && <Button label="Decline" disabled={isBusy} onPress={() => run(decline)} />}
      {withdraw && <Button label="Withdraw" disabled={isBusy} onPress={() => run(withdraw)} />}
    </Card>
  );
}

/** Shows a payment to an address outside the chat. */
export function Transfer(props: { payment: PaymentView; onReview: (review: PaymentReview) => void }) {
  const { status, amount, recipients, error } = props.payment;
  const { review, cancel } = props.payment.actions;
  const retry = useAction();
  const cancellation = useAction();
  const actionError = (review && retry.error) ?? (cancel && cancellation.error);
  return (
    <Card
      title="Payment"
      status={TRANSFER_STATUSES[status]}
      amount={amount}
      isVoid={status === "unpaid" || status === "absent" || status === "cancelled"}
    >
      {recipients.map((code) => (
        <Row key={code} label="To" value={`${code.slice(0, 8)}…${code.slice(-8)}`} />
      ))}
      {/* If the outcome is unknown, the hint already states what the error would. */}
      <Problem error={actionError ?? (status === "unknown" ? undefined : error)} />
      {review && (
        <Button
          label="Retry"
          disabled={retry.isBusy}
          onPress={() => retry.run(() => review().then(props.onReview))}
        />
      )}
      {cancel && !cancellation.isBusy && (
        <>
          <Button label="Cancel payment" onPress={() => cancellation.run(cancel)} />
          <Caption>Canceling may cost one network fee.</Caption>
        </>
      )}
    </Card>
  );
}

export function Review(props: {
  review: PaymentReview;
  confirmLabel?: string;
  onConfirm: () => void;
  onClose: () => void;
}) {
  const { review, confirmLabel = "Send now", onConfirm, onClose } = props;
  return (
    <View style={{ minWidth: 224, gap: 8 }}>
      <View>
        <Row label="Amount" value={formatAmount(review.amount)} />
        <Row label="Network fee" value={formatAmount(review.fee)} />
        <Row label="Total" value={formatAmount(review.total)} />
      </View>
      <Problem error={review.warning} />
      <Note>Confirmed payments are final.</Note>
      <Button primary label={confirmLabel} onPress={() => onConfirm()} />
      <Button label="Not now" onPress={onClose} />
    </View>
  );
}

/** Returns a typed number as an amount of MOB. Decimal keyboards have a comma instead of a point in many regions. */
export const toMob = (typed: string) => `${typed.trim().replace(",", ".")} MOB`;
