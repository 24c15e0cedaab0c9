import { type RecoveryDatabase, RecoveryError, type StoredReport } from "@mobilecoin-ts/recovery";
import { sleep } from "@mobilecoin-ts/runtime";

/** How long a read may take before requests stop waiting for it. */
const READ_TIMEOUT_MS = 250;

type Reports = readonly StoredReport[];

/** Returns whether Fog would still find a payment that uses a report, although the database cannot confirm that. */
export type CanServeCached = (report: StoredReport) => Promise<boolean>;

interface PendingRead {
  readonly result: Promise<Reports>;
  /** Resolves to undefined if the database is unreachable or slow. */
  readonly timely: Promise<Reports | undefined>;
}

/** Reads the database's reports. If it is unreachable or hangs, returns those of the last read that `canServe` accepts. */
export class CachedReports implements Pick<RecoveryDatabase, "reports"> {
  readonly #database: Pick<RecoveryDatabase, "reports">;
  readonly #canServe: CanServeCached;
  #last: Reports = [];
  /** All requests share one read, so only those in its first moments wait for a database that hangs. */
  #pending: PendingRead | undefined;

  constructor(database: Pick<RecoveryDatabase, "reports">, canServe: CanServeCached) {
    this.#database = database;
    this.#canServe = canServe;
  }

  /** Returns the reports. @throws the database's error, unless it is an outage and a cached report can be served */
  async reports(): Promise<Reports> {
    this.#pending ??= this.#startRead();
    const { result, timely } = this.#pending;
    const current = await timely;
    if (current !== undefined) return current;

    const last = this.#last;
    const verdicts = await Promise.all(last.map(this.#canServe));
    const usable = last.filter((_, index) => verdicts[index]);
    return usable.length > 0 ? usable : result;
  }

  #startRead(): PendingRead {
    const finished = new AbortController();
    const result = this.#database
      .reports()
      .then((reports) => {
        this.#last = reports;
        return reports;
      })
      .finally(() => {
        this.#pending = undefined;
      });
    const timely = Promise.race([result, sleep(READ_TIMEOUT_MS, finished.signal).then(() => undefined)])
      .catch((error: unknown) => {
        if (error instanceof RecoveryError && error.retryable) return undefined;
        throw error;
      })
      .finally(() => finished.abort());
    return { result, timely };
  }
}
