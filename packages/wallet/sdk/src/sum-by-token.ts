import type { Amount } from "@mobilecoin-ts/transaction";

/** Returns the sum of the known amounts by token id. */
export function sumByToken(
  items: readonly { readonly amount: Amount | undefined }[],
): ReadonlyMap<bigint, bigint> {
  const sums = new Map<bigint, bigint>();
  for (const { amount } of items)
    if (amount !== undefined) sums.set(amount.tokenId, (sums.get(amount.tokenId) ?? 0n) + amount.value);
  return sums;
}
