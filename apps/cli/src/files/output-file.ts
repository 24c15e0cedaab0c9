import { randomUUID } from "node:crypto";
import {
  accessSync,
  type BigIntStats,
  chmodSync,
  chownSync,
  constants,
  lstatSync,
  readFileSync,
  readlinkSync,
  realpathSync,
  rmSync,
  statSync,
  writeFileSync,
} from "node:fs";
import { basename, dirname, join, resolve } from "node:path";
import { UserError } from "@mobilecoin-ts/operations";
import { writeFileAtomicallySync } from "@mobilecoin-ts/runtime/files";
import { renameWithRetrySync } from "@mobilecoin-ts/runtime/internal/rename";

/**
 * The maximum size of a file that can be recognized as the output of an earlier command, in bytes. Larger files are not
 * read, because no command writes that much.
 */
const MAX_RESULT_BYTES = 64n * 1024n * 1024n;

/** The rule that decides which existing files a command may overwrite. */
export interface OutputRule {
  /** The files that the command reads, including secrets. They are never overwritten, even through a different path. */
  readonly inputs?: readonly (string | undefined)[];
  /** The one input that the command may update in place. */
  readonly updates?: string;
  /**
   * Returns whether the content was written by an earlier run of the command and can be replaced without losing data.
   * If this function throws, the result is treated as false.
   */
  readonly isOwn?: (content: Uint8Array) => boolean;
  /** Whether the user allows replacing any file. Present only for commands that have `--overwrite`. */
  readonly overwrite?: boolean | undefined;
  /** Whether the result contains a key, so that only its owner may read the file. */
  readonly secret?: boolean;
}

/**
 * Checks that writing to `path` would not destroy the user's data. Missing files, empty files, pipes and `/dev/stdout`
 * are always allowed. Commands also call this before starting slow work.
 *
 * @throws UserError if the file contains anything that the rule does not allow replacing.
 */
export function requireFreeOutput(path: string, rule: OutputRule): void {
  const target = statOf(path);
  if (target === undefined || isStream(path, target)) return;
  if (target.isDirectory()) {
    throw new UserError(`${path} is a directory`, { advice: "specify an output file; nothing was changed" });
  }
  if (rule.updates !== undefined && isSameFile(target, rule.updates)) return;
  if (rule.inputs?.some((input) => input !== undefined && isSameFile(target, input))) {
    throw new UserError(`${path} is an input of this command and would be overwritten`, {
      advice: "choose another output file; nothing was changed",
    });
  }
  if (rule.overwrite === true || target.size === 0n || isOwnResult(path, target, rule)) return;
  const overwriteHint = "overwrite" in rule ? ", or add --overwrite to replace it" : "";
  throw new UserError(`${path} already exists and was not written by this command`, {
    advice: `choose another output file${overwriteHint}; nothing was changed`,
  });
}

/**
 * Writes a command's result. The file is created or replaced atomically.
 *
 * @throws UserError if `requireFreeOutput` rejects the path or the file cannot be written.
 */
export function writeOutput(path: string, content: string | Uint8Array, rule: OutputRule): void {
  requireFreeOutput(path, rule);
  const target = statOf(path);
  try {
    const secret = rule.secret === true;
    if (target === undefined) writeFileAtomicallySync(followBrokenLink(path), content, { secret });
    else if (isStream(path, target)) writeFileSync(path, content);
    else if (secret) writeFileAtomicallySync(realpathSync(path), content, { secret });
    else replace(realpathSync(path), content, target);
  } catch (cause) {
    throw cannotWrite(path, cause);
  }
}

/** Checks that a new result can be created, without creating it. @throws UserError if its directory is missing or read-only. */
export function requireWritableOutput(path: string): void {
  if (statOf(path) !== undefined) return;
  try {
    accessSync(dirname(followBrokenLink(path)), constants.W_OK);
  } catch (cause) {
    throw cannotWrite(path, cause);
  }
}

function cannotWrite(path: string, cause: unknown): UserError {
  return new UserError(`cannot write ${path}`, {
    cause,
    advice: "check that the directory exists and that you can write to it",
  });
}

/** Creates a file that only its owner can read. @throws UserError if the file exists or cannot be written. */
export function createSecretFile(path: string, content: string): void {
  try {
    if (writeFileAtomicallySync(path, content, { secret: true, exclusive: true })) return;
  } catch (cause) {
    throw new UserError(`cannot write ${path}`, {
      cause,
      advice: "check that the directory exists and that you can write to it; nothing was changed",
    });
  }
  throw new UserError(`cannot write ${path}: it already exists and may contain a key that is still in use`, {
    advice: "choose another file; an existing file is never overwritten",
  });
}

/** Returns the missing file that a symbolic link points to, or the path itself if it is not a link. */
function followBrokenLink(path: string): string {
  const isLink = lstatSync(path, { throwIfNoEntry: false })?.isSymbolicLink() === true;
  return isLink ? resolve(realpathSync(dirname(path)), readlinkSync(path)) : path;
}

/** Replaces a file, and keeps its owner and permissions. */
function replace(path: string, content: string | Uint8Array, old: BigIntStats): void {
  const next = join(dirname(path), `.${basename(path)}.${randomUUID()}`);
  try {
    writeFileSync(next, content, { flag: "wx", mode: Number(old.mode & 0o777n), flush: true });
    const newStats = statSync(next, { bigint: true });
    if (newStats.uid !== old.uid || newStats.gid !== old.gid)
      chownSync(next, Number(old.uid), Number(old.gid));
    if (newStats.mode !== old.mode) chmodSync(next, Number(old.mode & 0o777n));
    renameWithRetrySync(next, path);
  } catch (cause) {
    rmSync(next, { force: true });
    if (!isRenameForbidden(cause)) throw cause;
    // A bind-mounted file or one owned by another user can only be written in place.
    writeFileSync(path, content, { flush: true });
  }
}

function isRenameForbidden(error: unknown): boolean {
  const code = error instanceof Error && "code" in error ? error.code : undefined;
  return code === "EACCES" || code === "EPERM" || code === "EBUSY" || code === "EROFS";
}

/** Returns an output file's metadata, or undefined if it is missing. @throws UserError if it cannot be examined. */
function statOf(path: string): BigIntStats | undefined {
  try {
    return statSync(path, { bigint: true, throwIfNoEntry: false });
  } catch (cause) {
    throw cannotWrite(path, cause);
  }
}

/**
 * Returns whether the path refers to a stream. Standard output is treated as a stream even if the shell has redirected
 * it to a regular file.
 */
function isStream(path: string, target: BigIntStats): boolean {
  if (/^\/(dev\/std(out|err)$|dev\/fd\/|proc\/[^/]+\/fd\/)/.test(path)) return true;
  return !target.isFile() && !target.isDirectory();
}

/**
 * Returns whether a path refers to the target file. Compares inodes, because links and case-insensitive file systems
 * give one file many names.
 */
function isSameFile(target: BigIntStats, path: string): boolean {
  try {
    const other = statSync(path, { bigint: true });
    return other.dev === target.dev && other.ino === target.ino;
  } catch {
    // An input need not be a path, and the command reports one that it cannot read.
    return false;
  }
}

function isOwnResult(path: string, target: BigIntStats, { isOwn }: OutputRule): boolean {
  if (isOwn === undefined || target.size > MAX_RESULT_BYTES) return false;
  try {
    return isOwn(readFileSync(path));
  } catch {
    return false;
  }
}
