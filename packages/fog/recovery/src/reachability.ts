import { systemClock } from "@mobilecoin-ts/runtime";
import type { Counter, Logger, MetricsRegistry } from "@mobilecoin-ts/service";

/** Tracks whether the database can be used, and reports changes in metrics and in the log. */
export class Reachability {
  readonly #database: string;
  readonly #logger: Logger;
  readonly #connectionsLost: Counter | undefined;
  #isReachable = true;
  #succeededAt = Number.NEGATIVE_INFINITY;

  /** @param database A description of the database that contains no password. */
  constructor(database: string, logger: Logger, metrics: MetricsRegistry | undefined) {
    this.#database = database;
    this.#logger = logger;
    metrics?.gauge({
      name: "fog_recovery_db_reachable",
      help: "1 if the server can use the recovery database, or else 0. The server checks one open connection every few seconds, and tries a new one if no statement has completed for 5 seconds.",
      collect: (gauge) => gauge.set(Number(this.#isReachable)),
    });
    this.#connectionsLost = metrics?.counter({
      name: "fog_recovery_db_connections_lost",
      help: "The number of connections to the recovery database that broke or stopped responding",
    });
  }

  /** False from a failure to reach the database until the next success. */
  get isReachable(): boolean {
    return this.#isReachable;
  }

  hasSucceededWithin(durationMs: number): boolean {
    return this.#isReachable && systemClock.now() - this.#succeededAt < durationMs;
  }

  recordSuccess(): void {
    if (!this.#isReachable)
      this.#logger.info({ database: this.#database }, "the recovery database is reachable again");
    this.#isReachable = true;
    this.#succeededAt = systemClock.now();
  }

  recordFailure(err: Error): void {
    if (this.#isReachable)
      this.#logger.error({ database: this.#database, err }, "the recovery database is unreachable");
    this.#isReachable = false;
  }

  recordLostConnection(err: Error): void {
    this.#connectionsLost?.inc();
    this.#logger.warn({ err }, "lost a connection to the recovery database");
  }
}
