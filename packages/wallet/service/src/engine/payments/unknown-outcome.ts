import { CodedError, type ErrorData } from "@mobilecoin-ts/runtime";
import { SdkError } from "@mobilecoin-ts/sdk";
import type { TransactionLog } from "../engine.ts";
import { WalletServiceError } from "../error.ts";
import { isGeneratedKey, isKeyOfClaim, isKeyOfTransaction } from "./payment-ids.ts";

/** The payment whose transaction has been sent. A relayed transaction has neither field. */
export type SentPayment = Partial<Pick<TransactionLog, "id" | "idempotencyKey">>;

/**
 * Returns the error to report for a call that failed after a transaction was sent. The error keeps its code, if it has
 * one. Its message warns that the payment may still be made, and `data.outcome` is `unknown`.
 */
export function toUnknownOutcome(
  cause: unknown,
  { id, idempotencyKey }: SentPayment = {},
): SdkError | WalletServiceError {
  const isClaim = isKeyOfClaim(idempotencyKey ?? "");
  const repetition = isClaim ? "repeat the same claim" : "submit only the same transaction again";
  const hasKey = idempotencyKey !== undefined && !isClaim && !isKeyOfTransaction(idempotencyKey);
  const remedies = [
    `check ${id === undefined ? "the ledger" : `transaction log ${id}`}`,
    hasKey ? `retry only with idempotency_key "${idempotencyKey}"` : repetition,
  ];
  const known: CodedError<string> | undefined = cause instanceof CodedError ? cause : undefined;
  const problem = known?.message ?? "the call was interrupted";
  const message = `${problem}. A transaction was already sent and may be in the ledger, now or later, so do not send a new payment: ${remedies.join(", or ")}`;
  const data: ErrorData = {
    ...known?.data,
    ...(known?.data.taken !== undefined && { taken: "unknown" }),
    outcome: "unknown",
    ...(id !== undefined && { transactionLogId: id }),
    ...(hasKey && { idempotencyKey }),
  };
  // Repeating a request that had no idempotency key would make a second payment.
  const isUnkeyed = hasKey && isGeneratedKey(idempotencyKey);
  const options = { data, cause, retryable: known?.retryable === true && !isUnkeyed };
  if (cause instanceof WalletServiceError) return new WalletServiceError(cause.code, message, options);
  if (!(cause instanceof SdkError)) return new SdkError("OutcomeUnknown", message, options);
  // Callers read the reason for an `OutcomeUnknown` from its cause.
  return new SdkError(cause.code, message, { ...options, cause: cause.cause });
}
