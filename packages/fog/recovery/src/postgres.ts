import { abortable, growingPause, sleep, systemClock, withTimeLimit } from "@mobilecoin-ts/runtime";
import { type Logger, type MetricsRegistry, PeriodicTask, silentLogger } from "@mobilecoin-ts/service";
import { PostgresError, PostgresServer, type PostgresSession } from "@mobilecoin-ts/service/postgres";
import { ArchivingMonitor } from "./archiving-monitor.ts";
import { RecoveryError } from "./error.ts";
import { Reachability } from "./reachability.ts";
import { readReplication } from "./replication.ts";
import { ReplicationMonitor } from "./replication-monitor.ts";
import { PoolBusyError, SessionPool } from "./session-pool.ts";
import type { Parameter, Sql } from "./sql.ts";

/** The connection pool options. The settings and their defaults match the reference servers (06 section 2.11.4). */
export interface PostgresOptions {
  /** A libpq connection string, such as `postgres://user:password@host:port/database`. */
  readonly url: string;
  /** Whether to skip the URL's read-only hosts. Set it for a client that writes. */
  readonly writable?: boolean;
  readonly maxConnections?: number;
  /** The number of seconds after which an idle connection is closed. */
  readonly idleTimeout?: number;
  /** The number of seconds after which any connection is replaced. */
  readonly maxLifetime?: number;
  /** The connection timeout in seconds. The URL's `connect_timeout` takes precedence. */
  readonly connectionTimeout?: number;
  /** The number of times to retry an operation after losing the connection. */
  readonly retryCount?: number;
  /** The delay before the first retry, in milliseconds. It doubles with each retry. */
  readonly retryMillis?: number;
  /** Called when an idle connection fails. */
  readonly onIdleError?: (error: Error) => void;
  /** Receives a message when a connection is lost, and when the database becomes unreachable or reachable. */
  readonly logger?: Logger;
  /** Receives the `fog_recovery_db_…` metrics. To keep them current, the client then checks the database regularly. */
  readonly metrics?: MetricsRegistry;
}

const CHECK_INTERVAL_MS = 2000;
/** How long all statements may be pending before a separate connection checks that the database still responds. */
const STALL_MS = 5000;
const RESPONSE_TIMEOUT_MS = 5000;

/** Returns a PostgreSQL client that connects on first use. @throws PostgresError `InvalidUrl` */
export function postgres(options: PostgresOptions): Sql {
  const { retryCount = 3, retryMillis = 20, writable = false, logger = silentLogger, metrics } = options;
  const connectTimeoutMs = (options.connectionTimeout ?? 5) * 1000;
  const server = new PostgresServer(options.url, { writable, connectTimeoutMs });
  const reachability = new Reachability(server.description, logger, metrics);
  const pool = new SessionPool(server, {
    size: Math.max(options.maxConnections ?? 1, 1),
    idleMs: (options.idleTimeout ?? 60) * 1000,
    lifetimeMs: (options.maxLifetime ?? 120) * 1000,
    waitMs: connectTimeoutMs,
    onLost(error, wasIdle) {
      reachability.recordLostConnection(error);
      if (wasIdle) options.onIdleError?.(error);
    },
  });

  async function retrying<T>(work: (session: PostgresSession, attempt: number) => Promise<T>): Promise<T> {
    for (let attempt = 1; ; attempt++) {
      try {
        const result = await pool.use((session) => work(session, attempt));
        reachability.recordSuccess();
        return result;
      } catch (cause) {
        const isLast = attempt > retryCount;
        if (cause instanceof PostgresError && indicatesOutage(cause, isLast))
          reachability.recordFailure(cause);
        if (!(cause instanceof PoolBusyError || (cause instanceof PostgresError && cause.retryable)))
          throw cause;
        if (isLast) throw new RecoveryError("Connection", "cannot reach the recovery database", cause);
        await sleep(growingPause(attempt, retryMillis) * (0.5 + Math.random()));
      }
    }
  }

  const query = (statement: string, ...parameters: readonly Parameter[]) =>
    retrying((session) => session.query(statement, parameters));

  const monitor = new ReplicationMonitor(logger, metrics);
  const archiving = new ArchivingMonitor(logger, metrics);
  const check = async (): Promise<void> => {
    // `retrying` has already recorded an outage, and durable reads report any other failure of this query.
    const replication = await readReplication({ query }).catch(() => undefined);
    if (replication === undefined) return;
    monitor.observe(replication);
    await archiving.check({ query });
  };
  const checks =
    metrics && new PeriodicTask(check, { name: "database check", intervalMs: CHECK_INTERVAL_MS });

  // Behind a pooler, a session cannot distinguish a frozen server from a busy pool, so it waits for a long time.
  const checkStall = async (signal: AbortSignal): Promise<void> => {
    if (!reachability.isReachable || reachability.hasSucceededWithin(STALL_MS)) return;
    try {
      await ping(server, signal);
    } catch (cause) {
      if (signal.aborted || reachability.hasSucceededWithin(STALL_MS)) return;
      reachability.recordFailure(new RecoveryError("Connection", "the database is not responding", cause));
    }
  };
  const stallChecks =
    metrics &&
    new PeriodicTask(checkStall, {
      name: "database stall check",
      intervalMs: CHECK_INTERVAL_MS,
      startDelayed: true,
    });

  return {
    get isReachable() {
      return reachability.isReachable;
    },
    query,
    transaction: (work) =>
      retrying((session, attempt) =>
        session.transaction((queries) =>
          work({ query: (statement, ...parameters) => queries.query(statement, parameters) }, attempt),
        ),
      ),
    async [Symbol.asyncDispose]() {
      await Promise.all([checks?.close(), stallChecks?.close(), pool.close()]);
    },
  };
}

/** Runs a trivial statement on a new connection. Throws if it fails or gets no timely response. */
async function ping(server: PostgresServer, signal: AbortSignal): Promise<void> {
  await using session = await server.connect(signal);
  const reason = `no response within ${RESPONSE_TIMEOUT_MS / 1000} s`;
  await withTimeLimit(systemClock, RESPONSE_TIMEOUT_MS, signal, reason, (limited) =>
    abortable(session.query("SELECT 1"), limited),
  );
}

/** Returns whether an error means that the database is unusable. A lost connection does not, if a new one works. */
function indicatesOutage({ code }: PostgresError, isLastAttempt: boolean): boolean {
  return code === "CannotConnect" || code === "Rejected" || (code === "ConnectionLost" && isLastAttempt);
}
