import { mkdirSync } from "node:fs";
import { join } from "node:path";
import { type Clock, pause, systemClock } from "@mobilecoin-ts/runtime";
import { FileLock } from "@mobilecoin-ts/runtime/files";
import { WalletServiceError } from "../engine/error.ts";

/** Milliseconds between looks whether another service has ended. */
const LOOK_INTERVAL_MS = 500;

/** Where a service's folder has its store. */
export function storeFolderOf(folder: string): string {
  return join(folder, "wallet");
}

/** Takes the folder for one service; the operating system gives it back however that ends. @throws WalletServiceError `InUse` */
export function takeFolder(folder: string): FileLock {
  const lock = lockOf(folder);
  if (lock.take()) return lock;
  lock.close();
  throw new WalletServiceError(
    "InUse",
    `another wallet service runs on ${folder}: end it, or name another folder`,
  );
}

/** The same for a standby: resolves once no other service has the folder. @throws the signal's reason */
export async function waitForFolder(
  folder: string,
  { signal, clock = systemClock }: { readonly signal?: AbortSignal | undefined; readonly clock?: Clock } = {},
): Promise<FileLock> {
  const lock = lockOf(folder);
  try {
    while (!lock.take()) {
      await pause(clock, LOOK_INTERVAL_MS, signal);
      signal?.throwIfAborted();
    }
    return lock;
  } catch (error) {
    lock.close();
    throw error;
  }
}

function lockOf(folder: string): FileLock {
  mkdirSync(folder, { recursive: true, mode: 0o700 });
  return new FileLock(join(folder, "service.lock"));
}
