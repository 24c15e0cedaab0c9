/** The files that Fog itself writes in a host's directory, and that a backup stores. */
import { join } from "node:path";
import { listSharedFiles } from "../config/shared-files.ts";
import type { SiteFiles } from "../config/site-files.ts";

/** Matches the name of an ingest server's state file, and of the copies that ingest keeps when it replaces one. */
export const STATE_FILE = /^server-\d+(\.bak(\.\d+)?)?$/;

/** Returns the paths of the host's own files, which need not exist. @param keyNames The names in `keys/`. */
export function listOwnFiles(files: SiteFiles, keyNames: readonly string[]): string[] {
  const { token, unfinishedInit, firstStart, sealRoot, manifests } = files;
  const keys = keyNames.filter((name) => STATE_FILE.test(name.replace(/\.enclave$/, "")));
  return [
    ...listSharedFiles(files),
    token,
    unfinishedInit,
    firstStart,
    sealRoot,
    manifests,
    ...keys.map((name) => join(files.keys, name)),
  ];
}
