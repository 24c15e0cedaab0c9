/**
 * A restore checks every path before it writes one, and writes fog.toml last. A directory without fog.toml cannot run,
 * and each file appears with its final contents, mode and owner, so an interrupted restore can safely continue.
 */
import {
  chmodSync,
  chownSync,
  existsSync,
  lstatSync,
  mkdirSync,
  readdirSync,
  readFileSync,
  renameSync,
  rmSync,
  statSync,
} from "node:fs";
import { basename, dirname, join, resolve } from "node:path";
import { pathExists, syncDirectory, writeFileAtomicallySync } from "@mobilecoin-ts/runtime/files";
import { z } from "zod";
import { UserError } from "../../user-error.ts";
import { listSiteFiles, type SiteFiles } from "../config/site-files.ts";
import { Accounts } from "./accounts.ts";
import { type Entry, LOCK, readArchive, readConfig } from "./archive.ts";
import { isExternal, isWithin, locateEntry } from "./entry-paths.ts";
import { listNamedFiles } from "./named-files.ts";
import { PARTIAL_FILE } from "./read-host.ts";

const PROGRAMS = ["fog-ingest", "fog-view", "fog-ledger"];
const lockSchema = z.object({ bundles: z.record(z.string(), z.object({ sha256: z.string() })) });

type LockedBundles = z.infer<typeof lockSchema>["bundles"];

/** Entries by the absolute paths to which they are restored. */
type Plan = ReadonlyMap<string, Entry>;

/**
 * Restores a host, and returns the text to print.
 *
 * @param installed This release's enclaves, which are compared with those in the archive.
 * @throws UserError; DocumentError; the system's error
 */
export async function restoreHost(
  file: string,
  directory: string,
  installed: LockedBundles,
): Promise<string> {
  const files = listSiteFiles(resolve(directory));
  const { entries, links } = readArchive(file);
  const locate = (name: string) => locateEntry(files.directory, name);
  const archived: Plan = new Map([...entries].map(([name, entry]) => [locate(name), entry]));
  const named = listNamedFiles(readConfig(entries, file), files.directory, {
    list: (parent) =>
      [...archived.keys()].filter((path) => dirname(path) === parent).map((path) => basename(path)),
    readText: (path) => archived.get(path)?.bytes?.toString() ?? "",
  });

  const plan = new Map<string, Entry>();
  const notes = [...links].map(
    ([name, target]) =>
      `Warning: did not restore ${locate(name)}, a link to ${JSON.stringify(target)}. Create it if the host needs it.`,
  );
  const wanted = [...named.required, ...named.siblings];
  for (const [name, entry] of entries) {
    const path = locate(name);
    const isWanted = wanted.some((other) => isWithin(other, path) || (!entry.bytes && isWithin(path, other)));
    if (!isExternal(name)) {
      if (name !== LOCK) plan.set(path, entry);
    } else if (isWanted && !isWithin(files.directory, path)) plan.set(path, entry);
    else if (entry.bytes)
      notes.push(`Warning: did not restore ${path}, because fog.toml does not name it as an outside file.`);
  }
  const isRestored = pathExists(files.config);
  checkDestination(plan, files);

  const accounts = new Accounts();
  const order = [...plan.keys()].filter((path) => path !== files.config).sort();
  for (const path of isRestored ? [] : [...order, files.config]) {
    const entry = plan.get(path)!;
    if (!pathExists(path)) await create(path, entry, accounts);
    else if (isWithin(files.directory, path)) setAttributes(path, entry, accounts);
  }

  const outside = order.filter((path) => !isWithin(files.directory, path) && plan.get(path)?.bytes);
  return [
    isRestored
      ? `${files.directory} already has the contents of ${file}.`
      : `Restored ${files.directory} from ${file}.`,
    ...(outside.length === 0 ? [] : ["The host also uses these files from the archive:"]),
    ...outside.map((path) => `  ${path}`),
    ...notes,
    ...named.required
      .filter((path) => !existsSync(path))
      .map(
        (path) => `Warning: fog.toml names ${path}, which is missing. Install it before you start the host.`,
      ),
    ...describeUnknownOwners(plan, files, accounts),
    ...compareEnclaves(entries.get(LOCK)?.bytes, installed),
    ...(plan.has(files.rootKey)
      ? [
          `Warning: the archive contains the root key. Move ${files.rootKey} offline, and replace the archive with mobilecoin fog backup-host.`,
        ]
      : []),
    `Next: check the addresses in ${files.config}, make sure that the old host is off, and start this one.`,
  ].join("\n");
}

/** Checks that a restore would replace nothing, and would not mix two hosts. @throws UserError */
function checkDestination(plan: Plan, files: SiteFiles): void {
  const isHost = pathExists(files.config);
  const conflicts = [...plan]
    .filter(([path, { bytes }]) => {
      const own = lstatSync(path, { throwIfNoEntry: false });
      if (own === undefined) return isHost;
      // A link in the host's directory could redirect a write.
      const mayBeLink = path === files.directory || !isWithin(files.directory, path);
      const stats = mayBeLink ? (statSync(path, { throwIfNoEntry: false }) ?? own) : own;
      return bytes ? !stats.isFile() || !readFileSync(path).equals(bytes) : !stats.isDirectory();
    })
    .map(([path]) => path);
  if (isHost && conflicts.length > 0)
    throw new UserError(`${files.directory} already has a host, which is never overwritten`, {
      advice: "move that directory away, or choose another one with --dir",
    });

  const present = [files.keys, dirname(files.rootCertificate), files.database]
    .filter((path) => statSync(path, { throwIfNoEntry: false })?.isDirectory())
    .flatMap((parent) => readdirSync(parent).map((name) => join(parent, name)));
  const foreign = present.filter((path) => !isHost && !plan.has(path) && !PARTIAL_FILE.test(path));
  if (conflicts.length + foreign.length > 0)
    throw new UserError(
      `nothing was restored, because these existing files differ from the archive: ${[...conflicts, ...foreign].join(", ")}`,
      {
        advice:
          "move them away, repeat this command, and put back any that are newer, such as a renewed TLS certificate",
      },
    );
}

async function create(path: string, entry: Entry, accounts: Accounts): Promise<void> {
  const temporary = `${path}.restore.part`;
  // Only the parents of the host's directory have no entries.
  for (const parent of listMissingParents(path)) {
    mkdirSync(parent);
    chmodSync(parent, 0o755);
  }
  rmSync(temporary, { force: true, recursive: true });
  if (entry.bytes) writeFileAtomicallySync(temporary, entry.bytes, { secret: true });
  else mkdirSync(temporary, { mode: 0o700 });
  setAttributes(temporary, entry, accounts);
  renameSync(temporary, path);
  await syncDirectory(dirname(path));
}

function listMissingParents(path: string): string[] {
  const parent = dirname(path);
  return pathExists(parent) ? [] : [...listMissingParents(parent), parent];
}

function setAttributes(path: string, { bytes, mode, user, group }: Entry, accounts: Accounts): void {
  if (isRoot()) chownSync(path, accounts.findId("passwd", user) ?? -1, accounts.findId("group", group) ?? -1);
  // The owner must be able to fill a directory.
  chmodSync(path, bytes ? mode : mode | 0o700);
}

function describeUnknownOwners(plan: Plan, { directory }: SiteFiles, accounts: Accounts): string[] {
  if (!isRoot()) return [];
  const unknown = [...plan].filter(([, { user }]) => accounts.findId("passwd", user) === undefined);
  return [...Map.groupBy(unknown, ([, { user }]) => user)].map(([user, owned]) => {
    const paths = owned.filter(([, { bytes }]) => bytes).map(([path]) => path);
    const parents = owned.filter(([path, { bytes }]) => !bytes && paths.some((file) => isWithin(path, file)));
    const outside = [...parents.map(([path]) => path), ...paths].filter((path) => !isWithin(directory, path));
    const owner =
      user === "" ? "an owner without a name" : `the user ${JSON.stringify(user)}, who does not exist here`;
    return `Warning: the archive has files of ${owner}, so root owns them. Create the user who runs Fog, and give them to that user with chown: ${[`${directory} (with -R)`, ...outside].join(", ")}`;
  });
}

function compareEnclaves(lock: Buffer | undefined, installed: LockedBundles): string[] {
  if (lock === undefined) return [];
  const archived = parseBundles(lock);
  const different = PROGRAMS.filter((name) => archived[name]?.sha256 !== installed[name]?.sha256);
  if (different.length === 0) return [];
  return [
    `Warning: the backup is from a release with different enclaves (${different.join(", ")}). Sealed keys and signed manifests work only with their own enclave, so install that release before you start the host.`,
  ];
}

function parseBundles(lock: Buffer): LockedBundles {
  try {
    return lockSchema.parse(JSON.parse(lock.toString())).bundles;
  } catch {
    // A lock file in another format is from another release, so all enclaves are reported.
    return {};
  }
}

function isRoot(): boolean {
  return process.getuid?.() === 0;
}
