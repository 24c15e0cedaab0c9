import { encodePrintable } from "@mobilecoin-ts/account";
import { bytesToHex } from "@mobilecoin-ts/crypto";
import {
  formatAmount,
  formatTokenAmount,
  type OpenWallet,
  type Payment,
  parseTokenAmount,
  SdkError,
} from "@mobilecoin-ts/sdk";
import { type Tx, txHash } from "@mobilecoin-ts/transaction";
import { CliError } from "../../core/cli-error.ts";
import type { CommandContext } from "../../core/command-context.ts";
import { INTERRUPTED } from "../../core/interruptible.ts";
import type { WalletOptions } from "../../options/wallet-options.ts";
import { confirm } from "../../terminal/confirm.ts";
import { printJson, printLine, tableLines } from "../../terminal/terminal.ts";
import { checkConfirmation } from "../../wallet/confirmation.ts";
import { findReportedOutcome, readStoredOutcome } from "../../wallet/payment-failure.ts";
import { formatFees, retryReporter } from "../../wallet/payment-messages.ts";
import { formatWalletFlags } from "../../wallet/suggested-flags.ts";
import { resolveScope, type WalletScope } from "../../wallet/wallet-scope.ts";
import { type WalletSession, withWallet } from "../../wallet/wallet-session.ts";

export interface CancelOptions extends WalletOptions {
  readonly from: string;
  readonly idempotencyKey: string;
  readonly maxFee?: string;
  readonly yes?: boolean;
}

/** The exit statuses for a payment that was not cancelled. */
const EXIT_CODES = { paid: 3, unknown: 4, unpaid: 1 } as const;

const MAY_COMPLETE = "the payment may still complete, so do not pay it under another key";

/** Runs `mobilecoin cancel`. */
export async function cancelPayment(context: CommandContext, options: CancelOptions): Promise<void> {
  const { terminal } = context;
  const { from: account, idempotencyKey } = options;
  const scope = await resolveScope(context, options);
  scope.accounts.describe(account);
  const isConfirmed = checkConfirmation(scope, options);
  const sending = { cancels: idempotencyKey, interruptAdvice: `${MAY_COMPLETE}; repeat this command` };

  await withWallet(scope, { ...options, account, sending }, async (session) => {
    const { wallet } = session;
    const stored = await wallet.payment(idempotencyKey);
    const history = `mobilecoin activity ${account}${formatWalletFlags(options)}`;
    // Without a payment to cancel, the SDK only reports the reason. The fee limit rules out a transaction.
    const stopping =
      stored === undefined || isKeyReused(stored)
        ? wallet.cancel(idempotencyKey, { maxFee: 0n, signal: session.signal })
        : stopPayment(scope, session, stored, { ...options, isConfirmed });
    const payment = await stopping.catch(async (error: unknown) => {
      const isUnknown = findReportedOutcome(error, idempotencyKey) === "unknown";
      const storedOutcome = await readStoredOutcome(wallet, idempotencyKey);
      const outcome = isUnknown && storedOutcome === "unpaid" ? "unknown" : storedOutcome;
      if (options.json) printJson(terminal, { idempotencyKey, outcome, isCancelled: false });
      if (stored === undefined && error instanceof SdkError && error.is("UnknownPayment"))
        throw explainMissing(error, idempotencyKey);
      if (error instanceof SdkError && error.is("IdempotencyKeyReused")) throw explainReuse(history, outcome);
      throw explain(formatFees(error, stored?.tokenId ?? 0n), outcome);
    });
    const { outcome, status, isCancelled, tombstoneBlock } = payment;
    const blockIndex = status.state === "paid" ? status.blockIndex : undefined;
    const amount = formatAmount(payment);
    if (options.json) printJson(terminal, { idempotencyKey, outcome, isCancelled, blockIndex });
    if (outcome === "paid") {
      throw new CliError(`too late: the payment of ${amount} was made in block ${blockIndex}`, {
        advice: "the recipient was paid, and the cancellation cost nothing",
        exitCode: EXIT_CODES.paid,
      });
    }
    if (outcome === "unknown") {
      throw new CliError(
        "the payment was discarded without a fee, but the wallet cannot rule out that a copy of its transaction was submitted",
        {
          advice: `${MAY_COMPLETE}; wait until it expires at block ${tombstoneBlock}, or repeat this command to cancel it for a fee`,
          exitCode: EXIT_CODES.unknown,
        },
      );
    }
    if (isKeyReused(payment)) throw explainReuse(history, outcome);
    const result = isCancelled
      ? `Cancelled the payment of ${amount}: it was not paid. Its idempotency key can never pay.`
      : `Discarded the payment of ${amount}: it was not paid, and this cost no fee. Its idempotency key stays usable.`;
    if (!options.json) printLine(terminal, result);
  });
}

/** Discards an unsent payment, or cancels a sent one once the user has confirmed the fee. Returns the payment. */
async function stopPayment(
  scope: WalletScope,
  session: WalletSession,
  payment: Payment,
  options: CancelOptions & { readonly isConfirmed: boolean },
): Promise<Payment> {
  const { wallet, signal } = session;
  const { id, tokenId, recipients } = payment;
  if (payment.outcome === "paid" || payment.isCancelled) return payment;
  if (isUnsent(payment)) return wallet.discard(payment);

  const format = (value: bigint) => formatTokenAmount(value, tokenId);
  // A cancellation from an earlier command can still be confirmed, with the fee that it was built with.
  const fee = (findCancellation(wallet, id)?.attempts ?? []).reduce(
    (highest, { state, fee: { value } }) => (state === "open" && value > highest ? value : highest),
    await wallet.minimumFee(tokenId),
  );
  const limit = options.maxFee === undefined ? fee : parseTokenAmount(options.maxFee, tokenId);
  if (fee > limit) throw new CliError(`the fee is ${format(fee)}, but --max-fee is ${format(limit)}`);
  const lines = tableLines([
    ["Network", `${scope.network?.name ?? "local"} (chain id "${scope.chainId}")`.replace(/\p{C}/gu, "?")],
    ["From", session.account.name],
    ...recipients.map((address) => ["To", encodePrintable({ kind: "publicAddress", address })]),
    ["Amount", formatAmount(payment)],
    ["Status", payment.outcome === "unpaid" ? "failed, but its key can still pay" : "may still complete"],
    ["Fee to cancel", format(fee)],
  ]);
  scope.terminal.err.write(`${lines.join("\n")}\n`);
  if (!options.isConfirmed && !(await confirm(scope.terminal, "Cancel this payment?", signal)))
    throw new CliError("the cancellation was not confirmed");
  // The cancellation may need the change of another pending payment, so the wallet submits all except this one.
  session.approve((tx) => {
    const latest = wallet.openPayments.find((open) => open.id === id);
    return !isAttemptOf(payment, tx) && !isAttemptOf(latest, tx);
  });
  const report = retryReporter(scope.terminal, tokenId);
  const feeRise = new AbortController();
  return wallet.cancel(id, {
    maxFee: fee,
    signal: AbortSignal.any([signal, feeRise.signal]),
    // Only a new command can have a higher fee confirmed.
    onRetry: (reason) =>
      reason instanceof SdkError && reason.is("FeeTooHigh") ? feeRise.abort(reason) : report(reason),
  });
}

/** Returns whether the ledger contains a different payment with this payment's key. */
function isKeyReused({ status, isCancelled }: Payment): boolean {
  return status.state === "void" && status.reason === "keyReused" && !isCancelled;
}

/** Returns whether a payment has no transaction that was submitted. */
function isUnsent({ status, outcome, attempts }: Payment): boolean {
  if (status.state === "waiting") return attempts.every(({ state }) => state !== "open");
  if (status.state === "void") return status.reason === "discarded" || status.reason === "interrupted";
  return outcome === "unpaid";
}

function findCancellation(wallet: OpenWallet, id: string): Payment | undefined {
  return wallet.openPayments.find(({ cancels }) => cancels === id);
}

function isAttemptOf(payment: Payment | undefined, tx: Tx): boolean {
  const hash = bytesToHex(txHash(tx));
  return payment?.attempts.some((attempt) => attempt.txHash === hash) === true;
}

function explainMissing({ data }: SdkError, key: string): CliError {
  const exitCode = EXIT_CODES.unknown;
  if (data.purpose === "sweep") {
    return new CliError(`the sweep with the idempotency key "${key}" has not built its payment yet`, {
      advice: `to stop it, press Ctrl-C in its "send --all" command if that is still running, and do not repeat that command; the merged funds stay in the account`,
      exitCode,
    });
  }
  return new CliError(`this wallet's store has no payment with the idempotency key "${key}"`, {
    advice: "check the account and the key, and run the command on the machine that sent the payment",
    exitCode,
  });
}

function explainReuse(history: string, outcome: Payment["outcome"]): CliError {
  return new CliError(
    "nothing was cancelled, because the ledger already contains another payment with this idempotency key",
    {
      advice: `that payment may have paid the same recipient; before you use a new key, check: ${history}`,
      exitCode: EXIT_CODES[outcome],
    },
  );
}

function explain(cause: unknown, outcome: Payment["outcome"]): CliError {
  if (cause instanceof CliError && cause.exitCode === INTERRUPTED) return cause;
  const canRetry = !(cause instanceof SdkError && cause.code === "InvalidPayment");
  const meaning = {
    paid: "the payment was made",
    unknown: MAY_COMPLETE,
    unpaid: "the payment was not made, but a command with its key can still make it",
  }[outcome];
  return new CliError("the payment is not cancelled", {
    cause,
    advice: meaning + (canRetry && outcome !== "paid" ? "; to cancel it, repeat this command" : ""),
    exitCode: EXIT_CODES[outcome],
  });
}
