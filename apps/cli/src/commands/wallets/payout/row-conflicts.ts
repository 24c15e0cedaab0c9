/** Explains why a row conflicts with the earlier payments of its run. */

import { UserError } from "@mobilecoin-ts/operations";
import { formatAmount, type OpenWallet, type Payment, SdkError } from "@mobilecoin-ts/sdk";
import { readKeyRejection, readStoredOutcome } from "@mobilecoin-ts/sdk/internal/values";
import { isCancelRequested } from "../../../wallet/payment-failure.ts";
import type { KeyedRow, RunPayments, Transfer } from "./run-payments.ts";

export const RESTORE_ROWS =
  "restore the rows that are paid or pending, including their ids or lack of ids, and once none is pending, pay any correction from a separate file under another run name";

const DELETE_ROW = "if that payment is confirmed and settles the row, delete the row";

const STOPPED = `the row's payment was stopped, but is not cancelled, so do not pay it in another way; repeat "mobilecoin cancel" to finish cancelling it, or delete the row to pay the others`;

/**
 * Returns the problem with a row whose payment was stopped, or undefined if the row can be paid. The SDK accepts the key
 * again once the payment has expired, but resuming a payout is not a request to undo a cancel.
 */
export function describeStop(row: KeyedRow, payment: Payment | undefined): string | undefined {
  if (!payment?.isCancelRequested) return undefined;
  const { status } = payment;
  if (status.state !== "void") return STOPPED;
  if (payment.isCancelled) return describeCancelled(row);
  // After a free discard, `mobilecoin cancel` reports that the key stays usable.
  return status.reason === "discarded" || status.reason === "interrupted" ? undefined : STOPPED;
}

function describeCancelled({ id }: KeyedRow): string {
  const fix = id === undefined ? "move it to another run" : "give it a new id";
  return `the row's payment was cancelled, and was not made; delete the row, or ${fix} to pay it`;
}

/** Returns a problem for each of these rows that may have been paid under another identity. */
export function describeRenamed(payments: RunPayments, rows: readonly KeyedRow[]): string[] {
  return Array.from(
    payments.findRenamed(rows),
    ([{ number }, payment]) =>
      `row ${number}: this run has a payment to the same address that matches no row (${describeTransfer(payment)}), so the row's id or token may have changed; ${DELETE_ROW}`,
  );
}

function describeTransfer({ value, tokenId, blockIndex }: Transfer): string {
  return `${formatAmount({ value, tokenId })} ${blockIndex === undefined ? "pending" : `in block ${blockIndex}`}`;
}

/**
 * Describes a conflict over a row's idempotency key. Returns undefined for any other error.
 *
 * @throws UserError if the run has a payment that the wallet has not found.
 */
export async function explainConflict(
  wallet: OpenWallet,
  payments: RunPayments,
  row: KeyedRow,
  error: unknown,
): Promise<string | undefined> {
  if (isCancelRequested(error))
    return (await readStoredOutcome(wallet, row.idempotencyKey)) === "unpaid"
      ? describeCancelled(row)
      : STOPPED;
  if (error instanceof SdkError && error.code === "IdempotencyKeyContested") {
    const { unscannedBlock } = error.data;
    if (typeof unscannedBlock === "bigint") throw describeUnscanned(wallet, unscannedBlock);
    return "the scanned blocks do not show whether this row was paid; retry with --ledger-db and --since all";
  }
  const rejection = readKeyRejection(error);
  if (rejection !== "otherTerms") return rejection && describeCancelled(row);
  const stored = await wallet.payment(row.idempotencyKey);
  if (stored?.status.state === "void") {
    // The stored payment has failed, but another machine may have paid the row since.
    const paid = payments.findPaid(row);
    return paid !== undefined
      ? `the row's payment failed on this machine, and another machine has paid the row (${describeTransfer(paid)}); ${DELETE_ROW}`
      : `the row's earlier payment of ${formatAmount(stored)} failed, and cannot be changed; ` +
          (row.id === undefined
            ? "move the corrected row to another run"
            : "give the corrected row a new id");
  }
  const verb = stored === undefined || stored.status.state === "paid" ? "paid" : "started to pay";
  const [before, now] = [stored && formatAmount(stored), formatAmount(row.amount)];
  return before === undefined || before === now
    ? `this run has already ${verb} the row with a different address or amount`
    : `this run has already ${verb} ${before} for the row, but its amount is now ${now}`;
}

function describeUnscanned({ coverage }: OpenWallet, blockIndex: bigint): UserError {
  const advice =
    coverage.kind === "fromBlock"
      ? "repeat the command with an earlier --since, or with --since all"
      : "repeat the command where the run was paid, or with --ledger-db, because Fog does not deliver that payment";
  return new UserError(
    `block ${blockIndex} has a payment of this run that the wallet has not found, so it cannot determine which rows are paid`,
    { advice },
  );
}
