/**
 * Releases 0.2 and 0.3, a restore and an import keep a directory's records in LMDB. The LMDB file is removed only after
 * its copy has been verified. A file with no data replaces it, so that those releases reject the directory instead of
 * starting with an empty wallet.
 */
import { createHash } from "node:crypto";
import { rmSync, statSync } from "node:fs";
import { join } from "node:path";
import { equalBytes } from "@mobilecoin-ts/crypto";
import { pathExists, syncDirectory } from "@mobilecoin-ts/runtime/files";
import { renameWithRetry } from "@mobilecoin-ts/runtime/internal/rename";
import { lmdbStore, readLmdbStore, type StoredRecord } from "@mobilecoin-ts/sdk/files";
import type { Logger } from "@mobilecoin-ts/service";
import { WalletServiceError } from "../../model/error.ts";
import { Progress } from "../../model/progress.ts";
import { CHANGES_PREFIX, exportDatabase } from "../database/database-copy.ts";
import { stream } from "../database/program.ts";
import { createSqliteFile, SqliteConnection } from "../database/sqlite.ts";
import { FENCE_KEYRING, KEYRING_NAME, openKeyring } from "../keyring.ts";
import { databaseFileOf } from "../service-directory.ts";

const LMDB_FILE = "data.mdb";

/**
 * Returns whether the wallet of a store directory is in its SQLite file. Otherwise it is in LMDB, or does not exist.
 *
 * @throws WalletServiceError `FolderTaken` if the two files hold different wallets, as they can after a rollback.
 */
export async function isInSqlite(directory: string): Promise<boolean> {
  const path = databaseFileOf(directory);
  if (!statSync(path, { throwIfNoEntry: false })?.size) return false;
  const keyring = await readLmdbRecord(directory, KEYRING_NAME);
  if (keyring === undefined || equalBytes(keyring, FENCE_KEYRING)) return true;
  using connection = new SqliteConnection(path);
  if (await isCopyOf(directory, connection)) return true;
  throw new WalletServiceError(
    "FolderTaken",
    `${directory} contains two wallet stores: move the outdated one elsewhere, which is either ${LMDB_FILE} or all files whose names start with wallet.sqlite; nothing was changed`,
  );
}

/**
 * Copies the LMDB records in a store directory to a new SQLite file. Does nothing if there are none.
 *
 * @throws WalletServiceError `WrongPassphrase`, `StoreDamaged`, `StoreTooNew`, and the stores' `SdkError`s.
 */
export async function copyReleasedStore(
  directory: string,
  passphrase: string,
  logger: Logger,
): Promise<void> {
  if ((await readLmdbRecord(directory, KEYRING_NAME)) === undefined) return;
  const store = lmdbStore(directory);
  await openKeyring(store, passphrase).finally(() => store.close());

  const progress = new Progress(logger, "copying the wallet's records to SQLite");
  async function* copied() {
    for await (const record of readLmdbStore(directory)) {
      progress.add(1);
      yield record;
    }
  }
  await createSqliteFile(databaseFileOf(directory), copied(), async (copy) => {
    if (await isCopyOf(directory, copy)) return;
    const message = `the copy of the wallet store in ${directory} differs from the original: check the disk, and start the service again`;
    throw new WalletServiceError("StoreDamaged", message);
  });
}

/** Replaces the LMDB file of a store directory, if any, with one that older releases reject. */
export async function retireReleasedStore(directory: string): Promise<void> {
  const keyring = await readLmdbRecord(directory, KEYRING_NAME);
  if (keyring !== undefined && equalBytes(keyring, FENCE_KEYRING)) return;
  const partial = join(directory, "fence.partial");
  rmSync(partial, { recursive: true, force: true });
  const store = lmdbStore(partial);
  await store.update(KEYRING_NAME, () => FENCE_KEYRING).finally(() => store.close());
  await renameWithRetry(join(partial, LMDB_FILE), join(directory, LMDB_FILE));
  await syncDirectory(directory);
  rmSync(partial, { recursive: true });
}

/**
 * Passes on the records of a backup.
 *
 * @throws WalletServiceError `BackupDamaged` if an older release made it from a directory that had moved to SQLite.
 */
export async function* rejectRetiredStore(records: AsyncIterable<StoredRecord>): AsyncIterable<StoredRecord> {
  for await (const record of records) {
    if (record.name === KEYRING_NAME && equalBytes(record.bytes, FENCE_KEYRING)) {
      throw new WalletServiceError(
        "BackupDamaged",
        "this backup contains no wallet, because an older release made it after the upgrade: use another backup, and upgrade your backup job",
      );
    }
    yield record;
  }
}

/** Reads a record from the LMDB file of a store directory, without creating that file. */
export async function readLmdbRecord(directory: string, name: string): Promise<Uint8Array | undefined> {
  if (!pathExists(join(directory, LMDB_FILE))) return undefined;
  const store = lmdbStore(directory);
  return store.get(name).finally(() => store.close());
}

async function isCopyOf(directory: string, copy: SqliteConnection): Promise<boolean> {
  const expected = await digestRecords(readLmdbStore(directory));
  return (await digestRecords(stream(copy, exportDatabase("sqlite")))) === expected;
}

/** Hashes the records other than changes to rows, which the copy has applied. Both stores list them by name. */
async function digestRecords(records: AsyncIterable<StoredRecord>): Promise<string> {
  const hash = createHash("sha256");
  for await (const { name, bytes } of records)
    if (!name.startsWith(CHANGES_PREFIX)) hash.update(`${name} ${bytes.length} `).update(bytes);
  return hash.digest("hex");
}
