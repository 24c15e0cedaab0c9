import { existsSync, renameSync, rmSync } from "node:fs";
import { fillLmdbStore, lmdbStore, readLmdbStore } from "@mobilecoin-ts/sdk/files";
import { WalletServiceError } from "../engine/error.ts";
import { changePassphrase } from "../engine/store/keyring.ts";
import { readBackupFile, writeBackupFile } from "./backup-file.ts";
import { lockDirectory, storeDirectoryOf } from "./service-directory.ts";

/**
 * Writes a consistent snapshot of a service's store to a file. The service may be running. The file is encrypted like
 * the store, and opens with the passphrase that was current when it was written.
 *
 * @returns The number of records.
 * @throws WalletServiceError `FolderEmpty`
 */
export async function backUpWalletService(directory: string, file: string): Promise<number> {
  requireStore(directory);
  return writeBackupFile(file, readLmdbStore(storeDirectoryOf(directory)));
}

/**
 * Restores a backup into a directory that has no wallet yet. A service can start from the restored directory
 * immediately, regardless of the backup's age: the service catches up from the ledger, and does not repeat payments
 * that were sent with an idempotency key.
 *
 * @throws WalletServiceError `BackupDamaged`, `FolderTaken`, `InUse`
 */
export async function restoreWalletService(file: string, directory: string): Promise<void> {
  using lock = new DisposableStack();
  lock.adopt(lockDirectory(directory), (taken) => taken.close());
  const target = storeDirectoryOf(directory);
  if (existsSync(target)) {
    throw new WalletServiceError(
      "FolderTaken",
      `${directory} already contains a wallet: choose another directory, or move ${target} elsewhere`,
    );
  }
  const partial = `${target}.partial`;
  rmSync(partial, { recursive: true, force: true });
  await fillLmdbStore(partial, readBackupFile(file));
  renameSync(partial, target);
}

/**
 * Changes the passphrase of a service's directory. The service may be running. Earlier backups still need the old
 * passphrase.
 *
 * @throws WalletServiceError `WrongPassphrase`, `FolderEmpty`
 */
export async function changeWalletServicePassphrase(
  directory: string,
  current: string,
  next: string,
): Promise<void> {
  requireStore(directory);
  const store = lmdbStore(storeDirectoryOf(directory));
  try {
    await changePassphrase(store, current, next);
  } finally {
    await store.close();
  }
}

/** Checks that the directory contains a wallet service store. @throws WalletServiceError `FolderEmpty` */
function requireStore(directory: string): void {
  if (existsSync(storeDirectoryOf(directory))) return;
  throw new WalletServiceError(
    "FolderEmpty",
    `no wallet service store found in ${directory}: pass the service's directory as --wallet-db`,
  );
}
