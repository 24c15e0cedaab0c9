import { lstatSync, statSync } from "node:fs";

/**
 * Returns whether a file or directory exists. Use it to decide whether to create, replace or skip stored state.
 * `existsSync` also returns false after an I/O or permission error, so a passing fault would look like a first start.
 *
 * @throws The system's error if the path cannot be examined, or an error if it is a link whose target is missing, as on
 * a volume that is not mounted.
 */
export function pathExists(path: string): boolean {
  let isLink = false;
  try {
    isLink = lstatSync(path).isSymbolicLink();
    if (isLink) statSync(path);
    return true;
  } catch (cause) {
    if (!(cause instanceof Error && "code" in cause && cause.code === "ENOENT")) throw cause;
    if (!isLink) return false;
    throw new Error(`${path} is a link to a missing file: mount or restore its target, or delete the link`, {
      cause,
    });
  }
}
