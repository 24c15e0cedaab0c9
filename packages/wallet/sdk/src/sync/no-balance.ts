/** The balance of a token that was never received. It has its own module, so that pages can use it without loading cryptography. */
export const NO_BALANCE: Readonly<Record<"total" | "spendable" | "unverified", bigint>> = {
  total: 0n,
  spendable: 0n,
  unverified: 0n,
};
