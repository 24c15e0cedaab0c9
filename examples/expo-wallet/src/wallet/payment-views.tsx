/** The appearance of payments. These components display their props, and never call the wallet. */
import type { UsePaymentFlow } from "@mobilecoin-ts/client/react";
import {
  type Amount,
  type Bubble,
  formatAmount,
  formatAmountParts,
  type Review as PaymentReview,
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
  checking: ["Checking…", "muted"],
  idle: ["Not sent", "muted"],
  notSent: ["Not sent from this device", "muted"],
  pending: STATUSES.pending,
  paid: STATUSES.paid,
  unpaid: STATUSES.failed,
  unknown: ["Not confirmed", "amber", "It may still go through, so do not send another."],
  cancelling: ["Canceling…", "amber", "It may still go through."],
  cancelled: ["Canceled", "muted"],
} satisfies Record<string, Status>;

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
export function Transfer({ payer }: { payer: Pick<UsePaymentFlow, "payment" | "display" | "actions"> }) {
  const { status, error } = payer.display;
  const { retry, review, cancel } = payer.actions;
  const cancellation = useAction();
  return (
    <Card
      title="Payment"
      status={TRANSFER_STATUSES[status]}
      amount={payer.payment}
      isVoid={status === "unpaid" || status === "notSent" || status === "cancelled"}
    >
      {/* If the outcome is unknown, the hint already states what the error would. */}
      <Problem error={(cancel && cancellation.error) ?? (status === "unknown" ? undefined : error)} />
      {retry && <Button label="Retry" onPress={retry} />}
      {review && <Button label="Review" onPress={review} />}
      {cancel && !cancellation.isBusy && (
        <>
          <Button label="Cancel payment" onPress={() => cancellation.run(cancel)} />
          <Caption>Canceling costs one network fee.</Caption>
        </>
      )}
    </Card>
  );
}

export function Review(props: {
  quote: Record<"amount" | "fee" | "total", Amount>;
  warning: Error | undefined;
  onConfirm: () => void;
  onClose: () => void;
}) {
  const { quote, warning, onConfirm, onClose } = props;
  return (
    <View style={{ minWidth: 224, gap: 8 }}>
      <View>
        <Row label="Amount" value={formatAmount(quote.amount)} />
        <Row label="Network fee" value={formatAmount(quote.fee)} />
        <Row label="Total" value={formatAmount(quote.total)} />
      </View>
      <Problem error={warning} />
      <Note>Confirmed payments are final.</Note>
      <Button primary label="Send now" onPress={() => onConfirm()} />
      <Button label="Not now" onPress={onClose} />
    </View>
  );
}

/** Returns a typed number as an amount of MOB. Decimal keyboards have a comma instead of a point in many regions. */
export const toMob = (typed: string) => `${typed.trim().replace(",", ".")} MOB`;
