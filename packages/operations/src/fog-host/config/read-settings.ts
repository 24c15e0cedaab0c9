import { existsSync } from "node:fs";
import { resolve } from "node:path";
import { readTextFile } from "@mobilecoin-ts/documents/files";
import { UserError } from "../../user-error.ts";
import { checkStartup } from "./check-startup.ts";
import { readClientSecrets } from "./client-secrets.ts";
import { parseConfig, rejectInFile, SettingError } from "./fog-toml.ts";
import { resolveConfig } from "./resolve-config.ts";
import { listSiteFiles, type SiteFiles } from "./site-files.ts";
import { checkIdentity } from "./site-identity.ts";
import { loadNetwork } from "./site-network.ts";
import type { SiteSettings } from "./site-settings.ts";

const SECRET = /^[\da-f]{64}$/i;

/** Reads a host's directory, without any connection. @throws UserError; DocumentError with the line of a mistake */
export async function readSiteSettings(directory: string): Promise<SiteSettings> {
  const files = listSiteFiles(resolve(directory));
  if (!existsSync(files.config)) {
    throw new UserError(`${files.config} not found`, {
      advice:
        "create it with mobilecoin fog init or mobilecoin fog join, or pass this host's directory with --dir",
    });
  }
  const toml = readTextFile(files.config);
  const config = parseConfig(toml, files.config);
  const { database, clientSecretFile } = config;
  try {
    const network = loadNetwork(config.network, files.directory);
    checkIdentity(files, config.url, network);
    return {
      ...resolveConfig(config, network, files),
      ...(database !== undefined && { database: { url: database, token: readToken(files.token) } }),
      ...(clientSecretFile !== undefined && { clientSecrets: readClientSecrets(clientSecretFile, files) }),
    };
  } catch (error) {
    if (error instanceof SettingError) rejectInFile(error, toml, files.config);
    throw error;
  }
}

/** Reads a host's directory, and checks that `fog run` can use it. @throws the errors of `readSiteSettings` */
export async function readStartupSettings(directory: string): Promise<SiteSettings> {
  const site = await readSiteSettings(directory);
  await checkStartup(site, site.database?.url).catch((error: unknown) => rejectInConfig(error, site.files));
  return site;
}

/** Rethrows an error, and names the line of fog.toml if a setting is invalid. */
export function rejectInConfig(error: unknown, { config }: SiteFiles): never {
  if (error instanceof SettingError) rejectInFile(error, readTextFile(config), config);
  throw error;
}

/** Reads the site's token. @throws UserError */
export function readToken(file: string): string {
  return parseToken(existsSync(file) ? readTextFile(file) : "", file);
}

/** Returns a token without surrounding whitespace. @throws UserError */
export function parseToken(text: string, source: string): string {
  if (SECRET.test(text.trim())) return text.trim().toLowerCase();
  throw new UserError(`${source} is missing or is not a token of 64 hex digits`, {
    advice: "copy the file named token from another host's directory or from a backup",
  });
}
