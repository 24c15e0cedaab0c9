import type { Amount, FeeMap, TxPrefix } from "@mobilecoin-ts/transaction";

const U64_MAX = (1n << 64n) - 1n;

/** The amount of a fee output and its index among the fee outputs of the same token. */
export interface FeeAmount {
  readonly amount: Amount;
  readonly counter: bigint;
}

/**
 * Returns the entries with the zero entries moved to the end, exactly as the reference does (04 section 2.14.4).
 * Starting from the last entry, each nonzero entry is swapped with the first zero entry before it. The resulting order
 * is consensus-critical.
 */
export function zeroSort<T>(entries: readonly T[], isZero: (entry: T) => boolean): T[] {
  const sorted = [...entries];
  for (let i = sorted.length - 1; i >= 1; i--) {
    if (isZero(sorted[i]!)) continue;
    const zero = sorted.findIndex((entry, j) => j < i && isZero(entry));
    if (zero >= 0) [sorted[i], sorted[zero]] = [sorted[zero]!, sorted[i]!];
  }
  return sorted;
}

/**
 * Returns the amounts of a block's fee outputs. Fees are summed per fee token, covering at most as many tokens as there
 * are transactions. Each sum is split into outputs of at most 2^64 - 1, and a zero sum still produces an output.
 */
export function feeAmounts(
  transactions: readonly { readonly prefix: Pick<TxPrefix, "fee" | "feeTokenId"> }[],
  fees: FeeMap,
): FeeAmount[] {
  const tokenIds = [...fees.keys()].sort((a, b) => (a < b ? -1 : 1));
  const sums = tokenIds.map((tokenId) => ({
    tokenId,
    sum: transactions
      .filter(({ prefix }) => prefix.feeTokenId === tokenId)
      .reduce((sum, { prefix }) => sum + prefix.fee, 0n),
  }));
  return zeroSort(sums, ({ sum }) => sum === 0n)
    .slice(0, Math.min(tokenIds.length, transactions.length))
    .flatMap(({ tokenId, sum }) => {
      const amounts: FeeAmount[] = [];
      let rest = sum;
      do {
        const value = rest > U64_MAX ? U64_MAX : rest;
        amounts.push({ amount: { value, tokenId }, counter: BigInt(amounts.length) });
        rest -= value;
      } while (rest > 0n);
      return amounts;
    });
}
