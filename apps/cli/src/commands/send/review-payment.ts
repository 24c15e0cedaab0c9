import { encodePrintable, type PublicAddress } from "@mobilecoin-ts/account";
import { formatTokenAmount, type Payment } from "@mobilecoin-ts/sdk";
import { CliError } from "../../core/cli-error.ts";
import { confirm } from "../../terminal/confirm.ts";
import { type Terminal, tableLines } from "../../terminal/terminal.ts";
import { idempotencyKeyFlag } from "../../wallet/suggested-flags.ts";
import type { WalletScope } from "../../wallet/wallet-scope.ts";
import type { WalletSession } from "../../wallet/wallet-session.ts";

/** The payment that the command line specifies. */
export interface PaymentOrder {
  readonly to: PublicAddress;
  readonly amount: bigint | "all";
  readonly tokenId: bigint;
  readonly maxFee: bigint | undefined;
  readonly idempotencyKey: string;
  /** Whether this command generated the key, so that no earlier payment can have used it. */
  readonly isNewKey: boolean;
  /** The flags to append to a suggested command. */
  readonly suggestedFlags: string;
  /** Whether the user has waived the confirmation prompt. */
  readonly isConfirmed: boolean;
}

/** The limits within which the command may spend. */
export interface ApprovedPayment {
  readonly amount: bigint;
  /** The highest fee for each transaction, or undefined if there is no limit. */
  readonly maxFee: bigint | undefined;
  /** The number of transactions that may merge outputs before the payment. */
  readonly merges: number;
}

const NOT_SENT = "this command sent no new payment";

/** A key is bound to the amount of its first transaction, and a whole balance leaves nothing for a higher fee. */
export const SWEEP_AGAIN =
  "this idempotency key is bound to its original amount; to send the current balance minus the current fee, repeat --all with a new key or without one";

/**
 * Determines the amount and the fee of a payment. Outside a devnet, shows them and asks for confirmation. Nothing is
 * signed or stored.
 *
 * @throws CliError if the user declines, the fee exceeds the order's limit, or there is nothing to send.
 */
export async function reviewPayment(
  scope: WalletScope,
  session: WalletSession,
  order: PaymentOrder,
): Promise<ApprovedPayment> {
  const { wallet, access, account, signal } = session;
  const { tokenId } = order;
  const format = (value: bigint) => formatTokenAmount(value, tokenId);
  const earlier = await wallet.payment(order.idempotencyKey);
  if (order.amount === "all" && earlier?.tokenId === tokenId)
    await checkRepeatedSweep(session, earlier, scope.terminal);
  const { amount, merges, fee: sweepFee } = await resolveAmount(session, order, earlier, scope.terminal);
  if (scope.isDevnet || earlier?.status.state === "paid") return { amount, merges, maxFee: order.maxFee };

  const networkFee = sweepFee ?? (await access.networkState({ signal })).minimumFees.get(tokenId);
  if (networkFee === undefined)
    throw new CliError(`the network does not accept token ${tokenId}`, {
      advice: `check --token; ${NOT_SENT}`,
    });
  // A transaction from an earlier run can still be confirmed, with the fee that it was built with.
  const fee = (earlier?.attempts ?? []).reduce(
    (highest, { state, fee: { value } }) => (state === "open" && value > highest ? value : highest),
    networkFee,
  );
  if (order.maxFee !== undefined && fee > order.maxFee) {
    throw new CliError(`the fee is ${format(fee)}, but --max-fee is ${format(order.maxFee)}`, {
      advice: `raise --max-fee or retry later, with the same idempotency key; ${NOT_SENT}`,
    });
  }
  const fees = fee * BigInt(merges + 1);
  const balance = sumFunds(session, tokenId);
  // A key from an earlier run may already be paid even if the store has no record of it, and only `pay` reports that.
  if (order.isNewKey && amount + fees > balance) {
    throw new CliError(
      `insufficient funds: the payment needs ${format(amount + fees)} including the fee, but the balance is ${format(balance)}`,
      { advice: `lower --amount, or use --all; ${NOT_SENT}` },
    );
  }
  const lines = tableLines([
    ["Network", `${scope.network?.name} (chain id "${scope.chainId}")`.replace(/\p{C}/gu, "?")],
    ["From", account.name],
    ["To", encodePrintable({ kind: "publicAddress", address: order.to })],
    ["Amount", format(amount)],
    [
      "Fee",
      format(fees) + (merges === 0 ? "" : ` (${merges + 1} transactions, because outputs are merged first)`),
    ],
    ["Total", format(amount + fees)],
  ]);
  scope.terminal.err.write(`${lines.join("\n")}\n`);
  if (!order.isConfirmed && !(await confirm(scope.terminal, "Send this payment?", signal))) {
    throw new CliError("the payment was not confirmed", { advice: NOT_SENT });
  }
  if (sweepFee !== undefined && !order.isConfirmed && (await wallet.minimumFee(tokenId)) < sweepFee) {
    scope.terminal.err.write("note: the fee has dropped, so --all now sends a larger amount\n");
    return reviewPayment(scope, session, order);
  }
  return { amount, merges, maxFee: fee };
}

/** Returns an upper bound on the funds that the account can spend. */
function sumFunds({ wallet }: WalletSession, tokenId: bigint): bigint {
  const { total, unverified } = wallet.snapshot.balance(tokenId);
  return total + unverified;
}

/**
 * Prints a note if `--all` resumes a payment of less than the whole balance.
 *
 * @throws CliError if the payment is pending with a fee that is too low, and the balance cannot cover a higher one.
 */
async function checkRepeatedSweep(
  session: WalletSession,
  earlier: Payment,
  { err }: Terminal,
): Promise<void> {
  const { id, status, amount, tokenId, tombstoneBlock } = earlier;
  if (status.state === "paid") return;
  const format = (value: bigint) => formatTokenAmount(value, tokenId);
  const networkFee = await session.wallet.minimumFee(tokenId);
  const { fee = networkFee } = earlier;
  const balance = sumFunds(session, tokenId);
  if (status.state === "underWay" && fee < networkFee && amount + networkFee > balance) {
    throw new CliError(
      `the outcome of the payment is not known yet: it is still pending with a fee of ${format(fee)}, and the balance does not cover the network's new fee of ${format(networkFee)}`,
      {
        advice: `the payment may still complete until it expires at block ${tombstoneBlock}; after that block, repeat the command with ${idempotencyKeyFlag(id)} to see the outcome; ${NOT_SENT}`,
      },
    );
  }
  if (amount + fee < balance) {
    err.write(
      `note: this idempotency key is bound to its original amount, so --all sends ${format(amount)}, not the whole balance of ${format(balance)}\n`,
    );
  }
}

async function resolveAmount(
  session: WalletSession,
  { to, amount, tokenId, suggestedFlags }: PaymentOrder,
  earlier: Payment | undefined,
  terminal: Terminal,
): Promise<{ readonly amount: bigint; readonly merges: number; readonly fee?: bigint }> {
  if (amount !== "all") return { amount, merges: 0 };
  const { wallet, account } = session;
  // The first run fixes the amount for its key. A retry must not send funds that have arrived since.
  if (earlier !== undefined) return { amount: earlier.amount, merges: 0 };
  await waitForChange(session, tokenId, terminal);
  const { afterMerging } = await wallet.maxSpendable(tokenId);
  if (afterMerging > 0n) return wallet.quote({ to, amount: afterMerging, tokenId });
  throw new CliError(`the account "${account.name}" has nothing to send after the fee`, {
    advice: `${NOT_SENT}; list the earlier payments with: mobilecoin activity ${account.name}${suggestedFlags}`,
  });
}

/** Waits until no payment in a token is pending, because the balance includes the change of such payments. */
async function waitForChange(session: WalletSession, tokenId: bigint, { err }: Terminal): Promise<void> {
  const { wallet, signal } = session;
  const pending = wallet.openPayments.filter(
    (payment) => payment.tokenId === tokenId && payment.status.state === "underWay",
  );
  if (pending.length === 0) return;
  const networkFee = await wallet.minimumFee(tokenId);
  for (const { id, amount, fee = networkFee, tombstoneBlock } of pending) {
    // Only the original command can rebuild the transaction, because the user has to approve the new fee.
    if (fee < networkFee) {
      const canRebuild = amount + networkFee <= sumFunds(session, tokenId);
      const rerun = canRebuild ? `rerun that payment's command with ${idempotencyKeyFlag(id)}, or ` : "";
      throw new CliError(
        `--all is blocked by a pending payment whose fee of ${formatTokenAmount(fee, tokenId)} is below the network's fee of ${formatTokenAmount(networkFee, tokenId)}`,
        {
          advice: `${rerun}wait until it expires at block ${tombstoneBlock}; ${NOT_SENT}`,
        },
      );
    }
    err.write(`waiting until the pending payment completes, or expires at block ${tombstoneBlock}\n`);
  }
  // If no node has these payments, they complete only once the wallet submits them again.
  session.approve();
  // A payment that fails releases its inputs, so either outcome settles the balance.
  await Promise.allSettled(pending.map((payment) => payment.confirmed({ signal })));
  signal.throwIfAborted();
}
