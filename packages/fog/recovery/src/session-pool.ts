import { systemClock } from "@mobilecoin-ts/runtime";
import type { PostgresError, PostgresServer, PostgresSession } from "@mobilecoin-ts/service/postgres";

/** A duration of zero means no limit. */
export interface SessionPoolOptions {
  readonly size: number;
  readonly idleMs: number;
  readonly lifetimeMs: number;
  /** How long a caller waits while all sessions are in use. */
  readonly waitMs: number;
  readonly onLost: (error: PostgresError, wasIdle: boolean) => void;
}

/** All sessions were in use for as long as the caller could wait. */
export class PoolBusyError extends Error {
  override readonly name = "PoolBusyError";
}

interface Entry {
  readonly session: PostgresSession;
  readonly expiresAt: number;
  retirement?: NodeJS.Timeout;
}

/** The longest delay that `setTimeout` supports. */
const MAX_DELAY_MS = 2 ** 31 - 1;

/** Lends sessions to one caller at a time, and opens them on demand. `pg.Pool` can only hold the driver's own clients. */
export class SessionPool {
  readonly #server: PostgresServer;
  readonly #options: SessionPoolOptions;
  readonly #idle = new Set<Entry>();
  readonly #waiting = new Set<() => void>();
  readonly #running = new Set<Promise<unknown>>();
  readonly #closing = new AbortController();
  #inUse = 0;

  constructor(server: PostgresServer, options: SessionPoolOptions) {
    this.#server = server;
    this.#options = options;
  }

  /** Runs `work` with a session. @throws PostgresError `CannotConnect`, `Rejected`; PoolBusyError */
  async use<T>(work: (session: PostgresSession) => Promise<T>): Promise<T> {
    const result = this.#use(work);
    this.#running.add(result);
    try {
      return await result;
    } finally {
      this.#running.delete(result);
    }
  }

  /** Cancels connection attempts, waits for the sessions in use, and closes all sessions. */
  async close(): Promise<void> {
    this.#closing.abort(new Error("the recovery database client is closed"));
    await Promise.allSettled(this.#running);
    await this.#closeIdle();
  }

  async #use<T>(work: (session: PostgresSession) => Promise<T>): Promise<T> {
    this.#closing.signal.throwIfAborted();
    await this.#reserve();
    let entry: Entry | undefined;
    try {
      entry = this.#takeIdle() ?? (await this.#open());
      return await work(entry.session);
    } finally {
      if (entry?.session.isOpen) await this.#putBack(entry);
      const [next] = this.#waiting;
      if (next === undefined) this.#inUse--;
      else next();
    }
  }

  /** Waits until the caller may use a session. */
  async #reserve(): Promise<void> {
    const { size, waitMs } = this.#options;
    if (this.#inUse < size) {
      this.#inUse++;
      return;
    }
    await new Promise<void>((resolve, reject) => {
      const proceed = (): void => {
        this.#waiting.delete(proceed);
        clearTimeout(timer);
        resolve();
      };
      const timer = setTimeout(
        () => {
          this.#waiting.delete(proceed);
          reject(new PoolBusyError(`no connection became available within ${waitMs / 1000} s`));
        },
        Math.min(waitMs || MAX_DELAY_MS, MAX_DELAY_MS),
      );
      this.#waiting.add(proceed);
    });
  }

  /** Takes the most recently used session, so that surplus sessions stay idle and are closed. */
  #takeIdle(): Entry | undefined {
    const entry = [...this.#idle].at(-1);
    if (entry !== undefined) this.#remove(entry);
    return entry;
  }

  async #open(): Promise<Entry> {
    const session = await this.#server.connect(this.#closing.signal);
    const entry = {
      session,
      expiresAt: systemClock.now() + (this.#options.lifetimeMs || Number.POSITIVE_INFINITY),
    };
    void session.closed.then((error) => {
      if (error === undefined) return;
      const wasIdle = this.#idle.has(entry);
      // The other sessions are probably dead too, and each of them would use up a retry.
      void this.#closeIdle();
      this.#options.onLost(error, wasIdle);
    });
    return entry;
  }

  async #putBack(entry: Entry): Promise<void> {
    const leftMs = Math.min(
      entry.expiresAt - systemClock.now(),
      this.#options.idleMs || MAX_DELAY_MS,
      MAX_DELAY_MS,
    );
    if (leftMs <= 0) return entry.session.close();
    entry.retirement = setTimeout(() => void this.#retire(entry), leftMs);
    this.#idle.add(entry);
  }

  async #closeIdle(): Promise<void> {
    await Promise.all([...this.#idle].map((entry) => this.#retire(entry)));
  }

  #retire(entry: Entry): Promise<void> {
    this.#remove(entry);
    return entry.session.close();
  }

  #remove(entry: Entry): void {
    this.#idle.delete(entry);
    clearTimeout(entry.retirement);
  }
}
