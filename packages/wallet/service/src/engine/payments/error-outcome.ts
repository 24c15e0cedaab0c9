/** Adds a payment's outcome, and the key to retry with, to the error of a spending call. */
import { CodedError, type ErrorData } from "@mobilecoin-ts/runtime";
import { SdkError } from "@mobilecoin-ts/sdk";
import { isClaimId } from "@mobilecoin-ts/sdk/internal";
import type { TransactionLog } from "../../model/engine.ts";
import { WalletServiceError } from "../../model/error.ts";
import { isKeyOfTransaction } from "../indexing/payment-ids.ts";

/** The payment of a call that failed. A relayed transaction has none of the fields. */
export interface FailedCall extends Partial<Pick<TransactionLog, "id" | "idempotencyKey">> {
  /** Whether the service generated the key, so that repeating the request would make a second payment. */
  readonly isFirstRequest?: boolean | undefined;
}

/** The reasons for an unknown outcome. */
const WARNINGS = {
  sent: "A transaction was already sent and may be in the ledger, now or later",
  exported: "A client or a signer has a transaction of this payment and can still submit it",
  elsewhere:
    "Another request, which is in progress or which this store has no record of, may make this payment",
  unrecorded:
    "This service has no transaction of the payment, but another service may have paid or cancelled it",
  unreadable: "The service cannot read whether this payment was sent",
};

/** Replaces the advice to retry, which a stop rejects. */
const STOPPED_WARNING =
  "The payment may still be made, so do not send a new payment: repeat cancel_transaction until the ledger decides";

export type Uncertainty = keyof typeof WARNINGS;

/** The error codes after which clients of full-service and mobilecoind pay again. */
const FINAL_CODES: ReadonlySet<string> = new Set([
  "InsufficientFunds",
  "WouldNeedDefragmentation",
  "Rejected",
  "SpentByAnotherPayment",
  "TombstonePassed",
  "TransactionFailed",
  "TransactionSuperseded",
]);

/**
 * Returns the error to report for a call whose payment may be made nevertheless. The error keeps its code, if it has
 * one. Its message warns of that, and `data.outcome` is `unknown`. That is also so if the payment is known to be paid,
 * because clients treat every other error as a payment that was not made.
 *
 * @param advice What the caller should do instead of paying again. The default is to check the log or retry.
 */
export function toUnknownOutcome(
  cause: unknown,
  call: FailedCall = {},
  uncertainty: Uncertainty = "sent",
  advice?: string,
): SdkError | WalletServiceError {
  const { id, idempotencyKey = "" } = call;
  const retryKey = findRetryKey(call);
  const repetition = isClaimId(idempotencyKey)
    ? "repeat the same claim"
    : "submit only the same transaction again";
  const remedies = [
    `check ${id === undefined ? "the ledger" : `transaction log ${id}`}`,
    retryKey === undefined ? repetition : `retry only with idempotency_key "${retryKey}"`,
  ];
  const known: CodedError<string> | undefined = cause instanceof CodedError ? cause : undefined;
  const problem = known?.message ?? "the call was interrupted";
  const warning = `${WARNINGS[uncertainty]}, so do not send a new payment: ${advice ?? remedies.join(", or ")}`;
  const message = `${problem}. ${known?.data.isCancelRequested ? STOPPED_WARNING : warning}`;
  const data: ErrorData = {
    ...listFacts(known?.data ?? {}, id, retryKey),
    ...(uncertainty === "sent" && known?.data.taken !== undefined && { taken: "unknown" }),
    outcome: "unknown",
    uncertainty,
  };
  const options = { data, cause, retryable: known?.retryable === true && !call.isFirstRequest };
  if (cause instanceof WalletServiceError) return new WalletServiceError(cause.code, message, options);
  if (!(cause instanceof SdkError)) return new SdkError("OutcomeUnknown", message, options);
  // Callers read the reason for an `OutcomeUnknown` from its cause.
  return new SdkError(cause.code, message, { ...options, cause: cause.cause });
}

/** Returns the error for a call that a shutdown or a closed wallet aborted. The wallet may still have been storing its payment. */
export function toInterruption(cause: Error, call: FailedCall): SdkError {
  const retryKey = findRetryKey(call);
  const problem =
    "the call was interrupted, because the account was resynced or removed, or the service is shutting down";
  const advice =
    retryKey === undefined ? "repeat the same request" : `retry only with idempotency_key "${retryKey}"`;
  return new SdkError("OutcomeUnknown", `${problem}; ${advice}`, {
    cause,
    data: { ...listFacts({}, call.id, retryKey), outcome: "unknown" },
  });
}

/** Returns the error to report for a call whose payment cannot land. Its code and message stay the same. */
export function toUnpaidOutcome(error: unknown, call: FailedCall): unknown {
  if (!(error instanceof SdkError || error instanceof WalletServiceError)) return error;
  const { message, cause, retryable } = error;
  // An approval applies only to the request as it was made, without a key.
  const retryKey = error.code === "ApprovalNeeded" && call.isFirstRequest ? undefined : findRetryKey(call);
  const options = {
    cause,
    retryable,
    data: { ...listFacts(error.data, call.id, retryKey), outcome: "unpaid" },
  };
  return error instanceof SdkError
    ? new SdkError(error.code, message, options)
    : new WalletServiceError(error.code, message, options);
}

/** Returns whether an error states that its payment may be made nevertheless. */
export function hasUnknownOutcome(error: unknown): boolean {
  return error instanceof CodedError && error.data.outcome === "unknown";
}

/** Returns whether an API must report `OutcomeUnknown`, because the reference's name for an error would invite a second payment. */
export function wouldMislead({ code, data }: CodedError<string>): boolean {
  // The reference has no name for a reused key or a repeated payment.
  if (data.outcome !== "unknown" || code === "IdempotencyKeyReused" || code === "RepeatedPayment")
    return false;
  return !isUnsent(data.uncertainty) || FINAL_CODES.has(code);
}

/** Returns whether an outcome is unknown although this service has sent nothing. */
export function isUnsent(uncertainty: unknown): boolean {
  return uncertainty === "exported" || uncertainty === "elsewhere" || uncertainty === "unrecorded";
}

/** Returns a payment's key if a request may specify it. */
function findRetryKey({ idempotencyKey: key }: FailedCall): string | undefined {
  return key === undefined || isClaimId(key) || isKeyOfTransaction(key) ? undefined : key;
}

function listFacts(
  { idempotencyKey: _, ...data }: ErrorData,
  transactionLogId: string | undefined,
  idempotencyKey: string | undefined,
): ErrorData {
  return {
    ...data,
    ...(transactionLogId !== undefined && { transactionLogId }),
    ...(idempotencyKey !== undefined && { idempotencyKey }),
  };
}
