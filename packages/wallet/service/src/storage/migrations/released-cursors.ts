/** The deposit cursors of release 0.2. Customers store them, so they cannot be converted. */
import { bytesToHex } from "@mobilecoin-ts/crypto";
import type { DepositRecord } from "../../model/records/deposit-record.ts";

/** Identifies only the number of deposits received and the last deposit. */
export interface ReleasedMark {
  readonly count: number;
  /** The first 8 bytes of the last deposit's public key, in hex. */
  readonly keyPrefix: string;
}

type Row = Pick<DepositRecord, "publicKey" | "globalIndex" | "isOwnTransfer">;

const RELEASED_MARK = /^(\d{1,15})-([0-9a-f]{16})$/;

export function parseReleasedMark(text: string): ReleasedMark | undefined {
  const [, position, keyPrefix] = RELEASED_MARK.exec(text) ?? [];
  return keyPrefix === undefined ? undefined : { count: Number(position) + 1, keyPrefix };
}

export function formatReleasedMark({ count, keyPrefix }: ReleasedMark): string {
  return `${count - 1}-${keyPrefix}`;
}

/** Returns whether release 0.2 stored a row, which then has no global index, and issued the mark for it. */
export function endsAt(mark: ReleasedMark, row: Row): boolean {
  return row.globalIndex === undefined && hasKeyPrefix(row, mark);
}

/**
 * Returns the positions of the rows that a mark covers, or undefined if they cannot be determined. Release 0.2 omitted the
 * account's own transfers, so the mark is accepted if its count matches the deposits in the ledger without those transfers.
 * A count that includes the transfers is rejected, because the difference could also be caused by deposits that are missing
 * from this feed.
 *
 * @param sorted The positions of all rows, in ledger order.
 */
export function findReleasedSet(
  rows: readonly Row[],
  sorted: readonly number[],
  mark: ReleasedMark,
): readonly number[] | undefined {
  const last = sorted.findIndex((position) => hasKeyPrefix(rows[position]!, mark));
  const all = sorted.slice(0, last + 1);
  const listed = all.filter((position, i) => i === last || !rows[position]!.isOwnTransfer);
  return listed.length === mark.count ? listed : undefined;
}

function hasKeyPrefix({ publicKey }: Row, { keyPrefix }: ReleasedMark): boolean {
  return bytesToHex(publicKey.subarray(0, 8)) === keyPrefix;
}
