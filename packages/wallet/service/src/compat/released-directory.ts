/**
 * Releases 0.2 and 0.3 keep a directory's records in LMDB. The LMDB file is removed only after its copy has been
 * verified and opened. A file with no data replaces it, so that those releases reject the directory instead of starting
 * with an empty wallet.
 */
import { createHash } from "node:crypto";
import { existsSync, renameSync, rmSync } from "node:fs";
import { join } from "node:path";
import { equalBytes } from "@mobilecoin-ts/crypto";
import { lmdbStore, readLmdbStore, type StoredRecord } from "@mobilecoin-ts/sdk/files";
import type { Logger } from "@mobilecoin-ts/service";
import { CHANGES_PREFIX, exportDatabase } from "../database/database-copy.ts";
import { stream } from "../database/program.ts";
import { createSqliteFile, type SqliteConnection } from "../database/sqlite.ts";
import { WalletServiceError } from "../engine/error.ts";
import { Progress } from "../engine/progress.ts";
import { FENCE_KEYRING, KEYRING_NAME, openKeyring } from "../engine/store/keyring.ts";

const LMDB_FILE = "data.mdb";

/**
 * Copies the LMDB records in a store directory to a new SQLite file. Does nothing if there are none.
 *
 * @throws WalletServiceError `WrongPassphrase`, `StoreDamaged`, `StoreTooNew`, and the stores' `SdkError`s.
 */
export async function copyReleasedStore(
  directory: string,
  path: string,
  passphrase: string,
  logger: Logger,
): Promise<void> {
  if ((await readKeyring(directory)) === undefined) return;
  const store = lmdbStore(directory);
  await openKeyring(store, passphrase).finally(() => store.close());

  const progress = new Progress(logger, "copying the wallet's records to SQLite");
  async function* copied() {
    for await (const record of readLmdbStore(directory)) {
      progress.add(1);
      yield record;
    }
  }
  await createSqliteFile(path, copied(), async (copy: SqliteConnection) => {
    const expected = await digestRecords(readLmdbStore(directory));
    if ((await digestRecords(stream(copy, exportDatabase("sqlite")))) === expected) return;
    const message = `the copy of the wallet store in ${directory} differs from the original: check the disk, and start the service again`;
    throw new WalletServiceError("StoreDamaged", message);
  });
}

/** Replaces the LMDB file of a store directory, if any, with one that older releases reject. */
export async function retireReleasedStore(directory: string): Promise<void> {
  const keyring = await readKeyring(directory);
  if (keyring !== undefined && equalBytes(keyring, FENCE_KEYRING)) return;
  const partial = join(directory, "fence.partial");
  rmSync(partial, { recursive: true, force: true });
  const store = lmdbStore(partial);
  await store.update(KEYRING_NAME, () => FENCE_KEYRING).finally(() => store.close());
  renameSync(join(partial, LMDB_FILE), join(directory, LMDB_FILE));
  rmSync(partial, { recursive: true });
}

async function readKeyring(directory: string): Promise<Uint8Array | undefined> {
  if (!existsSync(join(directory, LMDB_FILE))) return undefined;
  const store = lmdbStore(directory);
  return store.get(KEYRING_NAME).finally(() => store.close());
}

/** Hashes the records other than changes to rows, which the copy has applied. Both stores list them by name. */
async function digestRecords(records: AsyncIterable<StoredRecord>): Promise<string> {
  const hash = createHash("sha256");
  for await (const { name, bytes } of records)
    if (!name.startsWith(CHANGES_PREFIX)) hash.update(`${name} ${bytes.length} `).update(bytes);
  return hash.digest("hex");
}
