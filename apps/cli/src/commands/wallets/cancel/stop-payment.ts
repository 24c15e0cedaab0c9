/** The first step of `mobilecoin cancel`. It uses only the wallet's store, so it works offline and without a signer. */

import { encodePrintable } from "@mobilecoin-ts/account";
import { formatAmount, type OpenWallet, type Payment } from "@mobilecoin-ts/sdk";
import { decideOutcome, INTERNALS } from "@mobilecoin-ts/sdk/internal/values";
import { confirm } from "../../../terminal/confirm.ts";
import { tableLines } from "../../../terminal/terminal.ts";
import type { WalletScope } from "../../../wallet/wallet-scope.ts";

export interface StopRequest {
  readonly from: string;
  readonly idempotencyKey: string;
  /** Whether the user has waived the prompts. */
  readonly isConfirmed: boolean;
}

export interface StopResult {
  /**
   * - `stopped`: the stop is stored, and if the store has the payment, its cancellation costs a fee.
   * - `discarded`: the stop is stored, and the wallet had not sent the payment, as for a sweep in its merges.
   * - `declined`: the user did not confirm, and nothing was stored.
   * - `skipped`: the payment cannot be stopped.
   */
  readonly action: "stopped" | "discarded" | "declined" | "skipped";
  readonly payment: Payment | undefined;
}

/** Stores the stop of a payment or a sweep, once the user has confirmed it. Throws the store's errors. */
export async function stopPayment(
  scope: WalletScope,
  wallet: OpenWallet,
  request: StopRequest,
  signal: AbortSignal,
): Promise<StopResult> {
  const { terminal } = scope;
  const { idempotencyKey: id } = request;
  const { isStopped, hasSweep } = await wallet[INTERNALS].readStop(id);
  const before = await wallet.payment(id);
  if (before !== undefined && !isStoppable(before)) return { action: "skipped", payment: before };

  const wasUnsent = before !== undefined && isUnsent(before);
  if (!wasUnsent) terminal.err.write(describePayment(scope, request, before, hasSweep));
  if (!wasUnsent && !isStopped && !request.isConfirmed) {
    terminal.err.write("Stopping the payment is free. You confirm any fee separately.\n");
    if (!(await confirm(terminal, "Cancel this payment?", signal)))
      return { action: "declined", payment: await wallet.payment(id) };
  }
  const payment = await wallet[INTERNALS].stop(id);
  if (wasUnsent || (payment !== undefined && isUnsent(payment))) return { action: "discarded", payment };
  if (payment?.outcome === "unknown")
    terminal.err.write(
      "Stopped sending the payment. It may still complete until it is cancelled or expires.\n",
    );
  return { action: "stopped", payment };
}

/** Returns whether the ledger contains a different payment with this payment's key. */
export function isKeyReused(payment: Payment): boolean {
  return decideOutcome(payment).reason === "otherTerms";
}

/** Returns whether the ledger contains a payment or its cancellation. */
export function isDecided({ outcome, isCancelled }: Payment): boolean {
  return outcome === "paid" || isCancelled;
}

function isStoppable(payment: Payment): boolean {
  if (isDecided(payment) || isKeyReused(payment)) return false;
  return isUnsent(payment) || (payment.purpose === "pay" && payment.cancels === undefined);
}

/** Returns whether a payment has no transaction that was submitted. */
function isUnsent({ status, outcome, attempts }: Payment): boolean {
  if (status.state === "waiting") return attempts.every(({ state }) => state !== "open");
  if (status.state === "void") return status.reason === "discarded" || status.reason === "interrupted";
  return outcome === "unpaid";
}

/** Returns a table that identifies the payment to stop. */
function describePayment(
  scope: WalletScope,
  { from }: StopRequest,
  payment: Payment | undefined,
  hasSweep: boolean,
): string {
  const details =
    payment === undefined
      ? [
          [
            "Status",
            hasSweep
              ? "a sweep that has not built its payment yet"
              : "not found, but a running command may be preparing it",
          ],
        ]
      : [
          ...payment.recipients.map((address) => ["To", encodePrintable({ kind: "publicAddress", address })]),
          ["Amount", formatAmount(payment, scope.network)],
          [
            "Status",
            payment.outcome === "unpaid" ? "failed, but its key can still pay" : "may still complete",
          ],
        ];
  const network = `${scope.network?.name ?? "local"} (chain id "${scope.chainId}")`;
  return `${tableLines([["Network", network], ["From", from], ...details]).join("\n")}\n`;
}
