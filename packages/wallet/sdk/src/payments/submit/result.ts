/** Translates the state in which a submission stopped into the result of the call that ran it. */
import type { BlockIndex } from "@mobilecoin-ts/transaction";
import { SdkError } from "../../error.ts";
import { failureOf, type PaymentRecord, requireSameTerms } from "../journal/state.ts";
import {
  discarded,
  discardedWhileWaiting,
  outcomeUnknown,
  rejected,
  rejectedWithoutKey,
} from "../model/errors.ts";
import type { PaymentTerms } from "../model/terms.ts";
import { hasEnded, type SubmissionState } from "./submission-state.ts";

/** Returns whether a payment is paid, void or undecided. */
export function hasFinished(record: PaymentRecord): boolean {
  return record.state.kind === "paid" || failureOf(record) !== undefined;
}

/**
 * Returns whether a submission only tracked an earlier transaction until that failed, which does not satisfy a call to
 * `pay`. A payment that has waited is never stale, because it may have been discarded.
 */
export function isStale(state: SubmissionState): boolean {
  const { hasBuilt, failure, ticket, record } = state;
  if (!hasEnded(state) || record?.state.kind === "paid") return false;
  return !hasBuilt && failure === undefined && ticket === undefined;
}

/** Returns whether another process withdrew the payment while this submission was only tracking it. */
export function isWithdrawnElsewhere({ failure, record, isOriginator }: SubmissionState): boolean {
  return failure === undefined && !isOriginator && record?.state.kind === "prepared";
}

/**
 * Returns a submission's record if the payment is pending or paid. Otherwise, throws the submission's error.
 *
 * @param terms The terms that the caller requested. Another process may have used the key for other terms first.
 */
export function requireAccepted(state: Partial<SubmissionState>, terms?: PaymentTerms): PaymentRecord {
  const { record, failure } = state;
  const isAccepted = record?.state.kind === "paid" || (record?.state.kind === "pending" && !failure);
  if (record === undefined || !isAccepted) throw findError(state);
  if (terms !== undefined) requireSameTerms(record, terms);
  return record;
}

/** Works like `requireAccepted` for a call to `submit`, which may have named the attempt to send. */
export function requireSubmitted(
  state: Partial<SubmissionState>,
  attemptId: string | undefined,
): PaymentRecord {
  const { record } = state;
  if (record?.state.kind === "refused" && record.hasGeneratedId)
    throw rejectedWithoutKey(record.state.result);
  if (attemptId !== undefined && record?.state.kind === "pending" && record.attempts.at(-1)?.id !== attemptId)
    throw outcomeUnknown("a concurrent call to pay has replaced this attempt");
  return requireAccepted(state);
}

function findError({ record, failure, ticket, isOriginator }: Partial<SubmissionState>): unknown {
  // A retryable error would make the caller send the payment that was just discarded.
  if (ticket !== undefined && record?.state.kind === "void" && record.state.reason === "discarded")
    return discardedWhileWaiting();
  if (failure !== undefined || record === undefined) return failure?.error;
  const { state } = record;
  // The call that has taken over may still send the payment, so the error must not invite a new one.
  const isTakenOver =
    ticket !== undefined && !isOriginator && !hasFinished(record) && state.kind !== "abandoned";
  if (isTakenOver || state.kind === "waiting")
    return outcomeUnknown("another call has taken over the payment");
  switch (state.kind) {
    case "refused":
      return rejected(state.result);
    case "abandoned":
      return outcomeUnknown(
        record.attempts.at(-1)?.failure === undefined
          ? "the payment was discarded or cancelled after its transaction had left the wallet"
          : "the newest transaction failed, but an earlier one can still land",
      );
    case "new":
      return outcomeUnknown("the payment is missing from the journal");
    case "unsigned":
      return new SdkError(
        "SpendKeyNeeded",
        "the payment is not signed yet: send its signingRequest to the signer, and pass the response to acceptSigned",
      );
    default:
      return failureOf(record) ?? discarded();
  }
}

/** Returns the index of the block that contains a finished payment. Throws the payment's error if it was not paid. */
export function blockIndexOf(record: PaymentRecord): BlockIndex {
  if (record.state.kind === "paid") return record.state.blockIndex;
  throw failureOf(record);
}
