import type { Balance } from "@mobilecoin-ts/sdk";
import type { Token } from "@mobilecoin-ts/sdk/worker";
import { amount as amountText } from "@mobilecoin-ts/ui/format";
import { messages } from "./messages.ts";

/** The reason an account cannot afford an amount. */
export type Shortfall = "balance" | "reserved" | "fee";

/**
 * Returns why a balance does not cover an amount, or undefined if it does.
 *
 * @param max the largest amount that leaves enough for the network fees, if the amount incurs any
 */
export function shortfallOf(
  amount: bigint,
  { total, spendable }: Pick<Balance, "total" | "spendable">,
  max = spendable,
): Shortfall | undefined {
  if (amount > total) return "balance";
  if (amount > spendable) return "reserved";
  return amount > max ? "fee" : undefined;
}

interface ShortfallOptions {
  readonly token: Token;
  /** The largest amount that leaves enough for the network fees, if it is known. */
  readonly max?: bigint | undefined;
  readonly hidesBalances: boolean;
}

/** Returns the error for an amount that a balance does not cover. Any amount that it names passes the same check. */
export function describeShortfall(
  amount: bigint,
  balance: Pick<Balance, "total" | "spendable">,
  { token, max = balance.spendable, hidesBalances }: ShortfallOptions,
): string | undefined {
  const shortfall = shortfallOf(amount, balance, max);
  if (shortfall === undefined) return undefined;
  if (shortfall === "fee" || hidesBalances) return messages.shortfalls[shortfall];

  const available = amountText(max < balance.spendable ? max : balance.spendable, token);
  return shortfall === "balance" ? messages.exceedsBalance(available) : messages.exceedsUnreserved(available);
}
