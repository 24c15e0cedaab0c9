/** The places in which the wallet service keeps its data. Both use the product's connections, backups and restores. */
import { randomBytes } from "node:crypto";
import { rmSync } from "node:fs";
import { PostgresServer } from "@mobilecoin-ts/service/postgres";
import { restoreWalletService, type StoreLocation } from "@mobilecoin-ts/wallet-service";
import { openDatabase } from "../../../../packages/wallet/service/src/operations/startup/open-directory.ts";
import { acquireLease } from "../../../../packages/wallet/service/src/storage/database/acquire-lease.ts";
import {
  builder,
  DERIVED_TABLES,
  qualify,
} from "../../../../packages/wallet/service/src/storage/database/builder.ts";
import { LastWrite } from "../../../../packages/wallet/service/src/storage/database/last-write.ts";
import { LeasedConnection } from "../../../../packages/wallet/service/src/storage/database/postgres.ts";
import type { Connection } from "../../../../packages/wallet/service/src/storage/database/program.ts";
import { RecordStore } from "../../../../packages/wallet/service/src/storage/database/record-store.ts";
import { WalletDatabase } from "../../../../packages/wallet/service/src/storage/database/wallet-database.ts";
import { RESTORE_MARK } from "../../../../packages/wallet/service/src/storage/restore-mark.ts";
import { storeDirectoryOf } from "../../../../packages/wallet/service/src/storage/service-directory.ts";
import { POSTGRES_SERVER, type Setup } from "../setup.ts";

export const PASSPHRASE = "exchange test";

/** The longest lifetime that the exchange requests for a transaction, in blocks. */
export const LONGEST_LIFETIME = 60n;

/** The lease runs on real time, so it must outlast any pause of a busy machine. */
const LEASE_MS = 600_000;

export interface Storage {
  readonly location: StoreLocation;
  /** Connects as the service does at startup. Disposing of `owner` has the effect of a crash. */
  connect(owner: AsyncDisposableStack): Promise<Connection>;
  /** Deletes all data, and leaves the location ready for a new wallet or a restore. */
  reset(): Promise<void>;
  remove(): Promise<void>;
}

/** Creates empty storage. @throws Error if PostgreSQL is requested, but no server is configured */
export async function createStorage(kind: Setup["database"], directory: string): Promise<Storage> {
  const storage = kind === "sqlite" ? createSqliteStorage(directory) : createPostgresStorage(directory);
  await storage.reset();
  return storage;
}

/** Replaces the data of a stopped service with a backup. */
export async function restore(storage: Storage, backup: string): Promise<void> {
  await storage.reset();
  await restoreWalletService(backup, storage.location, { transactionLifetime: LONGEST_LIFETIME });
}

/** Makes a restored store equal to a copy of the original, which does not record that it is outdated. */
export async function removeRestoreMark(storage: Storage): Promise<void> {
  await using owner = new AsyncDisposableStack();
  await new RecordStore(await storage.connect(owner)).update(RESTORE_MARK, () => undefined);
}

/** Drops the derived tables of a stopped service, which must rebuild them at its next start. */
export async function dropDerivedTables(storage: Storage): Promise<void> {
  await using owner = new AsyncDisposableStack();
  const connection = await storage.connect(owner);
  await connection.transact(function* () {
    for (const table of DERIVED_TABLES) yield builder.schema.dropTable(qualify(table));
  });
}

function createSqliteStorage(directory: string): Storage {
  const store = storeDirectoryOf(directory);
  const remove = async () => rmSync(store, { recursive: true, force: true });
  return {
    location: directory,
    async connect(owner) {
      const connection = await openDatabase(directory, { passphrase: PASSPHRASE }, owner);
      // A simulated crash does not lose the operating system's cache, so waiting for the disk would check nothing.
      connection.execute({
        toOperationNode: () => ({
          kind: "RawNode",
          sqlFragments: ["PRAGMA synchronous = OFF"],
          parameters: [],
        }),
      });
      return connection;
    },
    reset: remove,
    remove,
  };
}

function createPostgresStorage(directory: string): Storage {
  const server = POSTGRES_SERVER;
  if (server === undefined) throw new Error("cannot use PostgreSQL: set MOBILECOIN_TEST_POSTGRES");
  const name = `exchange_${randomBytes(6).toString("hex")}`;
  const url = new URL(server);
  url.pathname = name;
  const remove = () => execute(server, `DROP DATABASE IF EXISTS ${name} WITH (FORCE)`);
  return {
    location: { databaseUrl: url.href },
    async connect(owner) {
      const database = new WalletDatabase(url.href);
      const lease = await acquireLease(database, {
        lastWrite: new LastWrite(directory),
        durationMs: LEASE_MS,
      });
      // No other service competes for the lease, so losing it is a failure whose cause the API errors do not show.
      lease.lost.addEventListener("abort", () => console.error(lease.lost.reason));
      owner.defer(async () => {
        // The sessions end first, so the lease is not released. It expires instead, without the wait.
        await database[Symbol.asyncDispose]();
        await lease[Symbol.asyncDispose]();
        await execute(url.href, "UPDATE wallet_service_lease SET duration_ms = 0");
      });
      return LeasedConnection.open(lease, async () => {});
    },
    async reset() {
      await remove();
      await execute(server, `CREATE DATABASE ${name}`);
    },
    remove,
  };
}

async function execute(url: string, statement: string): Promise<void> {
  const session = await new PostgresServer(url).connect();
  await session.query(statement).finally(() => session.close());
}
