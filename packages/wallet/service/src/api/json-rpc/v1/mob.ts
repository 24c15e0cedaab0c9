import { type Amount, MOB_TOKEN_ID } from "@mobilecoin-ts/transaction";
import type { ServiceAccount, TokenBalance } from "../../../model/engine.ts";

const EMPTY_BALANCE: TokenBalance = {
  maxSpendable: 0n,
  unverified: 0n,
  unspent: 0n,
  pending: 0n,
  spent: 0n,
  secreted: 0n,
  orphaned: 0n,
};

/** Converts a value in picoMOB to a MOB amount. v1 has no token ids, because it predates other tokens. */
export function inMob(value: bigint): Amount {
  return { value, tokenId: MOB_TOKEN_ID };
}

/**
 * Returns the MOB balance as v1 reports it. A view-only account's unverified outputs count as unspent. Those of an account
 * with a spend key do not, because their spends are still being checked.
 */
export function mobBalance(
  balances: ReadonlyMap<bigint, TokenBalance>,
  kind: ServiceAccount["kind"],
): Omit<TokenBalance, "unverified"> {
  const { unverified, ...balance } = balances.get(MOB_TOKEN_ID) ?? EMPTY_BALANCE;
  return kind === "viewOnly" ? { ...balance, unspent: balance.unspent + unverified } : balance;
}
