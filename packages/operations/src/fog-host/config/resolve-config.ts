import { existsSync } from "node:fs";
import { isAbsolute } from "node:path";
import type { Network } from "@mobilecoin-ts/sdk";
import { type CorsPolicy, ServiceError } from "@mobilecoin-ts/service";
import { normalizeOrigin } from "@mobilecoin-ts/service/http";
import { parseConnectionString } from "@mobilecoin-ts/service/internal";
import type { EnclaveOptions } from "../../enclaves/enclave-site.ts";
import type { FogProgram } from "../planning/map-costs.ts";
import { formatAddress, isWildcard, parsePublicUrl, readAddresses } from "./addresses.ts";
import { type Setting, SettingError, type SiteConfig } from "./fog-toml.ts";
import { resolveLocation, resolvePath } from "./setting-paths.ts";
import type { SiteFiles } from "./site-files.ts";
import { isPublicNetwork } from "./site-network.ts";
import type { SiteSettings } from "./site-settings.ts";

const MODES = ["process", "worker", "gramine-direct", "gramine"] as const;

/** Validates a configuration, and returns the settings that contain no secret. @throws SettingError */
export function resolveConfig(
  config: SiteConfig,
  network: Network,
  files: SiteFiles,
): Omit<SiteSettings, "database" | "clientSecrets"> {
  checkDatabase(config, network);
  const { listen, admin, peerAddress } = readAddresses(config);
  if (admin.port === listen.port) throw new SettingError("admin", "must have a different port than listen");
  if (config.database !== undefined && [listen.port, admin.port].includes(peerAddress.port))
    throw new SettingError("peerAddress", "must have a different port than listen and admin");
  if (isWildcard(peerAddress.host))
    throw new SettingError(
      "peerAddress",
      'must be an address that other hosts can connect to, such as "10.0.0.5:8090"',
    );

  const tls = resolveTls(config, files);
  return {
    files,
    network: config.network,
    url: config.url,
    responderId: parsePublicUrl(config.url).responderId,
    listen: { ...listen, ...(tls && { tls }) },
    admin,
    peerAddress: formatAddress(peerAddress),
    cors: resolveCors(config),
    chain: {
      id: network.chainId,
      peers: network.quorum?.nodes ?? network.consensus,
      threshold: network.quorum?.threshold,
      archives: resolveArchives(config.archives ?? network.archives ?? [], files),
    },
    enclaves: {
      ingest: resolveEnclave("ingest", config, network, files),
      view: resolveEnclave("view", config, network, files),
      ledger: resolveEnclave("ledger", config, network, files),
    },
  };
}

/** Returns the absolute path of a setting's file. @throws SettingError if it does not exist */
export function findFile(setting: Setting, path: string, { directory }: SiteFiles): string {
  const file = resolvePath(setting, path, directory);
  if (existsSync(file)) return file;
  // A secret may have been pasted in place of its file's name.
  const name = /@|-----|[\da-f]{64}/i.test(path) ? "the file" : file;
  throw new SettingError(
    setting,
    `must name an existing file, but ${name} was not found; correct the path or create the file`,
  );
}

/** Checks the syntax of a PostgreSQL connection string. @throws SettingError */
export function checkDatabaseUrl(url: string): void {
  const expected = 'must be a URL such as "postgres://fog@db.example.com/fog", or keyword=value pairs';
  // An empty string, as from an unset shell variable, would select libpq's default database.
  if (url.trim() === "") throw new SettingError("database", expected);
  try {
    parseConnectionString(url);
  } catch (error) {
    if (!(error instanceof Error)) throw error;
    throw new SettingError("database", `${expected} (${error.message})`);
  }
}

function checkDatabase({ database }: SiteConfig, network: Network): void {
  if (database !== undefined) checkDatabaseUrl(database);
  else if (isPublicNetwork(network))
    throw new SettingError(
      "network",
      "is a public network, and the embedded database is only for trials; specify a PostgreSQL URL (--database-file, or database in fog.toml)",
    );
}

function resolveTls({ url, tlsCertificate, tlsKey }: SiteConfig, files: SiteFiles) {
  if (tlsCertificate === undefined && tlsKey === undefined) return undefined;
  if (tlsKey === undefined)
    throw new SettingError("tlsCertificate", "needs its private key; add --tls-key, or tls_key in fog.toml");
  if (tlsCertificate === undefined)
    throw new SettingError(
      "tlsKey",
      "needs its certificate; add --tls-certificate, or tls_certificate in fog.toml",
    );
  if (!parsePublicUrl(url).useTls)
    throw new SettingError(
      "tlsCertificate",
      "does not apply to an insecure-fog:// URL; remove the TLS files, or use a fog:// URL",
    );
  return {
    chainFile: findFile("tlsCertificate", tlsCertificate, files),
    keyFile: findFile("tlsKey", tlsKey, files),
  };
}

function resolveCors({ corsOrigins: origins = ["*"] }: SiteConfig): CorsPolicy {
  if (origins.length === 1 && origins[0] === "*") return { origins: "*" };
  if (origins.every(isOrigin)) return { origins };
  throw new SettingError(
    "corsOrigins",
    'must list origins without a wildcard, a path or a trailing slash, such as "https://wallet.example", or only "*"',
  );
}

/** Returns whether the public port accepts an origin, and compares requests with exactly this text. */
function isOrigin(origin: string): boolean {
  try {
    return origin.includes("://") && normalizeOrigin(origin) === origin;
  } catch (error) {
    if (error instanceof ServiceError) return false;
    throw error;
  }
}

function resolveArchives(archives: readonly string[], { directory }: SiteFiles): string[] {
  if (archives.length === 0)
    throw new SettingError(
      "archives",
      "must list at least one block archive of this network, as a URL or a directory",
    );
  return archives.map((archive) => {
    const location = resolveLocation("archives", archive, directory);
    if (isAbsolute(location)) return location;
    if (/^(https?|s3):/.test(location) && URL.parse(location)?.host) return location;
    throw new SettingError("archives", "must list directories, or https, http, s3 or file URLs");
  });
}

function resolveMode({ enclaveMode }: SiteConfig, { developmentRoot }: Network): (typeof MODES)[number] {
  const needsSgx = developmentRoot === undefined;
  if (enclaveMode === undefined) return needsSgx ? "gramine" : "process";
  const mode = MODES.find((name) => name === enclaveMode);
  if (mode === undefined) throw new SettingError("enclaveMode", `must be one of ${MODES.join(", ")}`);
  if (needsSgx === (mode === "gramine")) return mode;
  throw new SettingError(
    "enclaveMode",
    needsSgx
      ? 'must be "gramine", because this network\'s wallets trust only SGX hardware'
      : 'cannot be "gramine", because this network\'s wallets trust only simulated enclaves; use "gramine-direct" or "process"',
  );
}

function resolveEnclave(
  program: FogProgram,
  config: SiteConfig,
  network: Network,
  files: SiteFiles,
): EnclaveOptions {
  const enclaveMode = resolveMode(config, network);
  const setting = `${program}Manifest` as const;
  const rejectIfSet = (...settings: Setting[]) => {
    const stray = settings.find((name) => config[name] !== undefined);
    if (stray !== undefined)
      throw new SettingError(
        stray,
        `does not apply to the enclave mode ${enclaveMode}; remove it, or change the mode`,
      );
  };
  const findManifest = (suffix: string) => {
    const name = config[setting]?.replace(/\.manifest(\.sgx)?$/, "");
    if (name !== undefined) return findFile(setting, `${name}${suffix}`, files).slice(0, -suffix.length);
    const reason = enclaveMode === "gramine" ? "because this network needs SGX" : "for gramine-direct";
    throw new SettingError(
      setting,
      `is required ${reason}; create the three manifests with mobilecoin enclave manifest (see docs/operators/sgx.md)`,
    );
  };

  if (enclaveMode === "gramine") {
    const gramineManifest = findManifest(".manifest.sgx");
    findManifest(".sig");
    return { enclaveMode, gramineManifest, ...resolvePccs(config, files) };
  }
  rejectIfSet("pccsUrl", "pccsCa");
  const simulated = { enclaveMode, developmentRoot: files.attestation, sealFolder: files.seal };
  if (enclaveMode === "gramine-direct") return { ...simulated, gramineManifest: findManifest(".manifest") };
  rejectIfSet(setting);
  return simulated;
}

function resolvePccs({ pccsUrl, pccsCa }: SiteConfig, files: SiteFiles) {
  if (pccsUrl === undefined && pccsCa === undefined) return {};
  if (pccsUrl === undefined)
    throw new SettingError("pccsCa", "needs a PCCS; add --pccs-url, or pccs_url in fog.toml");
  if (!/^https?:$/.test(URL.parse(pccsUrl)?.protocol ?? ""))
    throw new SettingError("pccsUrl", 'must be a URL such as "https://localhost:8081"');
  return pccsCa === undefined ? { pccsUrl } : { pccsUrl, pccsCa: findFile("pccsCa", pccsCa, files) };
}
