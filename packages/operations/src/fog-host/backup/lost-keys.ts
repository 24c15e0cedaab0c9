/**
 * Ingest rewrites a state file at every failover, and a rotation adds one or replaces an unpublished key. Ingress keys are
 * therefore compared by their public keys, and not by their files' names or contents.
 */

import { join, posix } from "node:path";
import { DEVELOPMENT_KEY_FILE } from "@mobilecoin-ts/attestation/files";
import { bytesToHex } from "@mobilecoin-ts/crypto";
import { decodeStateFile } from "@mobilecoin-ts/fog-ingest/internal";
import { pathExists } from "@mobilecoin-ts/runtime/files";
import type { SiteFiles } from "../config/site-files.ts";
import type { Entries } from "./archive.ts";
import { nameEntry } from "./entry-paths.ts";
import { listPrivateKeys } from "./offline-keys.ts";
import { STATE_FILE } from "./own-files.ts";

const HEX_SECRET = /^[ \t\ufeff]*[\da-f]{64}[ \t]*$/im;

interface StoredKey {
  readonly name: string;
  /** The public key in hex, or the contents of a file that cannot be decoded. */
  readonly id: string;
  /** The public keys that the database had when the file was written. */
  readonly published: readonly string[];
}

/**
 * Returns the names of the files in an earlier archive whose keys the host no longer has. A key is lost if it is an ingress
 * key that is gone, or a permanent secret that has changed, such as the report key, the token or a simulated enclave's
 * sealing key. A rotation loses none, because the host keeps its retired keys.
 */
export function findLostKeys(earlier: Entries, current: Entries, files: SiteFiles): string[] {
  const toName = (path: string) => nameEntry(files.directory, path);
  const developmentKey = join(files.attestation, DEVELOPMENT_KEY_FILE);
  const permanent = [files.sealRoot, developmentKey, files.reportKey, files.token].map(toName);
  const lost = findLostIngressKeys(earlier, current, toName(files.keys));

  for (const [name, { bytes }] of earlier) {
    const present = current.get(name)?.bytes;
    if (bytes === undefined || present?.equals(bytes)) continue;
    if (permanent.includes(name)) lost.push(name);
    // A TLS key or a token secret may be renewed, so it is lost only if its file is damaged.
    else if (present !== undefined && hasSecret(bytes) && !hasSecret(present)) lost.push(name);
  }

  // An archive that was created with tar may have the last copy of the root key.
  if (earlier.has(toName(files.rootKey)) && !pathExists(files.rootKey)) lost.push(toName(files.rootKey));
  return lost;
}

/** Returns whether the entries include an ingest server's state file or a copy of one. */
export function hasIngressKey(entries: Entries, files: SiteFiles): boolean {
  return listIngressKeys(entries, nameEntry(files.directory, files.keys)).length > 0;
}

function hasSecret(bytes: Buffer): boolean {
  return HEX_SECRET.test(bytes.toString()) || listPrivateKeys(bytes).length > 0;
}

function findLostIngressKeys(earlier: Entries, current: Entries, directory: string): string[] {
  const before = listIngressKeys(earlier, directory);
  const after = listIngressKeys(current, directory);
  const published = new Set([...before, ...after].flatMap((key) => key.published));
  // Only files that list the database's keys can show that a key was never published.
  const isReplacedSpare = (key: StoredKey) =>
    key.published.length > 0 &&
    after.some((other) => other.name === key.name && other.published.length > 0) &&
    !published.has(key.id);
  return before
    .filter((key) => !after.some(({ id }) => id === key.id) && !isReplacedSpare(key))
    .map(({ name }) => name);
}

function listIngressKeys(entries: Entries, directory: string): StoredKey[] {
  return [...entries].flatMap(([name, { bytes }]) => {
    const isStateFile = posix.dirname(name) === directory && STATE_FILE.test(posix.basename(name));
    return isStateFile && bytes ? describeKey(name, bytes) : [];
  });
}

function describeKey(name: string, bytes: Buffer): StoredKey {
  try {
    const { summary, ingressKeys } = decodeStateFile(new Uint8Array(bytes), name);
    return {
      name,
      id: bytesToHex(summary?.ingressPubkey?.data ?? bytes),
      published: ingressKeys.map(({ ingressPublicKey }) => bytesToHex(ingressPublicKey)),
    };
  } catch {
    // A damaged file may still contain a key, so only an identical file replaces it.
    return { name, id: bytesToHex(bytes), published: [] };
  }
}
