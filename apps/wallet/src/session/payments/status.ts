import { isCanceling, isDiscarded } from "../payment-journal.ts";
import type { PagePayment, SendAttempt, SyncStatus } from "../session.ts";

/** The status that the user sees. Each one is a promise that the payment's outcome backs. */
export type Status =
  | "sending"
  /** The payment needs the change of an earlier payment, and can still be canceled. */
  | "waiting"
  /** No funds have moved, and the wallet sends the payment only if the user asks again. */
  | "notSent"
  /** The wallet sends the payment only if the user asks, but a copy of its transaction could be confirmed. */
  | "ready"
  | "pending"
  /** The payment is pending, but the wallet cannot see its result, because the network or Fog is slow or unreachable. */
  | "delayed"
  /** A node rejected the payment, but may have forwarded it. */
  | "rejected"
  /** The wallet has stopped sending the payment, but a copy of its transaction could still be confirmed. */
  | "stopped"
  /** A cancellation is pending, and the ledger will accept either it or the payment. */
  | "canceling"
  /** The user canceled the payment, and none of its transactions can ever be confirmed. */
  | "canceled"
  | "confirmed"
  /** The user canceled the payment, but it was confirmed first. */
  | "tooLate"
  /** No funds have moved, and none of the payment's transactions can ever be confirmed. */
  | "failed"
  | "unknown"
  | "unsigned";

/** The time after which a pending payment counts as delayed, in milliseconds. Blocks normally take seconds. */
const DELAYED_MS = 30_000;

export function statusOf(
  payment: PagePayment,
  attempt: SendAttempt | undefined,
  syncStatus: SyncStatus,
  now: number,
): Status {
  const { status, outcome, createdAt, isCancelRequested } = payment;
  if (outcome === "paid") return isCancelRequested ? "tooLate" : "confirmed";
  if (payment.isCancelled) return "canceled";
  if (isCanceling(payment)) return "canceling";
  if (status.state === "underWay") {
    const isSlow = now - (attempt?.startedAt ?? createdAt.getTime()) > DELAYED_MS;
    return isSlow || syncStatus.state === "offline" || syncStatus.state === "lagging" ? "delayed" : "pending";
  }
  if (status.state === "waiting") return "waiting";
  // The call that was sending a stopped payment can take a while to end, especially in another tab.
  if (attempt?.isRunning && !isCancelRequested) return "sending";
  if (status.state === "unsigned") return "unsigned";
  if (status.state === "prepared") return outcome === "unpaid" ? "notSent" : "ready";
  if (outcome === "unpaid") return isCancelRequested || isDiscarded(payment) ? "canceled" : "failed";
  if (status.state === "refused") return "rejected";
  return status.state === "abandoned" ? "stopped" : "unknown";
}

/** Returns whether the user has stopped a payment that may still be confirmed. */
export function isStoppedByUser({ status, isCancelRequested }: PagePayment): boolean {
  return status.state === "abandoned" && isCancelRequested;
}
