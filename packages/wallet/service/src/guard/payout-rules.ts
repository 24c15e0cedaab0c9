import { WalletServiceError } from "../model/error.ts";
import type { ApiKey } from "./api-key.ts";
import { type Payout, valuesOf } from "./payout.ts";

/** Checks that the API key is allowed to pay every payee. @throws WalletServiceError `PayeeNotAllowed` */
export function requireAllowedPayees({ id, allowedAddresses }: ApiKey, { payees }: Payout): void {
  if (allowedAddresses === undefined) return;
  if (payees.every(({ address }) => allowedAddresses.includes(address))) return;
  throw new WalletServiceError(
    "PayeeNotAllowed",
    `API key ${id} may not pay this address: it is not in the key's allowed_addresses`,
  );
}

/**
 * Checks a payout against the key's daily limits.
 *
 * @param spentToday Returns how much of a token the key has spent today.
 * @throws WalletServiceError `LimitExceeded`
 */
export function requireWithinLimits(
  { id, dailyLimits }: ApiKey,
  payout: Payout,
  spentToday: (tokenId: bigint) => bigint,
): void {
  if (dailyLimits === undefined) return;
  for (const [tokenId, value] of valuesOf(payout)) {
    const limit = dailyLimits.get(tokenId) ?? 0n;
    const spent = spentToday(tokenId);
    // A transfer within the account with a zero fee costs nothing, but its reserved inputs could not be moved or merged.
    if (limit === 0n && value === 0n) {
      throw new WalletServiceError(
        "LimitExceeded",
        `API key ${id} may not build transactions in token ${tokenId}, because its daily limit is 0; use another key`,
        { data: { tokenId, limit, spent } },
      );
    }
    if (spent + value <= limit) continue;
    throw new WalletServiceError(
      "LimitExceeded",
      `API key ${id} may spend ${limit} of token ${tokenId} a day and has spent ${spent} today; this payment needs ${value}, including the fee`,
      { data: { tokenId, limit, spent } },
    );
  }
}

/** The default maximum fee for a key with payout rules, as a multiple of the network's minimum fee. */
const DEFAULT_FEE_FACTOR = 10n;

/** Checks that a payout's fee does not exceed the API key's maximum fee. @throws WalletServiceError `LimitExceeded` */
export function requireAcceptableFee(
  key: ApiKey,
  { fee }: Payout,
  minimumFees: ReadonlyMap<bigint, bigint>,
): void {
  if (fee === undefined) return;
  const { tokenId, value } = fee;
  const limit = key.maxFees?.get(tokenId) ?? DEFAULT_FEE_FACTOR * (minimumFees.get(tokenId) ?? 0n);
  if (value <= limit) return;
  throw new WalletServiceError(
    "LimitExceeded",
    `API key ${key.id} may pay a fee of at most ${limit} in token ${tokenId}, but the fee is ${value}; lower it or raise the key's max_fees`,
    { data: { tokenId, limit, fee: value } },
  );
}

/** Returns whether another API key must approve a payment. */
export function needsApproval({ approvalAbove }: ApiKey, payout: Payout): boolean {
  if (approvalAbove === undefined) return false;
  return Array.from(valuesOf(payout)).some(([tokenId, value]) => value > (approvalAbove.get(tokenId) ?? 0n));
}
