import { encodePrintable, type PublicAddress } from "@mobilecoin-ts/account";
import { UserError } from "@mobilecoin-ts/operations";
import { formatTokenAmount, type Quote } from "@mobilecoin-ts/sdk";
import { confirm } from "../../../terminal/confirm.ts";
import { tableLines } from "../../../terminal/terminal.ts";
import type { WalletScope } from "../../../wallet/wallet-scope.ts";
import type { WalletSession } from "../../../wallet/wallet-session.ts";

/** The payment that the command line specifies, apart from its amount. */
export interface PaymentOrder {
  readonly to: PublicAddress;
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

export const NOT_SENT = "this command sent no new payment";

/**
 * Determines the fee of a payment. Outside a devnet, shows it and asks for confirmation. Nothing is signed or stored.
 * Returns the highest fee that the payment may have, or undefined if there is no limit.
 *
 * @throws UserError if the user declines, or the fee exceeds the order's limit.
 */
export async function reviewPayment(
  scope: WalletScope,
  session: WalletSession,
  order: PaymentOrder,
  amount: bigint,
): Promise<bigint | undefined> {
  const { wallet, access, signal } = session;
  const { tokenId } = order;
  const earlier = await wallet.payment(order.idempotencyKey);
  if (scope.isDevnet || earlier?.status.state === "paid") return order.maxFee;

  const networkFee = (await access.networkState({ signal })).minimumFees.get(tokenId);
  if (networkFee === undefined)
    throw new UserError(`the network does not accept token ${tokenId}`, {
      advice: `check --token; ${NOT_SENT}`,
    });
  // A transaction from an earlier run can still be confirmed, with the fee that it was built with.
  const fee = (earlier?.attempts ?? []).reduce(
    (highest, { state, fee: { value } }) => (state === "open" && value > highest ? value : highest),
    networkFee,
  );
  await confirmCost(scope, session, order, { amount, fee, merges: 0 });
  return fee;
}

/**
 * Shows the amount and the fees of a payment, and asks for confirmation unless the order waives it.
 *
 * @throws UserError if the user declines, the fee exceeds the order's limit, or the balance is too low.
 */
export async function confirmCost(
  scope: WalletScope,
  session: WalletSession,
  order: PaymentOrder,
  { amount, fee, merges }: Pick<Quote, "amount" | "fee" | "merges">,
): Promise<void> {
  const { account, signal } = session;
  const { tokenId } = order;
  const format = (value: bigint) => formatTokenAmount(value, tokenId, scope.network);
  if (order.maxFee !== undefined && fee > order.maxFee) {
    throw new UserError(`the fee is ${format(fee)}, but --max-fee is ${format(order.maxFee)}`, {
      advice: `raise --max-fee or retry later, with the same idempotency key; ${NOT_SENT}`,
    });
  }
  const fees = fee * BigInt(merges + 1);
  const balance = sumFunds(session, tokenId);
  // A key from an earlier run may already be paid even if the store has no record of it, and only `pay` reports that.
  if (order.isNewKey && amount + fees > balance) {
    throw new UserError(
      `insufficient funds: the payment needs ${format(amount + fees)} including the fee, but the balance is ${format(balance)}`,
      { advice: `lower --amount, or use --all; ${NOT_SENT}` },
    );
  }
  const lines = tableLines([
    ["Network", `${scope.network?.name} (chain id "${scope.chainId}")`],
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
    throw new UserError("the payment was not confirmed", { advice: NOT_SENT });
  }
}

/** Returns an upper bound on the funds that the account can spend. */
export function sumFunds({ wallet }: WalletSession, tokenId: bigint): bigint {
  const { total, unverified } = wallet.snapshot.balance(tokenId);
  return total + unverified;
}
