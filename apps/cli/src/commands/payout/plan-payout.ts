/**
 * Compares a payout list with the wallet's payments. A payout stores nothing itself: every status comes from the SDK,
 * and the ledger's memos show which payments belong to a run. Those payments form a series, so a row can be paid only
 * after it has been compared with all of them.
 */
import { setImmediate } from "node:timers/promises";
import { sleep } from "@mobilecoin-ts/runtime";
import { formatAmount, type OpenWallet, type Payment, type PayOptions, SdkError } from "@mobilecoin-ts/sdk";
import { blockVersion, supports } from "@mobilecoin-ts/transaction";
import { CliError } from "../../core/cli-error.ts";
import { Progress } from "../../terminal/progress.ts";
import { type PayoutKey, PayoutKeys, readIntentId } from "../../wallet/payout-keys.ts";
import type { WalletSession } from "../../wallet/wallet-session.ts";
import type { PayoutRow } from "./read-list.ts";
import { rejectProblems } from "./row-problems.ts";
import { RunPayments } from "./run-payments.ts";

/** The delays in milliseconds between the syncs of a wallet that is behind the network. */
const SYNC_DELAYS_MS = [0, 100, 200, 400, 800, 1600, 3200];

const RESTORE_ROWS =
  "restore the rows that are paid or pending, including their ids or lack of ids, and pay any correction as an additional row or in another run";

export interface PlannedRow extends PayoutRow, PayoutKey {
  /** The row's payment before this command sent anything, if it had one. */
  readonly earlier: Payment | undefined;
  /** The options that keep the row from being paid twice, even under another identity. */
  readonly options: PayOptions;
  /** @throws CliError if another machine may have paid the row under another identity since it was planned. */
  readonly recheck: () => void;
}

export interface PayoutPlan {
  readonly rows: readonly PlannedRow[];
  /** The number of this run's paid or pending payments that match no row, because rows were deleted or edited. */
  readonly unlistedPayments: number;
}

/** Returns `unpaid` only if the payment has no transaction that can still be confirmed. */
export function summarizeStatus(payment: Payment | undefined): "paid" | "unpaid" | "unknown" {
  if (payment === undefined || payment.status.state === "void") return "unpaid";
  return payment.status.state === "paid" ? "paid" : "unknown";
}

/**
 * Finds the earlier payment of each row, without sending anything.
 *
 * @throws CliError if a row has changed since it was paid, or may have been paid under another identity or in a block
 * that the wallet lacks.
 */
export async function planPayout(
  { wallet, account, access, signal }: WalletSession,
  run: string,
  list: readonly PayoutRow[],
): Promise<PayoutPlan> {
  const network = await access.networkState({ signal });
  if (
    !supports(blockVersion(network.blockVersion), "encryptedMemos") &&
    list.some(({ id }) => id !== undefined)
  ) {
    throw new CliError(
      `block version ${network.blockVersion} has no memos, so a paid row whose id has changed would be paid again`,
      { advice: "remove the id column, so that rows are identified by address and token" },
    );
  }
  await requireSynced(wallet, network.blockCount, signal);
  const keys = new PayoutKeys(account.key, run);
  const keyed = list.map((row) => ({ ...row, ...keys.deriveRowKey(row.identity) }));
  const payments = new RunPayments(wallet, keys, keyed);
  const rows: PlannedRow[] = [];
  const problems: string[] = [];
  using progress = new Progress();
  for (const [index, row] of keyed.entries()) {
    // Checks can finish without any I/O, so yield to the event loop, which delivers Ctrl-C.
    await setImmediate();
    signal.throwIfAborted();
    progress.show(`checking row ${index + 1} of ${keyed.length}`);
    const { to, amount, idempotencyKey, paymentIntentId } = row;
    const recheck = () => rejectProblems(payments.describeRenamed([row]), RESTORE_ROWS);
    const options = {
      idempotencyKey,
      memos: { paymentIntentId },
      series: keys.series,
      authorize: async () => recheck(),
    };
    try {
      rows.push({ ...row, options, recheck, earlier: await wallet.checkPayment({ to, amount }, options) });
    } catch (error) {
      problems.push(`row ${row.number}: ${await explainConflict(wallet, payments, row, error)}`);
    }
  }
  const remaining = rows.filter(({ earlier }) => summarizeStatus(earlier) !== "paid");
  if (remaining.length > 0 && wallet.coverage.hasMissingRecords) {
    throw new CliError("Fog is missing one of the account's outputs, which may show that a row is paid", {
      advice: "repeat the command with --ledger-db; this command sent no new payment",
    });
  }
  problems.push(...payments.describeRenamed(remaining));
  const unlisted = payments.listUnlisted();
  for (const payment of wallet.openPayments) {
    const intentId = readIntentId(payment.id);
    // The wallet would submit this payment again, although the summary does not include it.
    if (payment.status.state !== "underWay" || intentId === undefined || !unlisted.has(intentId)) continue;
    problems.push(
      `this run's pending payment of ${formatAmount(payment)} matches no row, and can complete until block ${payment.tombstoneBlock}`,
    );
  }
  rejectProblems(problems, `${RESTORE_ROWS}; this command sent no new payment`);
  return { rows, unlistedPayments: unlisted.size };
}

/** Waits briefly until the wallet has a number of blocks. A payment in a missing block could be repeated under another id. */
async function requireSynced(wallet: OpenWallet, blockCount: bigint, signal: AbortSignal): Promise<void> {
  for (const delay of SYNC_DELAYS_MS) {
    if (wallet.blockCount >= blockCount) return;
    await sleep(delay, signal);
    await wallet.sync({ signal });
  }
  if (wallet.blockCount >= blockCount) return;
  throw new CliError(
    `the wallet has only ${wallet.blockCount} of the network's ${blockCount} blocks, so it cannot determine which rows are paid`,
    {
      advice:
        "repeat the command when Fog or the local ledger has caught up; this command sent no new payment",
    },
  );
}

/**
 * Describes a conflict over a row's idempotency key. Rethrows any other error.
 *
 * @throws CliError if the run has a payment that the wallet has not found.
 */
async function explainConflict(
  wallet: OpenWallet,
  payments: RunPayments,
  row: PayoutRow & PayoutKey,
  error: unknown,
): Promise<string> {
  if (error instanceof SdkError && error.code === "IdempotencyKeyContested") {
    const { unscannedBlock } = error.data;
    if (typeof unscannedBlock === "bigint") throw describeUnscanned(wallet, unscannedBlock);
    return "the scanned blocks do not show whether this row was paid; retry with --ledger-db and --since all";
  }
  if (!(error instanceof SdkError && error.code === "IdempotencyKeyReused")) throw error;
  const stored = await wallet.payment(row.idempotencyKey);
  if (stored?.status.state === "void") {
    // The stored payment has failed, but another machine may have paid the row since.
    return payments.isPaid(row)
      ? "this run has already paid the row from another machine; repeat the command there"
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

function describeUnscanned({ coverage }: OpenWallet, blockIndex: bigint): CliError {
  const advice =
    coverage.kind === "fromBlock"
      ? "repeat the command with an earlier --since, or with --since all"
      : "repeat the command where the run was paid, or with --ledger-db, because Fog does not deliver that payment";
  return new CliError(
    `block ${blockIndex} has a payment of this run that the wallet has not found, so it cannot determine which rows are paid`,
    { advice: `${advice}; this command sent no new payment` },
  );
}
