/** The record of a key's checked calls. A retry overwrites the saved call, so the first attempt is stored here. */
import { f, message } from "@mobilecoin-ts/wire";
import type { WalletRecords } from "../../store/wallet-records.ts";
import { findCallRecord } from "./call-records.ts";

export interface ReviewRecord {
  /** When the key's first checked call started, in Unix milliseconds. */
  readonly startedAt: bigint;
  /** The first block that its first review had not synced, if known. */
  readonly firstBlock: bigint | undefined;
  /** The earlier payments that any of its confirmations has approved. See `Repeat.id`. */
  readonly approved: readonly { readonly id: string }[];
}

/** The record kind. The record's id is the idempotency key. */
const REVIEW = "payment review";

const codec = message<ReviewRecord>("PaymentReview", {
  startedAt: f.uint64(1),
  firstBlock: f.uint64(2, { optional: true }),
  approved: f.repeated(3, message("ApprovedRepeat", { id: f.string(1) })),
});

/** Returns the record of a key that has had a checked call. If only its call was saved, that call counts as the first attempt. */
export async function findReviewRecord(
  records: WalletRecords,
  id: string,
): Promise<ReviewRecord | undefined> {
  const bytes = await records.get(REVIEW, id);
  if (bytes !== undefined) return codec.decode(bytes);
  const call = await findCallRecord(records, id);
  return call && { startedAt: call.startedAt, firstBlock: undefined, approved: [] };
}

/** Adds approved payments to a key's record, and stores `first` if the key has none. */
export async function addApproval(
  records: WalletRecords,
  id: string,
  first: ReviewRecord,
  approved: readonly string[],
): Promise<void> {
  await records.update(REVIEW, id, (bytes) => {
    const known = bytes === undefined ? first : codec.decode(bytes);
    const ids = new Set([...known.approved.map((repeat) => repeat.id), ...approved]);
    return codec.encode({ ...known, approved: Array.from(ids, (repeat) => ({ id: repeat })) });
  });
}

/** Returns whether a confirmation has approved the payment `id` as one that it repeats. */
export function hasApproved(record: ReviewRecord | undefined, id: string): boolean {
  return record?.approved.some((repeat) => repeat.id === id) === true;
}
