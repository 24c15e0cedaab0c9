import { execFileSync, spawnSync } from "node:child_process";
import { cpSync, existsSync, mkdirSync, rmSync } from "node:fs";
import { basename, join } from "node:path";
import { fileURLToPath } from "node:url";
import { FileLock } from "@mobilecoin-ts/runtime/files";
import { findRelease, RELEASES } from "../../../scripts/release/releases.ts";
import { findTestkitImports } from "./testkit-imports.ts";

const root = fileURLToPath(new URL("../../..", import.meta.url));
const CHECKOUTS = join(root, ".state/commits");
const LOCK_TIMEOUT_MS = 900_000;

/**
 * The directory in the other commit's checkout into which code from this checkout is copied. Imports in the copied code
 * then resolve to the other commit's packages.
 */
const COPIED_CODE_DIRECTORY = "compared";

/** Another commit of this repository with its dependencies installed, used as a baseline for comparisons. */
export interface OtherCommit {
  /** The release's version, or the abbreviated hash of a commit that is not a release. */
  readonly name: string;
  /** The root of the commit's checkout. */
  readonly directory: string;
  /** The path of the Node.js that the commit pins and has installed, as releases up to 0.12 do, or else of the running one. */
  readonly node: string;
  /**
   * Copies a file or directory from this checkout into the other commit's checkout, so that the copied code imports
   * that commit's packages. Also copies the test kit files that the code imports. Returns the path of the copy.
   */
  readonly lend: (path: string, into?: string) => string;
}

/**
 * Checks out a commit and installs its dependencies. This takes about a minute the first time. The result is cached in
 * .state/commits. If another thread or process is setting up the commit, the call blocks until it has finished.
 *
 * @param revision A release's version, such as `0.3`, or any git revision, such as a hash, a tag or `HEAD~3`.
 * @throws Error if the commit does not exist or its dependencies cannot be installed.
 */
export function otherCommit(revision: string): OtherCommit {
  const git = (...args: readonly string[]): string =>
    execFileSync("git", args, { cwd: root, encoding: "utf8", stdio: ["ignore", "pipe", "pipe"] }).trim();
  let hash: string;
  try {
    hash = git(
      "rev-parse",
      "--verify",
      "--end-of-options",
      `${findRelease(revision)?.commit ?? revision}^{commit}`,
    );
  } catch (cause) {
    const versions = RELEASES.map(({ version }) => version).join(", ");
    throw new Error(
      `"${revision}" not found in this clone: expected a git revision or a release (${versions}); ` +
        "in a shallow clone, run git fetch --unshallow first",
      { cause },
    );
  }

  const directory = join(CHECKOUTS, hash);
  mkdirSync(CHECKOUTS, { recursive: true });
  using resources = new DisposableStack();
  const lock = new FileLock(`${directory}.lock`, LOCK_TIMEOUT_MS);
  resources.defer(() => lock.close());
  if (!lock.take()) throw new Error(`timed out waiting for another process to set up commit ${hash}`);

  if (!existsSync(join(directory, "package.json"))) {
    rmSync(directory, { recursive: true, force: true });
    git("clone", "--quiet", "--no-checkout", "--", root, directory);
    git("-C", directory, "checkout", "--quiet", "--detach", hash);
  }
  const setup = spawnSync(process.execPath, [join(directory, "scripts/run.mjs"), "setup"], {
    cwd: directory,
    stdio: ["ignore", 2, 2],
  });
  if (setup.status !== 0) throw new Error(`failed to set up commit ${hash}; see the error above`);
  const pinned = join(directory, "node_modules/node/bin/node");
  return {
    name: findRelease(hash)?.version ?? hash.slice(0, 7),
    directory,
    node: existsSync(pinned) ? pinned : process.execPath,
    lend: (path, into = COPIED_CODE_DIRECTORY) => {
      const target = join(directory, into, basename(path));
      cpSync(join(root, path), target, { recursive: true });
      for (const file of findTestkitImports(root, path)) cpSync(join(root, file), join(directory, file));
      return target;
    },
  };
}
