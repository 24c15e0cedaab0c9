import type { Logger, MetricsRegistry } from "@mobilecoin-ts/service";
import { RecoveryError } from "./error.ts";
import { boolOf, type Queries, textOf } from "./sql.ts";

/** How long a complete WAL segment may wait while the archiver finishes nothing. */
const STALL_SECONDS = 60;
const SEGMENT_NAME = /^[\dA-F]{8}([\dA-F]{8})([\dA-F]{8})$/;

// A server that has stopped archiving keeps its old statistics, and a standby archives only in the mode `always`.
// The privileges are checked first, because PostgreSQL would log every denied query.
const IS_OBSERVABLE = `SELECT
  WHERE current_setting('archive_mode') IN ('always', CASE WHEN NOT pg_is_in_recovery() THEN 'on' END)
    AND has_table_privilege(to_regclass('pg_catalog.pg_stat_archiver'), 'SELECT')
    AND has_function_privilege(to_regprocedure('pg_catalog.pg_stat_get_archiver()'), 'EXECUTE')`;

// A reset of the statistics clears both times.
const IS_FAILING = `SELECT coalesce(last_failed_time > coalesce(last_archived_time, '-infinity'), false) AS is_failing
  FROM pg_catalog.pg_stat_archiver`;

// Fog's role may not list the waiting files, so their number is derived from the WAL's position. Archiving may have been
// off before the server started, so an earlier file does not count.
const PROGRESS = `SELECT extract(epoch FROM now())::text AS now,
    coalesce(extract(epoch FROM last_archived_time), 0)::text AS archived_at,
    CASE WHEN last_archived_time >= pg_postmaster_start_time() THEN last_archived_wal ELSE '' END AS archived_file,
    pg_size_bytes(current_setting('wal_segment_size'))::text AS segment_size,
    (pg_current_wal_flush_lsn() - '0/0')::text AS position
  FROM pg_catalog.pg_stat_archiver WHERE NOT pg_is_in_recovery()`;

/** The time since the archiver last finished a file. Times are seconds on the database's clock. */
interface Pause {
  readonly archivedAt: number;
  /** The number of the first segment that is known not to be archived. */
  readonly nextSegment: number;
  waitingSince?: number;
}

/** Reports WAL archiving that fails or hangs, in a metric and in the log. */
export class ArchivingMonitor {
  readonly #logger: Logger;
  readonly #stallSeconds: number;
  #isFailing = false;
  #pause: Pause | undefined;

  constructor(logger: Logger, metrics: MetricsRegistry | undefined, stallSeconds = STALL_SECONDS) {
    this.#logger = logger;
    this.#stallSeconds = stallSeconds;
    metrics?.gauge({
      name: "fog_recovery_db_archiving_failing",
      help: "1 if the recovery database's latest attempt to archive its WAL failed or hangs, or else 0. It is also 0 if the database does not archive, or if Fog's role cannot read `pg_stat_archiver`.",
      collect: (gauge) => gauge.set(Number(this.#isFailing)),
    });
  }

  /** Reads the archiver's statistics. Never throws. */
  async check(queries: Queries): Promise<void> {
    const wasFailing = this.#isFailing;
    try {
      this.#isFailing = await this.#isArchivingFailing(queries);
    } catch (error) {
      // An outage must not resolve the alert. Any other error means that the server hides its statistics.
      if (!(error instanceof RecoveryError && error.retryable)) this.#isFailing = false;
    }
    if (this.#isFailing && !wasFailing) this.#logger.warn("the recovery database cannot archive its WAL");
  }

  async #isArchivingFailing(queries: Queries): Promise<boolean> {
    if ((await queries.query(IS_OBSERVABLE)).length === 0) {
      this.#pause = undefined;
      return false;
    }
    const hasFailed = (await queries.query(IS_FAILING)).some((row) => boolOf(row, "is_failing"));
    return hasFailed || (await this.#isStalled(queries));
  }

  /** Returns whether archiving has stalled. The statistics do not record a command that hangs, is killed or is not found. */
  async #isStalled(queries: Queries): Promise<boolean> {
    const [row] = await queries.query(PROGRESS);
    if (row === undefined) return false;
    const read = (column: string) => Number(textOf(row, column));
    const now = read("now");
    const archivedAt = read("archived_at");
    const segmentSize = read("segment_size");
    const currentSegment = Math.floor(read("position") / segmentSize);

    const archivedSegment = parseSegment(textOf(row, "archived_file"), segmentSize);
    if (this.#pause?.archivedAt !== archivedAt)
      this.#pause = {
        archivedAt,
        nextSegment: archivedSegment === undefined ? currentSegment : archivedSegment + 1,
      };
    const waiting = currentSegment - this.#pause.nextSegment;
    if (waiting <= 0) return false;

    // After an idle period, one segment may have just been completed. A backlog shows that the wait began earlier.
    this.#pause.waitingSince ??= waiting > 1 && archivedSegment !== undefined ? archivedAt : now;
    return now - this.#pause.waitingSince >= this.#stallSeconds;
  }
}

/** Returns the number of a WAL segment, or undefined for another file, such as a backup's history. */
function parseSegment(file: string, segmentSize: number): number | undefined {
  const [, high, low] = SEGMENT_NAME.exec(file) ?? [];
  if (high === undefined || low === undefined) return undefined;
  return Number.parseInt(high, 16) * (2 ** 32 / segmentSize) + Number.parseInt(low, 16);
}
