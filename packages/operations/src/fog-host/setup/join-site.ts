import { RecoveryDatabase } from "@mobilecoin-ts/recovery";
import { pathExists } from "@mobilecoin-ts/runtime/files";
import { parseNetwork } from "@mobilecoin-ts/sdk/internal/network";
import { UserError } from "../../user-error.ts";
import { checkStartup } from "../config/check-startup.ts";
import { formatConfig, parseConfig, SettingError, type SiteConfig } from "../config/fog-toml.ts";
import { parseToken, readSiteSettings, readStartupSettings, readToken } from "../config/read-settings.ts";
import { checkDatabaseUrl, resolveConfig } from "../config/resolve-config.ts";
import { exchangeFiles, listSharedFiles, nameFile } from "../config/shared-files.ts";
import type { DirectoryOptions } from "../config/site-files.ts";
import { listSiteFiles, type SiteFiles } from "../config/site-files.ts";
import { loadNetwork } from "../config/site-network.ts";
import { updateWalletDescription } from "../config/wallet-description.ts";
import { HostRegistry } from "../keys/host-registry.ts";
import { chooseAddresses } from "./choose-addresses.ts";
import { rejectFlag, requireSameSettings, shortenPaths } from "./config-flags.ts";
import { type DatabaseOptions, readDatabaseOption } from "./database-file.ts";
import { createFiles } from "./new-files.ts";
import type { SetupResult } from "./next-steps.ts";

export interface JoinOptions extends Omit<SiteConfig, "network" | "url">, DirectoryOptions, DatabaseOptions {
  readonly tokenFile?: string;
}

type ResolvedOptions = JoinOptions & { readonly database: string };

/** Creates another host of an existing Fog, and returns its settings. @throws UserError; RecoveryError */
export async function joinSite(flags: JoinOptions): Promise<SetupResult> {
  const options = { ...flags, database: findDatabase(flags) };
  const files = listSiteFiles(options.dir);
  const token = findToken(options);
  const isOtherFog = pathExists(files.token)
    ? readToken(files.token) !== token
    : listSharedFiles(files).some((path) => pathExists(path));
  if (isOtherFog || pathExists(files.unfinishedInit))
    throw new UserError(`${files.directory} belongs to another Fog`, {
      advice: "choose a new directory with --dir",
    });

  const outcome = await (pathExists(files.config)
    ? checkHost(options)
    : createHost(options, files, token)
  ).catch((error: unknown) => rejectFlag(error, options));
  const site = await readSiteSettings(files.directory);
  await updateWalletDescription(site);
  return { outcome, site };
}

function findDatabase(options: JoinOptions): string {
  const database = readDatabaseOption(options);
  if (database !== undefined) return database;
  throw new UserError("fog join needs the first host's database", {
    advice: "save its URL in a file and pass --database-file, or pass a URL without a password as --database",
    exitCode: 2,
  });
}

function findToken({ tokenFile }: JoinOptions): string {
  if (tokenFile !== undefined) return readToken(tokenFile);
  if (process.env.MC_FOG_TOKEN) return parseToken(process.env.MC_FOG_TOKEN, "MC_FOG_TOKEN");
  throw new UserError("fog join needs the Fog's token", {
    advice:
      "copy the file named token from the first host's directory and pass --token-file, or set MC_FOG_TOKEN to its contents",
    exitCode: 2,
  });
}

async function checkHost(options: JoinOptions): Promise<string> {
  requireSameSettings(options, await readStartupSettings(options.dir));
  return `${options.dir} is already a host of this Fog. To add another host on this machine, pass a new directory with --dir.`;
}

async function createHost(options: ResolvedOptions, files: SiteFiles, token: string): Promise<string> {
  checkDatabaseUrl(options.database);
  await using database = RecoveryDatabase.onServer({ url: options.database, writable: true });
  await database.migrate();
  const registry = new HostRegistry(database, token);
  const hosts = (await registry.read()).flatMap((host) => {
    const toml = host.files[nameFile(files, files.config)];
    if (toml === undefined) return [];
    return {
      ...host,
      config: { ...parseConfig(toml, `fog.toml on ${host.address}`), peerAddress: host.address },
    };
  });
  const model = hosts.find(({ isRunning }) => isRunning) ?? hosts[0];
  if (model === undefined) {
    throw new UserError("this database has no Fog host with this token", {
      advice:
        "use the first host's database and token; if the database was restored, start fog run on that host first",
    });
  }
  const replaced = hosts.find(({ address }) => address === options.peerAddress);
  if (replaced?.isRunning)
    throw new SettingError(
      "peerAddress",
      "belongs to a running host; choose another address, or stop that host and wait 15 seconds",
    );

  const inherited = { ...(replaced ?? model).config, ...shortenPaths(options, files) };
  const others = hosts.filter((host) => host !== replaced).map((host) => host.config);
  const config = { ...inherited, ...chooseAddresses(options, inherited, others) };
  const description = model.files[config.network];
  const network =
    description === undefined ? loadNetwork(config.network, files.directory) : parseNetwork(description);
  await checkStartup(resolveConfig(config, network, files), config.database);

  const copies = listSharedFiles(files).flatMap((path) => {
    const contents = model.files[nameFile(files, path)];
    return contents === undefined || path === files.config ? [] : [[path, contents] as const];
  });
  createFiles([[files.token, `${token}\n`], ...copies, [files.config, formatConfig(config)]]);
  const shared = exchangeFiles(
    files,
    hosts.map((host) => host.files),
  );
  // The row reserves this host's ports. A replaced host's row stays, because it records that host's keys.
  if (replaced === undefined) await registry.write(config.peerAddress, { files: shared, servers: [] });
  return `Created another host for ${config.url} in ${files.directory}.
Add its public port to your load balancer, and let the hosts reach each other's private ports.`;
}
