import { existsSync, mkdirSync } from "node:fs";
import { silentLogger } from "@mobilecoin-ts/service";
import { databaseFileOf, storeDirectoryOf } from "../backup/service-directory.ts";
import { copyReleasedStore, retireReleasedStore } from "../compat/released-directory.ts";
import { RecordStore } from "../database/record-store.ts";
import { migrate } from "../database/schema.ts";
import { SqliteConnection } from "../database/sqlite.ts";
import type { WalletEngine } from "../engine/engine.ts";
import { type EngineOptions, openEngineOn } from "../engine/open-engine.ts";

/**
 * Opens the engine on the SQLite database in a service's directory, whose lock the caller must hold. The store of an
 * older release is migrated first. Throws the same errors as `openEngine`.
 *
 * @param owner The stack that closes the engine and its database.
 */
export async function openDirectory(
  folder: string,
  options: Omit<EngineOptions, "store">,
  owner: AsyncDisposableStack,
): Promise<WalletEngine> {
  const directory = storeDirectoryOf(folder);
  const path = databaseFileOf(directory);
  mkdirSync(directory, { recursive: true, mode: 0o700 });
  if (!existsSync(path))
    await copyReleasedStore(directory, path, options.passphrase, options.logger ?? silentLogger);
  await using parts = new AsyncDisposableStack();
  const connection = parts.use(new SqliteConnection(path));
  await connection.transact(() => migrate("sqlite"));
  const engine = parts.use(
    await openEngineOn(async () => connection, { ...options, store: new RecordStore(connection) }),
  );
  await retireReleasedStore(directory);
  owner.use(parts.move());
  return engine;
}
