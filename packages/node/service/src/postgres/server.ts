import { randomInt } from "node:crypto";
import { lookup } from "node:dns/promises";
import { abortable, reasonOf, systemClock, withTimeLimit } from "@mobilecoin-ts/runtime";
import { requireNoProxyBypass } from "../client/active-proxy.ts";
import { PostgresError } from "./error.ts";
import { type Connection, type Endpoint, logIn, logOut } from "./login.ts";
import { Session } from "./session.ts";
import type { PostgresRow, PostgresSession } from "./session-types.ts";
import { describe, describeHost, type Host, type Settings, settingsOf } from "./settings.ts";

export interface PostgresServerOptions {
  /** Whether to skip read-only hosts, in addition to the hosts that `target_session_attrs` excludes. */
  readonly writable?: boolean;
  /** The timeout for each address, unless the URL has `connect_timeout`. The default is 5,000, and 0 means no limit. */
  readonly connectTimeoutMs?: number;
  /** How long the server lets a transaction wait for its next statement. The default is 15,000. */
  readonly idleInTransactionMs?: number;
  /** The source of the `PG*` variables and `HOME`. The default is `process.env`. */
  readonly env?: Readonly<Record<string, string | undefined>>;
}

type SessionKind = Exclude<Settings["sessionKind"], "prefer-standby">;

/** A PostgreSQL database on one or more hosts, specified by a connection string that means what it means to libpq. */
export class PostgresServer {
  /** The user, hosts and database, for logs. */
  readonly description: string;
  readonly #settings: Settings;
  readonly #options: PostgresServerOptions;

  /** Parses a URL or a keyword/value string, without connecting. @throws PostgresError `InvalidUrl`; ServiceError `Proxy` */
  constructor(url: string, options: PostgresServerOptions = {}) {
    this.#settings = settingsOf(url, options.env ?? process.env);
    this.#requireNoProxyBypass();
    this.#options = options;
    this.description = describe(this.#settings, this.#settings.hosts);
  }

  /**
   * Opens a session on the first suitable host. Unlike libpq, it also skips a host that closes the connection during the
   * login, has no free connections, or reports a PgBouncer error.
   *
   * @throws PostgresError `CannotConnect`; `Rejected`, in which case the remaining hosts are not tried, as in libpq.
   * ServiceError `Proxy`
   */
  async connect(signal?: AbortSignal): Promise<PostgresSession> {
    this.#requireNoProxyBypass();
    const { sessionKind, hosts } = this.#settings;
    const kinds: SessionKind[] = sessionKind === "prefer-standby" ? ["standby", "any"] : [sessionKind];
    const failures = new Set<string>();
    const failure = (code: "CannotConnect" | "Rejected") =>
      new PostgresError(code, `cannot connect to PostgreSQL (${[...failures].join("; ")})`);
    const attempt = async <T>(host: Host, step: (limited: AbortSignal) => Promise<T>) => {
      try {
        return await this.#withTimeout(signal, step);
      } catch (error) {
        signal?.throwIfAborted();
        failures.add(`${describeHost(host)}: ${reasonOf(error)}`);
        if (error instanceof PostgresError && error.is("Rejected")) throw failure("Rejected");
        return undefined;
      }
    };
    for (const kind of kinds) {
      for (const host of this.#ordered(hosts)) {
        const addresses = await attempt(host, (limited) => abortable(addressesOf(host), limited));
        for (const address of this.#ordered(addresses ?? [])) {
          const session = await attempt(host, (limited) => this.#open({ ...host, address }, kind, limited));
          if (session !== undefined) return session;
        }
      }
    }
    throw failure("CannotConnect");
  }

  #requireNoProxyBypass(): void {
    for (const { name, address } of this.#settings.hosts) requireNoProxyBypass(address ?? name);
  }

  #withTimeout<T>(signal: AbortSignal | undefined, step: (limited: AbortSignal) => Promise<T>): Promise<T> {
    const limitMs = this.#settings.connectTimeoutMs ?? this.#options.connectTimeoutMs ?? 5000;
    const reason = `no response within ${limitMs / 1000} s`;
    return withTimeLimit(systemClock, limitMs || Number.POSITIVE_INFINITY, signal, reason, step);
  }

  #ordered<T>(items: readonly T[]): readonly T[] {
    if (!this.#settings.shufflesHosts) return items;
    return items.reduce<T[]>(
      (shuffled, item, count) => shuffled.toSpliced(randomInt(count + 1), 0, item),
      [],
    );
  }

  async #open(endpoint: Endpoint, kind: SessionKind, signal: AbortSignal): Promise<PostgresSession> {
    const connection = await logIn(this.#settings, endpoint, signal);
    try {
      await abortable(checkKind(connection, kind, this.#options.writable ?? false), signal);
    } catch (error) {
      await logOut(connection);
      throw error;
    }
    return new Session(connection, {
      description: describe(this.#settings, [endpoint]),
      idleInTransactionMs: this.#options.idleInTransactionMs ?? 15_000,
      connectAgain: (limited) => logIn(this.#settings, endpoint, limited),
    });
  }
}

async function addressesOf({ name, address }: Host): Promise<string[]> {
  if (address !== undefined || name.startsWith("/")) return [address ?? name];
  return (await lookup(name, { all: true })).map((found) => found.address);
}

/** Throws if the server is not of the required kind. */
async function checkKind({ client }: Connection, kind: SessionKind, mustBeWritable: boolean): Promise<void> {
  if (kind === "any" && !mustBeWritable) return;
  const { rows } = await client.query<PostgresRow>(
    `SELECT pg_catalog.pg_is_in_recovery() AS standby,
       pg_catalog.current_setting('transaction_read_only') = 'on' AS read_only`,
  );
  const isStandby = rows[0]?.standby === true;
  const isReadOnly = rows[0]?.read_only === true;
  if (isReadOnly && (mustBeWritable || kind === "read-write")) throw new Error("the server is read-only");
  if (!isReadOnly && kind === "read-only") throw new Error("the server is not read-only");
  if (isStandby && kind === "primary") throw new Error("the server is a standby");
  if (!isStandby && kind === "standby") throw new Error("the server is not a standby");
}
