import type { PagePayment, SendAttempt, SyncStatus } from "../session/session.ts";

/** The status that the user sees. Each one is a promise that the journal backs. */
export type Status =
  | "sending"
  /** The payment needs the change of an earlier payment, and can still be canceled. */
  | "waiting"
  /** No funds have moved, and the wallet sends the payment only if the user asks again. */
  | "notSent"
  | "pending"
  /** The payment is pending, but the network is slow or unreachable. */
  | "delayed"
  /** A node rejected the payment, but may have forwarded it. */
  | "rejected"
  /** The wallet has stopped sending the payment, but a copy of its transaction could still be confirmed. */
  | "canceled"
  | "confirmed"
  /** No funds have moved, and none of the payment's transactions can ever be confirmed. */
  | "failed"
  | "unknown"
  | "unsigned";

/** The time after which a pending payment counts as delayed, in milliseconds. Blocks normally take seconds. */
const DELAYED_MS = 30_000;

export function statusOf(
  { status, createdAt }: Pick<PagePayment, "status" | "createdAt">,
  attempt: SendAttempt | undefined,
  syncStatus: SyncStatus,
  now: number,
): Status {
  if (status.state === "paid") return "confirmed";
  if (status.state === "underWay") {
    const isSlow = now - (attempt?.startedAt ?? createdAt.getTime()) > DELAYED_MS;
    return isSlow || syncStatus.state === "offline" ? "delayed" : "pending";
  }
  if (status.state === "waiting") return "waiting";
  if (attempt?.isRunning) return "sending";
  const statuses = {
    prepared: "notSent",
    unsigned: "unsigned",
    refused: "rejected",
    abandoned: "canceled",
    undecided: "unknown",
    void: "failed",
  } as const;
  return statuses[status.state];
}

/** Returns the route of a payment's status page. */
export function statusPath(id: string): string {
  return `/pay/status/${encodeURIComponent(id)}`;
}
