import { setImmediate } from "node:timers/promises";
import { SdkError } from "@mobilecoin-ts/sdk";
import { CliError } from "../../core/cli-error.ts";
import type { CommandContext } from "../../core/command-context.ts";
import { requireFreeOutput, writeOutput } from "../../files/output-file.ts";
import type { WalletOptions } from "../../options/wallet-options.ts";
import { confirm } from "../../terminal/confirm.ts";
import { Progress } from "../../terminal/progress.ts";
import { printJson, printLine, type Terminal } from "../../terminal/terminal.ts";
import { checkConfirmation } from "../../wallet/confirmation.ts";
import { formatFees, retryReporter } from "../../wallet/payment-messages.ts";
import { formatWalletFlags } from "../../wallet/suggested-flags.ts";
import { resolveScope } from "../../wallet/wallet-scope.ts";
import { type WalletSession, withWallet } from "../../wallet/wallet-session.ts";
import { type PlannedRow, planPayout } from "./plan-payout.ts";
import { type ListOptions, readList } from "./read-list.ts";
import { describeResult, formatResults, isResultFile, type RowResult } from "./result-file.ts";
import { describePlan, NOT_SENT, requireAffordable, sumTotals, type TokenTotal } from "./review-payout.ts";

export interface PayoutOptions extends WalletOptions, ListOptions {
  readonly from: string;
  readonly run: string;
  readonly dryRun?: boolean;
  readonly output?: string;
  readonly overwrite?: boolean;
  readonly maxFee?: string;
  readonly yes?: boolean;
}

const RESUME = "repeat the command with the same run name, which pays no row twice";

/** The interval at which a row that is not confirmed yet is reported, in milliseconds. */
const REMINDER_MS = 30_000;

/** The errors with which the SDK reports that a row is not paid, unless its stored payment is still open. */
const UNPAID_CODES: ReadonlySet<string> = new Set([
  "FeeTooHigh",
  "InsufficientFunds",
  "SpentByAnotherPayment",
  "TombstonePassed",
  "WouldNeedDefragmentation",
]);

/** Runs `mobilecoin payout`. */
export async function runPayout(
  context: CommandContext,
  file: string,
  options: PayoutOptions,
): Promise<void> {
  const { terminal } = context;
  const { from: account, run, dryRun = false } = options;
  const { output = `${file.replace(/\.\w+$/, "")}.${run.toLowerCase()}.result.csv` } = options;
  const list = await readList(file, options);
  const scope = await resolveScope(context, options);
  scope.accounts.describe(account);
  const isConfirmed = dryRun || checkConfirmation(scope, options);
  const rule = { inputs: [file, options.passphraseFile], isOwn: isResultFile, overwrite: options.overwrite };
  if (!dryRun) requireFreeOutput(output, rule);
  const sending = { interruptAdvice: `a payment may still complete; to finish the payout, ${RESUME}` };

  await withWallet(scope, { ...options, account, ...(!dryRun && { sending }) }, async (session) => {
    const plan = await planPayout(session, run, list);
    const totals = await sumTotals(session, plan);
    const network = `${scope.network?.name ?? "local"} (chain id "${scope.chainId}")`.replace(/\p{C}/gu, "?");
    const heading = Object.entries({ Network: network, From: account, Run: run });
    terminal.err.write(describePlan(heading, plan, totals));
    requireAffordable(totals, options.maxFee);
    if (
      !isConfirmed &&
      totals.length > 0 &&
      !(await confirm(terminal, "Send these payments?", session.signal))
    ) {
      throw new CliError("the payout was not confirmed", { advice: NOT_SENT });
    }

    const results = new Map<PlannedRow, RowResult>();
    for (const row of plan.rows) results.set(row, await describeResult(row, row.earlier));
    const report = () => {
      const rows = [...results.values()];
      const { unlistedPayments } = plan;
      const resultFile = dryRun ? undefined : output;
      if (options.json) printJson(terminal, { run, dryRun, resultFile, totals, unlistedPayments, rows });
      else printLine(terminal, dryRun ? "Dry run: nothing was sent." : describeOutcome(rows, output));
    };
    if (dryRun) return report();

    // If the process is killed, this file remains, so it must not call any row unpaid.
    const provisional = [...results.values()].map((result) =>
      result.status === "paid" ? result : ({ ...result, status: "unknown" } as const),
    );
    writeOutput(output, formatResults(provisional), rule);
    session.approve();
    try {
      await payRows(session, terminal, totals, results, options);
    } finally {
      report();
      writeOutput(output, formatResults([...results.values()]), rule);
    }
  });
}

/**
 * Pays the remaining rows and updates `results`. Each payment is confirmed before the next one starts, so one output can
 * fund them all. Rows with an unknown outcome go first, because they hold inputs.
 *
 * @throws CliError at the first row that is not confirmed.
 */
async function payRows(
  { wallet, signal }: WalletSession,
  terminal: Terminal,
  totals: readonly TokenTotal[],
  results: Map<PlannedRow, RowResult>,
  options: PayoutOptions,
): Promise<void> {
  const { unknown = [], unpaid = [] } = Object.groupBy(results, ([, { status }]) => status);
  const remaining = [...unknown, ...unpaid];
  const syncedBlocks = wallet.blockCount;
  using progress = new Progress();
  for (const [index, [row, before]] of remaining.entries()) {
    await setImmediate();
    signal.throwIfAborted();
    const step = `row ${row.number} (${index + 1} of ${remaining.length})`;
    progress.show(`paying ${step}`);
    using _reminder = setInterval(
      () => progress.show(`still waiting for ${step}; Fog or the network may be behind, and Ctrl-C is safe`),
      REMINDER_MS,
    );
    const { to, amount, idempotencyKey } = row;
    const maxFee = totals.find(({ tokenId }) => tokenId === amount.tokenId)?.feePerRow ?? 0n;
    const waiting = { signal, onRetry: retryReporter(terminal, amount.tokenId) };
    results.set(row, { ...before, status: "unknown" });
    try {
      const payment = await wallet.pay({ to, amount }, { ...row.options, maxFee, ...waiting });
      // The ledger can have an earlier payment that the wallet did not find while syncing.
      const alreadyPaid = (await payment.confirmed(waiting)) < syncedBlocks;
      results.set(row, { ...(await describeResult(row, payment)), alreadyPaid });
    } catch (cause) {
      row.recheck();
      if (cause instanceof SdkError && UNPAID_CODES.has(cause.code))
        results.set(row, await describeResult(row, await wallet.payment(idempotencyKey)));
      if (cause instanceof CliError) throw cause;
      const outcome =
        results.get(row)?.status === "unpaid" ? "was not paid" : "is not confirmed, and may be paid";
      throw new CliError(`the payout stopped, because row ${row.number} ${outcome}`, {
        cause: formatFees(cause, amount.tokenId),
        advice: `${suggestMerge(cause, options)}${RESUME}`,
      });
    }
  }
}

function suggestMerge(error: unknown, options: PayoutOptions): string {
  if (!(error instanceof SdkError && error.code === "WouldNeedDefragmentation")) return "";
  const { from } = options;
  const command = `mobilecoin send --from ${from} --to ${from} --all --token ${error.data.tokenId}`;
  return `merge the account's outputs with "${command}${formatWalletFlags(options)}", and then `;
}

function describeOutcome(rows: readonly RowResult[], output: string): string {
  const { paid = [], unknown = [], unpaid = [] } = Object.groupBy(rows, ({ status }) => status);
  const earlier = paid.filter(({ alreadyPaid }) => alreadyPaid).length;
  return `Paid ${paid.length} of ${rows.length} rows (${earlier} already paid, ${unknown.length} unknown, ${unpaid.length} unpaid). Results: ${output}`;
}
