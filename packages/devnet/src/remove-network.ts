import { existsSync, lstatSync, readdirSync, rmdirSync, rmSync, statSync } from "node:fs";
import { join, relative, sep } from "node:path";
import { requireDevnetFolder, usingFolder } from "./data-directory.ts";
import { requireFree } from "./node-file.ts";

/** Patterns for all configuration and state files of a network, relative to the data directory. */
const NETWORK_FILES: readonly RegExp[] = [
  /^(?:(?:network|tokens|trusted-identities)\.json|(?:consensus|fog-(?:ingest|view|ledger))-enclave\.css)(?:\.next)?$/,
  /^governors\/token-\d+\.pem$/,
  /^nodes\/[^/]+\/(?:network\.toml|sealed-block-signing-key)(?:\.next)?$/,
  /^nodes\/[^/]+\/node\.log$/,
  /^nodes\/[^/]+\/ledger\/[^/]+\.(?:mdb|lock)$/,
  /^fog\/(?:funded|report-(?:key|chain)\.pem|ingest\/server-\d+(?:\.next|\.bak(?:\.\d+)?)?|database\/.+)$/,
  /^explorer\/(?:data|lock)\.mdb$/,
  /^wallet-service\/(?:service\.lock|wallet\/[^/]+\.(?:mdb|lock))$/,
  /^nodes\/[^/]+\/archive\/(?:merged-\d+\/)?(?:[0-9a-f]{2}\/){7}[0-9a-f]{16}\.pb(?:\.part)?$/,
];

/** The subdirectories that contain a network's configuration and state files. */
const NETWORK_DIRECTORIES = ["explorer", "fog", "governors", "nodes", "wallet-service"];

/**
 * Deletes a network's configuration and state, keeping accounts and any unrelated files. Returns the unrelated files
 * that were found in the network's subdirectories.
 *
 * @throws DevnetError `LedgerInUse`, `ForeignFolder` or `FolderUnusable`.
 */
export function removeNetwork(dataDir: string): Promise<readonly string[]> {
  return usingFolder(dataDir, async () => {
    requireDevnetFolder(dataDir);
    await requireFree(dataDir);
    if (!existsSync(dataDir)) return [];
    // Delete the network file last, so that a partially cleared directory is still recognized as a devnet directory.
    const remaining = NETWORK_DIRECTORIES.flatMap((name) => clear(dataDir, join(dataDir, name)));
    for (const name of readdirSync(dataDir)) {
      if (isNetworkPath(name)) rmSync(join(dataDir, name));
    }
    return remaining;
  });
}

/**
 * Deletes the network's files from a directory, and then deletes the directory if it is empty. Returns the remaining
 * files.
 */
function clear(dataDir: string, directory: string): string[] {
  if (!existsSync(directory)) return [];
  const remaining = readdirSync(directory).flatMap((name) => {
    const path = join(directory, name);
    if (statSync(path, { throwIfNoEntry: false })?.isDirectory() === true) return clear(dataDir, path);
    if (!isNetworkPath(relative(dataDir, path).replaceAll(sep, "/"))) return [path];
    rmSync(path);
    return [];
  });
  // Keep symbolic links, which may point to a directory on another disk.
  if (remaining.length === 0 && !lstatSync(directory).isSymbolicLink()) rmdirSync(directory);
  return remaining;
}

function isNetworkPath(path: string): boolean {
  return NETWORK_FILES.some((pattern) => pattern.test(path));
}
