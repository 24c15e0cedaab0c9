import { UserError } from "@mobilecoin-ts/operations";
import type { CommandContext } from "../../../context/command-context.ts";
import { requireFreeOutput, requireWritableOutput, writeOutput } from "../../../files/output-file.ts";
import type { WalletOptions } from "../../../options/wallet-options.ts";
import { confirm } from "../../../terminal/confirm.ts";
import { printJson, printLine } from "../../../terminal/terminal.ts";
import { canAsk, checkConfirmation } from "../../../wallet/confirmation.ts";
import { resolveScope } from "../../../wallet/wallet-scope.ts";
import { withWallet } from "../../../wallet/wallet-session.ts";
import { requirePayable } from "./check-rows.ts";
import { payRows, RESUME } from "./pay-rows.ts";
import { lockPayouts } from "./payout-lock.ts";
import { type PayoutPlan, type PlannedRow, planPayout } from "./plan-payout.ts";
import { type ListOptions, readList } from "./read-list.ts";
import { describeResult, formatResults, isResultFile, type RowResult } from "./result-file.ts";
import { describePlan, NOT_SENT, rejectEditedRows, requireAffordable, sumTotals } from "./review-payout.ts";

export interface PayoutOptions extends WalletOptions, ListOptions {
  readonly from: string;
  readonly run: string;
  readonly dryRun?: boolean;
  readonly output?: string;
  readonly overwrite?: boolean;
  readonly maxFee?: string;
  readonly yes?: boolean;
  readonly allowRepeats?: boolean;
}

/** Runs `mobilecoin payout`. */
export async function runPayout(
  context: CommandContext,
  file: string,
  options: PayoutOptions,
): Promise<void> {
  const { terminal } = context;
  const { from: account, run, dryRun = false } = options;
  const { output = `${file.replace(/\.\w+$/, "")}.${run.toLowerCase()}.result.csv` } = options;
  const scope = await resolveScope(context, options);
  const list = await readList(file, options, scope.network);
  scope.accounts.describe(account);
  const isConfirmed = dryRun || checkConfirmation(scope, options);
  const rule = { inputs: [file, options.passphraseFile], isOwn: isResultFile, overwrite: options.overwrite };
  requireFreeOutput(output, rule);
  requireWritableOutput(output);
  const sending = {
    interruptAdvice: dryRun ? NOT_SENT : `a payment may still complete; to finish the payout, ${RESUME}`,
    resume: { advice: `repeat it with --run ${run}, which pays no row twice` },
  };

  // A dry run opens the same session, so that it has the same checks. It submits nothing, because it never calls `approve`.
  await withWallet(scope, { ...options, account, sending }, async (session) => {
    using _lock = dryRun ? undefined : await lockPayouts(session, terminal);
    const plan = await planPayout(session, run, list.rows);
    await requirePayable(session, plan.rows);
    const totals = await sumTotals(session, plan);
    const network = `${scope.network?.name ?? "local"} (chain id "${scope.chainId}")`;
    const heading = Object.entries({ Network: network, From: account, Run: run });
    terminal.err.write(describePlan(heading, plan, totals, list.idOption, scope.network));
    // A devnet asks only about repeats.
    const { repeats } = plan;
    const hasQuestion = !isConfirmed || (repeats.rejected.length > 0 && !options.allowRepeats);
    const asks = !dryRun && hasQuestion && totals.length > 0 && canAsk(scope, options);
    if (!options.allowRepeats) {
      if (dryRun ? options.yes : !asks) repeats.requireNone();
      if (options.yes) rejectEditedRows(plan);
    }
    requireAffordable(totals, options, scope.network);
    if (asks && !(await confirm(terminal, "Send these payments?", session.signal)))
      throw new UserError("the payout was not confirmed", { advice: NOT_SENT });

    const results = new Map<PlannedRow, RowResult>();
    for (const row of plan.rows) results.set(row, await describeResult(row, row.earlier));
    const report = () => {
      const rows = [...results.values()];
      const { unlistedPayments } = plan;
      const repeatedRows = [...repeats.warnings.keys()].map(({ number }) => number);
      const resultFile = dryRun ? undefined : output;
      if (options.json)
        printJson(terminal, { run, dryRun, resultFile, totals, unlistedPayments, repeatedRows, rows });
      else printLine(terminal, dryRun ? "Dry run: nothing was sent." : describeOutcome(rows, output));
    };
    if (dryRun) return report();

    // If the process is killed, this file remains, so it must not call any row unpaid.
    const provisional = [...results.values()].map((result) =>
      result.status === "paid" ? result : ({ ...result, status: "unknown" } as const),
    );
    writeOutput(output, formatResults(provisional), rule);
    await session.approve();
    if (asks) repeats.approve();
    const checks = options.allowRepeats ? undefined : repeats;
    try {
      await payRows({
        session,
        terminal,
        payments: plan.payments,
        totals,
        results,
        options,
        repeats: checks,
      });
    } finally {
      markUncertain(plan, results);
      report();
      writeOutput(output, formatResults([...results.values()]), rule);
    }
  });
}

/** Marks the unpaid rows that another machine has paid, or may have paid, since they were planned. */
function markUncertain({ rows, payments }: PayoutPlan, results: Map<PlannedRow, RowResult>): void {
  for (const row of [...rows.filter((one) => payments.findPaid(one)), ...payments.findRenamed(rows).keys()]) {
    const result = results.get(row);
    if (result?.status === "unpaid") results.set(row, { ...result, status: "unknown" });
  }
}

function describeOutcome(rows: readonly RowResult[], output: string): string {
  const { paid = [], unknown = [], unpaid = [] } = Object.groupBy(rows, ({ status }) => status);
  const earlier = paid.filter(({ alreadyPaid }) => alreadyPaid).length;
  return `Paid ${paid.length} of ${rows.length} rows (${earlier} already paid, ${unknown.length} unknown, ${unpaid.length} unpaid). Results: ${output}`;
}
