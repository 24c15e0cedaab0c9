/** The functions that open and close a session. */
export interface SessionMaker<Session> {
  readonly open: (signal: AbortSignal | undefined) => Promise<Session>;
  /** Closes a session. Any error is ignored. */
  readonly close: (session: Session) => unknown;
}

export interface UseOptions {
  readonly signal?: AbortSignal | undefined;
  /** Returns whether the session remains usable after an error. By default, every error ends the session. */
  readonly outlives?: (error: unknown) => boolean;
}

/**
 * A session that is opened on demand and discarded after a failure. After a failure, the two sides' nonce counters may
 * differ, and the next call may reach a different server (05 section 2.6).
 */
export class RenewedSession<Session> {
  readonly #maker: SessionMaker<Session>;
  #session: Promise<Session> | undefined;
  #isOpen = false;

  constructor(maker: SessionMaker<Session>) {
    this.#maker = maker;
  }

  /** Whether a session is currently open. */
  get isOpen(): boolean {
    return this.#isOpen;
  }

  /**
   * Runs `work` with the session, opening one if necessary. Concurrent callers share the session, and only the first
   * caller's signal can abort opening it.
   */
  async use<T>(work: (session: Session) => Promise<T>, options: UseOptions = {}): Promise<T> {
    const { signal, outlives } = options;
    this.#session ??= this.#maker.open(signal);
    const session = this.#session;
    try {
      const open = await session;
      this.#isOpen ||= this.#session === session;
      return await work(open);
    } catch (error) {
      // Another call may have seen the same failure and already opened a new session.
      if (this.#session === session && outlives?.(error) !== true) this.drop();
      throw error;
    }
  }

  /** Discards the session, so that the next call opens a new one. */
  drop(): void {
    const session = this.#session;
    this.#session = undefined;
    this.#isOpen = false;
    session?.then((open) => this.#maker.close(open)).catch(() => undefined);
  }
}
