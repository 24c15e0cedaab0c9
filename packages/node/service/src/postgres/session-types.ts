import type { PostgresError } from "./error.ts";

export type PostgresValue = string | number | bigint | boolean | null | Uint8Array | readonly PostgresValue[];

/** A result row. `bytea` columns are byte arrays, and `bigint` columns are strings. */
export type PostgresRow = Readonly<Record<string, unknown>>;

export interface PostgresQueries {
  /**
   * Runs one statement with parameters (`$1`, `$2` and so on), and returns its rows.
   *
   * @throws PostgresError `Statement`; `ConnectionLost`
   */
  query(text: string, values?: readonly PostgresValue[]): Promise<readonly PostgresRow[]>;
}

/** One connection, which never reconnects or retries. Concurrent queries and transactions run one at a time. */
export interface PostgresSession extends PostgresQueries, AsyncDisposable {
  /** The user, host and database, for logs. */
  readonly description: string;
  readonly isOpen: boolean;
  /** Resolves with the error when the connection is lost, or with `undefined` when `close` is called. */
  readonly closed: Promise<PostgresError | undefined>;
  /**
   * Runs `work` in a transaction, which is rolled back if `work` throws. `work` must use its argument, because queries
   * on the session wait for the transaction to finish.
   *
   * @throws PostgresError `Statement`; `ConnectionLost`, after which the transaction may or may not have committed
   */
  transaction<T>(work: (queries: PostgresQueries) => Promise<T>): Promise<T>;
  /** Closes the connection. A running statement fails with `ConnectionLost`. */
  close(): Promise<void>;
}
