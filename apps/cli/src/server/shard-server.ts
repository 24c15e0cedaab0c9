import {
  ALL_BLOCKS,
  type BlockRange,
  MAX_PARTITIONS,
  parseShardBlocks,
  ShardError,
  type ShardServer,
  type ShardServerOptions,
} from "@mobilecoin-ts/fog-shards";
import { type EnclaveOptions, enclaveSite } from "@mobilecoin-ts/operations/enclaves";
import { type ClientCredentials, tokenCredentials } from "@mobilecoin-ts/service";
import type { ServiceKind } from "@mobilecoin-ts/wire";
import { type Command, InvalidArgumentError, Option } from "commander";
import { required } from "../options/service-options.ts";
import { parseWholeNumber } from "../options/shared-options.ts";
import { printLine, type Terminal } from "../terminal/terminal.ts";
import { addEnclaveOptions } from "./enclave-options.ts";
import {
  type AdminRoutes,
  addServerOptions,
  addTokenOptions,
  authenticatorOf,
  runServer,
  type ServerOptions,
  type ServerRun,
  type TokenOptions,
  tokenSecretOf,
} from "./server-options.ts";

// Shared options and startup code for the routers and stores of Fog view and Fog ledger.

export interface RouterOrStoreOptions extends ServerOptions, TokenOptions, EnclaveOptions {
  readonly clientResponderId: string;
}

/** The help text that both routers share. */
export const ROUTER_HELP = `
Stores that report exactly the same block range are replicas, and each query goes to one of them. Stores whose ranges
overlap but differ each receive every query. If a URI has no sharding_strategy, the router uses the range that the store
reports. A store that reports no range is a replica only if its URI specifies one.

The router checks every store each second, and avoids a replica that lags or has been silent for about two seconds.
Queries fail if no replica of a needed range responds. See docs/operators/fog-scaling.md.`;

/**
 * Adds the options that routers and stores share.
 *
 * @param kinds The service kinds that the listener supports. They determine the accepted URI schemes, such as
 *   `insecure-fog-view://`.
 */
export function addRouterOrStoreOptions(command: Command, ...kinds: readonly ServiceKind[]): Command {
  addServerOptions(command, ...kinds).addOption(
    required(
      "--client-responder-id <host:port>",
      "address that callers use to reach this server",
      "MC_CLIENT_RESPONDER_ID",
    ),
  );
  return addEnclaveOptions(addTokenOptions(command));
}

export interface PartitionFlags {
  readonly partitions?: number;
}

/** Returns `--partitions`, for the servers that hold a map. */
export function partitionsOption(): Option {
  const meaning =
    "number of threads among which the oblivious map is divided, up to one per core (default: 1)";
  return new Option("--partitions <n>", meaning)
    .env("MC_PARTITIONS")
    .argParser(parseWholeNumber(1, MAX_PARTITIONS));
}

/** Returns `--sharding-strategy`, which selects the blocks that a store holds. */
export function shardingOption(): Option {
  const meaning =
    'block range with an exclusive end, such as 0-400000, or without an end, such as 400000-, or "default" for all blocks; the reference\'s servers need 400000-18446744073709551615 in place of 400000-';
  return new Option("--sharding-strategy <blocks>", meaning)
    .env("MC_SHARDING_STRATEGY")
    .default(ALL_BLOCKS, "default")
    .argParser((text): BlockRange => {
      try {
        return parseShardBlocks(text);
      } catch (error) {
        if (error instanceof ShardError) throw new InvalidArgumentError(error.message);
        throw error;
      }
    });
}

/**
 * Returns the credentials that a router sends to its stores. If a store's URI contains no credentials, the router
 * derives them from its own token secret.
 */
export function routerCredentials(options: TokenOptions): { readonly storeCredentials?: ClientCredentials } {
  const secret = tokenSecretOf(options);
  if (secret === undefined) return {};
  const lifetimeSeconds = options.clientAuthTokenMaxLifetime;
  return { storeCredentials: tokenCredentials({ username: "fog-router", secret, lifetimeSeconds }) };
}

export interface RouterOrStoreRun {
  /** The logger name, such as `mc_fog_view`. */
  readonly logName: string;
  /** The server name that the admin API reports, such as `Fog View Router`. */
  readonly name: string;
  readonly program: string;
  readonly options: RouterOrStoreOptions;
  readonly terminal: Terminal;
  readonly start: (
    server: ShardServerOptions,
    parts: Parameters<ServerRun["start"]>[0],
  ) => Promise<ShardServer & { readonly adminRoutes?: AdminRoutes }>;
}

/** Runs a router or a store until Ctrl-C. */
export async function runRouterOrStore(run: RouterOrStoreRun): Promise<void> {
  const { logName, name, program, options, terminal, start } = run;
  const { chainId, clientResponderId: responderId, clientListenUri: listen, corsOrigins: cors } = options;
  const authenticator = authenticatorOf(options);
  const site = await enclaveSite(options, chainId);
  await runServer({
    logName,
    name,
    program,
    id: responderId,
    options,
    config: { chain_id: chainId, client_responder_id: responderId, client_listen_uri: `${listen}` },
    async start(parts) {
      const { keep, stop: signal, logger, metrics, onFatal } = parts;
      const shared = { chainId, authenticator, site, listen, responderId, logger, metrics, signal, onFatal };
      const server = keep(await start({ ...shared, ...(cors === undefined ? {} : { cors }) }, parts));
      printLine(terminal, `${name} at ${server.uri} (Ctrl-C to stop)`);
      return server.adminRoutes;
    },
  });
}
