import { Code, ConnectError } from "@connectrpc/connect";
import { reasonOf } from "@mobilecoin-ts/runtime";
import { basicAuthorization } from "@mobilecoin-ts/wire";

/** What an operator gave the app, or the user, to call a service with. */
export interface Credentials {
  readonly username: string;
  readonly password: string;
}

/** The credentials for one service: asked for when they are needed first, and anew when it does not take them. */
export class CredentialKeeper {
  readonly #ask: () => Credentials | Promise<Credentials>;
  #authorization: Promise<string> | undefined;

  constructor(ask: () => Credentials | Promise<Credentials>) {
    this.#ask = ask;
  }

  /**
   * Makes a call with an `authorization` header, and where that is refused, the very same call once more with a new one. A service
   * that refuses has not looked at the message: an attested session goes on, and with it whatever is under way.
   */
  async use<T>(call: (authorization: string) => Promise<T>): Promise<T> {
    const used = this.#current();
    const authorization = await used;
    try {
      return await call(authorization);
    } catch (error) {
      if (!(error instanceof ConnectError && error.code === Code.Unauthenticated)) throw error;
      // Another call may have asked for new ones meanwhile.
      if (this.#authorization === used) this.#authorization = undefined;
      return call(await this.#current());
    }
  }

  #current(): Promise<string> {
    this.#authorization ??= this.#make();
    return this.#authorization;
  }

  #make(): Promise<string> {
    const made = this.#askOnce();
    // What could not be had is asked for again by the next call.
    made.catch(() => {
      if (this.#authorization === made) this.#authorization = undefined;
    });
    return made;
  }

  async #askOnce(): Promise<string> {
    try {
      const { username, password } = await this.#ask();
      return basicAuthorization(username, password);
    } catch (cause) {
      const reason = `the app has no credentials: ${reasonOf(cause)}`;
      throw new ConnectError(reason, Code.Unauthenticated, undefined, undefined, cause);
    }
  }
}
