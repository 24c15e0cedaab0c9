import type { Amount } from "@mobilecoin-ts/transaction";

/** The balance of a token that was never received. It has its own module, so that pages can use it without loading cryptography. */
export const NO_BALANCE: Readonly<Record<"total" | "spendable" | "unverified", bigint>> = {
  total: 0n,
  spendable: 0n,
  unverified: 0n,
};

/** Returns a balance with its token attached to each value. */
export function attachToken(
  { total, spendable, unverified }: typeof NO_BALANCE,
  tokenId: bigint,
): Record<keyof typeof NO_BALANCE, Amount> {
  return {
    total: { value: total, tokenId },
    spendable: { value: spendable, tokenId },
    unverified: { value: unverified, tokenId },
  };
}
