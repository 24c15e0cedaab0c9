/** Reads a fixed list of a host's files while it runs. Links are followed, so that a backup has contents and no links. */

import { readdirSync, readFileSync, realpathSync, type Stats, statSync } from "node:fs";
import { dirname, join, resolve } from "node:path";
import { isDeepStrictEqual } from "node:util";
import { readTextFile } from "@mobilecoin-ts/documents/files";
import { pathExists } from "@mobilecoin-ts/runtime/files";
import { UserError } from "../../user-error.ts";
import { parseConfig, type SiteConfig } from "../config/fog-toml.ts";
import type { SiteFiles } from "../config/site-files.ts";
import { Accounts } from "./accounts.ts";
import { type Entry, EXTERNAL, LIST, LOCK, MAX_BYTES, MAX_ENTRIES } from "./archive.ts";
import { isExternal, isWithin, locateEntry, nameEntry } from "./entry-paths.ts";
import { type FileSource, listNamedFiles } from "./named-files.ts";
import { listOwnFiles } from "./own-files.ts";

const MAX_PASSES = 10;
const MAX_READS = 100;
/** The end of the name of a file that is being written atomically. */
export const PARTIAL_FILE = /\.part$/;

const MANIFEST_FILE = /\.(manifest|manifest\.sgx|sig|template)$/;

const DISK: FileSource = {
  list: (directory) => (pathExists(directory) ? readdirSync(directory) : []),
  readText: (file) => readFileSync(file, "utf8"),
};

export interface HostSnapshot {
  readonly config: SiteConfig;
  readonly entries: Map<string, Entry>;
  /** The paths in the host's directory and next to its manifests that are not on the list. */
  readonly omitted: readonly string[];
  readonly invalidManifests: readonly string[];
}

/**
 * Reads a host until two passes agree, which gives the state of one instant. Fog replaces its own files atomically, so
 * the last pass is also usable if they keep changing. That is not true of a trial's database.
 *
 * @throws UserError; DocumentError; the system's error
 */
export function readHost(files: SiteFiles): HostSnapshot {
  const accounts = new Accounts();
  const database = `${nameEntry(files.directory, files.database)}/`;
  let previous = readOnce(files, accounts);
  for (let pass = 2; ; pass++) {
    const current = readOnce(files, accounts);
    const changed = [...previous.entries.keys(), ...current.entries.keys()].filter(
      (name) => !isDeepStrictEqual(previous.entries.get(name)?.bytes, current.entries.get(name)?.bytes),
    );
    if (changed.length === 0) return current;
    if (pass === MAX_PASSES) {
      if (!changed.some((name) => name.startsWith(database))) return current;
      throw new UserError("the trial's embedded database keeps changing", {
        advice: "stop fog run, and repeat this command",
      });
    }
    previous = current;
  }
}

function readOnce(files: SiteFiles, accounts: Accounts): HostSnapshot {
  const { directory } = files;
  const config = parseConfig(readTextFile(files.config), files.config);
  const named = listNamedFiles(config, directory, DISK);
  const { token, rootCertificate, reportChain, reportKey } = files;
  const required = [files.config, token, rootCertificate, reportChain, reportKey, ...named.required];
  const trial = config.database === undefined ? [files.database] : [];
  const trees = [...named.measured, ...trial];
  const listed = [
    ...required,
    ...listOwnFiles(files, DISK.list(files.keys)),
    ...named.siblings.filter((path) => MANIFEST_FILE.test(path)),
    ...trial,
  ];

  const entries = new Map<string, Entry>();
  let total = 0;
  const describe = ({ mode, mtime, uid, gid }: Stats): Entry => ({
    mode: mode & 0o777,
    mtime,
    user: accounts.findName("passwd", uid),
    group: accounts.findName("group", gid),
  });
  const add = (path: string, ancestors: readonly string[]): void => {
    const name = nameEntry(directory, path);
    const real = resolveLinks(path);
    const stats = statSync(path, { throwIfNoEntry: false });
    if (stats === undefined || entries.has(name) || ancestors.includes(real)) return;
    total += stats.size;
    if (total > MAX_BYTES / 2 || entries.size > MAX_ENTRIES / 2)
      throw new UserError(`the host has too much data for a backup, which became too large at ${path}`, {
        advice: `check the files that ${files.config} and its manifests name; if a trial has grown this large, copy its directory while it is stopped`,
      });
    if (stats.isDirectory() && trees.some((tree) => isWithin(tree, path))) {
      entries.set(name, describe(stats));
      for (const child of DISK.list(path))
        if (!PARTIAL_FILE.test(child)) add(join(path, child), [...ancestors, real]);
    } else if (stats.isFile()) {
      const bytes = readWholeFile(path);
      if (bytes !== undefined) entries.set(name, { ...describe(stats), bytes });
    }
  };

  for (const path of listed) {
    const reserved = [EXTERNAL, LIST, LOCK].find((name) => isWithin(join(directory, name), path));
    if (reserved !== undefined)
      throw new UserError(`the host needs ${path}, but a backup reserves the name ${reserved}`, {
        advice: `move that file to another directory, and correct ${files.config}`,
      });
    add(path, []);
    if (!entries.has(nameEntry(directory, path))) {
      if (!required.includes(path)) continue;
      throw new UserError(`the host needs ${path}, which is missing or is not a regular file`, {
        advice: `restore that file, or correct ${files.config}`,
      });
    }
    // A restore creates missing directories with the same modes and owners.
    const top = isWithin(directory, path) ? directory : resolve(path, "/");
    for (let parent = path; parent !== top;) {
      parent = dirname(parent);
      const name = nameEntry(directory, parent);
      if (!entries.has(name)) entries.set(name, describe(statSync(parent)));
    }
  }

  const present = [...entries]
    .filter(([name, { bytes }]) => !bytes && !isExternal(name))
    .map(([name]) => locateEntry(directory, name))
    .flatMap((parent) => DISK.list(parent).map((child) => join(parent, child)));
  const omitted = [...new Set([...present, ...named.siblings])].filter(
    (path) => !entries.has(nameEntry(directory, path)) && !PARTIAL_FILE.test(path),
  );
  return { config, entries, omitted: omitted.sort(), invalidManifests: named.invalidManifests };
}

/** Returns a file's contents, or undefined if it has just been deleted. @throws UserError if it is being modified */
function readWholeFile(path: string): Buffer | undefined {
  for (let attempt = 0; attempt < MAX_READS; attempt++) {
    try {
      const bytes = readFileSync(path);
      // A file that only grows, such as a log, is usable too.
      if (readFileSync(path).subarray(0, bytes.length).equals(bytes)) return bytes;
    } catch (error) {
      if (error instanceof Error && "code" in error && error.code === "ENOENT") return undefined;
      throw error;
    }
  }
  throw new UserError(`${path} keeps changing`, {
    advice: "stop the process that writes it, and repeat this command",
  });
}

/** Returns a path without symbolic links, or the path itself if it does not exist. */
export function resolveLinks(path: string): string {
  try {
    return realpathSync(path);
  } catch {
    // Reading or writing the path reports any problem that matters.
    return path;
  }
}
