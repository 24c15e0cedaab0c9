import type { Token } from "@mobilecoin-ts/sdk/worker";

/** The number of decimal places in MOB. The limit is stored in MOB's smallest unit. */
const MOB_DECIMALS = 12;

/**
 * Returns whether a payment is large enough to require the password. The limit applies to the same number of whole
 * units of any token.
 */
export function needsPassphrase(
  { amount }: { readonly amount: bigint },
  { decimals }: Pick<Token, "decimals">,
  askAgainFrom: bigint | undefined,
): boolean {
  if (askAgainFrom === undefined) return false;
  return amount * 10n ** BigInt(MOB_DECIMALS) >= askAgainFrom * 10n ** BigInt(decimals);
}
