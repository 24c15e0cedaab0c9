/** Access to the tables in PostgreSQL. */
import { SdkError } from "@mobilecoin-ts/sdk";
import type { StoredRecord } from "@mobilecoin-ts/sdk/files";
import type { PostgresQueries } from "@mobilecoin-ts/service/postgres";
import { WalletServiceError } from "../../model/error.ts";
import type { Change } from "./change.ts";
import { batchRecords, exportDatabase, importRecords } from "./database-copy.ts";
import type { Lease } from "./lease.ts";
import { type Connection, compile, type Query, type Row, run, stream, type Write } from "./program.ts";
import { migrate } from "./schema.ts";
import { FENCE_OLDER_RELEASES, type WalletDatabase } from "./wallet-database.ts";

/**
 * The connection of the service that holds a database's lease. If PostgreSQL rejects a write, the service gives up the lease.
 * A rejected read, such as one that exceeds `statement_timeout`, or an invalid value fails only its own call.
 */
export class LeasedConnection implements Connection {
  readonly dialect = "postgres";
  readonly #lease: Lease;
  readonly #beforeFailure: () => Promise<void>;

  private constructor(lease: Lease, beforeFailure: () => Promise<void>) {
    this.#lease = lease;
    this.#beforeFailure = beforeFailure;
  }

  /**
   * Creates or upgrades the tables, and returns a connection.
   *
   * @param beforeFailure Runs to completion before any method throws because the lease has ended.
   */
  static async open(lease: Lease, beforeFailure: () => Promise<void>): Promise<LeasedConnection> {
    await lease.write(upgradeSchema);
    return new LeasedConnection(lease, beforeFailure);
  }

  read(query: Query): Promise<readonly Row[]> {
    return this.#orFail(this.#lease.read(compile(this.dialect, query)));
  }

  transact<T>(program: () => Write<T>): Promise<T> {
    return this.#orFail(this.#lease.write((queries) => run(program(), executeOn(queries))));
  }

  async #orFail<T>(statement: Promise<T>): Promise<T> {
    try {
      return await statement;
    } catch (cause) {
      if (!this.#lease.hasEnded) throw cause;
      await this.#beforeFailure();
      throw new SdkError(
        "StoreUnavailable",
        "this service no longer holds the lease on its database, and the request may or may not have taken effect: repeat it on the active service, with the same idempotency key",
        { cause },
      );
    }
  }
}

/** Passes a consistent snapshot of a database to `consume`. The database may be in use. @throws PostgresError */
export function readDatabase<T>(
  database: WalletDatabase,
  consume: (records: AsyncIterable<StoredRecord>) => Promise<T>,
): Promise<T> {
  return database.use("read", (session) =>
    session.transaction(async (queries) => {
      await queries.query("SET TRANSACTION ISOLATION LEVEL REPEATABLE READ, READ ONLY");
      return consume(stream({ read: executeOn(queries) }, exportDatabase("postgres")));
    }),
  );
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
    session.transaction(async (queries) => {
      // This fences a service that has taken the lease but has written nothing yet, and blocks others until the commit.
      await queries.query("UPDATE wallet_service_lease SET holder = NULL, version = version + 1");
      if ((await queries.query("SELECT FROM wallet_service_records LIMIT 1")).length > 0) {
        throw new WalletServiceError(
          "FolderTaken",
          `${database.description} already contains a wallet: restore into a new database`,
        );
      }
      await upgradeSchema(queries);
      for await (const batch of batchRecords(records)) await run(importRecords(batch), executeOn(queries));
    }),
  );
}

async function upgradeSchema(queries: PostgresQueries): Promise<void> {
  await queries.query(FENCE_OLDER_RELEASES);
  await run(migrate("postgres"), executeOn(queries));
}

function executeOn(queries: PostgresQueries): (step: Query | Change) => Promise<readonly Row[]> {
  return (step) => {
    const { sql, parameters } = compile("postgres", step);
    return queries.query(sql, parameters);
  };
}
