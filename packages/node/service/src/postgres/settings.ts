/**
 * Applies libpq's environment variables and defaults to a connection string (PostgreSQL manual, "Parameter Key Words").
 *
 * Unlike in libpq, `keepalives_idle` and `connect_timeout` default to 5 seconds, and TLS files must be in PEM format.
 * GSSAPI, service files and abstract Unix sockets are not supported. `sslrootcert=system` trusts the CAs of the operating
 * system, Node.js and `NODE_EXTRA_CA_CERTS`.
 */
import { existsSync } from "node:fs";
import { isIP, isIPv6 } from "node:net";
import { homedir, userInfo } from "node:os";
import { join } from "node:path";
import { parseConnectionString, requireNoCredentials } from "./connection-string.ts";
import { invalidUrl } from "./error.ts";

/** The supported parameters and their environment variables. */
const VARIABLES = {
  host: "PGHOST",
  hostaddr: "PGHOSTADDR",
  port: "PGPORT",
  dbname: "PGDATABASE",
  user: "PGUSER",
  password: "PGPASSWORD",
  passfile: "PGPASSFILE",
  channel_binding: "PGCHANNELBINDING",
  connect_timeout: "PGCONNECT_TIMEOUT",
  options: "PGOPTIONS",
  application_name: "PGAPPNAME",
  fallback_application_name: undefined,
  keepalives: undefined,
  keepalives_idle: undefined,
  sslmode: "PGSSLMODE",
  sslnegotiation: "PGSSLNEGOTIATION",
  sslcert: "PGSSLCERT",
  sslkey: "PGSSLKEY",
  sslpassword: undefined,
  sslrootcert: "PGSSLROOTCERT",
  sslcrl: "PGSSLCRL",
  sslsni: "PGSSLSNI",
  ssl_min_protocol_version: "PGSSLMINPROTOCOLVERSION",
  ssl_max_protocol_version: "PGSSLMAXPROTOCOLVERSION",
  gssencmode: "PGGSSENCMODE",
  target_session_attrs: "PGTARGETSESSIONATTRS",
  load_balance_hosts: "PGLOADBALANCEHOSTS",
} as const;
type Keyword = keyof typeof VARIABLES;

/** Parameters that have no effect here, and that change neither the choice of server nor the connection's security. */
const IGNORED = new Set([
  "client_encoding",
  "keepalives_interval",
  "keepalives_count",
  "tcp_user_timeout",
  "sslcompression",
]);

/** The unsupported parameters that libpq would use to choose or authenticate a server, and their variables. */
const UNSUPPORTED = {
  service: "PGSERVICE",
  require_auth: "PGREQUIREAUTH",
  requirepeer: "PGREQUIREPEER",
  requiressl: "PGREQUIRESSL",
  sslcertmode: "PGSSLCERTMODE",
  sslcrldir: "PGSSLCRLDIR",
} as const;

const SSL_MODES = ["disable", "allow", "prefer", "require", "verify-ca", "verify-full"] as const;
const TLS_VERSIONS = ["TLSv1", "TLSv1.1", "TLSv1.2", "TLSv1.3"] as const;
const SESSION_KINDS = ["any", "read-write", "read-only", "primary", "standby", "prefer-standby"] as const;

export type Environment = Readonly<Record<string, string | undefined>>;

export interface Host {
  /** A host name, an IP address or the directory of a Unix socket. */
  readonly name: string;
  /** The IP address to use instead of resolving the name. */
  readonly address: string | undefined;
  readonly port: number;
}

export interface TlsSettings {
  readonly mode: (typeof SSL_MODES)[number];
  readonly negotiation: "postgres" | "direct";
  /** A path, or `system`. */
  readonly rootCertificate: string;
  readonly revocationList: string;
  readonly certificate: string;
  readonly key: string;
  readonly keyPassword: string | undefined;
  readonly sendsServerName: boolean;
  readonly minVersion: (typeof TLS_VERSIONS)[number];
  readonly maxVersion: (typeof TLS_VERSIONS)[number];
}

export interface Settings {
  readonly hosts: readonly Host[];
  readonly shufflesHosts: boolean;
  readonly sessionKind: (typeof SESSION_KINDS)[number];
  readonly user: string;
  readonly database: string;
  readonly password: string | undefined;
  readonly passwordFile: string;
  readonly channelBinding: "disable" | "prefer" | "require";
  readonly options: string | undefined;
  readonly applicationName: string | undefined;
  /** Zero means no limit. */
  readonly connectTimeoutMs: number | undefined;
  /** The idle time before the first TCP keep-alive probe, or `undefined` to send none. */
  readonly keepAliveMs: number | undefined;
  readonly tls: TlsSettings;
}

/** Reads parameters from a connection string, or else from the environment. */
class Parameters {
  readonly #values: ReadonlyMap<string, string>;
  readonly #env: Environment;

  constructor(url: string, env: Environment) {
    this.#values = parseConnectionString(url);
    this.#env = env;
    const unknown = [...this.#values.keys()].find(
      (keyword) => !Object.hasOwn(VARIABLES, keyword) && !IGNORED.has(keyword),
    );
    const unsupported = unknown ?? Object.values(UNSUPPORTED).find((variable) => env[variable]);
    if (unsupported !== undefined) {
      // A name that libpq does not define may be part of a password that was not quoted or percent-encoded.
      const isSafe = unknown === undefined || Object.hasOwn(UNSUPPORTED, unknown);
      const name = isSafe ? `"${unsupported}"` : "one of the parameters";
      throw invalidUrl(
        `${name} is not supported; the supported parameters are ${Object.keys(VARIABLES).join(", ")}`,
      );
    }
  }

  /** Returns a parameter. An empty value overrides the environment and selects the default. */
  text(keyword: Keyword): string | undefined {
    return this.#raw(keyword) || undefined;
  }

  list(keyword: Keyword): string[] {
    return this.text(keyword)?.split(",") ?? [];
  }

  integer(keyword: Keyword): number | undefined {
    const text = this.text(keyword);
    if (text === undefined) return undefined;
    if (!/^\s*[-+]?\d{1,6}\s*$/.test(text))
      throw invalidUrl(`${keyword} must be an integer below one million`);
    return Number(text);
  }

  choice<const Choice extends string>(
    keyword: Keyword,
    choices: readonly Choice[],
    fallback: Choice,
  ): Choice {
    const text = this.#raw(keyword) ?? fallback;
    const choice = choices.find((candidate) => candidate === text);
    if (choice === undefined) throw invalidUrl(`${keyword} must be one of ${choices.join(", ")}`);
    return choice;
  }

  /** Returns a TLS version. Unlike other choices, it is case-insensitive and may be empty. */
  tlsVersion(keyword: Keyword, fallback: TlsSettings["minVersion"]): TlsSettings["minVersion"] {
    const text = (this.text(keyword) ?? fallback).toLowerCase();
    const version = TLS_VERSIONS.find((candidate) => candidate.toLowerCase() === text);
    return version ?? this.choice(keyword, TLS_VERSIONS, fallback);
  }

  #raw(keyword: Keyword): string | undefined {
    const variable = VARIABLES[keyword];
    const value = this.#values.get(keyword) ?? (variable === undefined ? undefined : this.#env[variable]);
    if (value !== undefined) requireNoCredentials(keyword, value);
    return value;
  }
}

/** Returns the settings for a connection string. @throws PostgresError `InvalidUrl` */
export function settingsOf(url: string, env: Environment): Settings {
  const parameters = new Parameters(url, env);
  // GSSAPI is not implemented, so it must not be required.
  parameters.choice("gssencmode", ["disable", "prefer"], "prefer");
  const defaults = defaultPaths(env);
  const user = parameters.text("user") ?? systemUser();
  const timeout = parameters.integer("connect_timeout");
  return {
    hosts: hostsOf(parameters),
    shufflesHosts: parameters.choice("load_balance_hosts", ["disable", "random"], "disable") === "random",
    sessionKind: parameters.choice("target_session_attrs", SESSION_KINDS, "any"),
    user,
    database: parameters.text("dbname") ?? user,
    password: parameters.text("password"),
    passwordFile: parameters.text("passfile") ?? defaults.passwordFile,
    channelBinding: parameters.choice("channel_binding", ["disable", "prefer", "require"], "prefer"),
    options: parameters.text("options"),
    applicationName: parameters.text("application_name") ?? parameters.text("fallback_application_name"),
    connectTimeoutMs: timeout === undefined ? undefined : Math.max(timeout, 0) * 1000,
    keepAliveMs:
      parameters.integer("keepalives") === 0
        ? undefined
        : Math.max(parameters.integer("keepalives_idle") ?? 5, 0) * 1000,
    tls: tlsSettingsOf(parameters, defaults.tlsDirectory),
  };
}

function hostsOf(parameters: Parameters): Host[] {
  const names = parameters.list("host");
  const addresses = parameters.list("hostaddr");
  const ports = parameters.list("port");
  const count = addresses.length || names.length || 1;
  if (names.length > 0 && names.length !== count) {
    throw invalidUrl(`expected one hostaddr for each of the ${names.length} hosts, got ${count}`);
  }
  if (ports.length > 1 && ports.length !== count) {
    throw invalidUrl(`expected one port, or one for each of the ${count} hosts, got ${ports.length}`);
  }
  return Array.from({ length: count }, (_, index) => {
    const address = addresses[index] || undefined;
    if (address !== undefined && isIP(address) === 0) throw invalidUrl("hostaddr must be an IP address");
    const portText = ports[ports.length === 1 ? 0 : index] || "5432";
    const port = /^\s*\d+\s*$/.test(portText) ? Number(portText) : 0;
    if (port < 1 || port > 65535) throw invalidUrl("port must be a number from 1 to 65535");
    return { name: names[index] || address || defaultSocketDirectory(), address, port };
  });
}

function tlsSettingsOf(parameters: Parameters, directory: string): TlsSettings {
  const rootCertificate = parameters.text("sslrootcert") ?? join(directory, "root.crt");
  const mode = parameters.choice(
    "sslmode",
    SSL_MODES,
    rootCertificate === "system" ? "verify-full" : "prefer",
  );
  if (rootCertificate === "system" && mode !== "verify-full") {
    throw invalidUrl("sslrootcert=system requires sslmode=verify-full");
  }
  const negotiation = parameters.choice("sslnegotiation", ["postgres", "direct"], "postgres");
  if (negotiation === "direct" && SSL_MODES.indexOf(mode) < SSL_MODES.indexOf("require")) {
    throw invalidUrl("sslnegotiation=direct requires sslmode=require, verify-ca or verify-full");
  }
  const minVersion = parameters.tlsVersion("ssl_min_protocol_version", "TLSv1.2");
  const maxVersion = parameters.tlsVersion("ssl_max_protocol_version", "TLSv1.3");
  if (minVersion > maxVersion) {
    throw invalidUrl("ssl_min_protocol_version must not be greater than ssl_max_protocol_version");
  }
  return {
    mode,
    negotiation,
    rootCertificate,
    revocationList: parameters.text("sslcrl") ?? join(directory, "root.crl"),
    certificate: parameters.text("sslcert") ?? join(directory, "postgresql.crt"),
    key: parameters.text("sslkey") ?? join(directory, "postgresql.key"),
    keyPassword: parameters.text("sslpassword"),
    sendsServerName: parameters.integer("sslsni") !== 0,
    minVersion,
    maxVersion,
  };
}

/** Returns the socket directory of the Linux distributions' packages if it exists, or else PostgreSQL's own default. */
export function defaultSocketDirectory(): string {
  return existsSync("/var/run/postgresql") ? "/var/run/postgresql" : "/tmp";
}

/** Returns libpq's default locations of the password file and the TLS files. */
function defaultPaths(env: Environment): { passwordFile: string; tlsDirectory: string } {
  const home = env.HOME || homeDirectory();
  const paths = { passwordFile: join(home, ".pgpass"), tlsDirectory: join(home, ".postgresql") };
  if (process.platform !== "win32" || !env.APPDATA) return paths;
  const directory = join(env.APPDATA, "postgresql");
  return {
    passwordFile: join(directory, "pgpass.conf"),
    // Release 0.3 read ~/.postgresql on Windows too. Ignoring a root certificate there would turn off verification.
    tlsDirectory: existsSync(paths.tlsDirectory) ? paths.tlsDirectory : directory,
  };
}

/** Returns the home directory. A container's user may not have one, and then has no default files. */
function homeDirectory(): string {
  try {
    return homedir() || "/nonexistent";
  } catch {
    return "/nonexistent";
  }
}

function systemUser(): string {
  try {
    return userInfo().username;
  } catch {
    throw invalidUrl("a user is required, because this process has no user name");
  }
}

/** Returns the user, hosts and database for logs. */
export function describe({ user, database }: Settings, hosts: readonly Host[]): string {
  return `${user}@${hosts.map(describeHost).join(",")}/${database}`;
}

export function describeHost({ name, port }: Host): string {
  return `${isIPv6(name) ? `[${name}]` : name}:${port}`;
}
