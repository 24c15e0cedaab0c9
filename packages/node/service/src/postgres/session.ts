/**
 * Statements have no time limit. If one is silent for 2 seconds, a second connection looks for it in `pg_stat_activity`, and
 * repeats that while the statement is running or waiting. Otherwise, the connection ends after about:
 *
 * - 3 seconds if the server lacks the statement or cannot deliver the response, or if PgBouncer cannot reach PostgreSQL;
 * - 9 seconds if the host does not respond;
 * - 60 seconds if no connection is free, or `pg_stat_activity` hides the statement. Behind PgBouncer, a frozen server
 *   looks like this too.
 *
 * A broken idle connection, or the transaction of a client that has vanished, ends after about 15 seconds. A session uses
 * no session state and no named prepared statements, so it works in PgBouncer's session and transaction modes. PgBouncer rejects
 * most startup parameters, so a URL that leads to it must not have `options`.
 */
import { randomBytes } from "node:crypto";
import { Socket } from "node:net";
import { pause, reasonOf, systemClock, TaskQueue } from "@mobilecoin-ts/runtime";
import type pg from "pg";
import { isDatabaseError } from "./driver.ts";
import { isConnectionFailure, PostgresError } from "./error.ts";
import { type Connection, logOut } from "./login.ts";
import type { PostgresQueries, PostgresRow, PostgresSession, PostgresValue } from "./session-types.ts";
import { probeStatement } from "./statement-probe.ts";

export interface SessionOptions {
  readonly description: string;
  readonly idleInTransactionMs: number;
  /** Opens another connection to the same address. */
  readonly connectAgain: (signal: AbortSignal) => Promise<Connection>;
}

/** How long a statement may go without network activity before the server is probed, and the interval between probes. */
const SILENCE_MS = 2000;
/** The delay before a second probe confirms that a statement is absent. Its response may have been in transit. */
const CONFIRMATION_MS = 1000;
/** How long a silent statement is awaited if the probes are inconclusive. */
const MAX_UNKNOWN_MS = 60_000;
/** A request can sit in network buffers after it has been written, so it gets time to arrive at this rate. */
const MIN_UPLOAD_BYTES_PER_MS = 250;
const MAX_UPLOAD_MS = 30_000;

/** Serialization failure and deadlock. */
const RETRYABLE_STATES = new Set(["40001", "40P01"]);

export class Session implements PostgresSession {
  readonly description: string;
  readonly closed: Promise<PostgresError | undefined>;
  readonly #connection: Connection;
  readonly #options: SessionOptions;
  readonly #socket: Socket;
  readonly #tag = `/* ${randomBytes(8).toString("hex")} */ `;
  readonly #operations = new TaskQueue();
  readonly #statements = new TaskQueue();
  readonly #closing = new AbortController();
  readonly #onClosed: (error: PostgresError | undefined) => void;
  #failure: PostgresError | undefined;
  /** The statement that awaits a response, and the number of bytes that were sent before it. */
  #pending: { readonly offset: number } | undefined;

  constructor(connection: Connection, options: SessionOptions) {
    const { stream } = connection.client.connection;
    if (!(stream instanceof Socket)) throw new TypeError("expected the PostgreSQL driver to use a socket");
    const closed = Promise.withResolvers<PostgresError | undefined>();
    this.description = options.description;
    this.closed = closed.promise;
    this.#onClosed = closed.resolve;
    this.#connection = connection;
    this.#options = options;
    this.#socket = stream;
    connection.client.on("error", (error) => this.#lose(error));
    stream.on("timeout", () => void this.#investigateSilence());
  }

  get isOpen(): boolean {
    return this.#failure === undefined;
  }

  query(text: string, values?: readonly PostgresValue[]): Promise<readonly PostgresRow[]> {
    return this.#operations.run(async () => (await this.#send(text, values)).rows);
  }

  transaction<T>(work: (queries: PostgresQueries) => Promise<T>): Promise<T> {
    return this.#operations.run(async () => {
      try {
        // These settings make the server end a transaction whose client has vanished. They are local to the
        // transaction, because PgBouncer rejects them at login and shares sessions between clients.
        await this.#send(
          `BEGIN; SET LOCAL idle_in_transaction_session_timeout = ${Math.ceil(this.#options.idleInTransactionMs)};
           SET LOCAL tcp_keepalives_idle = 10; SET LOCAL tcp_keepalives_interval = 2`,
        );
        const result = await work({ query: async (text, values) => (await this.#send(text, values)).rows });
        if ((await this.#send("COMMIT")).command === "COMMIT") return result;
        throw new PostgresError("Statement", "the transaction was rolled back because a statement failed", {
          data: { sqlState: "25P02" },
        });
      } catch (error) {
        await this.#send("ROLLBACK").catch((failure: unknown) => this.#lose(failure));
        throw error;
      }
    });
  }

  async close(): Promise<void> {
    if (!this.isOpen) return;
    this.#end(new Error("the session was closed"));
    this.#onClosed(undefined);
    await logOut(this.#connection);
  }

  [Symbol.asyncDispose](): Promise<void> {
    return this.close();
  }

  #send(text: string, values: readonly PostgresValue[] = []): Promise<pg.QueryResult<PostgresRow>> {
    return this.#statements.run(async () => {
      if (this.#failure !== undefined) throw this.#failure;
      this.#pending = { offset: this.#socket.bytesWritten };
      // This timer restarts whenever data is sent or received, so a long transfer is not mistaken for silence.
      this.#socket.setTimeout(SILENCE_MS);
      try {
        return await this.#connection.client.query<PostgresRow>(this.#tag + text, [...values]);
      } catch (cause) {
        const sqlState = isDatabaseError(cause) ? cause.code : undefined;
        if (sqlState === undefined || isConnectionFailure(sqlState)) throw this.#lose(cause);
        const retryable = RETRYABLE_STATES.has(sqlState);
        throw new PostgresError("Statement", reasonOf(cause), { cause, data: { sqlState }, retryable });
      } finally {
        this.#pending = undefined;
      }
    });
  }

  /** Probes the server until the pending statement makes progress, and drops the connection if it cannot. */
  async #investigateSilence(): Promise<void> {
    const statement = this.#pending;
    if (statement === undefined) return;
    const { bytesRead } = this.#socket;
    const { signal } = this.#closing;
    const isSilent = () => this.isOpen && this.#pending === statement && this.#socket.bytesRead === bytesRead;
    const uploadMs = (this.#socket.bytesWritten - statement.offset) / MIN_UPLOAD_BYTES_PER_MS;
    // The pause also lets a response be read that arrived while the event loop was blocked.
    await pause(systemClock, Math.min(uploadMs, MAX_UPLOAD_MS), signal);
    let lastSeenAt = systemClock.now();
    let wasAbsent = false;
    while (isSilent()) {
      const isConfirmed = (): boolean => wasAbsent && isSilent();
      const result = await probeStatement(this.#options.connectAgain, this.#tag, signal, isConfirmed);
      if (result === "running") lastSeenAt = systemClock.now();
      const isOverdue = isSilent() && systemClock.now() - lastSeenAt > MAX_UNKNOWN_MS;
      if (isOverdue || (result === "absent" && isConfirmed())) {
        this.#lose(new Error("the server stopped responding"));
      }
      wasAbsent = result === "absent";
      await pause(systemClock, wasAbsent ? CONFIRMATION_MS : SILENCE_MS, signal);
    }
  }

  /** Drops the connection if it is open, and returns the error that closed the session. */
  #lose(cause: unknown): PostgresError {
    if (this.#failure !== undefined) return this.#failure;
    const failure = this.#end(cause);
    this.#onClosed(failure);
    this.#connection.destroy();
    return failure;
  }

  #end(cause: unknown): PostgresError {
    const message = `lost the connection to PostgreSQL at ${this.description}: ${reasonOf(cause)}`;
    this.#failure = new PostgresError("ConnectionLost", message, { cause });
    this.#closing.abort();
    return this.#failure;
  }
}
