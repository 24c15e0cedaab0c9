// Pages load this module, so it must not import cryptography.

/** The minimum fees on the public networks, in smallest units, by token id. full-service assumes them while it is offline. */
export const USUAL_FEES: ReadonlyMap<bigint, bigint> = new Map([
  [0n, 400_000_000n],
  [1n, 2_560n],
]);

/** A fee above this multiple of the usual fee indicates a mistake or fraud. */
const MAX_FEE_MULTIPLE = 10n;

/** Returns whether a fee is unreasonably high. Returns false for a token without a usual fee. */
export function isUnusualFee(fee: bigint, tokenId: bigint): boolean {
  const usual = USUAL_FEES.get(tokenId);
  return usual !== undefined && fee > usual * MAX_FEE_MULTIPLE;
}

/** Returns the fee to assume until the network reports one. An unknown token's fee is at least one unit. */
export function estimateFee(tokenId: bigint): bigint {
  return USUAL_FEES.get(tokenId) ?? 1n;
}
