/** Lets test files that run concurrently share one build, so that none replaces the files that another is installing. */
import { execFile } from "node:child_process";
import { createHash } from "node:crypto";
import { existsSync, lstatSync, mkdirSync, readdirSync, rmSync } from "node:fs";
import { join } from "node:path";
import { promisify } from "node:util";
import { sleep } from "@mobilecoin-ts/runtime";
import { FileLock } from "@mobilecoin-ts/runtime/files";
import { renameWithRetrySync } from "@mobilecoin-ts/runtime/internal/rename";

const run = promisify(execFile);

const LOCK_FILE = "build.lock";
const LOCK_POLL_MS = 100;

/**
 * Returns the directory in `parent` that holds the build of `version`. If there is none, it removes the builds of other
 * versions and calls `build` with an empty directory. Other threads and processes wait for the result.
 */
export async function buildOnce(
  parent: string,
  version: string,
  build: (directory: string) => Promise<void>,
): Promise<string> {
  mkdirSync(parent, { recursive: true });
  const lock = new FileLock(join(parent, LOCK_FILE));
  try {
    while (!lock.take()) await sleep(LOCK_POLL_MS);
    const directory = join(parent, version);
    if (existsSync(directory)) return directory;
    for (const name of readdirSync(parent))
      if (name !== LOCK_FILE) rmSync(join(parent, name), { recursive: true });
    const partial = `${directory}.partial`;
    mkdirSync(partial);
    await build(partial);
    renameWithRetrySync(partial, directory);
    return directory;
  } finally {
    lock.close();
  }
}

/** Returns a hash that changes with the checkout's commit, and whenever a file that Git does not ignore is edited. */
export async function hashCheckout(root: string): Promise<string> {
  const git = async (...args: string[]) => (await run("git", args, { cwd: root })).stdout;
  const hash = createHash("sha256").update(await git("rev-parse", "HEAD"));
  const changes = await git("status", "--porcelain", "-z", "--no-renames", "--untracked-files=all");
  for (const change of changes.split("\0").filter(Boolean)) {
    const file = lstatSync(join(root, change.slice("XY ".length)), { throwIfNoEntry: false });
    hash.update(`${change} ${file?.size} ${file?.mtimeMs}\0`);
  }
  return hash.digest("hex");
}
