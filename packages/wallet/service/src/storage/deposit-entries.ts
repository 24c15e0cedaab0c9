/** The rows of the deposit feed. Each holds the cursor of a reader that has received it and all earlier ones. */
import type { DepositRecord } from "../model/records/deposit-record.ts";
import type { Write } from "./database/program.ts";
import { formatCursor, parseCursor, type ReceivedSet, toDigest, weightOf } from "./deposit-cursor.ts";
import type { StoredDeposit, Tables } from "./tables.ts";

/** Returns the key of an output's row in the tables of deposits and unclassified outputs. */
export function hashDeposit(tables: Tables, publicKey: Uint8Array): string {
  return tables.hash("deposit", publicKey);
}

/**
 * Appends the deposits that are not in the feed yet, and returns their entries.
 *
 * @param invoices The `hashInvoice` value of each deposit that is on an invoice's subaddress.
 */
export function* appendDeposits(
  tables: Tables,
  records: readonly DepositRecord[],
  invoices?: ReadonlyMap<DepositRecord, string>,
): Write<readonly StoredDeposit[]> {
  const { deposits } = tables;
  const added = new Map(records.map((record) => [hashDeposit(tables, record.publicKey), record]));
  for (const { key } of yield* deposits.find({ key: [...added.keys()] })) added.delete(key);
  if (added.size === 0) return [];
  const [last] = yield* deposits.take({}, 1, "desc");
  let position = readPosition(last?.value);
  const entries = Array.from(added, ([key, record]) => {
    position = advance(position, record);
    const hashes = { invoice: invoices?.get(record) ?? null };
    return { key, seq: position.count - 1, hashes, value: { record, cursor: formatCursor(position) } };
  });
  yield* deposits.put(entries);
  return entries.map(({ value }) => value);
}

/** Returns the position of a reader whose last deposit is `last`, or the start of the feed. */
export function readPosition(last: StoredDeposit | undefined): ReceivedSet {
  const mark = last && parseCursor(last.cursor)?.mark;
  return mark !== undefined && "digest" in mark ? mark : { count: 0, digest: 0n };
}

/** Returns a position after one more deposit. */
export function advance({ count, digest }: ReceivedSet, record: DepositRecord): ReceivedSet {
  return { count: count + 1, digest: toDigest(digest + weightOf(record)) };
}
