import { mkdirSync } from "node:fs";
import { join } from "node:path";
import { type Clock, pause, systemClock } from "@mobilecoin-ts/runtime";
import { FileLock, pathExists } from "@mobilecoin-ts/runtime/files";
import { WalletServiceError } from "../model/error.ts";

/** How often a standby checks whether the service that holds the directory has exited, in milliseconds. */
const POLL_INTERVAL_MS = 500;

/** Returns the path of the store inside a service's directory. */
export function storeDirectoryOf(directory: string): string {
  return join(directory, "wallet");
}

/** Returns the path of the SQLite file inside a store directory. */
export function databaseFileOf(storeDirectory: string): string {
  return join(storeDirectory, "wallet.sqlite");
}

/** Returns whether a service's directory contains a store. */
export function hasStore(directory: string): boolean {
  return pathExists(storeDirectoryOf(directory));
}

/**
 * Locks the directory for one service. The operating system releases the lock when the process exits.
 *
 * @throws WalletServiceError `InUse`
 */
export function lockDirectory(directory: string): FileLock {
  const lock = lockOf(directory);
  if (lock.take()) return lock;
  lock.close();
  throw new WalletServiceError(
    "InUse",
    `another wallet service is using ${directory}: stop it, or choose another directory`,
  );
}

/**
 * Waits until no other service holds the directory, then locks it. A standby service calls this at startup.
 *
 * @throws The abort reason if the signal aborts.
 */
export async function waitForFolder(
  directory: string,
  { signal, clock = systemClock }: { readonly signal?: AbortSignal | undefined; readonly clock?: Clock } = {},
): Promise<FileLock> {
  const lock = lockOf(directory);
  try {
    while (!lock.take()) {
      await pause(clock, POLL_INTERVAL_MS, signal);
      signal?.throwIfAborted();
    }
    return lock;
  } catch (error) {
    lock.close();
    throw error;
  }
}

function lockOf(directory: string): FileLock {
  mkdirSync(directory, { recursive: true, mode: 0o700 });
  return new FileLock(join(directory, "service.lock"));
}
