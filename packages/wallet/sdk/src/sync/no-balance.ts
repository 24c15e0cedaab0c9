/** The balance of a token that was never received. It has its own module, so that pages can use it without loading cryptography. */
export const NO_BALANCE = { total: 0n, spendable: 0n, unverified: 0n } as const;
