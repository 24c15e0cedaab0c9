/** Backup and restore share this list, so a restore writes an outside file only if the archive's fog.toml or manifests.json names it. */
import { basename, dirname, isAbsolute, join, resolve } from "node:path";
import { parseConnectionString } from "@mobilecoin-ts/service/internal";
import { parse, TomlError } from "smol-toml";
import { z } from "zod";
import type { SiteConfig } from "../config/fog-toml.ts";
import { locateManifest, parseManifestSets } from "../config/manifest-sets.ts";
import { resolvePath } from "../config/setting-paths.ts";
import { FOG_PROGRAMS } from "../config/site-enclaves.ts";
import { listSiteFiles } from "../config/site-files.ts";
import { PRESETS } from "../config/site-network.ts";
import { isWithin } from "./entry-paths.ts";

const FILE_SETTINGS = ["network", "tlsCertificate", "tlsKey", "clientSecretFile", "pccsCa"] as const;
const DATABASE_FILES = ["sslrootcert", "sslcert", "sslkey", "sslcrl", "passfile"];

const locations = z.array(z.union([z.string(), z.object({ uri: z.string().optional() })])).default([]);
const manifestSchema = z.object({
  fs: z.object({ mounts: locations }).optional(),
  sgx: z.object({ trusted_files: locations }).optional(),
});

/** A machine's file system, or an archive. */
export interface FileSource {
  /** Returns the names in a directory, or none if it is missing. */
  list(directory: string): string[];
  readText(file: string): string;
}

export interface NamedFiles {
  /** The absolute paths of the files and directories without which the host cannot start. */
  readonly required: string[];
  /** The required paths that a manifest lists. Only these may be directories. */
  readonly measured: string[];
  /** The existing files that are named after a manifest, such as its template. */
  readonly siblings: string[];
  /** The manifests whose measured files are unknown, because they cannot be parsed. */
  readonly invalidManifests: string[];
}

/** Returns the files that a configuration names, except for block archives. @throws SettingError; PostgresError `InvalidUrl` */
export function listNamedFiles(config: SiteConfig, directory: string, source: FileSource): NamedFiles {
  const exists = (path: string) => source.list(dirname(path)).includes(basename(path));
  const required = FILE_SETTINGS.flatMap((setting) => {
    const path = config[setting];
    if (path === undefined || (setting === "network" && PRESETS.has(path))) return [];
    return resolvePath(setting, path, directory);
  });

  const parameters = parseConnectionString(config.database ?? "");
  for (const keyword of DATABASE_FILES) {
    const path = parameters.get(keyword);
    if (!path || (keyword === "sslrootcert" && path === "system")) continue;
    // These paths are relative to the working directory, which is the host's directory with systemd.
    required.push([resolve(directory, path), resolve(path)].find(exists) ?? resolve(directory, path));
  }

  const measured: string[] = [];
  const siblings: string[] = [];
  const invalidManifests: string[] = [];
  // After an upgrade, the previous set still has to finish its ingress key.
  const { manifests } = listSiteFiles(directory);
  const recorded = exists(manifests) ? parseManifestSets(source.readText(manifests), manifests) : [];
  const stems = [config, ...recorded].flatMap((set) =>
    FOG_PROGRAMS.map((program) => ({
      stem: locateManifest(set, program, directory),
      isCurrent: set === config,
    })),
  );
  for (const { stem, isCurrent } of stems) {
    if (stem === undefined) continue;
    const parent = dirname(stem);
    const isSigned = config.enclaveMode !== "gramine-direct";
    const manifest = `${stem}.manifest${isSigned ? ".sgx" : ""}`;
    const isNeeded = (path: string) => isCurrent || exists(path);
    required.push(...[manifest, ...(isSigned ? [`${stem}.sig`] : [])].filter(isNeeded));
    const paths = source.list(parent).map((other) => join(parent, other));
    siblings.push(...paths.filter((path) => path.startsWith(`${stem}.`)));
    if (!exists(manifest)) continue;

    const listed = listMeasuredFiles(source.readText(manifest));
    if (listed === undefined) invalidManifests.push(manifest);
    // The sets that sign-enclaves.sh creates for upgrades share the `files` directory next to them.
    const stores = [parent, join(parent, "..", "files")];
    for (const path of listed ?? []) {
      const file = resolve(parent, path);
      if (file === parent || !stores.some((store) => isWithin(store, file))) continue;
      // The bundle has a relative path, and normally comes from the release.
      if (isAbsolute(path) ? isNeeded(file) : exists(file)) measured.push(file);
    }
  }
  return { required: [...new Set([...required, ...measured])], measured, siblings, invalidManifests };
}

/** Returns the host paths of a manifest's mounts and trusted files, or undefined if it is invalid. */
function listMeasuredFiles(toml: string): string[] | undefined {
  try {
    const { fs, sgx } = manifestSchema.parse(parse(toml));
    return [...(fs?.mounts ?? []), ...(sgx?.trusted_files ?? [])]
      .map((location) => (typeof location === "string" ? location : (location.uri ?? "")))
      .filter((uri) => uri.startsWith("file:"))
      .map((uri) => uri.slice("file:".length));
  } catch (error) {
    if (error instanceof TomlError || error instanceof z.ZodError) return undefined;
    throw error;
  }
}
