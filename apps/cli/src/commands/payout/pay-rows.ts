import { setImmediate } from "node:timers/promises";
import { SdkError } from "@mobilecoin-ts/sdk";
import { CliError } from "../../core/cli-error.ts";
import type { WalletOptions } from "../../options/wallet-options.ts";
import { Progress } from "../../terminal/progress.ts";
import type { Terminal } from "../../terminal/terminal.ts";
import { formatFees, retryReporter } from "../../wallet/payment-messages.ts";
import { formatWalletFlags } from "../../wallet/suggested-flags.ts";
import type { WalletSession } from "../../wallet/wallet-session.ts";
import type { PlannedRow } from "./plan-payout.ts";
import { describeResult, type RowResult } from "./result-file.ts";
import type { TokenTotal } from "./review-payout.ts";
import { describeRenamed, explainConflict, RESTORE_ROWS } from "./row-conflicts.ts";
import { rejectProblems } from "./row-problems.ts";
import type { RunPayments } from "./run-payments.ts";

export const RESUME = "repeat the command with the same run name, which pays no row twice";

/** The interval at which a row that is not confirmed yet is reported, in milliseconds. */
const REMINDER_MS = 30_000;

/** A payout that the user has confirmed. */
interface Payout {
  readonly session: WalletSession;
  readonly terminal: Terminal;
  readonly payments: RunPayments;
  readonly totals: readonly TokenTotal[];
  readonly results: Map<PlannedRow, RowResult>;
  readonly options: WalletOptions & { readonly from: string };
}

/**
 * Pays the remaining rows and updates `results`. Each payment is confirmed before the next one starts, so one output can
 * fund them all. Rows with an unknown outcome go first, because they hold inputs.
 *
 * @throws CliError at the first row that is not confirmed.
 */
export async function payRows(payout: Payout): Promise<void> {
  const { session, payments, results, options } = payout;
  const { wallet, signal } = session;
  const { unknown = [], unpaid = [] } = Object.groupBy(results, ([, { status }]) => status);
  const remaining = [...unknown, ...unpaid];
  using progress = new Progress();
  for (const [index, [row, before]] of remaining.entries()) {
    await setImmediate();
    signal.throwIfAborted();
    const step = `row ${row.number} (${index + 1} of ${remaining.length})`;
    progress.show(`paying ${step}`);
    using _reminder = setInterval(
      () =>
        progress.show(
          `still waiting for ${step}; the network or Fog may be behind, or another machine may be paying this run; Ctrl-C is safe`,
        ),
      REMINDER_MS,
    );
    results.set(row, { ...before, status: "unknown" });
    try {
      const payment = await payRow(payout, row);
      const alreadyPaid = !payment.attempts.some(({ state }) => state === "paid");
      results.set(row, { ...(await describeResult(row, payment)), alreadyPaid });
    } catch (cause) {
      const conflict = await explainConflict(wallet, payments, row, cause);
      rejectProblems(
        conflict === undefined ? describeRenamed(payments, [row]) : [`row ${row.number}: ${conflict}`],
        RESTORE_ROWS,
      );
      if (isReverted(cause)) {
        for (const [one, result] of results)
          results.set(one, {
            ...result,
            status: "unknown",
            alreadyPaid: false,
            blockIndex: undefined,
            receipt: undefined,
          });
      } else if (cause instanceof SdkError) {
        // A payment is stored before it is sent, so the store shows whether the row can still be paid.
        await wallet
          .payment(row.idempotencyKey)
          .then(async (stored) => results.set(row, await describeResult(row, stored)))
          // If the store cannot be read, the status stays unknown.
          .catch(() => {});
      }
      if (cause instanceof CliError) throw cause;
      const outcome =
        results.get(row)?.status === "unpaid" ? "was not paid" : "is not confirmed, and may be paid";
      throw new CliError(`the payout stopped, because row ${row.number} ${outcome}`, {
        cause: formatFees(cause, row.amount.tokenId),
        advice: `${suggestMerge(cause, options)}${RESUME}`,
      });
    }
  }
}

/** Pays a row and waits for its block. It retries for as long as it loses to another machine's payments of the run. */
async function payRow({ session: { wallet, signal }, terminal, payments, totals }: Payout, row: PlannedRow) {
  const { to, amount } = row;
  const maxFee = totals.find(({ tokenId }) => tokenId === amount.tokenId)?.feePerRow ?? 0n;
  const waiting = { signal, onRetry: retryReporter(terminal, amount.tokenId) };
  for (;;) {
    const { paidCount } = payments;
    try {
      const payment = await wallet.pay({ to, amount }, { ...row.options, maxFee, ...waiting });
      await payment.confirmed(waiting);
      return payment;
    } catch (error) {
      const isRetryable = error instanceof SdkError && error.retryable;
      if (!isRetryable || payments.paidCount === paidCount) throw error;
    }
  }
}

/** Returns whether an error or one of its causes reports that a devnet has lost blocks that the wallet had synced. */
function isReverted(error: unknown): boolean {
  if (!(error instanceof SdkError)) return false;
  return (error.is("StoredState") && error.data.reason === "reverted") || isReverted(error.cause);
}

function suggestMerge(error: unknown, options: Payout["options"]): string {
  if (!(error instanceof SdkError && error.code === "WouldNeedDefragmentation")) return "";
  const { from } = options;
  const command = `mobilecoin send --from ${from} --to ${from} --all --token ${error.data.tokenId}`;
  return `merge the account's outputs with "${command}${formatWalletFlags(options)}", and then `;
}
