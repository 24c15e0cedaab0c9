import { hexToBytes } from "@mobilecoin-ts/crypto";
import {
  type Authenticator,
  anonymousAuthenticator,
  type Closeable,
  type CorsPolicy,
  createLogger,
  gracefulRun,
  type Logger,
  MetricsRegistry,
  startAdminServer,
  tokenAuthenticator,
} from "@mobilecoin-ts/service";
import type { ServiceKind, ServiceUri } from "@mobilecoin-ts/wire";
import { type Command, InvalidArgumentError, Option } from "commander";
import { CliError } from "../cli-error.ts";
import { logOption } from "../environment.ts";
import { required, uriOf } from "./service-options.ts";
import { parseWholeNumber } from "./shared-options.ts";

// What the commands that run a server have in common. Names of options and of their environment variables are the
// reference's, so that its scripts and charts go on working.

/** For counts and seconds whose bound is nobody's business. */
export const MOST = 999_999_999;

/** Makes options that take a whole number from `least` on, each with its variable and default. */
export function numberOptions(least: number) {
  return (flags: string, description: string, variable: string, byDefault: number): Option =>
    new Option(flags, description).env(variable).default(byDefault).argParser(parseWholeNumber(least, MOST));
}

export interface ServerOptions {
  readonly chainId: string;
  readonly clientListenUri: ServiceUri;
  readonly adminListenUri?: ServiceUri;
  readonly corsOrigins?: CorsPolicy;
  readonly log: string;
}

/** `--cors-origins`: which web pages may call. */
export function corsOption(): Option {
  return new Option(
    "--cors-origins <list>",
    "web pages that may call, such as https://wallet.example with commas between, or * for all; none unless given",
  )
    .env("MC_CORS_ORIGINS")
    .argParser((text): CorsPolicy => {
      const origins = text.split(",").map((origin) => origin.trim());
      if (text.trim() === "*") return { origins: "*" };
      const wrong = origins.find((origin) => !URL.canParse(origin) || new URL(origin).origin !== origin);
      if (wrong === undefined) return { origins };
      throw new InvalidArgumentError(
        `${JSON.stringify(wrong)} is no origin; write it as https://wallet.example`,
      );
    });
}

/** @param kinds what clients call it by, such as `insecure-fog://` */
export function addServerOptions(command: Command, ...kinds: readonly ServiceKind[]): Command {
  return command
    .addOption(
      required("--chain-id <id>", "name of the network; who names another is refused", "MC_CHAIN_ID"),
    )
    .addOption(
      required("--client-listen-uri <uri>", "where to listen for clients", "MC_CLIENT_LISTEN_URI").argParser(
        uriOf(...kinds),
      ),
    )
    .addOption(adminOption())
    .addOption(corsOption())
    .addOption(logOption());
}

/**
 * `--admin-listen-uri`, as all servers have it.
 *
 * @param variable another one for servers that run in the environment of a consensus node, whose port it would else be too
 */
export function adminOption(variable = "MC_ADMIN_LISTEN_URI"): Option {
  return new Option("--admin-listen-uri <uri>", "where to listen for operators; nowhere unless given")
    .env(variable)
    .argParser(uriOf("admin"));
}

export interface TokenOptions {
  /** Not parsed by the command line, whose errors quote what was given. */
  readonly clientAuthTokenSecret?: string;
  readonly clientAuthTokenMaxLifetime: number;
}

export function addTokenOptions(command: Command): Command {
  return command
    .addOption(
      new Option("--client-auth-token-secret <hex>", "32 bytes; clients then need tokens made with it").env(
        "MC_CLIENT_AUTH_TOKEN_SECRET",
      ),
    )
    .addOption(
      new Option("--client-auth-token-max-lifetime <seconds>", "how long a client's token is good")
        .env("MC_CLIENT_AUTH_TOKEN_MAX_LIFETIME")
        .default(86_400)
        .argParser(parseWholeNumber(1, MOST)),
    );
}

/** The secret that tokens are made with, where they are asked for. @throws CliError where it is none */
export function tokenSecretOf({ clientAuthTokenSecret: text }: TokenOptions): Uint8Array | undefined {
  if (text === undefined) return undefined;
  if (/^[0-9a-fA-F]{64}$/.test(text.trim())) return hexToBytes(text.trim());
  throw new CliError("the secret for client tokens is not 64 hex digits", {
    advice: "make one with: openssl rand -hex 32",
  });
}

/** Who may call, by the options for tokens. @throws CliError where the secret is none */
export function authenticatorOf(options: TokenOptions): Authenticator {
  const secret = tokenSecretOf(options);
  if (secret === undefined) return anonymousAuthenticator;
  return tokenAuthenticator({ secret, maxLifetimeSeconds: options.clientAuthTokenMaxLifetime });
}

export interface ServerRun {
  /** Of the log, such as `mc_fog_report`. */
  readonly logName: string;
  /** As the admin API names the server: `Fog Report Service`. */
  readonly name: string;
  /** Which one it is. */
  readonly id: string;
  /** The reference's program that does the same, as metrics name it: `report_server`. */
  readonly program?: string;
  readonly options: Pick<ServerOptions, "adminListenUri" | "log">;
  /** What the admin API tells of the configuration; nothing secret. */
  readonly config: object;
  /** Ends it, for one that has an end; Ctrl-C alone does unless given. */
  readonly ended?: AbortSignal;
  /** Starts what has to run; resolves with what the admin port answers besides, where there is any. */
  readonly start: (parts: {
    readonly keep: <T extends Closeable>(part: T) => T;
    readonly stop: AbortSignal;
    readonly logger: Logger;
    readonly metrics: MetricsRegistry;
    /** Ends the server, which cannot go on. */
    readonly onFatal: (error: unknown) => void;
  }) => Promise<AdminRoutes | undefined>;
}

/** What operators alone may ask, besides what they ask of every server. */
export type AdminRoutes = NonNullable<Parameters<typeof startAdminServer>[1]["routes"]>;

/** Runs a server, with its admin port where one is asked for, until Ctrl-C. */
export async function runServer(run: ServerRun): Promise<void> {
  const { logName, name, id, program, options, config, ended, start } = run;
  const logger = createLogger({ name: logName, level: options.log });
  const metrics = new MetricsRegistry({
    processMetrics: true,
    ...(program === undefined ? {} : { program }),
  });
  const failed = new AbortController();
  const onFatal = (error: unknown): void => {
    logger.fatal({ err: error }, "the server cannot go on");
    process.exitCode = 1;
    failed.abort();
  };
  await gracefulRun(
    async (keep, stop) => {
      const routes = await start({ keep, stop, logger, metrics, onFatal }).catch((error: unknown) => {
        // Whoever ends a server that is still starting has what they want.
        if (!stop.aborted) throw error;
      });
      if (options.adminListenUri === undefined || stop.aborted) return;
      const admin = { name, id, config: () => config, metrics, logger };
      keep(
        await startAdminServer(options.adminListenUri, routes === undefined ? admin : { ...admin, routes }),
      );
    },
    { logger, stop: ended === undefined ? failed.signal : AbortSignal.any([failed.signal, ended]) },
  );
}
