import { sep } from "node:path";
import { isDeepStrictEqual } from "node:util";
import { readTextFile } from "@mobilecoin-ts/documents/files";
import { UserError } from "../../user-error.ts";
import { parseConfig, SETTINGS, SettingError, type SiteConfig } from "../config/fog-toml.ts";
import { resolveLocation, resolvePath } from "../config/setting-paths.ts";
import { nameFile } from "../config/shared-files.ts";
import type { SiteFiles } from "../config/site-files.ts";
import type { SiteSettings } from "../config/site-settings.ts";
import type { DatabaseOptions } from "./database-file.ts";

const PATHS = [
  "tlsCertificate",
  "tlsKey",
  "clientSecretFile",
  "ingestManifest",
  "viewManifest",
  "ledgerManifest",
  "pccsCa",
] as const;

/** Returns the settings with relative paths for the files in the directory, so that it can be moved. */
export function shortenPaths<Config extends Partial<SiteConfig>>(config: Config, files: SiteFiles): Config {
  const shortened = PATHS.flatMap((setting) => {
    const path = config[setting];
    if (path === undefined) return [];
    const file = resolvePath(setting, path, files.directory);
    return [[setting, file.startsWith(`${files.directory}${sep}`) ? nameFile(files, file) : file] as const];
  });
  return { ...config, ...Object.fromEntries(shortened) };
}

/** Checks that the flags of a repeated command agree with fog.toml. @throws SettingError */
export function requireSameSettings(flags: Partial<SiteConfig>, { files, enclaves }: SiteSettings): void {
  const normalize = (settings: Partial<SiteConfig>) => ({
    ...shortenPaths(settings, files),
    archives: settings.archives?.map((archive) => resolveLocation("archives", archive, files.directory)),
  });
  const stored = normalize(parseConfig(readTextFile(files.config), files.config));
  const config = { ...stored, enclaveMode: enclaves.ingest.enclaveMode };
  const wanted = normalize(flags);
  const different = SETTINGS.find(
    (name) => wanted[name] !== undefined && !isDeepStrictEqual(wanted[name], config[name]),
  );
  if (different !== undefined) throw new SettingError(different, describeConflict(files));
}

function describeConflict({ config }: SiteFiles): string {
  return `differs from ${config}, which is never overwritten; omit the flag, edit that file, or choose another directory with --dir`;
}

/** Rethrows an error, and names the flag if a setting is invalid. */
export function rejectFlag(error: unknown, { databaseFile }: DatabaseOptions): never {
  if (!(error instanceof SettingError)) throw error;
  if (error.setting === "database" && databaseFile !== undefined)
    throw new UserError(`--database-file ${error.message.replace(/^must be/, "must contain")}`, {
      exitCode: 2,
    });
  const flag = error.setting.replace(/[A-Z]/g, (letter) => `-${letter.toLowerCase()}`);
  throw new UserError(`--${flag} ${error.message}`, { exitCode: 2 });
}
