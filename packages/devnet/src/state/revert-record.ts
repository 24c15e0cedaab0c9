import { readFileSync } from "node:fs";
import { join } from "node:path";
import { pathExists } from "@mobilecoin-ts/runtime/files";

/** Returns the path of the file that names the snapshot being restored. It exists only during a revert. */
export function revertJournalFile(dataDir: string): string {
  return join(dataDir, "reverting");
}

/** Returns whether a revert is running or was interrupted. The ledgers must not be opened in that case. */
export function isReverting(dataDir: string): boolean {
  return pathExists(revertJournalFile(dataDir));
}

export function revertIdFile(dataDir: string): string {
  return join(dataDir, "revert-id");
}

/** Returns a random id (32 hex digits) that changes with every revert, or undefined if there has been no revert. */
export function readRevertId(dataDir: string): string | undefined {
  const file = revertIdFile(dataDir);
  return pathExists(file) ? readFileSync(file, "utf8") : undefined;
}
