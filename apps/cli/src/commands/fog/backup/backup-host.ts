/** A backup replaces only an earlier backup of the same host, and only after it has been read back from the storage. */
import { X509Certificate } from "node:crypto";
import { existsSync, readFileSync, renameSync, rmSync, statSync } from "node:fs";
import { dirname, resolve } from "node:path";
import { isDeepStrictEqual } from "node:util";
import { syncDirectory, writeFileAtomicallySync } from "@mobilecoin-ts/runtime/files";
import { CliError } from "../../../core/cli-error.ts";
import { readRootCertificate } from "../../../files/fog-authority.ts";
import { SOURCE_LOCK_FILE } from "../../enclave/lock-files.ts";
import type { SiteConfig } from "../site/site-config.ts";
import { listSiteFiles, type SiteFiles } from "../site/site-files.ts";
import { type Entries, formatArchive, LOCK, looksLikeBackup, readArchive, readConfig } from "./archive.ts";
import { isWithin, locateEntry, nameEntry } from "./entry-paths.ts";
import { countPemBlocks, findOfflineKey, hasEncryptedKey } from "./offline-keys.ts";
import { type HostSnapshot, readHost, resolveLinks } from "./read-host.ts";

/** Backs up a host, and returns the text to print. @throws CliError; DocumentError; the system's error */
export async function backUpHost(path: string, directory: string): Promise<string> {
  const files = listSiteFiles(resolve(directory));
  if (!existsSync(files.config))
    throw new CliError(`${files.config} not found`, { advice: "pass a Fog host's directory with --dir" });
  if (!existsSync(dirname(path)))
    throw new CliError(`${dirname(path)} not found`, {
      advice: "mount the backup storage, or create that directory",
    });
  const file = resolveLinks(path);
  const unverified = `${file}.unverified`;

  const host = readHost(files, [file, unverified]);
  const root = readRootCertificate(files.rootCertificate);
  requireReplaceable(file, files, host.config, root);
  const notes = [...omitOfflineKeys(host, files, root), ...describeGaps(host, files)];
  const { entries } = host;
  entries.set(LOCK, { ...entries.get("fog.toml")!, bytes: readFileSync(SOURCE_LOCK_FILE) });

  try {
    writeFileAtomicallySync(unverified, formatArchive(entries), { secret: true });
    if (!isDeepStrictEqual(listContents(readArchive(unverified).entries), listContents(entries)))
      throw new CliError(`the storage did not return the data that was written to ${unverified}`);
    renameSync(unverified, file);
  } finally {
    rmSync(unverified, { force: true });
  }
  await syncDirectory(dirname(file));

  const count = [...entries.values()].filter(({ bytes }) => bytes).length;
  return [
    `Backed up ${count} files to ${path}, and verified the archive. It contains secrets.`,
    ...notes,
  ].join("\n");
}

/** Removes the files with offline keys, and returns notes about them. @throws CliError if such a file has another use */
function omitOfflineKeys(
  { entries, required }: HostSnapshot,
  files: SiteFiles,
  root: X509Certificate,
): string[] {
  const notes: string[] = [];
  for (const [name, { bytes }] of entries) {
    if (bytes === undefined) continue;
    const path = locateEntry(files.directory, name);
    const isRequired = required.some((other) => isWithin(other, path));
    const isRootKeyFile = path === files.rootKey;
    const key = isRootKeyFile ? "the root key" : findOfflineKey(bytes, root);
    if (key !== undefined && (isRequired || (!isRootKeyFile && countPemBlocks(bytes) > 1)))
      throw new CliError(`${path} contains ${key}, which a backup must never include`, {
        advice: "copy the key to two offline drives, remove it from that file, and repeat this command",
      });

    if (key !== undefined)
      notes.push(
        `Note: ${path} contains ${key}, and is not in this backup. Copy it to two offline drives, and delete it here.`,
      );
    else if (!isRequired && looksLikeBackup(bytes))
      notes.push(`Note: ${path} is another backup, and is not in this one.`);
    else if (!isRequired && hasEncryptedKey(bytes))
      notes.push(
        `Note: ${path} contains an encrypted key, which may be the root key, and is not in this backup.`,
      );
    else continue;
    entries.delete(name);
  }
  return notes;
}

function describeGaps({ config, entries, invalidManifests }: HostSnapshot, files: SiteFiles): string[] {
  const notes = invalidManifests.map(
    (manifest) =>
      `Warning: ${manifest} is not a valid manifest, so the backup lacks the files that it measures.`,
  );
  if (![...entries.keys()].some((name) => name.startsWith("keys/server-")))
    notes.push("Note: this host has no ingress key yet. Back it up again after its first start.");
  if (config.database === undefined && entries.has(nameEntry(files.directory, files.database)))
    notes.push("Note: the backup includes this trial's embedded database, which cannot be downloaded again.");
  return notes;
}

/** Checks that a file is missing, is empty, or is a backup of this host. @throws CliError */
function requireReplaceable(file: string, files: SiteFiles, config: SiteConfig, root: X509Certificate): void {
  const stats = statSync(file, { throwIfNoEntry: false });
  if (stats === undefined || (stats.isFile() && stats.size === 0)) return;
  const advice = "choose another file name, or move that file away";
  let entries: Entries;
  try {
    entries = readArchive(file).entries;
  } catch (error) {
    if (!(error instanceof CliError)) throw error;
    throw new CliError(`${error.message}, so it is not replaced`, { advice });
  }

  const earlier = readConfig(entries, file);
  const certificate = entries.get(nameEntry(files.directory, files.rootCertificate))?.bytes;
  if (earlier.url !== config.url || !hasPublicKey(certificate, root))
    throw new CliError(
      `${file} is the backup of another Fog, which has a different URL or root certificate`,
      { advice },
    );
  if (earlier.peerAddress !== config.peerAddress)
    throw new CliError(
      `${file} is the backup of another host: expected the peer_address ${config.peerAddress}, got ${earlier.peerAddress}`,
      { advice },
    );
}

function hasPublicKey(certificate: Buffer | undefined, root: X509Certificate): boolean {
  try {
    return new X509Certificate(certificate ?? "").publicKey.equals(root.publicKey);
  } catch {
    // An invalid certificate does not identify this Fog.
    return false;
  }
}

function listContents(entries: Entries): Map<string, Buffer | undefined> {
  return new Map([...entries].map(([name, { bytes }]) => [name, bytes]));
}
