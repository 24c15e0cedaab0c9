/** Describes the open payments of earlier commands. The ids of merges and cancellations are not keys that a user can pass. */

import { formatAmount, type OpenWallet, type Payment } from "@mobilecoin-ts/sdk";
import { isPayoutKey } from "@mobilecoin-ts/sdk/internal";
import type { TokenSource } from "@mobilecoin-ts/sdk/internal/values";
import { INTERNALS } from "@mobilecoin-ts/sdk/internal/values";
import type { WalletOptions } from "../options/wallet-options.ts";
import { formatCancelCommand, idempotencyKeyFlag } from "./suggested-flags.ts";

/** Returns the open payments, and the stopped ones that may still land and have no open cancellation to represent them. */
export function listUnfinished(wallet: OpenWallet): readonly Payment[] {
  const { openPayments } = wallet;
  const cancelling = new Set(openPayments.map(({ cancels }) => cancels));
  const stopped = wallet[INTERNALS].abandonedPayments.filter(
    ({ id, isCancelRequested }) => isCancelRequested && !cancelling.has(id),
  );
  return [...openPayments, ...stopped];
}

/** Returns a sentence that names an open payment, its progress, and the commands that finish or stop it. */
export function describeOpenPayment(
  payment: Payment,
  account: string,
  options: WalletOptions,
  network: TokenSource,
): string {
  const { id, cancels, purpose } = payment;
  const cancel = formatCancelCommand(account, cancels ?? id, options);
  if (cancels !== undefined)
    return `the cancellation of an earlier payment is not confirmed, so that payment may still complete; to finish cancelling it, run: ${cancel}`;
  const summary = `of ${formatAmount(payment, network)} ${describeProgress(payment)}`;
  if (purpose === "merge")
    return `an earlier merge ${summary}; its funds stay in this account, except for one fee`;
  if (purpose !== "pay") return `an earlier transaction ${summary}`;
  if (payment.isCancelRequested)
    return `an earlier payment ${summary}, so do not pay it under another key; to finish cancelling it, run: ${cancel}`;
  const command = isPayoutKey(id) ? "payout command" : `send command with ${idempotencyKeyFlag(id)}`;
  return `an earlier payment ${summary}; to finish it, rerun the original ${command}, or stop it with: ${cancel}`;
}

function describeProgress({ status, outcome }: Payment): string {
  if (outcome === "unpaid") return "was not sent";
  if (status.state === "abandoned") return "was stopped, but may still complete";
  if (status.state === "waiting")
    return "is waiting for change, and is sent only while its command is running";
  return `${status.state === "refused" ? "was rejected by a node, but" : "is pending and"} may still complete`;
}
