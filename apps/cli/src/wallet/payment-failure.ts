/** Adds a payment's outcome to the errors of a command, whichever step has failed. */

import { UserError } from "@mobilecoin-ts/operations";
import {
  type OpenWallet,
  type Payment,
  type PaymentOutcome,
  readOutcome,
  SdkError,
} from "@mobilecoin-ts/sdk";
import { readKeyRejection } from "@mobilecoin-ts/sdk/internal/values";
import type { WalletOptions } from "../options/wallet-options.ts";
import { formatCancelCommand, idempotencyKeyFlag } from "./suggested-flags.ts";

export const MAY_COMPLETE = "the payment may still complete, so do not pay it under another key";

/** The rejection of a command without a key. It must not name the command's own key, with which a retry would pay again. */
export class RepeatError extends UserError {
  /** The key of the payment that the command would repeat, if this store has it. */
  readonly earlierPaymentId: string | undefined;

  constructor(problem: string, earlierPaymentId?: string) {
    const resume =
      earlierPaymentId === undefined
        ? ""
        : `if that payment is for the same order, resume it: repeat the command with ${idempotencyKeyFlag(earlierPaymentId)}; `;
    super(problem, {
      advice: `this command sent no new payment; ${resume}to pay a separate order, pass a new --idempotency-key`,
    });
    this.earlierPaymentId = earlierPaymentId;
  }
}

/** Returns the outcome that the SDK reported as the cause of a command's error, if it did. */
export function findReportedOutcome(error: unknown, key: string): PaymentOutcome | undefined {
  const { outcome, idempotencyKey } = readOutcome(error instanceof UserError ? error.cause : error);
  return idempotencyKey === key ? outcome : undefined;
}

/** Returns whether the SDK rejected or ended a call because its payment was stopped, but is not cancelled in the ledger. */
export function isCancelRequested(error: unknown): boolean {
  return (
    error instanceof SdkError &&
    Boolean(error.data.isCancelRequested) &&
    readKeyRejection(error) !== "cancelled"
  );
}

/** Returns whether a stop ended a command, or would reject its repetition, so that no error may advise one. */
export async function isEndedByCancel(error: unknown, wallet: OpenWallet, key: string): Promise<boolean> {
  if (isCancelRequested(error instanceof UserError ? error.cause : error)) return true;
  // If the store cannot be read, the command reports its own error with an unknown outcome.
  return wallet.payment(key).then(isStoppedInFlight, () => false);
}

/** Returns whether a payment was stopped, but may still land. */
export function isStoppedInFlight(payment: Payment | undefined): boolean {
  return payment?.isCancelRequested === true && payment.outcome === "unknown";
}

/** Returns the error for a command whose payment `mobilecoin cancel` has stopped. It keeps the exit status of `error`. */
export function explainCancelRequest(
  error: unknown,
  outcome: PaymentOutcome,
  account: string,
  key: string,
  options: WalletOptions,
): UserError {
  const advice = {
    paid: "the stop came too late, and the recipient was paid",
    unpaid: "the recipient was not paid; repeating this command would make the payment after all",
    unknown: `${MAY_COMPLETE}; to finish cancelling it, run: ${formatCancelCommand(account, key, options)}`,
  }[outcome];
  return new UserError(`the payment with the idempotency key "${key}" was stopped by "mobilecoin cancel"`, {
    advice,
    exitCode: error instanceof UserError ? error.exitCode : 1,
  });
}

/** Returns the advice for a payment that may still land. */
export function adviseOnUnknown(account: string, key: string, options: WalletOptions): string {
  return (
    `the payment may still complete; to finish it without paying twice, repeat the command with ${idempotencyKeyFlag(key)}, ` +
    `or stop it with: ${formatCancelCommand(account, key, options)}`
  );
}

/** Returns an error that warns about a key's earlier payment, which may still land, unless its advice names the key. */
export function warnOfEarlierPayment(
  error: unknown,
  account: string,
  key: string,
  options: WalletOptions,
): UserError {
  const failure = error instanceof UserError ? error : new UserError("the command failed", { cause: error });
  const { message, cause, advice, exitCode } = failure;
  if (advice?.includes(idempotencyKeyFlag(key))) return failure;
  const warning =
    "an earlier payment with this key may still complete, so do not pay it under another key; " +
    `repeat its original command, or stop it with: ${formatCancelCommand(account, key, options)}`;
  return new UserError(message, { cause, exitCode, advice: advice ? `${advice}; ${warning}` : warning });
}
