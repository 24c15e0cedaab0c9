import { setImmediate } from "node:timers/promises";
import { UserError } from "@mobilecoin-ts/operations";
import { readOutcome, SdkError } from "@mobilecoin-ts/sdk";
import { isRepeatedPayment, readStoredOutcome } from "@mobilecoin-ts/sdk/internal/values";
import type { WalletOptions } from "../../../options/wallet-options.ts";
import { Progress } from "../../../terminal/progress.ts";
import type { Terminal } from "../../../terminal/terminal.ts";
import { formatFees, retryReporter } from "../../../wallet/payment-messages.ts";
import { isReverted } from "../../../wallet/reverted.ts";
import { formatWalletFlags } from "../../../wallet/suggested-flags.ts";
import type { WalletSession } from "../../../wallet/wallet-session.ts";
import { explainUnpayable } from "./check-rows.ts";
import type { PlannedRow } from "./plan-payout.ts";
import { describeResult, type RowResult } from "./result-file.ts";
import type { TokenTotal } from "./review-payout.ts";
import { describeRenamed, explainConflict, RESTORE_ROWS } from "./row-conflicts.ts";
import { rejectProblems } from "./row-problems.ts";
import { REPEAT_ADVICE, type RowRepeats } from "./row-repeats.ts";
import type { RunPayments } from "./run-payments.ts";

export const RESUME = "repeat the command with the same run name, which pays no row twice";

/** The interval at which a row that is not confirmed yet is reported, in milliseconds. */
const REMINDER_MS = 30_000;

/** The number of rows whose checks for repeats share a period. */
const ROWS_PER_PERIOD = 100;

/** A payout that the user has confirmed. */
interface Payout {
  readonly session: WalletSession;
  readonly terminal: Terminal;
  readonly payments: RunPayments;
  readonly totals: readonly TokenTotal[];
  readonly results: Map<PlannedRow, RowResult>;
  readonly options: WalletOptions & { readonly from: string };
  /** The checks for repeats, or undefined with `--allow-repeats`. */
  readonly repeats: RowRepeats | undefined;
}

/**
 * Pays the remaining rows and updates `results`. Each payment is confirmed before the next one starts, so one output can
 * fund them all. Rows with an open payment go first, because they hold inputs.
 *
 * @throws UserError at the first row that is not confirmed.
 */
export async function payRows(payout: Payout): Promise<void> {
  const { session, results, options } = payout;
  const openIds = new Set(session.wallet.openPayments.map(({ id }) => id));
  const { open = [], others = [] } = Object.groupBy(results, ([{ idempotencyKey }, { status }]) => {
    if (status === "paid") return "paid";
    return openIds.has(idempotencyKey) ? "open" : "others";
  });
  const remaining = [...open, ...others];
  using progress = new Progress();
  for (const [index, [row, before]] of remaining.entries()) {
    await setImmediate();
    session.signal.throwIfAborted();
    if (index > 0 && index % ROWS_PER_PERIOD === 0)
      await payout.repeats?.restartPeriod(remaining.slice(index).map(([one]) => one));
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
      await recordFailure(payout, row, cause);
      if (cause instanceof UserError) throw cause;
      const isUnpaid = results.get(row)?.status === "unpaid";
      const outcome = isUnpaid ? "was not paid" : "is not confirmed, and may be paid";
      if (isRepeatedPayment(cause)) {
        const history = `mobilecoin activity ${options.from}${formatWalletFlags(options)}`;
        throw new UserError(
          `the payout stopped, because row ${row.number} may repeat a new payment outside this run; the row ${outcome}`,
          { advice: `find that payment with "${history}"; ${REPEAT_ADVICE}` },
        );
      }
      const remedy = isUnpaid ? explainUnpayable(cause)?.remedy : undefined;
      throw new UserError(`the payout stopped, because row ${row.number} ${outcome}`, {
        cause: formatFees(cause, row.amount.tokenId, session.network),
        advice: `${remedy === undefined ? suggestMerge(cause, options) : `${remedy}; then `}${RESUME}`,
      });
    }
  }
}

/** Pays a row and waits for its block. It retries for as long as it loses to another machine's payments of the run. */
async function payRow(
  { session: { wallet, network, signal }, terminal, payments, totals, repeats }: Payout,
  row: PlannedRow,
) {
  const { to, amount } = row;
  const maxFee = totals.find(({ tokenId }) => tokenId === amount.tokenId)?.feePerRow ?? 0n;
  const waiting = { signal, onRetry: retryReporter(terminal, amount.tokenId, network) };
  const check = repeats?.createCheck(row);
  for (;;) {
    const { paidCount } = payments;
    try {
      const payment = await wallet.pay(
        { to, amount },
        { ...row.options, maxFee, repeats: check, ...waiting },
      );
      await payment.confirmed(waiting);
      return payment;
    } catch (error) {
      const isRetryable = error instanceof SdkError && error.retryable;
      if (!isRetryable || payments.paidCount === paidCount) throw error;
    }
  }
}

/** Updates the results after a row has failed. @throws UserError if the row conflicts with the run's other payments. */
async function recordFailure(
  { session: { wallet }, payments, results }: Payout,
  row: PlannedRow,
  error: unknown,
): Promise<void> {
  const conflict = await explainConflict(wallet, payments, row, error);
  rejectProblems(
    conflict === undefined ? describeRenamed(payments, [row]) : [`row ${row.number}: ${conflict}`],
    RESTORE_ROWS,
  );
  if (isReverted(error)) {
    for (const one of results.keys())
      results.set(one, { ...(await describeResult(one, undefined)), status: "unknown", alreadyPaid: false });
    return;
  }
  // The outcome of `RepeatedPayment` describes the earlier payment.
  const outcome = isRepeatedPayment(error)
    ? await readStoredOutcome(wallet, row.idempotencyKey)
    : readOutcome(error).outcome;
  if (outcome === "unpaid") results.set(row, await describeResult(row, undefined));
}

function suggestMerge(error: unknown, options: Payout["options"]): string {
  if (!(error instanceof SdkError && error.code === "WouldNeedDefragmentation")) return "";
  const { from } = options;
  const command = `mobilecoin send --from ${from} --to ${from} --all --token ${error.data.tokenId}`;
  return `merge the account's outputs with "${command}${formatWalletFlags(options)}", and then `;
}
