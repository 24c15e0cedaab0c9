/** A committed value and its claimed token id. */
export interface HasTokenId {
  readonly tokenId: bigint;
}

/**
 * Groups entries by token, with one group per range proof (02 section 2.12). Groups are sorted by token id, and entries
 * keep their order. The fee token always has a group, even if it has no entries.
 */
export function groupByToken<Entry extends HasTokenId>(
  feeTokenId: bigint,
  entries: readonly Entry[],
): { readonly tokenId: bigint; readonly entries: readonly Entry[] }[] {
  const tokenIds = [...new Set([feeTokenId, ...entries.map(({ tokenId }) => tokenId)])].sort((a, b) =>
    a < b ? -1 : 1,
  );
  return tokenIds.map((tokenId) => ({
    tokenId,
    entries: entries.filter((entry) => entry.tokenId === tokenId),
  }));
}
