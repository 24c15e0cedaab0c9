import { mkdirSync, rmSync } from "node:fs";
import { equalBytes } from "@mobilecoin-ts/crypto";
import { syncDirectory } from "@mobilecoin-ts/runtime/files";
import { renameWithRetry } from "@mobilecoin-ts/runtime/internal/rename";
import type { Store } from "@mobilecoin-ts/sdk";
import { fillLmdbStore, lmdbStore, readLmdbStore, type StoredRecord } from "@mobilecoin-ts/sdk/files";
import { WalletServiceError } from "../../model/error.ts";
import { exportDatabase } from "../../storage/database/database-copy.ts";
import { fillDatabase, readDatabase } from "../../storage/database/postgres.ts";
import { stream } from "../../storage/database/program.ts";
import { RecordStore } from "../../storage/database/record-store.ts";
import { SqliteConnection } from "../../storage/database/sqlite.ts";
import { WalletDatabase } from "../../storage/database/wallet-database.ts";
import { changePassphrase, KEYRING_NAME, reencryptKeyring } from "../../storage/keyring.ts";
import { digestEngineStore, IMPORT_MARK, readEngineStore } from "../../storage/migrations/engine-store.ts";
import {
  isInSqlite,
  readLmdbRecord,
  rejectRetiredStore,
} from "../../storage/migrations/released-directory.ts";
import { createMark, RESTORE_MARK, type RestoreOptions } from "../../storage/restore-mark.ts";
import {
  databaseFileOf,
  hasStore,
  lockDirectory,
  storeDirectoryOf,
} from "../../storage/service-directory.ts";
import { readBackupFile, writeBackupFile } from "./backup-file.ts";

/** A service's directory, or the PostgreSQL database that holds its store. Functions throw PostgresError for a database. */
export type StoreLocation = string | { readonly databaseUrl: string };

/** Stores a record in a PostgreSQL database, unless the database has no wallet. */
const PUT_RECORD = `INSERT INTO wallet_service_records (name, bytes) SELECT $1, $2
  WHERE EXISTS (SELECT FROM wallet_service_records) ON CONFLICT (name) DO UPDATE SET bytes = excluded.bytes`;

/** Returns whether a directory or database contains a wallet service's store. */
export async function walletServiceExists(location: StoreLocation): Promise<boolean> {
  if (typeof location === "string") return hasStore(location);
  await using database = new WalletDatabase(location.databaseUrl);
  return await database.hasWallet();
}

/**
 * Writes a consistent snapshot of a service's store to a file. The service may be running. The file is encrypted like
 * the store, and opens with the passphrase that was current when it was written.
 *
 * @returns The number of records.
 * @throws WalletServiceError `FolderEmpty`
 */
export async function backUpWalletService(location: StoreLocation, file: string): Promise<number> {
  await requireStore(location);
  if (typeof location === "string") {
    using connection = await openIfMigrated(location);
    connection?.freeze();
    const records = connection
      ? stream(connection, exportDatabase("sqlite"))
      : readLmdbStore(storeDirectoryOf(location));
    return await writeBackupFile(file, records);
  }
  await using database = new WalletDatabase(location.databaseUrl);
  return await readDatabase(database, (records) => writeBackupFile(file, records));
}

/**
 * Restores a backup into a directory or database that has no wallet yet. A service can start from it
 * immediately, regardless of the backup's age: the service catches up from the ledger, and does not repeat payments
 * that were sent with an idempotency key.
 *
 * @throws WalletServiceError `BackupDamaged`, `FolderTaken`, `InUse`, `InvalidArgument`
 */
export async function restoreWalletService(
  file: string,
  location: StoreLocation,
  options: RestoreOptions = {},
): Promise<void> {
  let mark = createMark(options);
  async function* listRecords() {
    for await (const record of rejectRetiredStore(readBackupFile(file))) {
      if (record.name === RESTORE_MARK) mark = createMark(options, record.bytes);
      else yield record;
    }
    yield mark;
  }
  await fill(location, listRecords());
}

/**
 * Copies the store that `openEngine({ store })` wrote into a directory or database that has no wallet yet. The service
 * then opens it with the same passphrase, and resumes its pending payments. The source is not changed or closed, and no
 * program may use it afterwards.
 *
 * The copy appears only once it is complete. Repeating the call with the same source does nothing, even after the
 * service has used the copy.
 *
 * @throws WalletServiceError `FolderTaken` if the location has another wallet, or if the source has changed since it was
 * imported; `InUse` if the source changes during the call; `FolderEmpty`, `StoreDamaged`; the source's errors.
 */
export async function importEngineStore(store: Store, location: StoreLocation): Promise<void> {
  const mark = await digestEngineStore(store);
  if (!(await walletServiceExists(location))) return fill(location, readEngineStore(store, mark));

  const stored = await readRecord(location, IMPORT_MARK);
  if (stored !== undefined && equalBytes(stored, mark)) return;
  const place = typeof location === "string" ? location : "the database";
  throw new WalletServiceError(
    "FolderTaken",
    stored === undefined
      ? `${place} already contains a wallet: import into a new directory or database; nothing was changed`
      : `${place} already contains an import of another store, or of this store before it changed: keep using that wallet, or import into a new directory or database; nothing was changed`,
  );
}

/** Writes records to a directory or database that has no wallet. Either all of them appear, or none. */
async function fill(location: StoreLocation, records: AsyncIterable<StoredRecord>): Promise<void> {
  if (typeof location === "string") return fillDirectory(location, records);
  await using database = new WalletDatabase(location.databaseUrl);
  await fillDatabase(database, records);
}

async function readRecord(location: StoreLocation, name: string): Promise<Uint8Array | undefined> {
  if (typeof location === "string") {
    using connection = await openIfMigrated(location);
    return await (connection
      ? new RecordStore(connection).get(name)
      : readLmdbRecord(storeDirectoryOf(location), name));
  }
  await using database = new WalletDatabase(location.databaseUrl);
  return await database.get(name);
}

/**
 * Marks a store as restored by other means, such as a copied directory or a database dump. It takes effect when a
 * service next starts. A `transactionLifetime` replaces that of an earlier restore.
 *
 * @throws WalletServiceError `FolderEmpty`, `InvalidArgument`
 */
export async function markWalletServiceRestored(
  location: StoreLocation,
  options: RestoreOptions = {},
): Promise<void> {
  const { name, bytes } = createMark(options);
  await requireStore(location);
  if (typeof location === "string") return useStore(location, (store) => store.update(name, () => bytes));
  await using database = new WalletDatabase(location.databaseUrl);
  await database.use("write", (session) => session.query(PUT_RECORD, [name, bytes]));
}

/** Writes the records to LMDB. The service moves them to SQLite when it starts, and verifies that copy. */
async function fillDirectory(directory: string, records: AsyncIterable<StoredRecord>): Promise<void> {
  using lock = new DisposableStack();
  lock.adopt(lockDirectory(directory), (taken) => taken.close());
  const target = storeDirectoryOf(directory);
  if (hasStore(directory)) {
    throw new WalletServiceError(
      "FolderTaken",
      `${directory} already contains a wallet: choose another directory, or move ${target} elsewhere`,
    );
  }
  const partial = `${target}.partial`;
  rmSync(partial, { recursive: true, force: true });
  mkdirSync(partial, { mode: 0o700 });
  await fillLmdbStore(partial, records);
  await renameWithRetry(partial, target);
  await syncDirectory(directory);
}

/**
 * Changes the passphrase of a service's store. The service may be running. Earlier backups still need the old
 * passphrase.
 *
 * @throws WalletServiceError `WrongPassphrase`, `FolderEmpty`
 */
export async function changeWalletServicePassphrase(
  location: StoreLocation,
  current: string,
  next: string,
): Promise<void> {
  await requireStore(location);
  if (typeof location === "string")
    return useStore(location, (store) => changePassphrase(store, current, next));
  await using database = new WalletDatabase(location.databaseUrl);
  // This write needs no lease, because the master key stays the same and no other record changes.
  const keyring = await reencryptKeyring(await database.get(KEYRING_NAME), current, next);
  await database.use("write", (session) => session.query(PUT_RECORD, [KEYRING_NAME, keyring]));
}

/** Passes a directory's records to `use`, without migrating or locking them. */
export async function useStore(directory: string, use: (store: Store) => Promise<unknown>): Promise<void> {
  using connection = await openIfMigrated(directory);
  const store = connection ? new RecordStore(connection) : lmdbStore(storeDirectoryOf(directory));
  await use(store).finally(() => store.close());
}

/**
 * Lets services use a database again after it has lost writes. The effect is that of restoring a backup.
 *
 * @returns False if no service has reported lost writes.
 * @throws WalletServiceError `StoreTooNew`; PostgresError
 */
export async function acceptLostWrites(databaseUrl: string, options: RestoreOptions = {}): Promise<boolean> {
  const { name, bytes } = createMark(options);
  await using database = new WalletDatabase(databaseUrl);
  if (!(await database.hasTables())) return false;
  return await database.use("write", (session) =>
    session.transaction(async (queries) => {
      const accepted = await queries.query(
        `WITH accepted AS (UPDATE wallet_service_terms SET state = 'accepted' WHERE state = 'lost')
       UPDATE wallet_service_lease SET has_lost_writes = false WHERE has_lost_writes RETURNING 1`,
      );
      if (accepted.length > 0) await queries.query(PUT_RECORD, [name, bytes]);
      return accepted.length > 0;
    }),
  );
}

/** Opens a directory's database, or returns undefined if its records are still in LMDB. */
async function openIfMigrated(directory: string): Promise<SqliteConnection | undefined> {
  const store = storeDirectoryOf(directory);
  return (await isInSqlite(store)) ? new SqliteConnection(databaseFileOf(store)) : undefined;
}

/** @throws WalletServiceError `FolderEmpty` if the location does not contain a store. */
async function requireStore(location: StoreLocation): Promise<void> {
  if (await walletServiceExists(location)) return;
  throw new WalletServiceError(
    "FolderEmpty",
    typeof location === "string"
      ? `no wallet service store found in ${location}: pass the service's directory as --wallet-db`
      : "no wallet service store found in the database: check the database name in --wallet-database-url",
  );
}
