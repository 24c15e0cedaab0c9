import { UserError } from "@mobilecoin-ts/operations";
import {
  formatTokenAmount,
  type Payment,
  type Quote,
  readOutcome,
  SdkError,
  type SweepOptions,
} from "@mobilecoin-ts/sdk";
import type { Terminal } from "../../../terminal/terminal.ts";
import { formatFees } from "../../../wallet/payment-messages.ts";
import { idempotencyKeyFlag } from "../../../wallet/suggested-flags.ts";
import type { WalletScope } from "../../../wallet/wallet-scope.ts";
import type { WalletSession } from "../../../wallet/wallet-session.ts";
import { warnOfEarlierPayments } from "./earlier-payments.ts";
import { confirmCost, NOT_SENT, type PaymentOrder, sumFunds } from "./review-payment.ts";

/**
 * A key is bound to the amount that was approved for it, and a whole balance leaves nothing for a higher fee. The outcome
 * `unpaid` is not final, so a new key could pay in addition to the old one.
 */
const SWEEP_AGAIN =
  'this idempotency key is bound to its original amount, and a command that repeats it can still pay that amount once the balance and --max-fee cover the fee; before you repeat --all with a new key or without one, cancel this payment; if cancel prints "Discarded", the key can still pay, so make sure that no script repeats it; to cancel, run';

/**
 * Sends the payment of `send --all`. Outside a devnet, it first shows the amount and all fees, and asks for confirmation.
 *
 * @param fail Throws the error to show for a failure that any payment can have.
 * @throws UserError if the user declines, or the sweep fails.
 */
export async function sweepBalance(
  scope: WalletScope,
  session: WalletSession,
  order: PaymentOrder & { readonly cancelCommand: string },
  options: SweepOptions,
  fail: (cause: unknown) => never,
): Promise<Payment> {
  const { wallet, account } = session;
  const { to, tokenId, idempotencyKey, maxFee } = order;
  const earlier = await wallet.payment(idempotencyKey);
  if (earlier?.tokenId === tokenId) await checkRepeatedSweep(session, earlier, scope.terminal);
  if (earlier === undefined || earlier.status.state === "void")
    await announceWait(session, tokenId, scope.terminal);
  let approved: Quote | undefined;
  const approve = async (quote: Quote) => {
    if (approved !== undefined && quote.fee !== approved.fee) {
      const [change, size] = quote.fee < approved.fee ? ["dropped", "larger"] : ["risen", "smaller"];
      scope.terminal.err.write(`note: the fee has ${change}, so --all now sends a ${size} amount\n`);
    }
    await warnOfEarlierPayments(scope.terminal, session, order, quote.amount);
    // `confirmCost` reports a fee above the limit with its own advice.
    if (!scope.isDevnet) await confirmCost(scope, session, order, quote);
    approved = quote;
    await session.approve();
  };
  const limit = scope.isDevnet && maxFee !== undefined ? { maxFee } : {};
  try {
    return await wallet.sweep(to, { ...options, ...limit, tokenId, idempotencyKey, approve });
  } catch (error) {
    if (!(error instanceof SdkError)) return fail(error);
    const { outcome } = readOutcome(error);
    const history = `mobilecoin activity ${account.name}${order.suggestedFlags}`;
    const cause = formatFees(error, tokenId, session.network);
    const isUnaffordable = error.code === "InsufficientFunds" || error.code === "FeeTooHigh";
    if (outcome === "unknown" && isUnaffordable) {
      throw new UserError("the outcome of the payment is not known yet", {
        cause,
        advice: `its transaction may still complete until it expires, but cannot be rebuilt with the higher fee; repeat the command with ${idempotencyKeyFlag(idempotencyKey)} to see the outcome; before you repeat --all with a new key, cancel this payment with: ${order.cancelCommand}`,
      });
    }
    if (outcome !== "unpaid") return fail(error);
    if (error.code === "InsufficientFunds" && error.data.amount === 0n) {
      const kept = options.reserve === undefined ? "" : " and the reserve";
      throw new UserError(`the account "${account.name}" has nothing to send after the fee${kept}`, {
        advice: `${NOT_SENT}; list the earlier payments with: ${history}`,
      });
    }
    // A fee above the limit of a first run has not bound the key.
    const isBound = approved !== undefined || earlier !== undefined || error.code === "InsufficientFunds";
    if (isUnaffordable && isBound)
      throw new UserError("the payment was not sent", {
        cause,
        advice: `${SWEEP_AGAIN}: ${order.cancelCommand}`,
      });
    if (!approved?.merges || error.code === "IdempotencyKeyReused") return fail(error);
    throw new UserError("stopped while merging the account's outputs", {
      cause,
      advice: `the recipient was not paid, but each completed merge cost a fee; to continue, repeat the command with ${idempotencyKeyFlag(idempotencyKey)}`,
    });
  }
}

/**
 * Prints a note if `--all` resumes a payment of less than the whole balance.
 *
 * @throws UserError if the payment is pending with a fee that is too low, and the balance cannot cover a higher one.
 */
async function checkRepeatedSweep(
  session: WalletSession,
  earlier: Payment,
  { err }: Terminal,
): Promise<void> {
  const { id, status, amount, tokenId, tombstoneBlock } = earlier;
  if (status.state === "paid") return;
  const format = (value: bigint) => formatTokenAmount(value, tokenId, session.network);
  const networkFee = await session.wallet.minimumFee(tokenId);
  const { fee = networkFee } = earlier;
  const balance = sumFunds(session, tokenId);
  if (status.state === "underWay" && fee < networkFee && amount + networkFee > balance) {
    throw new UserError(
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

/**
 * Reports the payments that a sweep waits for, because the balance includes their change.
 *
 * @throws UserError if one of them cannot complete.
 */
async function announceWait(session: WalletSession, tokenId: bigint, { err }: Terminal): Promise<void> {
  const { wallet } = session;
  const pending = wallet.openPayments.filter(
    (payment) => payment.tokenId === tokenId && ["underWay", "waiting"].includes(payment.status.state),
  );
  if (pending.length === 0) return;
  const networkFee = await wallet.minimumFee(tokenId);
  for (const payment of pending) {
    const { amount, fee = networkFee, status, tombstoneBlock } = payment;
    if (status.state === "waiting") {
      err.write("waiting for an earlier payment that is waiting for change\n");
      continue;
    }
    // Only the original command can rebuild the transaction, because the user has to approve the new fee.
    if (fee < networkFee) {
      const canRebuild = payment.purpose === "pay" && amount + networkFee <= sumFunds(session, tokenId);
      const rerun = canRebuild ? `${session.describe(payment)}; otherwise, ` : "";
      throw new UserError(
        `--all is blocked by a pending transaction whose fee of ${formatTokenAmount(fee, tokenId, session.network)} is below the network's fee of ${formatTokenAmount(networkFee, tokenId, session.network)}`,
        {
          advice: `${rerun}wait until it expires at block ${tombstoneBlock}; ${NOT_SENT}`,
        },
      );
    }
    err.write(`waiting until the pending transaction completes, or expires at block ${tombstoneBlock}\n`);
  }
  // If no node has these payments, they complete only once the wallet submits them again.
  await session.approve();
}
