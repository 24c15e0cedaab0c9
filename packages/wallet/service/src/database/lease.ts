/**
 * The lease that lets one service at a time use a database. It is a single row with the holder's random id and a
 * version, which the holder increments with every write and renewal. No step compares clocks on different machines.
 *
 * - Fencing: each statement checks the id and the version atomically. It therefore has no effect once another service
 *   holds the lease, or if the database has lost a write that it had confirmed.
 * - Expiry: another service takes the lease after it has seen the same version for the whole duration. The holder stops
 *   after two thirds of that time without a confirmed write, so it does not serve stale data either.
 * - Lost writes: a service that finds the database behind a write that it has seen sets a flag in the row. No service
 *   then takes the lease until an operator clears the flag.
 */

import { setMaxListeners } from "node:events";
import { abortable, pause, reasonOf, systemClock, TaskQueue } from "@mobilecoin-ts/runtime";
import { PostgresError, type PostgresRow } from "@mobilecoin-ts/service/postgres";
import { WalletServiceError } from "../engine/error.ts";
import type { LastWrite } from "./last-write.ts";
import type { WalletDatabase } from "./wallet-database.ts";

const RENEWALS_PER_DURATION = 15;
const USABLE_SHARE = 2 / 3;
const RETRY_MS = 250;
/** The time after which closing gives up on releasing the lease. The lease then expires instead. */
const RELEASE_TIMEOUT_MS = 2_000;

const RECORD_TERM = `INSERT INTO wallet_service_terms (holder, last_write) SELECT $1, $2 FROM fence
  ON CONFLICT (holder) DO UPDATE SET last_write = excluded.last_write`;

interface Holder {
  readonly id: string;
  readonly durationMs: number;
  readonly lastWrite: LastWrite;
}

type Value = string | Uint8Array;

/**
 * A held lease, which renews itself. Its statements are retried until they succeed or the lease is lost, so after one
 * has failed, all later ones fail too. They throw WalletServiceError `LeaseLost`, or `Closed` after disposal.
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

  /** Returns the value of an SQL expression, whose parameters start at `$3`. */
  async read(expression: string, ...values: Value[]): Promise<unknown> {
    const text = `SELECT ${expression} AS value FROM wallet_service_lease WHERE holder = $1 AND version >= $2`;
    const row = await this.#fenced("read", text, [String(this.#confirmed.version), ...values]);
    return row.value;
  }

  /**
   * Runs a statement, which must be idempotent and must take effect only if the table `fence` has a row. Its parameters
   * start at `$3`.
   */
  async write(statement: string, ...values: Value[]): Promise<void> {
    const version = await this.#increment(`, term AS (${RECORD_TERM}), change AS (${statement})`, values);
    this.#holder.lastWrite.position = { holder: this.#holder.id, version };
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

  /** Increments the version and returns it. `changes` contains further members of the statement's `WITH` clause. */
  #increment(changes = "", values: readonly Value[] = []): Promise<bigint> {
    return this.#writes.run(async () => {
      const next = { version: this.#confirmed.version + 1n, sentAt: systemClock.now() };
      // The new version is accepted too, because an attempt whose response was lost may have been applied.
      const text = `WITH fence AS (
          UPDATE wallet_service_lease SET version = $2 WHERE holder = $1 AND version IN ($2::bigint - 1, $2) RETURNING 1
        )${changes} SELECT FROM fence`;
      await this.#fenced("write", text, [String(next.version), ...values], () => {
        next.sentAt = systemClock.now();
      });
      this.#confirmed = next;
      return next.version;
    });
  }

  async #fenced(
    purpose: "read" | "write",
    text: string,
    values: readonly Value[],
    onSend = () => {},
  ): Promise<PostgresRow> {
    for (;;) {
      this.#ended.throwIfAborted();
      try {
        const query = this.#database.use(purpose, (session) => {
          this.#ended.throwIfAborted();
          onSend();
          return session.query(text, [this.#holder.id, ...values]);
        });
        const [row] = await abortable(query, this.#ended);
        this.#lastFailure = undefined;
        if (row !== undefined) return row;
        this.#lose("another service has taken over, or the database has lost recent writes");
      } catch (error) {
        if (error instanceof PostgresError && error.retryable) this.#lastFailure = error;
        else this.#lose(reasonOf(error));
        await pause(systemClock, RETRY_MS, this.#ended);
      }
    }
  }

  async #renew(): Promise<void> {
    while (!this.#ended.aborted) {
      await pause(systemClock, this.#holder.durationMs / RENEWALS_PER_DURATION, this.#ended);
      // A failure is reported through `lost`.
      await this.#increment().catch(() => {});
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
