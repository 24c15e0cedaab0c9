/**
 * The lease that lets one service at a time use a database. It is a single row with the holder's random id and a
 * version, which the holder increments with every write and renewal. No step compares clocks on different machines.
 *
 * - Fencing: each read and transaction checks the id and the version atomically. It therefore has no effect once another service
 *   holds the lease, or if the database has lost a write that it had confirmed.
 * - Expiry: another service takes the lease after it has seen the same version for the whole duration. The holder stops
 *   after two thirds of that time without a confirmed write, so it does not serve stale data either.
 * - Lost writes: a service that finds the database behind a write that it has seen sets a flag in the row. No service
 *   then takes the lease until an operator clears the flag.
 */

import { setMaxListeners } from "node:events";
import { abortable, pause, reasonOf, systemClock, TaskQueue } from "@mobilecoin-ts/runtime";
import { SdkError } from "@mobilecoin-ts/sdk";
import {
  PostgresError,
  type PostgresQueries,
  type PostgresRow,
  type PostgresSession,
} from "@mobilecoin-ts/service/postgres";
import { WalletServiceError } from "../../model/error.ts";
import type { LastWrite } from "./last-write.ts";
import type { Statement } from "./program.ts";
import type { WalletDatabase } from "./wallet-database.ts";

const RENEWALS_PER_DURATION = 15;
const USABLE_SHARE = 2 / 3;
/** The share of the duration, three renewal intervals, after which a renewal that has no response counts as failed. */
const OVERDUE_SHARE = 3 / RENEWALS_PER_DURATION;
const RETRY_MS = 250;
const MAX_PARAMETERS = 65_535;
/** The time after which closing gives up on releasing the lease. The lease then expires instead. */
const RELEASE_TIMEOUT_MS = 2_000;

/** The time after which the server ends a stalled transaction, whose lock on the lease would block a standby. */
const MAX_IDLE_TRANSACTION_MS = 5_000;

/**
 * The SQLSTATE classes of an invalid value, a violated constraint and an exceeded size limit. Unlike a full disk or a
 * missing privilege, they do not affect other writes.
 */
const INVALID_DATA = /^(22|23|54)/;

/** The new version is accepted too, because an attempt whose response was lost may have been applied. */
const RENEW = `UPDATE wallet_service_lease SET version = $2
  WHERE holder = $1 AND version IN ($2::bigint - 1, $2) RETURNING 1`;

const START_WRITE = `WITH fence AS (
    UPDATE wallet_service_lease SET version = $2 WHERE holder = $1 AND version = $2::bigint - 1 RETURNING 1
  ), term AS (
    INSERT INTO wallet_service_terms (holder, last_write) SELECT $1, $2 FROM fence
    ON CONFLICT (holder) DO UPDATE SET last_write = excluded.last_write
  ) SELECT set_config('idle_in_transaction_session_timeout', $3, true) FROM fence`;

/** This is a write, so that its commit also waits until the earlier one has been replicated. */
const CONFIRM_WRITE =
  "UPDATE wallet_service_lease SET version = $2 WHERE holder = $1 AND version = $2 RETURNING 1";

interface Holder {
  readonly id: string;
  readonly durationMs: number;
  readonly lastWrite: LastWrite;
}

/**
 * A held lease, which renews itself. Its statements are retried until they succeed or the lease is lost, and then
 * throw WalletServiceError `LeaseLost`, or `Closed` after disposal. If the database rejects a read, or the values of a
 * write, only that call fails, with SdkError `StoreUnavailable`.
 */
export class Lease implements AsyncDisposable {
  readonly #database: WalletDatabase;
  readonly #holder: Holder;
  readonly #writes = new TaskQueue();
  readonly #lost = new AbortController();
  readonly #released = new AbortController();
  readonly #ended = AbortSignal.any([this.#lost.signal, this.#released.signal]);
  /** The last version that the database confirmed, and the time at which the statement that wrote it was sent. */
  #confirmed: { readonly version: bigint; readonly sentAt: number };
  #lastFailure: PostgresError | undefined;
  /** Whether an attempt to write has failed since the last confirmed version. Every write renews the lease. */
  #hasFailedRenewal = false;

  constructor(database: WalletDatabase, holder: Holder, version: bigint, sentAt: number) {
    this.#database = database;
    this.#holder = holder;
    this.#confirmed = { version, sentAt };
    // Every pending read listens to this signal.
    setMaxListeners(0, this.#ended);
    void this.#renew();
    void this.#watchExpiry();
  }

  /** Aborts with WalletServiceError `LeaseLost` if the lease is lost. */
  get lost(): AbortSignal {
    return this.#lost.signal;
  }

  get hasEnded(): boolean {
    return this.#ended.aborted;
  }

  /** Returns a description of the problem if the latest renewal has failed or is overdue. It contains no secrets. */
  findProblem(): string | undefined {
    const isOverdue = systemClock.now() - this.#confirmed.sentAt > this.#holder.durationMs * OVERDUE_SHARE;
    if (!this.#hasFailedRenewal && !isOverdue) return undefined;
    return "the lease on the wallet database is not being renewed; check the database and the connection to it";
  }

  /** Returns the rows of a query, in its order. */
  async read({ sql, parameters }: Statement): Promise<readonly PostgresRow[]> {
    // The server would end the session, which looks like an outage, so the statement would be retried forever.
    if (parameters.length + 2 > MAX_PARAMETERS) throw new RangeError("the query has too many parameters");
    const text = `SELECT found.* FROM wallet_service_lease AS lease
      LEFT JOIN (SELECT row_number() OVER () AS ordinal, * FROM (${sql}) AS query) AS found ON true
      WHERE lease.holder = $${parameters.length + 1} AND lease.version >= $${parameters.length + 2} ORDER BY ordinal`;
    const values = [...parameters, this.#holder.id, this.#confirmed.version];
    const rows = await this.#fenced("read", async (session) => {
      const found = await session.query(text, values);
      return found.length > 0 ? found : undefined;
    });
    return rows.filter(({ ordinal }) => ordinal !== null).map(({ ordinal, ...row }) => row);
  }

  /** Runs `work` in a transaction that takes effect exactly once. `work` is repeated if the connection is lost. */
  async write<T>(work: (queries: PostgresQueries) => Promise<T>): Promise<T> {
    const { id, durationMs, lastWrite } = this.#holder;
    const idleTimeout = String(Math.ceil(Math.min(durationMs / 3, MAX_IDLE_TRANSACTION_MS)));
    let outcome: { readonly result: T } | undefined;
    const { result } = await this.#increment(async (session, version) => {
      const committed = await session.transaction(async (queries) => {
        const isNew = (await queries.query(START_WRITE, [id, version, idleTimeout])).length > 0;
        if (isNew) outcome = { result: await work(queries) };
        // An attempt whose response was lost may have been committed.
        return isNew || (await queries.query(CONFIRM_WRITE, [id, version])).length > 0 ? outcome : undefined;
      });
      if (committed !== undefined && !this.hasEnded) lastWrite.position = { holder: id, version };
      return committed;
    });
    return result;
  }

  /** Releases the lease, so that a standby need not wait for it to expire. */
  async [Symbol.asyncDispose](): Promise<void> {
    this.#released.abort(new WalletServiceError("Closed", "the wallet service is shutting down"));
    const release = async () => {
      // Report a loss first, because the next holder may not have seen the lost writes.
      await this.#holder.lastWrite.compareWith(this.#database);
      await this.#database.use("write", (session) =>
        session.query("UPDATE wallet_service_lease SET holder = NULL WHERE holder = $1", [this.#holder.id]),
      );
    };
    await abortable(release(), AbortSignal.timeout(RELEASE_TIMEOUT_MS)).catch(() => {});
  }

  /** Runs an attempt that must set the lease's next version, and must return undefined if it is fenced. */
  #increment<T>(attempt: (session: PostgresSession, version: bigint) => Promise<T | undefined>): Promise<T> {
    return this.#writes.run(async () => {
      const next = { version: this.#confirmed.version + 1n, sentAt: systemClock.now() };
      const result = await this.#fenced("write", (session) => {
        next.sentAt = systemClock.now();
        return attempt(session, next.version);
      });
      this.#confirmed = next;
      this.#hasFailedRenewal = false;
      return result;
    });
  }

  /** Repeats an attempt until it has a result. The lease is lost if the result is undefined. */
  async #fenced<T>(
    purpose: "read" | "write",
    attempt: (session: PostgresSession) => Promise<T | undefined>,
  ): Promise<T> {
    for (;;) {
      this.#ended.throwIfAborted();
      try {
        const query = this.#database.use(purpose, (session) => {
          this.#ended.throwIfAborted();
          return attempt(session);
        });
        const result = await abortable(query, this.#ended);
        this.#lastFailure = undefined;
        if (result !== undefined) return result;
        this.#lose("another service has taken over, or the database has lost recent writes");
      } catch (error) {
        if (!(error instanceof PostgresError)) throw error;
        if (error.retryable) {
          this.#lastFailure = error;
          this.#hasFailedRenewal ||= purpose === "write";
        } else if (
          error.code === "Statement" &&
          (purpose === "read" || INVALID_DATA.test(`${error.data.sqlState}`))
        ) {
          const message = `the wallet database rejected a statement (SQLSTATE ${error.data.sqlState}): see the database's log`;
          throw new SdkError("StoreUnavailable", message, { cause: error });
        } else this.#lose(reasonOf(error));
        await pause(systemClock, RETRY_MS, this.#ended);
      }
    }
  }

  async #renew(): Promise<void> {
    while (!this.#ended.aborted) {
      await pause(systemClock, this.#holder.durationMs / RENEWALS_PER_DURATION, this.#ended);
      // A failure is reported through `lost`.
      await this.#increment(
        async (session, version) => (await session.query(RENEW, [this.#holder.id, version]))[0],
      ).catch(() => {});
    }
  }

  async #watchExpiry(): Promise<void> {
    const usableMs = this.#holder.durationMs * USABLE_SHARE;
    while (!this.#ended.aborted) {
      const remainingMs = this.#confirmed.sentAt + usableMs - systemClock.now();
      if (remainingMs > 0) await pause(systemClock, remainingMs, this.#ended);
      else {
        const detail = this.#lastFailure === undefined ? "" : ` (${this.#lastFailure.message})`;
        this.#lose(`it could not be renewed for ${Math.round(usableMs / 1000)} seconds${detail}`);
      }
    }
  }

  #lose(reason: string): void {
    if (this.#ended.aborted) return;
    this.#lost.abort(
      new WalletServiceError("LeaseLost", `lost the lease on ${this.#database.description}: ${reason}`),
    );
  }
}
