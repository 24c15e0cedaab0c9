import { isDeepStrictEqual } from "node:util";
import { durableReads } from "./durable-reads.ts";
import { RecoveryError } from "./error.ts";
import { allReports, type StoredReport } from "./reports.ts";
import type { Sql } from "./sql.ts";

/**
 * Reads the latest reports that a failover cannot lose. A report is a promise to scan a key up to its expiry, so the
 * database must not forget one that a sender has used.
 */
export class DurableReports {
  readonly #sql: Sql;
  #confirmed: readonly StoredReport[] | undefined;
  /** The pending confirmation. All callers share it, so requests do not pile up behind a standby. */
  #confirming: Promise<void> | undefined;

  constructor(sql: Sql) {
    this.#sql = sql;
  }

  /** Returns the latest reports, or the previous ones while a standby is behind. @throws RecoveryError `Connection` */
  async read(): Promise<readonly StoredReport[]> {
    if (!isDeepStrictEqual(await allReports(this.#sql), this.#confirmed)) {
      this.#confirming ??= this.#confirm();
      await this.#confirming;
    }
    if (this.#confirmed !== undefined) return this.#confirmed;
    throw new RecoveryError(
      "Connection",
      "the recovery database's standbys have not confirmed the reports; run mobilecoin doctor on the database",
    );
  }

  /** Resolves when the reports are confirmed or the standbys stall. A stalled read continues in the background. */
  #confirm(): Promise<void> {
    return new Promise((resolve, reject) => {
      allReports(durableReads(this.#sql, { onStalled: resolve }))
        .then((reports) => {
          this.#confirmed = reports;
        })
        .finally(() => {
          this.#confirming = undefined;
        })
        .then(resolve, reject);
    });
  }
}
