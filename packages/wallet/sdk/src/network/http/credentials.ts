import { Code, ConnectError } from "@connectrpc/connect";
import { abortable, type Clock, reasonOf, withTimeLimit } from "@mobilecoin-ts/runtime";
import { basicAuthorization } from "@mobilecoin-ts/wire";

/** The credentials that an operator issued to the app or the user for a service. */
export interface Credentials {
  /** The user name for HTTP Basic authentication, as issued by the service's operator. */
  readonly username: string;
  /** The password or token that the operator issued for `username`. */
  readonly password: string;
}

/** All calls to a service wait for one callback, so a callback that never returned would block them permanently. */
const CALLBACK_TIMEOUT_MS = 30_000;

/** The app could not supply credentials, for example because it is offline. */
export class CredentialsUnavailable extends Error {}

/**
 * Caches the credentials of one service. They are requested on first use, and refreshed if the service rejects them.
 */
export class CredentialCache {
  readonly #getCredentials: () => Credentials | Promise<Credentials>;
  readonly #clock: Clock;
  #authorization: Promise<string | undefined> | undefined;

  constructor(ask: () => Credentials | Promise<Credentials>, clock: Clock) {
    this.#clock = clock;
    this.#getCredentials = ask;
  }

  /**
   * Makes a call with an `authorization` header. If the service rejects the credentials, repeats the identical call
   * once with fresh credentials. An attested session remains valid, because a service does not process a message that
   * fails authentication.
   */
  async use<T>(call: (authorization: string | undefined) => Promise<T>, signal?: AbortSignal): Promise<T> {
    const used = this.#current();
    const authorization = await abortable(used, signal);
    try {
      return await call(authorization);
    } catch (error) {
      if (!(error instanceof ConnectError && error.code === Code.Unauthenticated)) throw error;
      // A concurrent call may already have refreshed the credentials.
      if (this.#authorization === used) this.#authorization = undefined;
      return call(await abortable(this.#current(), signal));
    }
  }

  #current(): Promise<string | undefined> {
    this.#authorization ??= this.#refresh();
    return this.#authorization;
  }

  #refresh(): Promise<string | undefined> {
    const pending = this.#fetchAuthorization();
    // Do not cache a failure, so that the next call requests the credentials again.
    pending.catch(() => {
      if (this.#authorization === pending) this.#authorization = undefined;
    });
    return pending;
  }

  async #fetchAuthorization(): Promise<string | undefined> {
    try {
      const { username, password } = await withTimeLimit(
        this.#clock,
        CALLBACK_TIMEOUT_MS,
        undefined,
        "it timed out",
        async (signal) => abortable(Promise.resolve(this.#getCredentials()), signal),
      );
      if (typeof username !== "string" || typeof password !== "string")
        throw new TypeError("expected it to return { username, password } with two strings");
      return username + password === "" ? undefined : basicAuthorization(username, password);
    } catch (cause) {
      const reason = `the credentials callback failed: ${reasonOf(cause)}`;
      throw new ConnectError(
        reason,
        Code.Unauthenticated,
        undefined,
        undefined,
        new CredentialsUnavailable(reason, { cause }),
      );
    }
  }
}
