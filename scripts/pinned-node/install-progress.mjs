import { existsSync } from "node:fs";
import { join } from "node:path";

const MODULES = "node_modules/";
const MAX_NAMES = 3;

/**
 * Describes the progress of `npm install` in the clone at `root`. npm creates the packages' directories before it
 * downloads them, so a package counts only once it has a manifest.
 *
 * @param packages The `packages` field of the lockfile.
 */
export function describeInstall(root, packages) {
  const wanted = Object.entries(packages)
    .filter(([path, { link }]) => path.includes(MODULES) && link !== true)
    .filter(([, { os, cpu }]) => allows(os, process.platform) && allows(cpu, process.arch))
    .map(([path]) => path);
  const missing = wanted.filter((path) => !existsSync(join(root, path, "package.json")));
  const count = wanted.length - missing.length;
  if (count === 0) return "waiting for the first package from the registry";

  // npm skips some optional packages, and does not create their directories.
  const names = missing
    .filter((path) => existsSync(join(root, path)))
    .map((path) => path.slice(path.lastIndexOf(MODULES) + MODULES.length));
  if (names.length === 0) return `${count} downloaded, unpacking the remaining files`;
  const remaining = names.length > MAX_NAMES ? `${names.length} more` : names.join(", ");
  return `${count} downloaded, waiting for ${remaining}`;
}

/** Returns whether a manifest's `os` or `cpu` field, such as `["linux"]` or `["!win32"]`, allows a value. */
function allows(field, value) {
  const entries = [field ?? []].flat();
  if (entries.includes(`!${value}`)) return false;
  return entries.includes(value) || entries.every((entry) => entry.startsWith("!"));
}
