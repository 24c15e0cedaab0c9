/**
 * A network starts only in a directory that is empty or already belongs to it. The directory contains:
 *
 * | Path | Contents |
 * |---|---|
 * | `.mobilecoin-devnet` | The marker that identifies a local network's directory |
 * | `network.json` | The format version, topology, block version, ports and message-signing keys, readable only by the owner |
 * | `tokens.json`, `governors/` | The token configuration in the reference's format, and the key that governs and mints each token |
 * | `trusted-identities.json`, `*-enclave.css` | The consensus enclave that wallets trust, and each enclave's SIGSTRUCT |
 * | `attestation/`, `seal/` | The development root that anchors all evidence, and the simulated CPU sealing key |
 * | `fog/` | The recovery database (unless it is on a server), the ingest servers' state and the report signing key |
 * | `nodes/NAME/` | `network.toml`, `ledger/`, `archive/`, the sealed block-signing key and, with `processes`, `node.log` |
 * | `wallet-service/`, `explorer/` | The wallet service's accounts, and the explorer's index, which is built on the first request |
 * | `snapshots/`, `revert-id`, `reverting` | The snapshots, the id of the last revert, and the snapshot that a revert is restoring |
 * | `node.json` | The process id, port and token of the control server, while the network is running |
 */
import { mkdirSync, readdirSync, statSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { DEVELOPMENT_CERTIFICATE_FILE, DEVELOPMENT_KEY_FILE } from "@mobilecoin-ts/attestation/files";
import { pathExists } from "@mobilecoin-ts/runtime/files";
import { DevnetError } from "./error.ts";
import { isNetworkFile } from "./plan/network-file.ts";
import { isNodeFile } from "./state/node-file.ts";

/**
 * Returns the directory of the development root, which is the trust anchor for all of a local network's attestation
 * evidence.
 */
export function authorityFolder(dataDir: string): string {
  return join(dataDir, "attestation");
}

/** Returns the directory of the key that simulates the CPU's sealing key. */
export function sealFolder(dataDir: string): string {
  return join(dataDir, "seal");
}

/** Returns the directory that stores Fog's data. */
export function fogFolder(dataDir: string): string {
  return join(dataDir, "fog");
}

/** Returns the directory that stores the wallet service's data. */
export function walletServiceFolder(dataDir: string): string {
  return join(dataDir, "wallet-service");
}

/** Returns the directory that stores the explorer's index. */
export function explorerFolder(dataDir: string): string {
  return join(dataDir, "explorer");
}

/** The marker file that identifies a devnet directory even if its other files are damaged or missing. */
const MARKER_FILE = ".mobilecoin-devnet";

const MARKER = `This directory belongs to a local MobileCoin network, created by: mobilecoin devnet
With --fresh, that command deletes the network here, and nothing else.
`;

/**
 * The entries to ignore when checking whether a directory is empty, because operating systems and users commonly leave
 * them behind.
 */
const IGNORED_ENTRIES: ReadonlySet<string> = new Set([
  ".DS_Store",
  ".gitkeep",
  "Thumbs.db",
  "desktop.ini",
  "lost+found",
]);

/**
 * The files that a data directory may contain even if it has no network. These are previously created or removed accounts and the
 * files that `removeNetwork` keeps.
 */
const ALLOWED_WITHOUT_NETWORK: ReadonlyMap<string, RegExp> = new Map([
  ["accounts", /\.(?:json|subaddresses|lock|part)$/i],
  ["attestation", new RegExp(`^(?:${DEVELOPMENT_KEY_FILE}|${DEVELOPMENT_CERTIFICATE_FILE})`)],
  ["seal", /^seal-root/],
  ["wallets", /^removed-.*\.json$/],
]);

/** The maximum number of file names listed in an error. */
const MAX_NAMES = 3;

/**
 * Checks that a directory is empty or belongs to a local network, so that unrelated files are never overwritten or
 * deleted.
 *
 * @throws DevnetError `ForeignFolder`, or `FolderUnusable` if the directory cannot be read.
 */
export function requireDevnetFolder(dataDir: string): void {
  if (!pathExists(dataDir) || pathExists(join(dataDir, MARKER_FILE))) return;
  // Networks created by the first release have no marker file. If such a network was killed during startup, its
  // directory contains only `node.json`.
  if (isNodeFile(dataDir) || isNetworkFile(dataDir)) return;
  const unrelated = namesIn(dataDir).filter((name) => !isOurs(dataDir, name));
  if (unrelated.length === 0) return;
  const omittedCount = unrelated.length - MAX_NAMES;
  throw new DevnetError(
    "ForeignFolder",
    `${dataDir} contains files that do not belong to a local network (${unrelated.slice(0, MAX_NAMES).join(", ")}${
      omittedCount > 0 ? ` and ${omittedCount} more` : ""
    }); nothing was changed: choose another directory, or a new subdirectory, with --data-dir`,
  );
}

/** Creates the directory if necessary and marks it as belonging to a local network. */
export function claimDirectory(dataDir: string): void {
  requireDevnetFolder(dataDir);
  mkdirSync(dataDir, { recursive: true });
  const mark = join(dataDir, MARKER_FILE);
  if (!pathExists(mark)) writeFileSync(mark, MARKER);
}

function isOurs(dataDir: string, name: string): boolean {
  if (IGNORED_ENTRIES.has(name)) return true;
  const files = ALLOWED_WITHOUT_NETWORK.get(name);
  const path = join(dataDir, name);
  return (
    files !== undefined && statSync(path).isDirectory() && namesIn(path).every((file) => files.test(file))
  );
}

function namesIn(directory: string): string[] {
  return readdirSync(directory).sort();
}

/** Readable explanations of file system error codes. */
const REASONS: Readonly<Record<string, string>> = {
  EACCES: "you do not have permission to access it",
  EPERM: "you do not have permission to access it",
  EROFS: "the file system is read-only",
  ENOSPC: "the disk is full",
  EDQUOT: "your disk quota is exceeded",
  ENOTDIR: "expected a directory but found a file",
  EEXIST: "expected a directory but found a file",
};

/**
 * Runs `use`, an operation on a data directory, and returns its result.
 *
 * @throws DevnetError `FolderUnusable` with the reason if a file system operation fails. Other errors are rethrown.
 */
export async function usingFolder<T>(dataDir: string, use: () => Promise<T>): Promise<T> {
  try {
    return await use();
  } catch (cause) {
    const code = cause instanceof Error && "code" in cause ? String(cause.code) : "";
    const reason = REASONS[code];
    // Port and process errors have the same codes as file system errors, but they have no `path`.
    if (reason === undefined || !(cause instanceof Error && "path" in cause)) throw cause;
    throw new DevnetError(
      "FolderUnusable",
      `${cause.path} cannot be used: ${reason}; fix this, or use --data-dir to choose a directory other than ${dataDir}`,
      cause,
    );
  }
}
