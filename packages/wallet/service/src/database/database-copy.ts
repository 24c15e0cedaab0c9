import type { StoredRecord } from "@mobilecoin-ts/sdk/files";
import type { PostgresQueries } from "@mobilecoin-ts/service/postgres";
import { z } from "zod";
import { WalletServiceError } from "../engine/error.ts";
import { bytea, type WalletDatabase } from "./wallet-database.ts";

/** The number of records in one statement. */
const BATCH_SIZE = 200;

const Records = z.array(z.object({ name: z.string(), bytes: bytea }));

/** Passes a consistent snapshot of all records to `consume`. The database may be in use. @throws PostgresError */
export function readDatabase<T>(
  database: WalletDatabase,
  consume: (records: AsyncIterable<StoredRecord>) => Promise<T>,
): Promise<T> {
  return database.use("read", (session) =>
    session.transaction(async (transaction) => {
      // A cursor reads from the snapshot that was current when it was declared.
      await transaction.query(
        "DECLARE records NO SCROLL CURSOR FOR SELECT name, bytes FROM wallet_service_records",
      );
      return consume(fetchAll(transaction));
    }),
  );
}

async function* fetchAll(transaction: PostgresQueries): AsyncGenerator<StoredRecord> {
  for (;;) {
    const batch = Records.parse(await transaction.query(`FETCH ${BATCH_SIZE} FROM records`));
    if (batch.length === 0) return;
    yield* batch;
  }
}

/**
 * Writes records to a database that has no wallet, in one transaction.
 *
 * @throws WalletServiceError `FolderTaken`, `StoreTooNew`; PostgresError
 */
export async function fillDatabase(
  database: WalletDatabase,
  records: AsyncIterable<StoredRecord>,
): Promise<void> {
  await database.prepare();
  await database.use("write", (session) =>
    session.transaction(async (transaction) => {
      // This fences a service that has taken the lease but has written nothing yet, and blocks others until the commit.
      await transaction.query("UPDATE wallet_service_lease SET holder = NULL, version = version + 1");
      if ((await transaction.query("SELECT FROM wallet_service_records LIMIT 1")).length > 0) {
        throw new WalletServiceError(
          "FolderTaken",
          `${database.description} already contains a wallet: restore into a new database`,
        );
      }
      const batch: StoredRecord[] = [];
      for await (const record of records) {
        if (batch.push(record) === BATCH_SIZE) await insert(transaction, batch.splice(0));
      }
      if (batch.length > 0) await insert(transaction, batch);
    }),
  );
}

async function insert(transaction: PostgresQueries, records: readonly StoredRecord[]): Promise<void> {
  const rows = records.map((_, index) => `($${2 * index + 1}, $${2 * index + 2})`);
  await transaction.query(
    `INSERT INTO wallet_service_records VALUES ${rows.join(", ")}`,
    records.flatMap(({ name, bytes }) => [name, bytes]),
  );
}
