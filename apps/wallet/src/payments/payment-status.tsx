import { Button, Icon, type IconName, LinkButton, number, toast } from "@mobilecoin-ts/ui";
import { useEffect, useState } from "preact/hooks";
import { failureReasonOf } from "../errors/transfers/failure.ts";
import { messages as transferMessages } from "../errors/transfers/messages.ts";
import { SCAN_PATH } from "../navigation/account-paths.ts";
import { type PagePayment, useAccount } from "../session/index.ts";
import { isDismissible } from "../session/payment-journal.ts";
import { amountsOf } from "../session/payments/amounts.ts";
import { LINK_PREFIX, type SpendIntent } from "../session/payments/spend-intents.ts";
import { isStoppedByUser, type Status, statusOf } from "../session/payments/status.ts";
import { statusPath } from "../session/payments/status-path.ts";
import { useAcknowledgement } from "../session/payments/use-acknowledgement.ts";
import { useIntents } from "../session/payments/use-intents.ts";
import { resendSpend } from "../spend/payment-spend.ts";
import { RepeatWarning } from "../spend/repeat-warning.tsx";
import { ConfirmButton, ReviewFacts } from "../spend/review-parts.tsx";
import { useSpender, useSpendReview } from "../spend/use-spend-review.ts";
import { estimateDuration } from "./block-time.ts";
import { CancelPayment } from "./cancel-payment.tsx";
import { explainFailure } from "./explain-failure.ts";
import { messages } from "./messages.ts";
import "./payment-status.css";

const ICONS: Readonly<Record<Status, IconName>> = {
  sending: "clock",
  waiting: "clock",
  pending: "clock",
  delayed: "clock",
  unsigned: "clock",
  canceling: "clock",
  confirmed: "check",
  tooLate: "warning",
  ready: "warning",
  stopped: "warning",
  notSent: "warning",
  rejected: "warning",
  unknown: "warning",
  failed: "warning",
  canceled: "close",
};

/** The statuses in which a payment may still be confirmed after it is stopped. */
const CANCELABLE: readonly Status[] = ["pending", "delayed", "rejected", "stopped"];

export interface PaymentStatusProps {
  readonly payment: PagePayment;
  /** Whether the page shows the payment's full details, so that the user can send it without opening a review. */
  readonly isReviewed?: boolean;
}

/** Shows a payment's status in the journal, whether funds moved, and the actions that are safe. */
export function PaymentStatus({ payment, isReviewed = false }: PaymentStatusProps) {
  const { payments, view } = useAccount();
  const attempt = payments.attempts.value.get(payment.id);
  const now = useNow(payment.status.state === "underWay");
  const status = statusOf(payment, attempt, view.value.syncStatus, now);
  useAcknowledgement(payment.outcome === "paid" ? payment.id : undefined);
  const { tombstoneBlock } = payment;
  const isUnderpaid = useIsUnderpaid(payment, status === "delayed" || status === "rejected");
  // Before the first sync, neither the remaining blocks nor the block rate is known.
  const canExpire =
    view.value.asOf !== undefined &&
    tombstoneBlock !== undefined &&
    ["delayed", "rejected", "stopped"].includes(status);
  const blocksLeft = (tombstoneBlock ?? 0n) - 1n - (view.value.blockIndex ?? 0n);
  const isInterrupted = payment.status.state === "void" && payment.status.reason === "interrupted";
  const reason =
    attempt?.error !== undefined && (status === "notSent" || status === "ready" || isInterrupted)
      ? failureReasonOf(attempt.error)
      : undefined;
  const isProofRejected =
    payment.status.state === "refused" && payment.status.result.includes("MembershipProof");
  const hasCancelFailed = payment.cancellation !== undefined && CANCELABLE.includes(status);
  return (
    <div class="payment-status" data-payment-id={payment.id} data-status={status} data-tone={status}>
      <div class="payment-status-text" role="status">
        <StatusTitle status={status} />
        {hasCancelFailed && <p>{messages.cancellationFailed}</p>}
        {isProofRejected && <p>{messages.proofRejected}</p>}
        {isUnderpaid && <p>{messages.feeRose}</p>}
        {reason !== undefined && <p>{transferMessages.failures[reason]}</p>}
        <p class="payment-status-detail">
          {detailOf(payment, status)} {status === "confirmed" && !isReviewed && messages.updatingBalance}
          {canExpire &&
            messages.expiresAt(number(tombstoneBlock - 1n), estimateDuration(blocksLeft, view.value))}
        </p>
      </div>
      {isProofRejected && <LinkButton to={SCAN_PATH}>{messages.openScan}</LinkButton>}
      <Actions payment={payment} status={status} isReviewed={isReviewed} />
    </div>
  );
}

interface IntentStatusProps {
  readonly intent: SpendIntent;
  readonly onDismiss?: () => void;
}

/** Shows the status of a spend that the journal does not have. */
export function IntentStatus({ intent: { id, isRunning, isUnsent }, onDismiss }: IntentStatusProps) {
  const intents = useIntents();
  const dismiss = () => {
    void intents.dismiss(id);
    onDismiss?.();
  };
  const stopped = isUnsent ? "notSent" : "unknown";
  const status = isRunning ? "sending" : stopped;
  const details = {
    sending: messages.preparing,
    notSent: messages.failures.interrupted,
    unknown: messages.details.unknown,
  };
  return (
    <div
      class="payment-status"
      data-payment-id={id.startsWith(LINK_PREFIX) ? undefined : id}
      data-status={status === "notSent" ? "interrupted" : status}
      data-tone={status}
    >
      <div class="payment-status-text" role="status">
        <StatusTitle status={status} />
        <p class="payment-status-detail">{details[status]}</p>
      </div>
      {!isRunning && <Button onClick={dismiss}>{messages.dismiss}</Button>}
    </div>
  );
}

function StatusTitle({ status }: { readonly status: Status }) {
  return (
    <p class="payment-status-title">
      <span class="payment-status-icon">
        <Icon name={ICONS[status]} />
      </span>
      {messages.titles[status]}
    </p>
  );
}

/** Returns whether a stalled payment's fee is below the network's current minimum. */
function useIsUnderpaid(payment: PagePayment, isStalled: boolean): boolean {
  const { wallet, view } = useAccount();
  const [minimum, setMinimum] = useState(0n);
  const { tokenId } = amountsOf(payment).received ?? payment;
  useEffect(() => {
    // The next sync repeats a failed request.
    if (isStalled) wallet.minimumFee(tokenId).then(setMinimum, () => {});
  }, [isStalled, tokenId, view.value.asOf]);
  return isStalled && payment.fee !== undefined && payment.fee < minimum;
}

function detailOf(payment: PagePayment, status: Status): string | undefined {
  const { status: journal, outcome, isCancelled, cancellation } = payment;
  switch (status) {
    case "confirmed":
      return journal.state === "paid" ? messages.confirmedIn(number(journal.blockIndex)) : undefined;
    case "failed":
      return explainFailure(payment);
    case "canceled":
      return isCancelled || cancellation ? messages.details.canceled : messages.failures.discarded;
    case "stopped":
      return isStoppedByUser(payment) ? messages.details.stoppedByUser : messages.details.stopped;
    case "unsigned":
      return outcome === "unpaid" ? messages.details.unsigned : messages.details.exported;
    default:
      return messages.details[status];
  }
}

function Actions({
  payment,
  status,
  isReviewed,
}: Required<PaymentStatusProps> & { readonly status: Status }) {
  const { payments, view, isWatched, isLedgerDevice } = useAccount();
  const { id, purpose } = payment;
  const resend = isReviewed ? (
    <Resend key={`${payment.txHash} ${payments.attempts.value.get(id)?.startedAt}`} payment={payment} />
  ) : (
    <LinkButton to={statusPath(id)}>{messages.review}</LinkButton>
  );
  if (status === "unsigned") return <LinkButton to="/settings/signing">{messages.openSigning}</LinkButton>;
  const isPrepared = status === "notSent" || status === "ready";
  const canResend = isPrepared || status === "rejected";
  const canDiscard = isPrepared || status === "waiting";
  // Only payments and new gifts have a key that a cancellation can take.
  const hasKey = purpose === "pay" || purpose === "fundGift";
  const canSign = isLedgerDevice || !isWatched;
  const canCancel = CANCELABLE.includes(status) && hasKey && (canSign || !isStoppedByUser(payment));
  // Unlike `discard`, `stop` also takes effect if the payment was sent just before the click.
  const discard = () => (hasKey ? payments.stop(id) : payments.discard(id));
  const canDismiss =
    !isReviewed && status !== "sending" && isDismissible(payment) && view.value.outbox.includes(payment);
  if (!canResend && !canDiscard && !canCancel && !canDismiss) return null;
  return (
    <div class={isReviewed ? "stack stack-close" : "button-row"}>
      {canResend && resend}
      {canDiscard && (
        <Button
          kind="quiet"
          full={isReviewed}
          onClick={() => void discard().catch(() => toast(messages.cancelFailed))}
        >
          {messages.cancel}
        </Button>
      )}
      {canCancel && <CancelPayment payment={payment} canSign={canSign} full={isReviewed} />}
      {canDismiss && (
        <Button onClick={() => void payments.dismiss(id).catch(() => toast(messages.dismissFailed))}>
          {messages.dismiss}
        </Button>
      )}
    </div>
  );
}

/** Confirms a stored transaction, whose details and fee the status page shows. */
function Resend({ payment }: { readonly payment: PagePayment }) {
  const review = useSpendReview(resendSpend(useSpender(), payment));
  const { repeats, state } = review;
  return (
    <>
      <RepeatWarning
        repeats={repeats}
        state={state}
        to={payment.purpose === "fundGift" ? "gift" : undefined}
      />
      {(state.is === "failed" || state.is === "unusualFee") && <ReviewFacts review={review} />}
      <ConfirmButton review={review} label={messages.holdToSend} />
    </>
  );
}

/** Returns the current time, and re-renders every few seconds while `isTicking` is set. */
function useNow(isTicking: boolean): number {
  const [, setTick] = useState(0);
  useEffect(() => {
    if (!isTicking) return undefined;
    const timer = setInterval(() => setTick(Date.now()), 5_000);
    return () => clearInterval(timer);
  }, [isTicking]);
  return Date.now();
}
