/** Installs a clone's dependencies. This module runs before they exist, so it imports none. */
import { createHash } from "node:crypto";
import { existsSync, globSync, readdirSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { dirname, join } from "node:path";
import { npmCommand } from "./npm-command.ts";
import { runCommand } from "./run-command.ts";

/** Holds the hash of the manifests that the last complete install used. */
const STAMP = "node_modules/.mobilecoin-install";

/** npm's list of the installed packages, which it writes at the end of an install. */
const INSTALLED = "node_modules/.package-lock.json";

/** Matches the name under which npm keeps a package while it replaces it. */
const RETIRED = /^\..+-[A-Za-z0-9]{8}$/;

const PROGRESS_INTERVAL_MS = 10_000;

interface LockedPackage {
  readonly integrity: unknown;
  readonly isDev: boolean;
}

/**
 * Installs the dependency versions in the lockfile, unless they are installed. It does not use `npm ci`, which deletes
 * the packages that a running devnet uses, and rejects a lockfile that lacks another platform's binaries.
 *
 * @param needsDev Whether the command needs the development dependencies. Once installed, they are always updated.
 * @throws Error if npm fails or `signal` aborts.
 */
export async function install(root: string, needsDev: boolean, signal: AbortSignal): Promise<void> {
  const installed = readPackages(join(root, INSTALLED));
  const hasDev = installed.values().some(({ isDev }) => isDev);
  const stamp = join(root, STAMP);
  const wanted = hashManifests(root);
  const isCurrent = existsSync(stamp) && readFileSync(stamp, "utf8") === wanted;
  if (isCurrent && (hasDev || !needsDev)) return;

  // Adding the development dependencies changes no other package, so a failure must not stop the devnet from starting.
  if (!isCurrent) rmSync(stamp, { force: true });
  removeUnfinishedPackages(root, installed);

  process.stderr.write("Installing packages (up to a minute the first time) ...\n");
  const start = performance.now();
  // npm prints nothing without a terminal.
  using _progress = setInterval(() => {
    process.stderr.write(`  still installing after ${Math.round((performance.now() - start) / 1000)} s\n`);
  }, PROGRESS_INTERVAL_MS);
  const args = [
    "install",
    needsDev || hasDev ? "--include=dev" : "--omit=dev",
    "--no-save",
    // No dependency needs its install script.
    "--ignore-scripts",
    "--no-audit",
    "--no-fund",
    "--loglevel=error",
    // Some tools ask for a later minor version of Node.js than the project does.
    "--engine-strict=false",
  ];
  const { isOk } = await runCommand(npmCommand(root, args), signal);
  if (!isOk) {
    throw new Error(
      "failed to install packages; see npm's error above. Check that the package registry is reachable, that npm " +
        "knows your proxy (npm config set proxy), and that the disk has free space. Then run the command again.",
    );
  }
  writeFileSync(stamp, wanted);
}

/** Records that the user's own `npm install` has installed the current dependencies. */
export function recordInstall(root: string): void {
  writeFileSync(join(root, STAMP), hashManifests(root));
}

/**
 * Removes each locked package that no finished install has recorded, and npm's temporary directories. After an
 * interruption, npm would accept a partly unpacked package as installed, and fail on a temporary directory with ENOTEMPTY.
 */
function removeUnfinishedPackages(root: string, installed: ReadonlyMap<string, LockedPackage>): void {
  const remove = (path: string) => rmSync(join(root, path), { recursive: true, force: true });
  const locked = readPackages(join(root, "package-lock.json"));
  for (const [path, { integrity }] of locked) {
    if (installed.get(path)?.integrity !== integrity) remove(path);
  }

  for (const directory of new Set(locked.keys().map((path) => dirname(path)))) {
    if (!existsSync(join(root, directory))) continue;
    for (const name of readdirSync(join(root, directory))) {
      if (RETIRED.test(name)) remove(join(directory, name));
    }
  }
}

/** Returns a lockfile's downloaded packages by path. The map is empty if the file is missing or incomplete. */
function readPackages(file: string): Map<string, LockedPackage> {
  let lockfile: unknown;
  try {
    lockfile = JSON.parse(readFileSync(file, "utf8"));
  } catch {
    // npm rewrites its list of installed packages, and reports a damaged package-lock.json itself.
    return new Map();
  }

  const packages = new Map<string, LockedPackage>();
  for (const [path, entry] of Object.entries(readFields(readFields(lockfile).packages))) {
    const { integrity, dev } = readFields(entry);
    if (integrity !== undefined && path.includes("node_modules/")) {
      packages.set(path, { integrity, isDev: dev === true });
    }
  }
  return packages;
}

function readFields(value: unknown): Record<string, unknown> {
  return typeof value === "object" ? { ...value } : {};
}

/** Returns a hash of the lockfile and the manifests, so that a pull that changes the dependencies triggers an install. */
function hashManifests(root: string): string {
  const workspaces = globSync("{apps/*,packages/*,packages/*/*,scripts/*}/package.json", { cwd: root });
  const hash = createHash("sha256");
  for (const manifest of ["package.json", "package-lock.json", ...workspaces.sort()]) {
    hash.update(manifest).update(readFileSync(join(root, manifest)));
  }
  return hash.digest("hex");
}
