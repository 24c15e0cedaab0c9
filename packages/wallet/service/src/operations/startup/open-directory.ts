import { mkdirSync } from "node:fs";
import { silentLogger } from "@mobilecoin-ts/service";
import { type EngineOptions, openEngineOn } from "../../engine/open-engine.ts";
import type { WalletEngine } from "../../model/engine.ts";
import { migrate } from "../../storage/database/schema.ts";
import { SqliteConnection } from "../../storage/database/sqlite.ts";
import {
  copyReleasedStore,
  isInSqlite,
  retireReleasedStore,
} from "../../storage/migrations/released-directory.ts";
import { databaseFileOf, storeDirectoryOf } from "../../storage/service-directory.ts";

/**
 * Opens the engine on the SQLite database in a service's directory, whose lock the caller must hold. The store of an
 * older release is migrated first. Throws the same errors as `openEngineOn`.
 *
 * @param owner The stack that closes the engine and its database.
 */
export async function openDirectory(
  folder: string,
  options: EngineOptions,
  owner: AsyncDisposableStack,
): Promise<WalletEngine> {
  await using parts = new AsyncDisposableStack();
  const connection = await openDatabase(folder, options, parts);
  const engine = parts.use(await openEngineOn(connection, options));
  owner.use(parts.move());
  return engine;
}

/** Opens or creates the SQLite database in a service's directory, and moves any LMDB records to it. */
export async function openDatabase(
  folder: string,
  { passphrase, logger = silentLogger }: Pick<EngineOptions, "passphrase" | "logger">,
  owner: AsyncDisposableStack,
): Promise<SqliteConnection> {
  const directory = storeDirectoryOf(folder);
  mkdirSync(directory, { recursive: true, mode: 0o700 });
  if (!(await isInSqlite(directory))) await copyReleasedStore(directory, passphrase, logger);
  const connection = owner.use(new SqliteConnection(databaseFileOf(directory)));
  await connection.transact(() => migrate("sqlite"));
  await retireReleasedStore(directory);
  return connection;
}
