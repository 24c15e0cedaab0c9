/**
 * A backup replaces only an earlier backup of the same host, and only after it has been read back from the storage. An
 * earlier backup with a key that the host has lost is copied first, so no interruption can lose that key.
 */
import { hash, X509Certificate } from "node:crypto";
import { existsSync, readdirSync, readFileSync, renameSync, rmSync, statSync } from "node:fs";
import { basename, dirname, join, resolve } from "node:path";
import { syncDirectory, writeFileAtomicallySync } from "@mobilecoin-ts/runtime/files";
import { readRootCertificate } from "../../trust/fog-authority.ts";
import { UserError } from "../../user-error.ts";
import type { SiteConfig } from "../config/fog-toml.ts";
import { listSiteFiles, type SiteFiles } from "../config/site-files.ts";
import { type Entries, formatArchive, LOCK, parseArchive, readArchive, readConfig } from "./archive.ts";
import { locateEntry, nameEntry } from "./entry-paths.ts";
import { findLostKeys, hasIngressKey } from "./lost-keys.ts";
import { findOfflineKey } from "./offline-keys.ts";
import { type HostSnapshot, readHost, resolveLinks } from "./read-host.ts";
import { requireSealingKey } from "./sealing-key.ts";

const KEPT = ".kept-";

/**
 * Backs up a host, and returns the text to print.
 *
 * @param lockFile This release's enclave lock file, which the archive includes.
 * @throws UserError, also after a successful backup if the host has lost a key; DocumentError; the system's error
 */
export async function backUpHost(path: string, directory: string, lockFile: string): Promise<string> {
  const files = listSiteFiles(resolve(directory));
  if (!existsSync(files.config))
    throw new UserError(`${files.config} not found`, { advice: "pass a Fog host's directory with --dir" });
  if (!existsSync(dirname(path)))
    throw new UserError(`${dirname(path)} not found`, {
      advice: "mount the backup storage, or create that directory",
    });
  const file = resolveLinks(path);

  const host = readHost(files);
  const { entries } = host;
  const root = readRootCertificate(files.rootCertificate);
  rejectOfflineKeys(entries, files, root);
  entries.set(LOCK, { ...entries.get("fog.toml")!, bytes: readFileSync(lockFile) });
  const archive = formatArchive(entries);
  // Do not store an archive that a restore would reject, such as one with an unsafe name.
  parseArchive(archive, path);

  const earlier = readEarlierBackup(file, files, host.config, root);
  const lost = earlier === undefined ? [] : findLostKeys(earlier, entries, files);
  const kept = lost.length === 0 ? undefined : await keepBackup(file);
  await writeVerified(file, archive);
  if (kept !== undefined)
    throw new UserError(
      `this host has lost keys that its earlier backup has: ${lost.join(", ")}. That backup is now ${kept}, and ${path} is a new one without them`,
      {
        advice:
          "recover the keys from the earlier backup; see Lost keys in docs/operators/fog-replace-host.md",
      },
    );
  await requireSealingKey(entries, files, path);

  const count = [...entries.values()].filter(({ bytes }) => bytes).length;
  return [
    `Backed up ${count} files to ${path}, and verified the archive. It contains secrets.`,
    ...describeOmissions(host, files),
    ...describeGaps(host, files),
    ...describeKeptBackups(file),
  ].join("\n");
}

/** Checks that no file has the root key or an enclave signing key. @throws UserError */
function rejectOfflineKeys(entries: Entries, files: SiteFiles, root: X509Certificate): void {
  for (const [name, { bytes }] of entries) {
    const key = bytes && findOfflineKey(bytes, root);
    if (key === undefined) continue;
    throw new UserError(
      `${locateEntry(files.directory, name)} contains ${key}, which a backup must never include`,
      {
        advice: "copy the key to two offline drives, remove it from that file, and repeat this command",
      },
    );
  }
}

/** Copies a backup, and returns the copy's path. The name depends on the contents, so it replaces no other backup. */
async function keepBackup(file: string): Promise<string> {
  const bytes = readFileSync(file);
  const kept = `${file}${KEPT}${hash("sha256", bytes).slice(0, 16)}`;
  await writeVerified(kept, bytes);
  return kept;
}

/** Replaces a file once the storage has returned its new contents. @throws UserError; the system's error */
async function writeVerified(file: string, bytes: Buffer): Promise<void> {
  const unverified = `${file}.unverified`;
  try {
    writeFileAtomicallySync(unverified, bytes, { secret: true });
    if (!readFileSync(unverified).equals(bytes))
      throw new UserError(`the storage did not return the data that was written to ${unverified}`);
    renameSync(unverified, file);
  } finally {
    rmSync(unverified, { force: true });
  }
  await syncDirectory(dirname(file));
}

function describeOmissions({ omitted }: HostSnapshot, files: SiteFiles): string[] {
  if (omitted.length === 0) return [];
  const remarks = new Map([
    [files.rootKey, " (the root key; copy it to two offline drives, and delete it here)"],
    [dirname(files.ledger), " (Fog downloads the blocks again)"],
  ]);
  return ["The backup does not include:", ...omitted.map((path) => `  ${path}${remarks.get(path) ?? ""}`)];
}

function describeKeptBackups(file: string): string[] {
  return readdirSync(dirname(file))
    .filter((name) => name.startsWith(`${basename(file)}${KEPT}`))
    .map(
      (name) =>
        `Warning: ${join(dirname(file), name)} was kept because this host had lost one of its keys. Delete it once that key is recovered or no longer needed.`,
    );
}

function describeGaps({ config, entries, invalidManifests }: HostSnapshot, files: SiteFiles): string[] {
  const notes = invalidManifests.map(
    (manifest) =>
      `Warning: ${manifest} is not a valid manifest, so the backup lacks the files that it measures.`,
  );
  if (!hasIngressKey(entries, files))
    notes.push("Note: this host has no ingress key. Back it up again once it has started and has one.");
  if (config.database === undefined && entries.has(nameEntry(files.directory, files.database)))
    notes.push("Note: the backup includes this trial's embedded database, which cannot be downloaded again.");
  return notes;
}

/** Returns the entries of this host's backup, or undefined if the file is missing or empty. @throws UserError for any other file */
function readEarlierBackup(
  file: string,
  files: SiteFiles,
  config: SiteConfig,
  root: X509Certificate,
): Entries | undefined {
  const stats = statSync(file, { throwIfNoEntry: false });
  if (stats === undefined || (stats.isFile() && stats.size === 0)) return undefined;
  const advice = "choose another file name, or move that file away";
  let entries: Entries;
  try {
    entries = readArchive(file).entries;
  } catch (error) {
    if (!(error instanceof UserError)) throw error;
    throw new UserError(`${error.message}, so it is not replaced`, { advice });
  }

  const earlier = readConfig(entries, file);
  const certificate = entries.get(nameEntry(files.directory, files.rootCertificate))?.bytes;
  if (earlier.url !== config.url || !hasPublicKey(certificate, root))
    throw new UserError(
      `${file} is the backup of another Fog, which has a different URL or root certificate`,
      { advice },
    );
  if (earlier.peerAddress !== config.peerAddress)
    throw new UserError(
      `${file} is the backup of another host: expected the peer_address ${config.peerAddress}, got ${earlier.peerAddress}`,
      { advice },
    );
  return entries;
}

function hasPublicKey(certificate: Buffer | undefined, root: X509Certificate): boolean {
  try {
    return new X509Certificate(certificate ?? "").publicKey.equals(root.publicKey);
  } catch {
    // An invalid certificate does not identify this Fog.
    return false;
  }
}
