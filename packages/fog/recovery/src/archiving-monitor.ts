import type { Logger, MetricsRegistry } from "@mobilecoin-ts/service";
import { RecoveryError } from "./error.ts";
import { boolOf, type Queries } from "./sql.ts";

// A server that has stopped archiving keeps its old statistics, and a standby archives only in the mode `always`.
// The privileges are checked first, because PostgreSQL would log every denied query.
const IS_OBSERVABLE = `SELECT
  WHERE current_setting('archive_mode') IN ('always', CASE WHEN NOT pg_is_in_recovery() THEN 'on' END)
    AND has_table_privilege(to_regclass('pg_catalog.pg_stat_archiver'), 'SELECT')
    AND has_function_privilege(to_regprocedure('pg_catalog.pg_stat_get_archiver()'), 'EXECUTE')`;

// A reset of the statistics clears both times.
const IS_FAILING = `SELECT coalesce(last_failed_time > coalesce(last_archived_time, '-infinity'), false) AS is_failing
  FROM pg_catalog.pg_stat_archiver`;

/** Reports failing WAL archiving in a metric and in the log. */
export class ArchivingMonitor {
  readonly #logger: Logger;
  #isFailing = false;

  constructor(logger: Logger, metrics: MetricsRegistry | undefined) {
    this.#logger = logger;
    metrics?.gauge({
      name: "fog_recovery_db_archiving_failing",
      help: "1 if the recovery database's latest attempt to archive its WAL failed, or else 0",
      collect: (gauge) => gauge.set(Number(this.#isFailing)),
    });
  }

  /** Reads the archiver's statistics. Never throws. */
  async check(queries: Queries): Promise<void> {
    const wasFailing = this.#isFailing;
    try {
      this.#isFailing = await isArchivingFailing(queries);
    } catch (error) {
      // An outage must not resolve the alert. Any other error means that the server hides its statistics.
      if (!(error instanceof RecoveryError && error.retryable)) this.#isFailing = false;
    }
    if (this.#isFailing && !wasFailing) this.#logger.warn("the recovery database cannot archive its WAL");
  }
}

async function isArchivingFailing(queries: Queries): Promise<boolean> {
  if ((await queries.query(IS_OBSERVABLE)).length === 0) return false;
  return (await queries.query(IS_FAILING)).some((row) => boolOf(row, "is_failing"));
}
