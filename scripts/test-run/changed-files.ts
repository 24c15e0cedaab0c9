/** Finds the files that a contributor has changed, for `npm test -- --changed`. */
import { spawnSync } from "node:child_process";
import { statSync } from "node:fs";
import { join } from "node:path";

/** Paths are relative to the repository root. A renamed file is both deleted and modified. */
export interface Changes {
  /** The name of the commit that the working tree was compared with, for display. */
  readonly base: string;
  /** The new and edited files, whether they are committed, staged, unstaged or untracked. */
  readonly modified: readonly string[];
  readonly deleted: readonly string[];
  /** Every file in the working tree that Git does not ignore. */
  readonly allFiles: readonly string[];
}

/** Git is missing, or cannot list the changes. */
export class GitError extends Error {}

/** Compares the working tree with the commit at which it left `main`. Throws `GitError` if `root` is not a clone. */
export function findChanges(root: string): Changes {
  if (runGit(root, "rev-parse", "--show-prefix").trim() !== "")
    throw new GitError(`${root} is inside another repository, and is not a clone itself`);
  const { commit, base } = findBase(root);
  const list = (...args: string[]) =>
    runGit(root, ...args)
      .split("\0")
      .slice(0, -1);
  const isFile = (path: string) => statSync(join(root, path), { throwIfNoEntry: false })?.isFile() === true;
  const untracked = list("ls-files", "-z", "--others", "--exclude-standard").filter(isFile);
  const changed = [
    ...new Set([...list("diff", "-z", "--name-only", "--no-renames", commit, "--"), ...untracked]),
  ].sort();
  return {
    base,
    modified: changed.filter(isFile),
    deleted: changed.filter((path) => !isFile(path)),
    // A file with a merge conflict is listed once for each side.
    allFiles: [...new Set([...list("ls-files", "-z").filter(isFile), ...untracked])].sort(),
  };
}

/** Returns the latest commit that HEAD shares with a local or remote `main`, because any of those may be out of date. */
function findBase(root: string): { commit: string; base: string } {
  const branches = runGit(
    root,
    "for-each-ref",
    "--format=%(objectname)",
    "refs/heads/main",
    "refs/remotes/*/main",
  )
    .split("\n")
    .slice(0, -1);
  if (branches.length > 0) {
    try {
      return { commit: runGit(root, "merge-base", "HEAD", ...branches).trim(), base: "main" };
    } catch (error) {
      // A shallow clone may lack the shared commit. The fallback's name reports that commits were not compared.
      if (!(error instanceof GitError)) throw error;
    }
  }
  return { commit: "HEAD", base: "the last commit (found no history shared with a main branch)" };
}

function runGit(root: string, ...args: string[]): string {
  const { error, status, stdout, stderr } = spawnSync("git", args, {
    cwd: root,
    encoding: "utf8",
    maxBuffer: 2 ** 26,
  });
  if (error !== undefined) throw new GitError(`cannot run git: ${error.message}`, { cause: error });
  if (status !== 0) throw new GitError(`git ${args[0]} failed: ${stderr.trim()}`);
  return stdout;
}
