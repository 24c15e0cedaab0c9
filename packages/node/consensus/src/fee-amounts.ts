import { concat, equalMask, readU64le, u64le } from "@mobilecoin-ts/crypto";
import { addIf, lessMask, subtractIf, swapIf, zeroMask } from "@mobilecoin-ts/crypto/internal";
import type { Amount, FeeMap, TxPrefix } from "@mobilecoin-ts/transaction";

const U64_MAX = (1n << 64n) - 1n;

/** A sum and the id that it belongs to, as little-endian integers. */
interface Total {
  readonly id: Uint8Array;
  readonly sum: Uint8Array;
}

/** Encodes a u64 in 128 bits, which hold the sum of any block's fees. */
function widen(value: bigint): Uint8Array {
  return concat(u64le(value), new Uint8Array(8));
}

/** Reorders the contents of the totals as `zeroSort` describes, in constant time. */
function moveZerosToEnd(totals: readonly Total[]): void {
  for (let i = totals.length - 1; i >= 1; i--) {
    const later = totals[i]!;
    for (const earlier of totals.slice(0, i)) {
      const mustSwap = zeroMask(earlier.sum) & ~zeroMask(later.sum);
      swapIf(mustSwap, earlier.id, later.id);
      swapIf(mustSwap, earlier.sum, later.sum);
    }
  }
}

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
  const totals = entries.map((entry, i) => ({
    id: u64le(BigInt(i)),
    sum: Uint8Array.of(isZero(entry) ? 0 : 1),
  }));
  moveZerosToEnd(totals);
  return totals.map(({ id }) => entries[Number(readU64le(id))]!);
}

/**
 * Returns the amounts of a block's fee outputs. Fees are summed per fee token, covering at most as many tokens as there
 * are transactions. Each sum is split into outputs of at most 2^64 - 1, and a zero sum still produces an output.
 *
 * Every fee is added to every token's sum under a mask, so the work does not reveal the fees or their tokens.
 */
export function feeAmounts(
  transactions: readonly { readonly prefix: Pick<TxPrefix, "fee" | "feeTokenId"> }[],
  fees: FeeMap,
): FeeAmount[] {
  const tokenIds = [...fees.keys()].sort((a, b) => (a < b ? -1 : 1));
  const totals = tokenIds.map((tokenId) => ({ id: u64le(tokenId), sum: widen(0n) }));
  for (const { prefix } of transactions) {
    const tokenId = u64le(prefix.feeTokenId);
    const fee = widen(prefix.fee);
    for (const { id, sum } of totals) addIf(equalMask(id, tokenId), sum, fee);
  }
  moveZerosToEnd(totals);
  return totals.slice(0, transactions.length).flatMap(splitTotal);
}

/** Consumes a total and returns its amounts. It branches only on an overflow, which adds a visible output anyway. */
function splitTotal({ id, sum }: Total): FeeAmount[] {
  const largest = widen(U64_MAX);
  const values: bigint[] = [];
  while (lessMask(largest, sum) !== 0) {
    subtractIf(-1, sum, largest);
    values.push(U64_MAX);
  }
  values.push(readU64le(sum));
  return values.map((value, i) => ({ amount: { value, tokenId: readU64le(id) }, counter: BigInt(i) }));
}
