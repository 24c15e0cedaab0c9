/** A displayed status is a promise to the user. Only the ledger turns an unknown outcome into a final status. */
import type { PaymentOutcome } from "@mobilecoin-ts/sdk/worker";

export interface DisplayFacts {
  readonly status: "idle" | "pending" | PaymentOutcome;
  readonly isLoading?: boolean;
  readonly isCancelled?: boolean;
  /** The key's state in the synced outputs. `paid` applies to any terms. */
  readonly evidence?: "open" | "paid" | "cancelled" | "contested" | undefined;
  /** Whether the app supplied the key, so that a lost store or another device may have used it. */
  readonly hasAppKey?: boolean;
  /** Whether the store has a payment or a saved call. */
  readonly isStored?: boolean;
  readonly wasSent?: boolean;
  readonly isStopped?: boolean;
  /** Whether the hook is sending a cancellation, or will resume one. */
  readonly isCancelling?: boolean;
  /** Whether the fee has risen, or a later payment may have replaced this one. */
  readonly needsReview?: boolean;
  readonly cannotRetry?: boolean;
}

interface Display {
  readonly status: DisplayFacts["status"] | "checking" | "notSent" | "cancelling" | "cancelled";
  readonly allowed: readonly ("retry" | "review" | "cancel")[];
}

/** Returns the status to display for a payment, and the actions to offer. */
export function decideDisplay(facts: DisplayFacts): Display {
  const { status, evidence = "open" } = facts;
  if (status === "paid") return show("paid");
  if (facts.isCancelled) return show("cancelled");
  if (facts.isLoading) return show("checking");

  if (status === "idle") {
    if (evidence !== "open") return show(evidence === "contested" ? "unknown" : evidence);
    return show(facts.hasAppKey ? "unknown" : "idle");
  }

  if (status === "unpaid" && evidence === "cancelled") return show("cancelled");
  // Another device has used the key. A retry or a cancellation determines whether it paid these terms.
  const outcome = status === "unpaid" && evidence !== "open" ? "unknown" : status;
  if (facts.isStopped) {
    if (outcome === "unpaid") return show(facts.wasSent ? "unpaid" : "notSent", "cancel");
    return show(facts.isCancelling ? "cancelling" : "unknown", "cancel");
  }

  const cancel = facts.isStored ? (["cancel"] as const) : [];
  if (facts.cannotRetry) return show(outcome, ...cancel);
  if (facts.needsReview) return show(outcome, "review", ...cancel);
  return outcome === "pending" ? show(outcome, ...cancel) : show(outcome, "retry", ...cancel);
}

function show(status: Display["status"], ...allowed: Display["allowed"]): Display {
  return { status, allowed };
}
