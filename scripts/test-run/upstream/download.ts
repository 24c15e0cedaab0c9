import { execFile } from "node:child_process";
import { mkdirSync, mkdtempDisposableSync, renameSync, writeFileSync } from "node:fs";
import { dirname, join } from "node:path";
import { findProblem, readIfExists } from "../../../test/conformance/upstream/files.ts";
import type { Source } from "../../../test/conformance/upstream/sources.ts";

/** The time limit of one Git command. A firewall may drop a connection without an error. */
const TIMEOUT_MS = 60_000;

/** The variables with which a Git hook that runs the tests would direct these commands to the contributor's repository. */
const REPOSITORY_VARIABLE = /^GIT_(DIR|COMMON_DIR|INDEX_FILE|OBJECT_DIRECTORY|WORK_TREE)$/;

/** The error for a repository that cannot be reached, as opposed to one that has the wrong contents. */
export class UnreachableError extends Error {}

/** Returns a message for each pinned file that a directory lacks or has with another hash, by its path in the repository. */
export function checkFiles({ files }: Source, directory: string): ReadonlyMap<string, string> {
  const problems = new Map<string, string>();
  for (const [path, hash] of Object.entries(files)) {
    const file = join(directory, path);
    const problem = findProblem(file, readIfExists(file), hash);
    if (problem !== undefined) problems.set(path, problem);
  }
  return problems;
}

/**
 * Downloads files of a repository's pinned commit into a directory, without its history or its other files. They are read
 * from Git's objects instead of a checkout, so that no filter, hook or line ending conversion applies.
 *
 * @throws UnreachableError if the repository does not respond; Error if it lacks the commit or a file, or a hash differs.
 */
export async function downloadFiles(
  { url, commit, files }: Source,
  paths: readonly string[],
  directory: string,
  signal?: AbortSignal,
): Promise<void> {
  mkdirSync(directory, { recursive: true });
  using scratch = mkdtempDisposableSync(join(directory, ".download-"));
  let isReachable = false;
  const git = (path: string | undefined, ...args: string[]) =>
    runGit(scratch.path, args, signal).catch((cause: unknown) => {
      signal?.throwIfAborted();
      const reason = cause instanceof Error ? cause.message : String(cause);
      const message = `cannot download ${path} from ${url}: ${reason}`;
      throw isReachable ? new Error(message, { cause }) : new UnreachableError(message, { cause });
    });
  await git(paths[0], "init", "--quiet", "--bare");
  await git(paths[0], "remote", "add", "origin", url);
  await git(paths[0], "ls-remote", "origin", "HEAD");
  isReachable = true;
  await git(paths[0], "fetch", "--quiet", "--no-tags", "--depth=1", "--filter=blob:none", "origin", commit);

  for (const path of paths) {
    const isListed = (await git(path, "ls-tree", commit, "--", path)).length > 0;
    // Git fetches the blob on demand.
    const bytes = isListed ? await git(path, "cat-file", "blob", `${commit}:${path}`) : undefined;
    const problem = findProblem(`${path} in ${url} at ${commit}`, bytes, files[path]);
    if (bytes === undefined || problem !== undefined) throw new Error(problem);

    const temporary = join(scratch.path, "file");
    const file = join(directory, path);
    writeFileSync(temporary, bytes);
    mkdirSync(dirname(file), { recursive: true });
    renameSync(temporary, file);
  }
}

/** Returns a Git command's output. Throws an error with the first line of its message if it fails. */
function runGit(cwd: string, args: readonly string[], signal: AbortSignal | undefined): Promise<Uint8Array> {
  const inherited = Object.entries(process.env).filter(([name]) => !REPOSITORY_VARIABLE.test(name));
  // GitHub asks for a password if a repository does not exist.
  const env = { ...Object.fromEntries(inherited), GIT_TERMINAL_PROMPT: "0" };
  const options = { cwd, env, signal, timeout: TIMEOUT_MS, encoding: "buffer" } as const;
  return new Promise((resolve, reject) => {
    execFile("git", ["--git-dir=.", ...args], options, (error, stdout, stderr) => {
      if (error === null) resolve(stdout);
      else if (error.code === "ENOENT") reject(new Error("Git is not installed"));
      else if (error.killed) reject(new Error(`no response in ${TIMEOUT_MS / 1000} seconds`));
      else reject(new Error(stderr.toString().trim().split("\n")[0] || error.message));
    });
  });
}
