import { randomUUID } from "node:crypto";
import { existsSync, mkdirSync, rmSync, statSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { LedgerError } from "@mobilecoin-ts/ledger";
import { resourceExhaustionOf } from "@mobilecoin-ts/runtime";

/** The size of the test file. It is larger than the files of an empty LMDB environment. */
const PROBE_BYTES = 256 * 1024;

/** The error number of EIO, which LMDB reports if only part of a page could be written. */
const SHORT_WRITE = 5;

/**
 * Checks that there is room for an environment's lock file if it has no disk blocks yet. LMDB writes to that file
 * through a memory mapping, so on a full disk the process would die of SIGBUS.
 *
 * @throws LedgerError `IO` (area `store`) if the disk is full. Other failures are left for LMDB to report.
 */
export function requireRoomForLockFile(directory: string): void {
  const lockFile = join(directory, "lock.mdb");
  if (!existsSync(lockFile) || statSync(lockFile).blocks === 0) requireDiskSpace(directory);
}

/** Writes a test file, which unlike `statfs` also detects disk quotas. Throws `IO` if the disk is full. */
function requireDiskSpace(directory: string): void {
  const probe = join(directory, `space-${randomUUID()}.tmp`);
  try {
    mkdirSync(directory, { recursive: true });
    try {
      writeFileSync(probe, new Uint8Array(PROBE_BYTES));
    } finally {
      rmSync(probe, { force: true });
    }
  } catch (cause) {
    // Report the directory instead of the test file.
    if (cause instanceof Error && "path" in cause) cause.path = directory;
    throwIfDiskFull(directory, cause);
  }
}

/** @throws LedgerError `IO` (area `store`) if a write in a directory failed because the disk is full. */
export function explainFailedWrite(directory: string, error: unknown): void {
  if (error instanceof LedgerError) return;
  throwIfDiskFull(directory, error);
  if (error instanceof Error && "code" in error && error.code === SHORT_WRITE) requireDiskSpace(directory);
}

function throwIfDiskFull(directory: string, cause: unknown): void {
  if (resourceExhaustionOf(cause)?.resource !== "disk") return;
  throw new LedgerError(
    "store",
    "IO",
    `cannot write to the database: the disk that holds ${directory} is full`,
    {
      cause,
      data: { folder: directory },
    },
  );
}
