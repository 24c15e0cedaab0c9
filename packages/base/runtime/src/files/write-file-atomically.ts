/**
 * Atomic file writes. The content goes to a temporary file, which is synced before it gets its final name, so a failure
 * or a kill never leaves an empty or partial file under that name. A failure removes the temporary file. After a kill,
 * the next write to the same path removes it.
 *
 * Yarn's Plug'n'Play replaces `node:fs/promises`. Its file handles cannot sync, and its `writeFile` accepts no iterable.
 */
import { randomUUID } from "node:crypto";
import {
  closeSync,
  createWriteStream,
  fsync,
  fsyncSync,
  linkSync,
  lstatSync,
  openSync,
  readdirSync,
  rmSync,
  writeFileSync,
} from "node:fs";
import { mkdir, rm, writeFile } from "node:fs/promises";
import { basename, dirname, join } from "node:path";
import { pipeline } from "node:stream/promises";
import { promisify } from "node:util";
import { renameWithRetry, renameWithRetrySync } from "./rename-with-retry.ts";

const SECRET_MODE = 0o600;
const DEFAULT_MODE = 0o666;

/** The end of a synchronous write's temporary file name, which includes the writer's process id. */
const TEMPORARY_SUFFIX = /^\.(\d+)-[0-9a-f]{8}\.part$/;

/** The age at which a temporary file is abandoned even if its process id is in use, because ids are reused. */
const ABANDONED_MS = 30_000;
const MAX_PAUSE_MS = 50;

/** The error codes with which file systems such as FAT, SMB and FUSE mounts reject an operation that they lack. */
const UNSUPPORTED: ReadonlySet<unknown> = new Set(["EPERM", "ENOTSUP", "EOPNOTSUPP", "ENOSYS", "EINVAL"]);

/**
 * Creates or replaces a file atomically, so that readers never see a partial file. It syncs before and after the rename,
 * so if a file survives a power failure, so do all files written before it. A path must have one writer at a time.
 *
 * @param content The bytes, or their parts in order. Parts are written as they arrive.
 * @param options.secret Whether only the owner may read the file (mode 0600). The directory of a secret file must exist,
 * because the caller chooses its permissions. For other files, missing directories are created.
 * @throws The system's error, or any error from `content`. The partial file is removed.
 */
export async function writeFileAtomically(
  path: string,
  content: Uint8Array | AsyncIterable<Uint8Array>,
  options: { readonly secret?: boolean } = {},
): Promise<void> {
  const temporary = `${path}.part`;
  // A leftover file would keep its permissions.
  if (options.secret) await rm(temporary, { force: true });
  else await mkdir(dirname(path), { recursive: true });
  try {
    const settings = { mode: options.secret ? SECRET_MODE : DEFAULT_MODE, flush: true };
    if (ArrayBuffer.isView(content)) await writeFile(temporary, content, settings);
    else {
      // A stream that opened the file itself could create it after a failure has been cleaned up.
      const fd = openSync(temporary, "w", settings.mode);
      await pipeline(content, createWriteStream(temporary, { fd, flush: true }));
    }
    await renameWithRetry(temporary, path);
  } catch (error) {
    // The write's error is the one to report.
    await rm(temporary, { force: true }).catch(() => undefined);
    throw error;
  }
  await syncDirectory(dirname(path));
}

/**
 * Works like `writeFileAtomically` for several files in one directory, but syncs them concurrently, and the directory once.
 * The files appear in order. If the power fails before the call returns, any of them may be missing, but none is partial.
 */
export async function writeFilesAtomically(
  directory: string,
  files: ReadonlyMap<string, Uint8Array>,
): Promise<void> {
  await mkdir(directory, { recursive: true });
  const paths = [...files].map(([name, content]) => ({ path: join(directory, name), content }));
  try {
    const writes = paths.map(({ path, content }) => writeFile(`${path}.part`, content, { flush: true }));
    // A write that is still running could create its file after the cleanup.
    await Promise.allSettled(writes);
    await Promise.all(writes);
    for (const { path } of paths) await renameWithRetry(`${path}.part`, path);
  } catch (error) {
    // The write's error is the one to report.
    await Promise.allSettled(paths.map(({ path }) => rm(`${path}.part`, { force: true })));
    throw error;
  }
  await syncDirectory(directory);
}

/**
 * Writes a small file as durably as `writeFileAtomically`, in a directory that exists. Several processes may write the
 * same path concurrently.
 *
 * @param options.secret Whether only the owner may read the file (mode 0600).
 * @param options.exclusive Whether to keep an existing file instead of replacing it.
 * @returns False if `exclusive` is set and the file already exists.
 * @throws The system's error.
 */
export function writeFileAtomicallySync(
  path: string,
  content: string | Uint8Array,
  options: { readonly secret?: boolean; readonly exclusive?: boolean } = {},
): boolean {
  const temporary = `${path}.${process.pid}-${randomUUID().slice(0, 8)}.part`;
  const mode = options.secret ? SECRET_MODE : DEFAULT_MODE;
  removeAbandonedFiles(path, temporary);
  for (;;) {
    if (options.exclusive && exists(path)) return false;
    try {
      writeFileSync(temporary, content, { flag: "wx", mode, flush: true });
      if (!options.exclusive) renameWithRetrySync(temporary, path);
      else if (!tryCreate(temporary, path)) continue;
    } finally {
      rmSync(temporary, { force: true });
    }
    break;
  }
  try {
    syncDirectorySync(dirname(path));
  } catch (error) {
    // The new file would block the retry.
    if (options.exclusive) rmSync(path, { force: true });
    throw error;
  }
  return true;
}

/** Gives a temporary file its final name. Returns false if another writer has created the file, or may be about to. */
function tryCreate(temporary: string, path: string): boolean {
  try {
    linkSync(temporary, path);
    return true;
  } catch (error) {
    if (readCode(error) === "EEXIST") return false;
    if (!UNSUPPORTED.has(readCode(error))) throw error;
  }
  // Without hard links, the temporary files act as the lock. Each writer creates its own before it lists the others,
  // so of two writers, at least one sees the other's temporary file or final file.
  if (removeAbandonedFiles(path, temporary) > 0) {
    rmSync(temporary, { force: true });
    Atomics.wait(new Int32Array(new SharedArrayBuffer(4)), 0, 0, Math.random() * MAX_PAUSE_MS);
    return false;
  }
  if (exists(path)) return false;
  renameWithRetrySync(temporary, path);
  return true;
}

/** Removes the temporary files that killed writers of a path have left, and returns the number of other writers. */
function removeAbandonedFiles(path: string, own: string): number {
  const name = basename(path);
  let writerCount = 0;
  for (const entry of readdirSync(dirname(path))) {
    const pid = entry.startsWith(name) ? TEMPORARY_SUFFIX.exec(entry.slice(name.length))?.[1] : undefined;
    if (pid === undefined || entry === basename(own)) continue;
    const file = join(dirname(path), entry);
    const stats = lstatSync(file, { throwIfNoEntry: false });
    if (stats === undefined) continue;
    const isRecent = Math.abs(Date.now() - stats.mtimeMs) < ABANDONED_MS;
    if (isRecent && isRunning(Number(pid))) writerCount++;
    else rmSync(file, { force: true });
  }
  return writerCount;
}

function isRunning(pid: number): boolean {
  try {
    return process.kill(pid, 0);
  } catch (error) {
    // EPERM means that the process belongs to another user.
    return readCode(error) === "EPERM";
  }
}

/** Returns whether a name is taken, even by a broken symbolic link. */
function exists(path: string): boolean {
  return lstatSync(path, { throwIfNoEntry: false }) !== undefined;
}

function readCode(error: unknown): unknown {
  return error instanceof Error && "code" in error ? error.code : undefined;
}

/** Makes the renames in a directory durable. @throws The system's error. */
export async function syncDirectory(path: string): Promise<void> {
  // Windows cannot open directories, but it journals renames automatically.
  if (process.platform === "win32") return;
  const directory = openSync(path, "r");
  await promisify(fsync)(directory)
    .catch(throwUnlessUnsupported)
    .finally(() => closeSync(directory));
}

function syncDirectorySync(path: string): void {
  if (process.platform === "win32") return;
  const directory = openSync(path, "r");
  try {
    fsyncSync(directory);
  } catch (error) {
    throwUnlessUnsupported(error);
  } finally {
    closeSync(directory);
  }
}

/** Ignores the error of a file system that cannot sync directories, because no other call would make them durable. */
function throwUnlessUnsupported(error: unknown): void {
  if (!UNSUPPORTED.has(readCode(error))) throw error;
}
