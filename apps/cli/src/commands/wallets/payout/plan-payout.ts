/**
 * Compares a payout list with the wallet's payments. A payout stores nothing itself: every status comes from the SDK,
 * and the ledger's memos show which payments belong to a run. Those payments form a series, so a row can be paid only
 * after it has been compared with all of them.
 */

import { setImmediate } from "node:timers/promises";
import { UserError } from "@mobilecoin-ts/operations";
import { sleep } from "@mobilecoin-ts/runtime";
import { formatAmount, type OpenWallet, type Payment, type PayOptions } from "@mobilecoin-ts/sdk";
import { PayoutKeys, readIntentId } from "@mobilecoin-ts/sdk/internal";
import { INTERNALS } from "@mobilecoin-ts/sdk/internal/values";
import { blockVersion, supports } from "@mobilecoin-ts/transaction";
import { Progress } from "../../../terminal/progress.ts";
import type { WalletSession } from "../../../wallet/wallet-session.ts";
import type { PayoutRow } from "./read-list.ts";
import { describeRenamed, describeStop, explainConflict, RESTORE_ROWS } from "./row-conflicts.ts";
import { rejectProblems } from "./row-problems.ts";
import { RowRepeats } from "./row-repeats.ts";
import { type KeyedRow, RunPayments } from "./run-payments.ts";

/** The delays in milliseconds between the syncs of a wallet that is behind the network. */
const SYNC_DELAYS_MS = [0, 100, 200, 400, 800, 1600, 3200];

export interface PlannedRow extends KeyedRow {
  /** The row's payment before this command sent anything, if it had one. */
  readonly earlier: Payment | undefined;
  /** The options that keep the row from being paid twice, even under another identity. */
  readonly options: PayOptions;
}

export interface PayoutPlan {
  readonly rows: readonly PlannedRow[];
  readonly payments: RunPayments;
  /** The number of this run's paid or pending payments that match no row, because rows were deleted or edited. */
  readonly unlistedPayments: number;
  readonly repeats: RowRepeats;
}

/**
 * Finds the earlier payment of each row, without sending anything.
 *
 * @throws UserError if a row has changed since it was paid, or may have been paid under another identity or in a block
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
    throw new UserError(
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
    const options = {
      idempotencyKey,
      memos: { paymentIntentId },
      series: keys.series,
      // A cancel from now on applies to this command, even if the row has not started.
      discardsAtStart: await wallet[INTERNALS].countDiscards(idempotencyKey),
      // Another machine can pay the row under another identity at any time.
      authorize: async () => rejectProblems(describeRenamed(payments, [row]), RESTORE_ROWS),
    };
    try {
      const earlier = await wallet.checkPayment({ to, amount }, options);
      if (earlier?.outcome === "paid") payments.markVerified(row);
      const stop = describeStop(row, earlier);
      if (stop !== undefined) problems.push(`row ${row.number}: ${stop}`);
      rows.push({ ...row, options, earlier });
    } catch (error) {
      const problem = await explainConflict(wallet, payments, row, error);
      if (problem === undefined) throw error;
      problems.push(`row ${row.number}: ${problem}`);
    }
  }
  const remaining = rows.filter(({ earlier }) => earlier?.outcome !== "paid");
  if (remaining.length > 0 && wallet.coverage.hasMissingRecords) {
    throw new UserError("Fog is missing one of the account's outputs, which may show that a row is paid", {
      advice: "repeat the command with --ledger-db; this command sent no new payment",
    });
  }
  problems.push(...describeRenamed(payments, remaining));
  const unlisted = new Set(payments.listUnlisted().map(({ paymentIntentId }) => paymentIntentId));
  for (const payment of wallet.openPayments) {
    const intentId = readIntentId(payment.id);
    // The wallet would submit this payment again, although the summary does not include it.
    if (payment.status.state !== "underWay" || intentId === undefined || !unlisted.has(intentId)) continue;
    problems.push(
      `this run's pending payment of ${formatAmount(payment)} matches no row, and can complete until block ${payment.tombstoneBlock}`,
    );
  }
  rejectProblems(problems, `${RESTORE_ROWS}; this command sent no new payment`);
  const repeats = await RowRepeats.find(wallet, keys, remaining);
  return { rows, payments, unlistedPayments: unlisted.size, repeats };
}

/** Waits briefly until the wallet has a number of blocks. A payment in a missing block could be repeated under another id. */
async function requireSynced(wallet: OpenWallet, blockCount: bigint, signal: AbortSignal): Promise<void> {
  for (const delay of SYNC_DELAYS_MS) {
    if (wallet.blockCount >= blockCount) return;
    await sleep(delay, signal);
    await wallet.sync({ signal });
  }
  if (wallet.blockCount >= blockCount) return;
  throw new UserError(
    `the wallet has only ${wallet.blockCount} of the network's ${blockCount} blocks, so it cannot determine which rows are paid`,
    {
      advice:
        "repeat the command when Fog or the local ledger has caught up; this command sent no new payment",
    },
  );
}
