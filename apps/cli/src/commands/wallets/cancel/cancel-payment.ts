import { UserError } from "@mobilecoin-ts/operations";
import {
  formatAmount,
  formatTokenAmount,
  type OpenWallet,
  type Payment,
  parseTokenAmount,
  SdkError,
} from "@mobilecoin-ts/sdk";
import { readStoredOutcome, type TokenSource } from "@mobilecoin-ts/sdk/internal/values";
import type { CommandContext } from "../../../context/command-context.ts";
import { INTERRUPTED } from "../../../core/interruptible.ts";
import type { WalletOptions } from "../../../options/wallet-options.ts";
import { confirm } from "../../../terminal/confirm.ts";
import { printJson, printLine, type Terminal } from "../../../terminal/terminal.ts";
import { checkConfirmation } from "../../../wallet/confirmation.ts";
import { requireAllowedFee } from "../../../wallet/fee-limit.ts";
import { findReportedOutcome, MAY_COMPLETE } from "../../../wallet/payment-failure.ts";
import { formatFees, retryReporter } from "../../../wallet/payment-messages.ts";
import { formatWalletFlags, idempotencyKeyFlag } from "../../../wallet/suggested-flags.ts";
import { resolveScope } from "../../../wallet/wallet-scope.ts";
import { type WalletSession, withWallet } from "../../../wallet/wallet-session.ts";
import { isDecided, isKeyReused, type StopRequest, type StopResult, stopPayment } from "./stop-payment.ts";

export interface CancelOptions extends WalletOptions {
  readonly from: string;
  readonly idempotencyKey: string;
  readonly maxFee?: string;
  readonly yes?: boolean;
}

/** The exit statuses for a payment that was not cancelled. */
const EXIT_CODES = { paid: 3, unknown: 4, unpaid: 1 } as const;

/** Runs `mobilecoin cancel`. It stores the stop first, and only then syncs and asks for the fee. */
export async function cancelPayment(context: CommandContext, options: CancelOptions): Promise<void> {
  const { terminal } = context;
  const { from: account, idempotencyKey } = options;
  const scope = await resolveScope(context, options, { worksOffline: true });
  scope.accounts.describe(account);
  const request = { ...options, isConfirmed: checkConfirmation(scope, options) };
  const sending = {
    cancels: idempotencyKey,
    interruptAdvice: `${MAY_COMPLETE}; repeat this command`,
    resume: { advice: `finish cancelling by repeating it with ${idempotencyKeyFlag(idempotencyKey)}` },
  };
  let stop: StopResult | undefined;
  /** The stored outcome after the wallet has synced. */
  let syncedOutcome: Payment["outcome"] | undefined;

  const beforeSync = async (wallet: OpenWallet, signal: AbortSignal) => {
    stop = await stopPayment(scope, wallet, request, signal);
    if (stop.action === "declined") throw new UserError("the cancellation was not confirmed");
  };
  const sessionOptions = { ...options, account, sending, beforeSync, recoveryScan: "skip" } as const;
  const payment = await withWallet(scope, sessionOptions, async (session) => {
    try {
      return await finishCancelling(terminal, session, stop, request);
    } finally {
      syncedOutcome = await readStoredOutcome(session.wallet, idempotencyKey);
    }
  }).catch((error: unknown) => {
    if (stop === undefined) throw error;
    const result = findOfflineResult(stop);
    if (result !== undefined && !isInterruption(error)) return result;
    const stored = syncedOutcome ?? stop.payment?.outcome ?? "unknown";
    const isUnknown = findReportedOutcome(error, idempotencyKey) === "unknown";
    const outcome = isUnknown && stored === "unpaid" ? "unknown" : stored;
    if (options.json)
      printJson(terminal, {
        idempotencyKey,
        outcome,
        isCancelled: false,
        isCancelRequested: isStored(stop) && outcome !== "paid",
      });
    if (error instanceof SdkError && error.is("IdempotencyKeyReused")) throw explainReuse(options, outcome);
    throw explain(
      formatFees(error, stop.payment?.tokenId ?? 0n, scope.network),
      outcome,
      stop,
      idempotencyKey,
    );
  });
  reportPayment(terminal, payment, options, scope.network);
}

/** Continues after the stop with a synced wallet, and returns the payment once nothing remains to be done. */
async function finishCancelling(
  terminal: Terminal,
  session: WalletSession,
  stop: StopResult | undefined,
  request: CancelOptions & StopRequest,
): Promise<Payment> {
  const { wallet, signal } = session;
  const { idempotencyKey: id } = request;
  // The stop did not read the ledger, in which another machine may have paid the key.
  if (stop?.action === "discarded") return wallet.reconcile(id);
  const payment = await wallet.payment(id);
  if (payment !== undefined && isDecided(payment)) return payment;
  // Without a payment to cancel, the SDK only reports the reason. The fee limit rules out a transaction.
  if (payment === undefined || stop?.action !== "stopped" || isKeyReused(payment))
    return wallet.cancel(id, { maxFee: 0n, signal });
  return sendCancellation(terminal, session, payment, request);
}

/** Returns the payment if the stop has left nothing to send, so that the command has a result even offline. */
function findOfflineResult({ action, payment }: StopResult): Payment | undefined {
  return payment !== undefined && (action === "discarded" || isDecided(payment)) ? payment : undefined;
}

function isStored({ action }: StopResult): boolean {
  return action === "stopped" || action === "discarded";
}

/** Prints the result. @throws UserError unless the payment is cancelled or discarded. */
function reportPayment(
  terminal: Terminal,
  payment: Payment,
  options: CancelOptions,
  network: TokenSource,
): void {
  const { id: idempotencyKey, outcome, status, isCancelled, isCancelRequested, tombstoneBlock } = payment;
  const blockIndex = status.state === "paid" ? status.blockIndex : undefined;
  const amount = formatAmount(payment, network);
  if (options.json)
    printJson(terminal, { idempotencyKey, outcome, isCancelled, isCancelRequested, blockIndex });
  if (outcome === "paid") {
    throw new UserError(`too late: the payment of ${amount} was made in block ${blockIndex}`, {
      advice: "the recipient was paid, and the cancellation cost nothing",
      exitCode: EXIT_CODES.paid,
    });
  }
  if (outcome === "unknown") {
    throw new UserError(
      "the payment was discarded without a fee, but the wallet cannot rule out that a copy of its transaction was submitted",
      {
        advice: `${MAY_COMPLETE}; wait until it expires at block ${tombstoneBlock}, or repeat this command to cancel it for a fee`,
        exitCode: EXIT_CODES.unknown,
      },
    );
  }
  if (isKeyReused(payment)) throw explainReuse(options, outcome);
  const result = isCancelled
    ? `Cancelled the payment of ${amount}: it was not paid. Its idempotency key can never pay.`
    : `Discarded the payment of ${amount}: it was not paid, and this cost no fee. Its idempotency key stays usable.`;
  if (!options.json) printLine(terminal, result);
}

/** Cancels a stopped payment in the ledger, once the user has confirmed the fee. Returns the payment. */
async function sendCancellation(
  terminal: Terminal,
  session: WalletSession,
  { id, tokenId, outcome }: Payment,
  options: CancelOptions & StopRequest,
): Promise<Payment> {
  const { wallet, network, signal } = session;
  const format = (value: bigint) => formatTokenAmount(value, tokenId, network);
  // A cancellation from an earlier command can still be confirmed, with the fee that it was built with.
  const fee = (findCancellation(wallet, id)?.attempts ?? []).reduce(
    (highest, { state, fee: { value } }) => (state === "open" && value > highest ? value : highest),
    await wallet.minimumFee(tokenId),
  );
  const maxFee =
    options.maxFee === undefined ? undefined : parseTokenAmount(options.maxFee, tokenId, network);
  requireAllowedFee({ value: fee, tokenId }, maxFee, network);
  if (outcome === "unpaid")
    terminal.err.write("The payment has failed. A cancellation makes sure that its key can never pay.\n");
  terminal.err.write(`Fee to cancel  ${format(fee)}\n`);
  if (!options.isConfirmed && !(await confirm(terminal, "Pay this fee to cancel the payment?", signal)))
    throw new UserError("the fee was not confirmed");
  // The cancellation may need the change of another pending payment.
  await session.approve();
  terminal.err.write("Waiting for the network. If you press Ctrl-C, the payment stays stopped.\n");
  const report = retryReporter(terminal, tokenId, network);
  const feeRise = new AbortController();
  return wallet.cancel(id, {
    maxFee: fee,
    signal: AbortSignal.any([signal, feeRise.signal]),
    // Only a new command can have a higher fee confirmed.
    onRetry: (reason) =>
      reason instanceof SdkError && reason.is("FeeTooHigh") ? feeRise.abort(reason) : report(reason),
  });
}

function findCancellation(wallet: OpenWallet, id: string): Payment | undefined {
  return wallet.openPayments.find(({ cancels }) => cancels === id);
}

function isInterruption(error: unknown): boolean {
  return error instanceof UserError && error.exitCode === INTERRUPTED;
}

function explainReuse(options: CancelOptions, outcome: Payment["outcome"]): UserError {
  const history = `mobilecoin activity ${options.from}${formatWalletFlags(options)}`;
  return new UserError(
    "nothing was cancelled, because the ledger already contains another payment with this idempotency key",
    {
      advice: `that payment may have paid the same recipient; before you use a new key, check: ${history}`,
      exitCode: EXIT_CODES[outcome],
    },
  );
}

function explain(cause: unknown, outcome: Payment["outcome"], stop: StopResult, key: string): UserError {
  if (isStored(stop) && stop.payment === undefined && !isInterruption(cause)) {
    return new UserError(`this wallet's store has no payment with the idempotency key "${key}"`, {
      advice: "check the account and the key, and run the command on the machine that sent the payment",
      exitCode: EXIT_CODES.unknown,
    });
  }
  const isStopped = isStored(stop) && outcome !== "paid";
  const canRetry = !(cause instanceof SdkError && cause.code === "InvalidPayment");
  const meaning = {
    paid: "the payment was made",
    unknown: isStopped ? `this wallet will not send it again, but ${MAY_COMPLETE}` : MAY_COMPLETE,
    unpaid: "the payment was not made, but a command with its key can still make it",
  }[outcome];
  const retry = `; to ${isStopped ? "finish cancelling" : "cancel"} it, repeat this command`;
  return new UserError(
    isStopped ? "the payment is stopped, but not cancelled" : "the payment is not cancelled",
    {
      cause: isInterruption(cause) ? undefined : cause,
      advice: meaning + (canRetry && outcome !== "paid" ? retry : ""),
      exitCode: isInterruption(cause) ? INTERRUPTED : EXIT_CODES[outcome],
    },
  );
}
