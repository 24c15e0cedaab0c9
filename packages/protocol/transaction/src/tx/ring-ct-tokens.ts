import { equalBytes, u64le } from "@mobilecoin-ts/crypto";
import { lessMask } from "@mobilecoin-ts/crypto/internal";

/** A committed value and its claimed token id. */
export interface HasTokenId {
  readonly tokenId: bigint;
}

/**
 * Groups entries by token, with one group per range proof (02 section 2.12). Groups are sorted by token id, and entries
 * keep their order. The fee token always has a group, even if it has no entries.
 *
 * The work depends only on how the token ids compare with each other, so it is identical for any single token.
 */
export function groupByToken<Entry extends HasTokenId>(
  feeTokenId: bigint,
  entries: readonly Entry[],
): { readonly tokenId: bigint; readonly entries: readonly Entry[] }[] {
  const groups: { readonly key: Uint8Array; readonly tokenId: bigint; readonly entries: Entry[] }[] = [
    { key: u64le(feeTokenId), tokenId: feeTokenId, entries: [] },
  ];
  for (const entry of entries) {
    const key = u64le(entry.tokenId);
    const position = groups.filter((group) => lessMask(group.key, key) !== 0).length;
    const group = groups[position];
    if (group !== undefined && equalBytes(group.key, key)) group.entries.push(entry);
    else groups.splice(position, 0, { key, tokenId: entry.tokenId, entries: [entry] });
  }
  return groups.map(({ tokenId, entries }) => ({ tokenId, entries }));
}
