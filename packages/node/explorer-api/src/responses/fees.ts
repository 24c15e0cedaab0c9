import type * as Api from "../api-types.ts";
import type { ExplorerContext } from "../explorer-context.ts";
import type { BlockRow } from "../index/records.ts";

/** Returns the fees paid in a block, or null if the explorer cannot decrypt the block's fee outputs. */
export function feeAnswer({ hasFeeViewKey }: ExplorerContext, row: BlockRow): Api.Amount[] | null {
  const fees = row.opened.filter(({ purpose }) => purpose === "fee");
  if (!hasFeeViewKey || (fees.length === 0 && row.keyImageCount > 0)) return null;
  const sums = new Map<bigint, bigint>();
  for (const { tokenId, value } of fees) sums.set(tokenId, (sums.get(tokenId) ?? 0n) + value);
  return [...sums].map(([tokenId, value]) => ({ tokenId: `${tokenId}`, value: `${value}` }));
}
