import { mkdir, rm } from "node:fs/promises";
import { join } from "node:path";
import { LedgerError } from "@mobilecoin-ts/ledger";
import { pathExists, syncDirectory } from "@mobilecoin-ts/runtime/files";
import { renameWithRetry } from "@mobilecoin-ts/runtime/internal/rename";
import { DATA_FILE } from "./data-file.ts";
import { explainFailedWrite } from "./disk-space.ts";
import { WriterLock } from "./writer-lock.ts";

export interface ConversionOptions {
  readonly signal?: AbortSignal;
  /** Called with the completed share of the work, from 0 to 1. */
  readonly onProgress?: (share: number) => void;
}

/**
 * Creates an LMDB database atomically. `build` writes it to a temporary subdirectory, and its data file moves to
 * `directory` once it is complete. If `build` throws, everything that it wrote is removed.
 *
 * @throws LedgerError `InUse` (area `store`) if the directory already contains a database or another process is
 * creating one there, or `IO` if the disk is full; any error from `build`.
 */
export async function createDatabase(
  directory: string,
  build: (unfinished: string) => Promise<void>,
): Promise<void> {
  // Check before locking too, because the lock is a file and the directory may be the source of a conversion.
  requireNoDatabase(directory);
  const isNew = (await mkdir(directory, { recursive: true })) !== undefined;
  const lock = WriterLock.take(directory);
  const unfinished = join(directory, "unfinished");
  try {
    requireNoDatabase(directory);
    await rm(unfinished, { recursive: true, force: true });
    await mkdir(unfinished);
    await build(unfinished);
    await renameWithRetry(join(unfinished, DATA_FILE), join(directory, DATA_FILE));
    await syncDirectory(directory);
  } catch (error) {
    explainFailedWrite(directory, error);
    throw error;
  } finally {
    await rm(unfinished, { recursive: true, force: true }).finally(() => lock.release());
    if (isNew && !pathExists(join(directory, DATA_FILE))) await rm(directory, { recursive: true });
  }
}

function requireNoDatabase(directory: string): void {
  if (!pathExists(join(directory, DATA_FILE))) return;
  throw new LedgerError(
    "store",
    "InUse",
    `${directory} already contains a database; choose a directory that does not exist`,
    { data: { folder: directory } },
  );
}
