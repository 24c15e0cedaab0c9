import { lstatSync, mkdirSync } from "node:fs";
import { isAccessibleToOthers } from "@mobilecoin-ts/runtime/permissions";
import { EnclaveError } from "../error.ts";

const READ_AND_SEARCH = 0o055;

/**
 * Creates a directory if necessary, and verifies that only the current user can add or replace files in it.
 *
 * @throws EnclaveError `Bundle` if the directory is unsafe.
 */
export function ensurePrivateDirectory(directory: string): void {
  mkdirSync(directory, { recursive: true, mode: 0o700 });
  // Do not follow symbolic links, because any user could have created one in a shared system directory.
  const found = lstatSync(directory);
  const uid = process.getuid?.();
  const problem = !found.isDirectory()
    ? "it is not a directory"
    : uid !== undefined && found.uid !== uid
      ? "it belongs to another user"
      : isAccessibleToOthers(found, READ_AND_SEARCH)
        ? "other users can write to it"
        : undefined;
  if (problem !== undefined) {
    throw new EnclaveError(
      "Bundle",
      `cannot store bundles in ${directory} because ${problem}; remove it or specify another directory`,
    );
  }
}
