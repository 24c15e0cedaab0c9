import { encodePrintable, type PublicAddress } from "@mobilecoin-ts/account";
import { formatTokenAmount, type OpenWallet, type Payment } from "@mobilecoin-ts/sdk";
import { CliError } from "../../core/cli-error.ts";
import { confirm } from "../../terminal/confirm.ts";
import { tableLines } from "../../terminal/terminal.ts";
import type { WalletScope } from "../../wallet/wallet-scope.ts";
import type { WalletSession } from "../../wallet/wallet-session.ts";

/** The payment that the command line specifies. */
export interface PaymentOrder {
  readonly to: PublicAddress;
  readonly amount: bigint | "all";
  readonly tokenId: bigint;
  readonly maxFee: bigint | undefined;
  readonly idempotencyKey: string;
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
  const { amount, merges, fee: sweepFee } = await resolveAmount(session, order, earlier);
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
  return { amount, merges, maxFee: fee };
}

async function resolveAmount(
  { wallet, account, signal }: WalletSession,
  { to, amount, tokenId }: PaymentOrder,
  earlier: Payment | undefined,
): Promise<{ readonly amount: bigint; readonly merges: number; readonly fee?: bigint }> {
  if (amount !== "all") return { amount, merges: 0 };
  // The first run fixes the amount for its key. A retry must not send funds that have arrived since.
  if (earlier !== undefined) return { amount: earlier.amount, merges: 0 };
  await waitForChange(wallet, tokenId, signal);
  const { afterMerging } = await wallet.maxSpendable(tokenId);
  if (afterMerging > 0n) return wallet.quote({ to, amount: afterMerging, tokenId });
  throw new CliError(`the account "${account.name}" has nothing to send after the fee`, {
    advice: `${NOT_SENT}; mobilecoin activity lists the account's earlier payments`,
  });
}

/** Waits until no payment in a token is pending, because the balance includes the change of such payments. */
async function waitForChange(wallet: OpenWallet, tokenId: bigint, signal: AbortSignal): Promise<void> {
  const pending = wallet.openPayments.filter(
    (payment) => payment.tokenId === tokenId && payment.status.state === "underWay",
  );
  // A payment that fails releases its inputs, so either outcome settles the balance.
  await Promise.allSettled(pending.map((payment) => payment.confirmed({ signal })));
  signal.throwIfAborted();
}
