import { UserError } from "@mobilecoin-ts/operations";
import {
  formatTokenAmount,
  type Payment,
  type Quote,
  readOutcome,
  SdkError,
  type SweepOptions,
} from "@mobilecoin-ts/sdk";
import { INTERNALS, type RepeatCheck } from "@mobilecoin-ts/sdk/internal/values";
import type { Terminal } from "../../../terminal/terminal.ts";
import { formatFees } from "../../../wallet/payment-messages.ts";
import { idempotencyKeyFlag } from "../../../wallet/suggested-flags.ts";
import type { WalletScope } from "../../../wallet/wallet-scope.ts";
import type { WalletSession } from "../../../wallet/wallet-session.ts";
import { requireUnexpiredLink } from "./expired-request.ts";
import { rejectRepeats, reportRepeats } from "./report-repeats.ts";
import { confirmPayment, NOT_SENT, type PaymentOrder } from "./review-payment.ts";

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
  fail: (cause: unknown) => Promise<never>,
): Promise<Payment> {
  const { wallet, account } = session;
  const { recipient, tokenId, idempotencyKey, maxFee, isKeyless } = order;
  const to = recipient.code ?? recipient.address;
  const internals = wallet[INTERNALS];
  // A cancel during the review also applies to this command.
  const discardsAtStart = await internals.countDiscards(idempotencyKey);
  const findRepeats = (value: bigint, period?: RepeatCheck["period"]) =>
    internals.findRepeats({ to, amount: { value, tokenId } }, { idempotencyKey, isSweep: true, period });
  // An earlier sweep is a repeat whatever the amount is. `sweep` finds it too, but only after the command has printed its key.
  const { repeats: known, period } = await findRepeats(1n);
  const isUnattended = isKeyless && !order.canAsk;
  if (isUnattended) rejectRepeats(scope, order, known);
  await requireUnexpiredLink(session, order);
  // Other repeats depend on the amount, so `approve` completes the check.
  const repeats: RepeatCheck = {
    isKeyless,
    period,
    ...(!isUnattended && { approved: [], rejects: () => false }),
  };

  const earlier = await wallet.payment(idempotencyKey);
  if (earlier?.tokenId === tokenId && (await internals.readStop(idempotencyKey)).hasSweep)
    await checkRepeatedSweep(session, earlier, scope.terminal);
  if (earlier === undefined || earlier.status.state === "void")
    await announceWait(session, tokenId, scope.terminal);
  let approved: Quote | undefined;
  const approve = async (quote: Quote) => {
    if (approved !== undefined && quote.fee !== approved.fee) {
      const [change, size] = quote.fee < approved.fee ? ["dropped", "larger"] : ["risen", "smaller"];
      scope.terminal.err.write(`note: the fee has ${change}, so --all now sends a ${size} amount\n`);
    }
    const found = await findRepeats(quote.amount, period);
    reportRepeats(scope, order, found.repeats);
    Object.assign(repeats, await confirmPayment(scope, session, order, quote, found));
    approved = quote;
    await session.approve();
  };
  const call = { ...options, ...(maxFee !== undefined && { maxFee }), discardsAtStart };
  try {
    return await wallet.sweep(to, { ...call, tokenId, idempotencyKey, repeats, approve });
  } catch (error) {
    if (!(error instanceof SdkError)) return fail(error);
    const { outcome } = readOutcome(error);
    const history = `mobilecoin activity ${account.name}${order.suggestedFlags}`;
    const cause = formatFees(error, tokenId, session.network, maxFee);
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
      if (session.mayBeIncomplete()) {
        throw new UserError(
          `the balance of "${account.name}" may be incomplete, and the funds that were found do not cover the fee${kept}`,
          {
            advice: `${NOT_SENT}; to find any other funds, follow the advice of: mobilecoin account balance ${account.name}${order.suggestedFlags}`,
          },
        );
      }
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

/** Returns an upper bound on the funds that the account can spend. */
function sumFunds({ wallet }: WalletSession, tokenId: bigint): bigint {
  const { total, unverified } = wallet.snapshot.balance(tokenId);
  return total + unverified;
}
