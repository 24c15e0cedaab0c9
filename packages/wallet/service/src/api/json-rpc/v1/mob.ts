import { type Amount, MOB_TOKEN_ID } from "@mobilecoin-ts/transaction";
import type { TokenBalance } from "../../../model/engine.ts";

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

/** Returns the MOB balance as v1 reports it. Unverified outputs are unspent, or pending while their spends are being checked. */
export function mobBalance(
  balances: ReadonlyMap<bigint, TokenBalance>,
): Omit<TokenBalance, "unverified" | "checking"> {
  const { unverified, checking = 0n, ...balance } = balances.get(MOB_TOKEN_ID) ?? EMPTY_BALANCE;
  return {
    ...balance,
    unspent: balance.unspent + unverified - checking,
    pending: balance.pending + checking,
  };
}
