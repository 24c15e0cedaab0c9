import { isCodedError } from "../../error.ts";
import type { Journal } from "../journal/journal.ts";
import { decideOutcome } from "../key-outcome.ts";
import { sweepKeyReused } from "../model/errors.ts";
import { isRepeatedPayment, isReusedInLedger, readKeyRejection } from "../model/key-errors.ts";
import { attachOutcome, type ErrorOutcome, findStatedOutcome, withOutcome } from "../model/outcome.ts";
import { describeProgress } from "../status.ts";
import type { Tracker } from "../submit/tracker.ts";

/** The payment of a spending call. */
export interface SpendingCall {
  /** The payment's id, or a function that derives it from the call's arguments and throws if they are invalid. */
  readonly id: string | (() => string | Promise<string>);
  readonly signal?: AbortSignal | undefined;
}

interface Payments {
  readonly journal: Pick<Journal, "find">;
  readonly tracker: Pick<Tracker, "isBusy">;
  readonly hasSweep: (id: string) => Promise<boolean>;
}

/** Runs a call that may send a payment, and adds the payment's outcome and id to any error that it throws. */
export async function runSpendingCall<T>(
  payments: Payments,
  { id, signal }: SpendingCall,
  task: () => Promise<T>,
): Promise<T> {
  try {
    return await task();
  } catch (error) {
    // A caller that has aborted must not wait for the store or the network, and must receive its own reason.
    if (signal?.aborted && error === signal.reason)
      throw attachOutcome(error, {
        outcome: "unknown",
        idempotencyKey: typeof id === "string" ? id : undefined,
      });
    // A retry with this call's id would make the second payment.
    if (isRepeatedPayment(error)) throw error;
    // If the store is unreadable, the key may belong to a sweep.
    const isSweep =
      isReusedInLedger(error) && typeof id === "string" && (await payments.hasSweep(id).catch(() => true));
    const failure = isSweep ? sweepKeyReused() : error;
    throw withOutcome(failure, await examineFailure(payments, id, failure));
  }
}

async function examineFailure(
  { journal, tracker }: Payments,
  findId: SpendingCall["id"],
  error: unknown,
): Promise<ErrorOutcome> {
  let id: string;
  try {
    id = typeof findId === "string" ? findId : await findId();
  } catch (cause) {
    const isInvalid = isCodedError(cause) && !cause.retryable;
    return { outcome: isInvalid ? "unpaid" : "unknown", idempotencyKey: undefined };
  }
  // An error states its own outcome if the journal's record does not describe the request.
  const stated = readKeyRejection(error) === "otherTerms" ? undefined : findStatedOutcome(error);
  if (stated !== undefined && (stated.idempotencyKey ?? id) === id)
    return { outcome: stated.outcome, idempotencyKey: id };
  const payment = await journal.find(id).then(
    (record) => record && describeProgress(record),
    () => "unreadable" as const,
  );
  const { outcome } = decideOutcome(payment, { error, isRunning: tracker.isBusy(id) });
  // The key may have paid other terms than the call requested. A retry compares them, and returns the payment if they match.
  return { outcome: outcome === "paid" ? "unknown" : outcome, idempotencyKey: id };
}
