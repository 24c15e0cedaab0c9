import { growingPause, sleep } from "@mobilecoin-ts/runtime";
import pg from "pg";
import { RecoveryError } from "./error.ts";
import { codeOf, type Parameter, type Queries, type Row, type Sql } from "./sql.ts";

/** The connection pool options. The settings and their defaults match the reference servers (06 section 2.11.4). */
export interface PostgresOptions {
  /** `postgres://user:password@host:port/database` */
  readonly url: string;
  readonly maxConnections?: number;
  /** The number of seconds after which an idle connection is closed. */
  readonly idleTimeout?: number;
  /** The number of seconds after which any connection is replaced. */
  readonly maxLifetime?: number;
  /** The connection timeout in seconds. */
  readonly connectionTimeout?: number;
  /** The number of times to retry an operation after losing the connection. */
  readonly retryCount?: number;
  /** The delay before the first retry, in milliseconds. It doubles with each retry. */
  readonly retryMillis?: number;
  /** Called when an idle connection fails. */
  readonly onIdleError?: (error: Error) => void;
}

/**
 * The error codes that indicate a server or network problem rather than a bad statement: a lost connection, a server
 * that is starting, stopping or read-only after a failover, and serialization failures or deadlocks.
 */
const LOST = new Set([
  "08000",
  "08001",
  "08003",
  "08004",
  "08006",
  "57P01",
  "57P02",
  "57P03",
  "25006",
  "40001",
  "40P01",
  "53300",
  "ECONNREFUSED",
  "ECONNRESET",
  "EPIPE",
  "ETIMEDOUT",
  "EHOSTUNREACH",
  "ENETUNREACH",
  "ENOTFOUND",
  "EAI_AGAIN",
]);

/** The messages of the driver's own connection errors, which have no code. */
const LOST_MESSAGES =
  /^(Connection terminated|timeout exceeded when trying to connect|Client has encountered)/;

function isLost(error: unknown): boolean {
  const code = codeOf(error);
  if (code !== undefined) return LOST.has(code);
  // The host name resolved to several addresses, and each attempt has its own error.
  if (error instanceof AggregateError) return error.errors.some(isLost);
  return error instanceof Error && LOST_MESSAGES.test(error.message);
}

/** Returns a PostgreSQL client that connects on first use. */
export function postgres(options: PostgresOptions): Sql {
  const { retryCount = 3, retryMillis = 20 } = options;
  const pool = new pg.Pool({
    connectionString: options.url,
    max: options.maxConnections ?? 1,
    idleTimeoutMillis: (options.idleTimeout ?? 60) * 1000,
    maxLifetimeSeconds: options.maxLifetime ?? 120,
    connectionTimeoutMillis: (options.connectionTimeout ?? 5) * 1000,
  });
  // Without a listener, losing an idle connection would crash the process.
  pool.on("error", options.onIdleError ?? (() => undefined));
  // Losing a connection during a transaction would also crash the process. The running statement already reports that
  // error.
  pool.on("connect", (client) => client.on("error", () => undefined));

  async function surviving<T>(work: (attempt: number) => Promise<T>): Promise<T> {
    for (let attempt = 1; ; attempt++) {
      try {
        return await work(attempt);
      } catch (cause) {
        if (!isLost(cause)) throw cause;
        if (attempt > retryCount) {
          throw new RecoveryError("Connection", "cannot reach the recovery database", cause);
        }
        const delay = growingPause(attempt, retryMillis) * (0.5 + Math.random());
        await sleep(delay);
      }
    }
  }

  return {
    query: (statement, ...parameters) =>
      surviving(async () => (await pool.query<Row>(statement, bound(parameters))).rows),
    transaction: (work) =>
      surviving(async (attempt) => {
        const client = await pool.connect();
        let failure: unknown;
        try {
          await client.query("BEGIN");
          const queries: Queries = {
            query: async (statement, ...parameters) =>
              (await client.query<Row>(statement, bound(parameters))).rows,
          };
          const result = await work(queries, attempt);
          await client.query("COMMIT");
          return result;
        } catch (error) {
          failure = error;
          await client.query("ROLLBACK").catch(() => undefined);
          throw error;
        } finally {
          // Do not return a lost connection to the pool.
          client.release(isLost(failure));
        }
      }),
    [Symbol.asyncDispose]: () => pool.end(),
  };
}

function bound(parameters: readonly Parameter[]): unknown[] {
  return parameters.map((value) =>
    value instanceof Uint8Array ? Buffer.from(value.buffer, value.byteOffset, value.byteLength) : value,
  );
}
