import { hexToBytes } from "@mobilecoin-ts/crypto";
import { UserError } from "@mobilecoin-ts/operations";
import {
  type Authenticator,
  anonymousAuthenticator,
  type Closeable,
  type CorsPolicy,
  createLogger,
  gracefulRun,
  type HealthOptions,
  type Logger,
  MetricsRegistry,
  startAdminServer,
  tokenAuthenticator,
} from "@mobilecoin-ts/service";
import type { ServiceKind, ServiceUri } from "@mobilecoin-ts/wire";
import { type Command, InvalidArgumentError, Option } from "commander";
import { logOption } from "../options/environment.ts";
import { required, uriOf } from "../options/service-options.ts";
import { parseWholeNumber } from "../options/shared-options.ts";
import { watchServerResources } from "./server-resources.ts";

// Shared options and startup code for server commands. Option and environment variable names match the reference, so
// its scripts and Helm charts keep working.

/** The upper bound for counts and durations that have no meaningful limit. */
export const MAX_INTEGER_OPTION = 999_999_999;

/**
 * Returns a factory for integer options. Each option has a minimum of `min`, an environment variable and a default
 * value.
 */
export function numberOptions(min: number) {
  return (flags: string, description: string, variable: string, defaultValue: number): Option =>
    new Option(flags, description)
      .env(variable)
      .default(defaultValue)
      .argParser(parseWholeNumber(min, MAX_INTEGER_OPTION));
}

export interface ServerOptions {
  readonly chainId: string;
  readonly clientListenUri: ServiceUri;
  readonly adminListenUri?: ServiceUri;
  readonly corsOrigins?: CorsPolicy;
  readonly log: string;
}

/** Returns `--cors-origins`, which lists the web origins that may call the server. */
export function corsOption(): Option {
  return new Option(
    "--cors-origins <list>",
    "comma-separated web origins that may call the server, such as https://wallet.example, or * for all (default: none)",
  )
    .env("MC_CORS_ORIGINS")
    .argParser((text): CorsPolicy => {
      const origins = text.split(",").map((origin) => origin.trim());
      if (text.trim() === "*") return { origins: "*" };
      const wrong = origins.find((origin) => !URL.canParse(origin) || new URL(origin).origin !== origin);
      if (wrong === undefined) return { origins };
      throw new InvalidArgumentError(
        `${JSON.stringify(wrong)} is not a valid origin; use the format https://wallet.example`,
      );
    });
}

/**
 * Adds the options that all servers share.
 *
 * @param kinds The service kinds that the client listener supports. They determine the accepted URI schemes, such as
 *   `insecure-fog://`.
 */
export function addServerOptions(command: Command, ...kinds: readonly ServiceKind[]): Command {
  return command
    .addOption(
      required(
        "--chain-id <id>",
        "chain id of the network; requests for another chain are rejected",
        "MC_CHAIN_ID",
      ),
    )
    .addOption(
      required("--client-listen-uri <uri>", "URI to listen on for clients", "MC_CLIENT_LISTEN_URI").argParser(
        uriOf(...kinds),
      ),
    )
    .addOption(adminOption())
    .addOption(corsOption())
    .addOption(logOption());
}

/** The part of an operator port's help that describes its authentication. */
export const ADMIN_TOKEN_HELP = "off loopback, calls that change state need the token in $MC_ADMIN_TOKEN";

/**
 * Returns the `--admin-listen-uri` option that all servers share.
 *
 * @param variable The option's environment variable. A server that shares its environment with a consensus node must
 * use a different variable from the node, or both would listen on the same port.
 */
export function adminOption(variable = "MC_ADMIN_LISTEN_URI"): Option {
  return new Option(
    "--admin-listen-uri <uri>",
    `URI to listen on for admin tools; ${ADMIN_TOKEN_HELP} (default: disabled)`,
  )
    .env(variable)
    .argParser(uriOf("admin"));
}

export interface TokenOptions {
  /**
   * The client token secret. It is validated after argument parsing, because the parser's errors would echo the secret.
   */
  readonly clientAuthTokenSecret?: string;
  readonly clientAuthTokenMaxLifetime: number;
}

export function addTokenOptions(command: Command): Command {
  return command
    .addOption(
      new Option(
        "--client-auth-token-secret <hex>",
        "32-byte secret; if set, clients must authenticate with tokens from: mobilecoin network client-token",
      ).env("MC_CLIENT_AUTH_TOKEN_SECRET"),
    )
    .addOption(
      new Option(
        "--client-auth-token-max-lifetime <seconds>",
        "how long a client token stays valid, in seconds",
      )
        .env("MC_CLIENT_AUTH_TOKEN_MAX_LIFETIME")
        .default(86_400)
        .argParser(parseWholeNumber(1, MAX_INTEGER_OPTION)),
    );
}

/** Returns the client token secret, or undefined if tokens are not required. @throws UserError if it is invalid */
export function tokenSecretOf({ clientAuthTokenSecret: text }: TokenOptions): Uint8Array | undefined {
  if (text === undefined) return undefined;
  if (/^[0-9a-fA-F]{64}$/.test(text.trim())) return hexToBytes(text.trim());
  throw new UserError("the client token secret must be 64 hex digits", {
    advice: "generate one with: openssl rand -hex 32",
  });
}

/** Returns the client authenticator that the token options select. @throws UserError if the secret is invalid */
export function authenticatorOf(options: TokenOptions): Authenticator {
  const secret = tokenSecretOf(options);
  if (secret === undefined) return anonymousAuthenticator;
  return tokenAuthenticator({ secret, maxLifetimeSeconds: options.clientAuthTokenMaxLifetime });
}

export interface ServerRun extends HealthOptions {
  /** The logger name, such as `mc_fog_report`. */
  readonly logName: string;
  /** The server name that the admin API reports, such as `Fog Report Service`. */
  readonly name: string;
  /** The id of this server instance. */
  readonly id: string;
  /** The name of the equivalent reference program, as used in metrics, such as `report_server`. */
  readonly program?: string;
  readonly options: Pick<ServerOptions, "adminListenUri" | "log">;
  /** The configuration that the admin API reports, or a function that returns it. It must not contain secrets. */
  readonly config: object | (() => object);
  /** A signal that stops the server when its work is finished. By default, the server runs until Ctrl-C. */
  readonly ended?: AbortSignal;
  /** Starts the server's components, and resolves with any extra admin routes. */
  readonly start: (parts: {
    readonly keep: <T extends Closeable>(part: T) => T;
    readonly stop: AbortSignal;
    readonly logger: Logger;
    readonly metrics: MetricsRegistry;
    /** Stops the server after an unrecoverable error. */
    readonly onFatal: (error: unknown) => void;
  }) => Promise<AdminRoutes | undefined>;
}

/** Admin-only routes that a server adds to the standard admin API. */
export type AdminRoutes = NonNullable<Parameters<typeof startAdminServer>[1]["routes"]>;

/** Runs a server, and its admin listener if one is configured, until Ctrl-C. */
export async function runServer(run: ServerRun): Promise<void> {
  const { logName, name, id, program, options, config, ended, start } = run;
  const logger = createLogger({ name: logName, level: options.log });
  const metrics = new MetricsRegistry({
    processMetrics: true,
    ...(program === undefined ? {} : { program }),
  });
  using _resources = watchServerResources(options, logger, metrics);
  const failed = new AbortController();
  const onFatal = (error: unknown): void => {
    logger.fatal({ err: error }, "fatal error, stopping the server");
    process.exitCode = 1;
    failed.abort();
  };
  await gracefulRun(
    async (keep, stop) => {
      const routes = await start({ keep, stop, logger, metrics, onFatal }).catch((error: unknown) => {
        // Ignore startup errors if the operator has already asked the server to stop.
        if (!stop.aborted) throw error;
      });
      if (options.adminListenUri === undefined || stop.aborted) return;
      const admin = {
        name,
        id,
        config: () => (typeof config === "function" ? config() : config),
        metrics,
        logger,
        ...(run.status && { status: run.status }),
      };
      keep(
        await startAdminServer(options.adminListenUri, routes === undefined ? admin : { ...admin, routes }),
      );
    },
    { logger, stop: ended === undefined ? failed.signal : AbortSignal.any([failed.signal, ended]) },
  );
}
