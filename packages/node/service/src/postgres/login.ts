/** Logs in to one address, with or without TLS as `sslmode` specifies. */
import { Socket } from "node:net";
import { abortable, reasonOf } from "@mobilecoin-ts/runtime";
import type pg from "pg";
import { isDatabaseError, loadDriver } from "./driver.ts";
import { isConnectionFailure, PostgresError } from "./error.ts";
import { passwordFor } from "./password-file.ts";
import type { Host, Settings } from "./settings.ts";
import { tlsOptions } from "./tls-options.ts";

/** A host whose address is an IP address or the directory of a Unix socket. */
export interface Endpoint extends Host {
  readonly address: string;
}

export interface Connection {
  readonly client: pg.Client;
  /** Closes the socket immediately and discards unsent data, so that a statement cannot arrive late. */
  destroy(): void;
}

/** Whether each successive attempt uses TLS. */
const ATTEMPTS = {
  disable: [false],
  allow: [false, true],
  prefer: [true, false],
  require: [true],
  "verify-ca": [true],
  "verify-full": [true],
} as const;

/** The messages of the driver's errors, which have no code. */
const TLS_IS_OFF = "The server does not support SSL connections";
const HANG_UPS = ["Connection terminated unexpectedly", "There was an error establishing an SSL connection"];

/** Returns a connection that is ready for statements. @throws PostgresError `CannotConnect`; `Rejected` */
export async function logIn(
  settings: Settings,
  endpoint: Endpoint,
  signal: AbortSignal,
): Promise<Connection> {
  const failures: unknown[] = [];
  for (const usesTls of ATTEMPTS[isUnixSocket(endpoint) ? "disable" : settings.tls.mode]) {
    try {
      return await attempt(settings, endpoint, usesTls, signal);
    } catch (error) {
      failures.push(error);
      if (signal.aborted || isNetworkFailure(error)) break;
    }
  }
  const relevant = failures.filter((error) => failures.length === 1 || reasonOf(error) !== TLS_IS_OFF);
  const cause = relevant.at(-1);
  const isTemporary =
    signal.aborted ||
    isNetworkFailure(cause) ||
    (isDatabaseError(cause) && isConnectionFailure(cause.code ?? ""));
  const reasons = [...new Set(relevant.map(reasonOf))].join("; ");
  throw new PostgresError(isTemporary ? "CannotConnect" : "Rejected", reasons, { cause });
}

function isUnixSocket({ address }: Endpoint): boolean {
  return address.startsWith("/");
}

function isNetworkFailure(error: unknown): boolean {
  if (!(error instanceof Error)) return false;
  if ("syscall" in error && error.syscall === "connect") return true;
  const isReset = "code" in error && ["ECONNRESET", "EPIPE", "ETIMEDOUT"].includes(String(error.code));
  return isReset || HANG_UPS.includes(error.message);
}

async function attempt(
  settings: Settings,
  endpoint: Endpoint,
  usesTls: boolean,
  signal: AbortSignal,
): Promise<Connection> {
  const { Client } = await loadDriver();
  signal.throwIfAborted();
  const socket = new Socket();
  const destroy = (): void => {
    if (socket.readyState === "open" && !isUnixSocket(endpoint)) socket.resetAndDestroy();
    else socket.destroy();
  };
  const config = {
    stream: () => socket,
    host: endpoint.address,
    port: endpoint.port,
    user: settings.user,
    database: settings.database,
    password: () => passwordFor(settings, endpoint),
    ssl: usesTls && tlsOptions(settings.tls, endpoint.name),
    sslnegotiation: usesTls ? settings.tls.negotiation : "postgres",
    enableChannelBinding: usesTls && settings.channelBinding !== "disable",
    keepAlive: settings.keepAliveMs !== undefined,
    keepAliveInitialDelayMillis: settings.keepAliveMs,
  };
  const client = new Client(config);
  setStartupParameters(client, settings);
  // An error event without a listener would crash the process.
  client.on("error", () => {});
  const checkBinding = settings.channelBinding === "require" ? requireBinding(client, usesTls) : undefined;
  try {
    await abortable(client.connect(), signal);
    checkBinding?.();
    return { client, destroy };
  } catch (error) {
    socket.destroy();
    throw error;
  }
}

/** Sets the startup parameters directly, because the driver's constructor replaces empty ones with `PG*` variables. */
function setStartupParameters(client: pg.Client, { options, applicationName }: Settings): void {
  const parameters = "connectionParameters" in client ? client.connectionParameters : undefined;
  if (typeof parameters !== "object" || parameters === null) {
    throw new TypeError("expected the PostgreSQL driver to have connection parameters");
  }
  Object.assign(parameters, { options, application_name: applicationName, replication: undefined });
}

/**
 * Ends a login that does not use SCRAM with channel binding, before the password is sent. Returns a function to call
 * after the login, which throws if the server skipped the authentication.
 */
function requireBinding({ connection }: pg.Client, usesTls: boolean): () => void {
  const error = new Error(
    "channel_binding=require needs TLS and SCRAM authentication, which the server did not use",
  );
  const reject = () => connection.stream.destroy(error);
  let isBound = false;
  connection
    .on("authenticationCleartextPassword", reject)
    .on("authenticationMD5Password", reject)
    .on("authenticationSASL", ({ mechanisms }: { mechanisms: readonly string[] }) => {
      if (!usesTls || !mechanisms.includes("SCRAM-SHA-256-PLUS")) reject();
    })
    // The driver fails the login if the server's signature in this message is wrong.
    .on("authenticationSASLFinal", () => {
      isBound = true;
    });
  return () => {
    if (!isBound) throw error;
  };
}

/** Closes a connection gracefully, or destroys it if the server does not respond within a second. */
export async function logOut({ client, destroy }: Connection): Promise<void> {
  await abortable(client.end(), AbortSignal.timeout(1000)).catch(destroy);
}
