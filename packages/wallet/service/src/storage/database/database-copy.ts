/** Converts a whole database to a list of records and back. Backups and moves between databases use this form. */
import type { StoredRecord } from "@mobilecoin-ts/sdk/files";
import { z } from "zod";
import { builder, DERIVED_TABLES, qualify, TABLES } from "./builder.ts";
import { bytea, decodeChanges, encodeChanges, parseRow } from "./change.ts";
import type { Dialect, Listing, Row, Write } from "./program.ts";
import { putRecord } from "./record-store.ts";
import { listTables, readVersion } from "./schema.ts";
import { BATCH_SIZE } from "./table.ts";

/** The prefix of the records that hold changes to rows. They apply in the order of their names. */
export const CHANGES_PREFIX = "rows-";

/** The number of records that are read together. A record can be 1 MB long. */
const RECORDS_PER_READ = 32;

const NamedRecord = z.object({ name: z.string(), bytes: bytea });

export function nameChanges(position: number): string {
  return CHANGES_PREFIX + String(position).padStart(12, "0");
}

/** Lists all records and rows. The caller provides a consistent snapshot. @throws WalletServiceError `StoreTooNew` */
export function* exportDatabase(dialect: Dialect): Listing<StoredRecord> {
  const hasTables = (yield* readVersion(dialect)) > 0;
  for (let last: string | undefined = ""; last !== undefined;) {
    const query = builder.selectFrom(qualify("records")).selectAll().where("name", ">", last);
    const rows: readonly Row[] = yield query.orderBy("name").limit(RECORDS_PER_READ);
    const page = rows.map((row) => NamedRecord.parse(row));
    yield { page };
    last = page.at(-1)?.name;
  }
  if (hasTables) yield* exportRows(dialect);
}

/** Lists all rows as records of changes. */
function* exportRows(dialect: Dialect): Listing<StoredRecord> {
  let position = 0;
  const existing = yield* listTables(dialect);
  const isIndexed = DERIVED_TABLES.every((table) => existing.has(qualify(table)));
  for (const table of TABLES.slice(0, isIndexed ? undefined : -DERIVED_TABLES.length)) {
    // A database that has not been upgraded yet lacks the newer tables.
    if (!existing.has(qualify(table))) continue;
    const all = builder
      .selectFrom(qualify(table))
      .selectAll()
      .orderBy("key")
      .orderBy("account")
      .limit(BATCH_SIZE);
    // The first page has no lower bound, because a row's key and account can both be empty.
    for (let query = all; ;) {
      const put = (yield query).map(parseRow);
      const last = put.at(-1);
      if (last === undefined) break;
      yield { page: [{ name: nameChanges(position++), bytes: encodeChanges([{ table, put }]) }] };
      query = all.where((where) =>
        where(where.refTuple("key", "account"), ">", where.tuple(last.key, last.account)),
      );
    }
  }
}

/** Stores exported records in a database that has the current schema. */
export function* importRecords(records: readonly StoredRecord[]): Write<void> {
  for (const record of records) {
    if (!record.name.startsWith(CHANGES_PREFIX)) yield putRecord(record);
    else for (const change of decodeChanges(record.bytes)) yield change;
  }
}

/** Groups records into the batches that `importRecords` takes. */
export async function* batchRecords(records: AsyncIterable<StoredRecord>): AsyncGenerator<StoredRecord[]> {
  const batch: StoredRecord[] = [];
  for await (const record of records) if (batch.push(record) === BATCH_SIZE) yield batch.splice(0);
  yield batch;
}
