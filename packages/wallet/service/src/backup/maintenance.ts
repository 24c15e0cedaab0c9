import { existsSync, renameSync, rmSync } from "node:fs";
import { fillLmdbStore, lmdbStore, readLmdbStore } from "@mobilecoin-ts/sdk/files";
import { WalletServiceError } from "../engine/error.ts";
import { changePassphrase } from "../engine/store/keyring.ts";
import { readBackupFile, writeBackupFile } from "./backup-file.ts";
import { storeFolderOf, takeFolder } from "./service-directory.ts";

/**
 * Writes all that a service keeps into a file, as it is at one moment, while the service runs or not. The file is as encrypted as the
 * folder: the passphrase of that moment opens it.
 *
 * @returns number of records
 * @throws WalletServiceError `FolderEmpty`
 */
export async function backUpWalletService(folder: string, file: string): Promise<number> {
  requireStore(folder);
  return writeBackupFile(file, readLmdbStore(storeFolderOf(folder)));
}

/**
 * Puts a backup into a folder that has no wallet yet. A service may go on with it at once, however old it is: what the ledger has of its
 * accounts it reads, and a payment that was made under an idempotency key is not made again.
 *
 * @throws WalletServiceError `BackupDamaged`, `FolderTaken`, `InUse`
 */
export async function restoreWalletService(file: string, folder: string): Promise<void> {
  using lock = new DisposableStack();
  lock.adopt(takeFolder(folder), (taken) => taken.close());
  const target = storeFolderOf(folder);
  if (existsSync(target)) {
    throw new WalletServiceError(
      "FolderTaken",
      `${folder} holds a wallet already: name another folder, or move ${target} away`,
    );
  }
  const partial = `${target}.partial`;
  rmSync(partial, { recursive: true, force: true });
  await fillLmdbStore(partial, readBackupFile(file));
  renameSync(partial, target);
}

/**
 * Has another passphrase open a service's folder, while the service runs or not. Backups from before open by the former one.
 *
 * @throws WalletServiceError `WrongPassphrase`, `FolderEmpty`
 */
export async function changeWalletServicePassphrase(
  folder: string,
  current: string,
  next: string,
): Promise<void> {
  requireStore(folder);
  const store = lmdbStore(storeFolderOf(folder));
  try {
    await changePassphrase(store, current, next);
  } finally {
    await store.close();
  }
}

/** @throws WalletServiceError `FolderEmpty` */
function requireStore(folder: string): void {
  if (existsSync(storeFolderOf(folder))) return;
  throw new WalletServiceError("FolderEmpty", `${folder} holds no wallet service: name its --wallet-db`);
}
