/** A displayed status is a promise to the user. Only the ledger turns an unknown outcome into a final status. */
import type { KeyState } from "../payments/evidence/key-evidence.ts";
import { decideOutcome } from "../payments/key-outcome.ts";
import type { PaymentProgress } from "../payments/status.ts";
import type { PaymentView } from "./types.ts";

type Status = PaymentView["status"];

export interface StatusFacts {
  /** The key's payment, even if only its call has been saved. */
  readonly payment?: PaymentProgress | undefined;
  /** The key's state in the synced outputs. `paid` applies to any terms. */
  readonly evidence?: KeyState | "contested";
  /** See `SavedCall`. */
  readonly rejection?: Error | undefined;
  readonly mayBeRunning?: boolean;
  readonly isKeyless?: boolean;
  /** The state of this wallet object's latest confirmation, if it has one. */
  readonly attempt?: "running" | "ended" | "paid" | undefined;
  /** Whether that confirmation has failed with an unknown outcome, for which the journal has no record. */
  readonly wasReportedUnknown?: boolean;
  readonly isStopped?: boolean;
  /** Whether a cancellation is being sent, or will be resumed. */
  readonly isCancelling?: boolean;
  /** Whether the call's arguments are known, so that it can be reviewed again. */
  readonly hasCall?: boolean;
  /** Whether nodes reject the payment until the user approves a higher fee. */
  readonly hasFeeRisen?: boolean;
}

export function isFinal(status: Status | undefined): boolean {
  return status === "paid" || status === "cancelled";
}

/** Returns the status to show for a payment, and whether to offer each action. */
export function decideView(facts: StatusFacts): { status: Status; canReview: boolean; canCancel: boolean } {
  const status = decideStatus(facts);
  if (isFinal(status)) return { status, canReview: false, canCancel: false };
  if (facts.isStopped && facts.attempt !== "running") {
    // No other device has a key that the wallet created, so a stop is enough.
    const isGivenUp = status === "unpaid" && facts.isKeyless === true;
    return { status, canReview: false, canCancel: !isGivenUp };
  }

  const needsUser = status !== "pending" || facts.hasFeeRisen === true;
  const canReview = needsUser && facts.hasCall === true && facts.rejection === undefined;
  return { status, canReview, canCancel: facts.payment !== undefined };
}

function decideStatus(facts: StatusFacts): Status {
  const { payment, attempt, evidence = "open" } = facts;
  const { outcome, reason } = decideOutcome(payment, {
    error: facts.rejection,
    isRunning: facts.mayBeRunning === true,
    mayBeUnrecorded: evidence !== "open",
    wasReportedUnknown: facts.wasReportedUnknown === true,
  });
  if (outcome === "paid" || attempt === "paid") return "paid";
  if (reason === "cancelled") return "cancelled";
  // A transaction that lacks the key's lock can land after a cancellation.
  if (evidence === "cancelled" && payment?.outcome !== "unknown") return "cancelled";
  if (payment === undefined && attempt === undefined) {
    if (evidence === "open") return "absent";
    // Once this device has terms for the key, the other device's payment may have different ones.
    if (evidence === "paid") return "paid";
  }

  if (facts.isCancelling) return "cancelling";
  if (attempt === "running") return "pending";
  const state = payment?.status.state;
  return !facts.isStopped && (state === "underWay" || state === "waiting") ? "pending" : outcome;
}
