import { bytesToHex } from "@mobilecoin-ts/crypto";
import type { HistoryEntry as LedgerEntry } from "@mobilecoin-ts/sdk";

/** The ranks of the rows that follow a block's outputs. They sort after any hex key. */
const GIFT_DEPOSIT = "x";
const GIFT_CLAIM = "y";
const REMAINDER = "z";

interface Row {
  readonly tokenId: bigint;
  readonly rank: string;
}

/**
 * Returns the positions of each of a block's entries, as `BLOCK.TOKEN.ORDINAL`. Exports use them as ids, so they never
 * change. The rows follow the block's outputs, which consensus sorts by public key. A swap or a self-transfer has several
 * rows, and its outgoing row comes first.
 */
export function listPositions(block: readonly LedgerEntry[]): readonly (readonly string[])[] {
  const rows = block.map(listRows);
  const ranks = new Map<bigint, readonly string[]>();
  for (const [tokenId, ofToken] of Map.groupBy(rows.flat(), (row) => row.tokenId))
    ranks.set(tokenId, [...new Set(ofToken.map(({ rank }) => rank))].sort());
  return rows.map((ofEntry) =>
    ofEntry.map(
      ({ tokenId, rank }) => `${block[0]?.blockIndex}.${tokenId}.${ranks.get(tokenId)?.indexOf(rank)}`,
    ),
  );
}

function listRows(entry: LedgerEntry): readonly Row[] {
  const { id, kind, origin, proceeds, paymentId, counterparties } = entry;
  const { tokenId } = entry.amount;
  const keys = entry.outputKeys.map(bytesToHex);
  if (proceeds !== undefined) {
    // A taker's proceeds arrive as change, and a maker's as an ordinary payment.
    const rank = paymentId === undefined ? keys[0] : undefined;
    return [
      { tokenId, rank: REMAINDER },
      { tokenId: proceeds.tokenId, rank: rank ?? REMAINDER },
    ];
  }
  if (kind === "giftClaimed") return [{ tokenId, rank: GIFT_CLAIM + id }];
  if (kind === "giftFunded" && origin === "thirdParty") return [{ tokenId, rank: GIFT_DEPOSIT + id }];
  const toSelf = keys.filter((_, i) => counterparties[i]?.subaddressIndex !== undefined);
  return [keys.find((key) => id.endsWith(key)) ?? REMAINDER, ...toSelf].map((rank) => ({ tokenId, rank }));
}
