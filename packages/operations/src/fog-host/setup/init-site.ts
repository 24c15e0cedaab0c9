/**
 * `init` validates everything before it writes a file, and writes fog.toml after the keys and the permission for the
 * first ingress key. A directory without fog.toml cannot run, so an interrupted `init` can safely continue.
 */

import { randomBytes } from "node:crypto";
import { rmSync } from "node:fs";
import { resolve } from "node:path";
import { isDeepStrictEqual } from "node:util";
import { readTextFile } from "@mobilecoin-ts/documents/files";
import { RecoveryDatabase } from "@mobilecoin-ts/recovery";
import { pathExists, writeFileAtomicallySync } from "@mobilecoin-ts/runtime/files";
import { formatNetwork, type Network } from "@mobilecoin-ts/sdk";
import { UserError } from "../../user-error.ts";
import { checkStartup } from "../config/check-startup.ts";
import { formatClientSecrets, readClientSecrets, requireSameSecrets } from "../config/client-secrets.ts";
import { formatConfig, parseConfig, SettingError, type SiteConfig } from "../config/fog-toml.ts";
import { readSiteSettings, readToken, rejectInConfig } from "../config/read-settings.ts";
import { resolveConfig } from "../config/resolve-config.ts";
import { resolvePath } from "../config/setting-paths.ts";
import { exchangeFiles, nameFile } from "../config/shared-files.ts";
import type { DirectoryOptions } from "../config/site-files.ts";
import { listSiteFiles, type SiteFiles } from "../config/site-files.ts";
import { checkIdentity } from "../config/site-identity.ts";
import { loadNetwork, PRESETS } from "../config/site-network.ts";
import { requireTrustedEnclaves, updateWalletDescription } from "../config/wallet-description.ts";
import { HostRegistry } from "../keys/host-registry.ts";
import { type AuthorityOptions, planAuthority } from "./authority.ts";
import { chooseAddresses } from "./choose-addresses.ts";
import { rejectFlag, requireSameSettings, shortenPaths } from "./config-flags.ts";
import { type DatabaseOptions, readDatabaseOption } from "./database-file.ts";
import { createFiles, type NewFile } from "./new-files.ts";
import type { SetupResult } from "./next-steps.ts";
import { planAttestation } from "./plan-attestation.ts";

export type InitOptions = SiteConfig &
  DirectoryOptions &
  DatabaseOptions &
  AuthorityOptions & { readonly new?: boolean };

/** The caller resolves `--network`, because the name may refer to a devnet, which belongs to a later layer. */
export interface NetworkLookup {
  /** Returns the network, and the archives that replace those in its description. */
  findNetwork(): Promise<{ readonly network: Network; readonly archives?: readonly string[] }>;
  /** Returns the directory of the authority that signs a simulated network's evidence. */
  findAuthorityDirectory(): string;
}

const JOIN_ADVICE = "add this host to that Fog with mobilecoin fog join";

/** Creates a Fog's first host, and returns its settings. @throws UserError; RecoveryError */
export async function initSite(flags: InitOptions, lookup: NetworkLookup): Promise<SetupResult> {
  const options = { ...flags, database: readDatabaseOption(flags) };
  const files = listSiteFiles(options.dir);
  const outcome = await (pathExists(files.config) ? checkSite : createSite)(options, files, lookup).catch(
    (error: unknown) => rejectFlag(error, options),
  );
  rmSync(files.unfinishedInit, { force: true });
  const site = await readSiteSettings(files.directory);
  await updateWalletDescription(site);
  return { outcome, site };
}

async function checkSite(options: InitOptions, files: SiteFiles, lookup: NetworkLookup): Promise<string> {
  const site = await readSiteSettings(files.directory);
  const { network } = await lookup.findNetwork();
  checkIdentity(files, options.url, network);
  const { network: _, clientSecretFile, ...flags } = options;
  requireSameSettings(flags, site);
  if (clientSecretFile !== undefined) requireSameSecrets(clientSecretFile, files, site.clientSecrets);
  const isChanged = compareNetwork(network, site.network, files);
  const config = parseConfig(readTextFile(files.config), files.config);
  // The new description is checked instead of the stored one, so that it can replace an unusable one.
  await checkStartup(resolveConfig(config, network, files), config.database).catch((error: unknown) => {
    if (error instanceof SettingError && error.setting === "network") throw error;
    rejectInConfig(error, files);
  });
  await requireTrustedEnclaves(site);
  createFiles([
    ...planAuthority(files, options, false),
    ...planAttestation(network, lookup.findAuthorityDirectory(), files),
  ]);

  const outcome = `${files.directory} is already set up. Its keys and configuration are unchanged.`;
  if (!isChanged) return outcome;
  writeFileAtomicallySync(files.network, formatNetwork(network));
  return `${outcome}\nUpdated its network description. Repeat this command on each other host, restart one host at a time, and publish ${files.wallets}.`;
}

async function createSite(options: InitOptions, files: SiteFiles, lookup: NetworkLookup): Promise<string> {
  const { network, archives } = await lookup.findNetwork();
  checkIdentity(files, options.url, network);
  const isChanged =
    pathExists(files.network) && compareNetwork(network, nameFile(files, files.network), files);
  const isPreset = PRESETS.has(options.network);
  const config = {
    ...shortenPaths(options, files),
    ...chooseAddresses(options, options, []),
    network: isPreset ? options.network : nameFile(files, files.network),
    archives: options.archives ?? archives,
    clientSecretFile: options.clientSecretFile && nameFile(files, files.clientSecret),
  };
  await checkStartup(resolveConfig(config, network, files), config.database);

  const isNew = isNewDirectory(files);
  const planned: NewFile[] = [
    ...planAuthority(files, options, isNew),
    ...planAttestation(network, lookup.findAuthorityDirectory(), files),
    [files.token, `${randomBytes(32).toString("hex")}\n`],
  ];
  if (isNew) planned.unshift([files.unfinishedInit, ""]);
  if (!isPreset) planned.push([files.network, formatNetwork(network)]);
  if (options.clientSecretFile !== undefined)
    planned.push([
      files.clientSecret,
      formatClientSecrets(readClientSecrets(options.clientSecretFile, files)),
    ]);

  await using database =
    config.database === undefined
      ? undefined
      : RecoveryDatabase.onServer({ url: config.database, writable: true });
  await database?.migrate();
  const isFirst = isNew && (database === undefined || (await checkUnused(database, options)));
  createFiles(planned);
  if (isChanged) writeFileAtomicallySync(files.network, formatNetwork(network));
  const toml = formatConfig(config);
  if (isFirst) createFiles([[files.firstStart, ""]]);
  if (isFirst && database !== undefined) {
    const shared = { ...exchangeFiles(files, []), [nameFile(files, files.config)]: toml };
    await new HostRegistry(database, readToken(files.token)).write(
      config.peerAddress,
      { files: shared, servers: [] },
      { isOnlyHost: true },
    );
  }
  createFiles([[files.config, toml]]);
  return isFirst
    ? `Created a Fog for ${config.url} in ${files.directory}.`
    : `Set up ${files.directory} for an existing Fog. It will not create an ingress key automatically; once it runs, fog status shows what to do.\nIf this Fog has never had a user, run fog init with --new in an empty directory instead.`;
}

/** Returns whether a directory has never run, and was not restored from a backup or written by `join`. */
function isNewDirectory(files: SiteFiles): boolean {
  if ([files.ledger, files.database, files.wallets].some(pathExists)) return false;
  return pathExists(files.unfinishedInit) || ![files.token, files.keys, files.reportChain].some(pathExists);
}

/** Returns whether this is a new Fog. @throws UserError if the database has keys that this `init` cannot continue */
async function checkUnused(
  database: RecoveryDatabase,
  { rootCertificate, reportChain, new: isNew = false }: InitOptions,
): Promise<boolean> {
  const keys = await database.ingressKeyRecords({ includeLost: true, includeRetired: true });
  const hasAuthority = rootCertificate !== undefined || reportChain !== undefined;
  // An existing authority with an empty database may be a Fog that has lost everything.
  if (keys.length === 0) return isNew || !hasAuthority;
  if (isNew)
    throw new UserError("--new needs an empty database, but this one has ingress keys", {
      advice: JOIN_ADVICE,
    });
  if ((await database.hosts.read()).some(({ isRecent }) => isRecent))
    throw new UserError("another Fog host is running on this database", {
      advice: `${JOIN_ADVICE}; if that host has just stopped, repeat this command in 15 seconds`,
    });
  if (hasAuthority) return false;
  throw new UserError(
    "this database already belongs to a Fog, whose users' addresses would not work with a new authority",
    {
      advice: `${JOIN_ADVICE}, or pass its authority with --report-chain and --report-key; a new Fog needs an empty database`,
    },
  );
}

/** Returns whether network.json must be replaced. @throws SettingError for another chain, or a change to another file */
export function compareNetwork(network: Network, name: string, files: SiteFiles): boolean {
  const stored = loadNetwork(name, files.directory);
  const identify = ({ chainId, developmentRoot = new Uint8Array() }: Network) => [
    chainId,
    [...developmentRoot],
  ];
  if (!isDeepStrictEqual(identify(network), identify(stored))) {
    throw new SettingError(
      "network",
      `differs from the network of ${files.directory} (${name}); choose another directory with --dir`,
    );
  }
  if (formatNetwork({ ...network, asOf: stored.asOf }) === formatNetwork(stored)) return false;
  if (resolvePath("network", name, files.directory) === resolve(files.network)) return true;
  throw new SettingError(
    "network",
    `differs from ${name}, which init cannot replace; copy the new description to ${files.network}, and set network = "network.json" in ${files.config}`,
  );
}
