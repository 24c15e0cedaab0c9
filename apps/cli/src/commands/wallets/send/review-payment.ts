import { encodePrintable } from "@mobilecoin-ts/account";
import { UserError } from "@mobilecoin-ts/operations";
import { formatTokenAmount, type Quote } from "@mobilecoin-ts/sdk";
import { type FoundRepeats, type RepeatCheck, selectRepeats } from "@mobilecoin-ts/sdk/internal/values";
import { confirm } from "../../../terminal/confirm.ts";
import { tableLines } from "../../../terminal/terminal.ts";
import type { WalletScope } from "../../../wallet/wallet-scope.ts";
import type { WalletSession } from "../../../wallet/wallet-session.ts";
import type { Recipient } from "./recipient.ts";

/** The payment that the command line specifies, apart from its amount. */
export interface PaymentOrder {
  readonly recipient: Recipient;
  readonly tokenId: bigint;
  readonly maxFee: bigint | undefined;
  readonly idempotencyKey: string;
  /** Whether this command generated the key, so that no earlier payment can have used it. */
  readonly isNewKey: boolean;
  /** Whether this command or an earlier one generated the key, which then does not show that the payment is a separate one. */
  readonly isKeyless: boolean;
  /** The flags to append to a suggested command. */
  readonly suggestedFlags: string;
  /** Whether a person can answer a prompt. */
  readonly canAsk: boolean;
}

export const NOT_SENT = "this command sent no new payment";

export const RAISE_FEE = `allow the fee with --max-fee or retry later, with the same idempotency key; ${NOT_SENT}`;

/**
 * Shows the cost of a payment, and asks for confirmation if a person can answer. On a devnet, it shows only a cost with merges,
 * and asks only about a likely repeat. Returns the check that the payment must pass when it is stored.
 *
 * @param found The repeats that the command has printed.
 * @throws UserError if the user declines.
 */
export async function confirmPayment(
  scope: WalletScope,
  { account, signal }: WalletSession,
  order: PaymentOrder,
  { amount, fee, merges }: Pick<Quote, "amount" | "fee" | "merges">,
  { repeats, period }: FoundRepeats,
): Promise<RepeatCheck> {
  const format = (value: bigint) => formatTokenAmount(value, order.tokenId, scope.network);
  const fees = fee * BigInt(merges + 1);
  const lines = tableLines([
    ["Network", `${scope.network?.name ?? "local"} (chain id "${scope.chainId}")`],
    ["From", account.name],
    ["To", encodePrintable({ kind: "publicAddress", address: order.recipient.address })],
    ["Amount", format(amount)],
    [
      "Fee",
      format(fees) + (merges === 0 ? "" : ` (${merges + 1} transactions, because outputs are merged first)`),
    ],
    ["Total", format(amount + fees)],
  ]);
  if (!scope.isDevnet || merges > 0) scope.terminal.err.write(`${lines.join("\n")}\n`);

  const check = { isKeyless: order.isKeyless, period, approved: undefined, rejects: undefined };
  const approved = repeats.map(({ id }) => id);
  const isLikelyRepeat =
    selectRepeats(repeats, check).length > 0 || repeats.some((one) => one.concernsOwnKey);
  if (order.canAsk && (!scope.isDevnet || isLikelyRepeat)) {
    if (await confirm(scope.terminal, "Send this payment?", signal)) return { ...check, approved };
    throw new UserError("the payment was not confirmed", { advice: NOT_SENT });
  }
  // A key states that the payment is a separate one, so no later payment rejects it either.
  return order.isKeyless ? check : { ...check, approved, rejects: () => false };
}
