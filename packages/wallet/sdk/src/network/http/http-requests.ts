import { Code, ConnectError } from "@connectrpc/connect";
import {
  type ConnectionProxy,
  ContentPolicyError,
  chooseFetch,
  getDefaultProxy,
  platformFetch,
} from "@mobilecoin-ts/runtime/internal";
import { CookieJar } from "@mobilecoin-ts/wire";

/**
 * Sends the HTTP requests for one session. A load balancer uses cookies to pin the session to one server. Browsers
 * manage these cookies and hide them from scripts. In Node.js and React Native, this class manages the cookies.
 */
export class HttpRequests {
  readonly #fetch: ConnectionProxy["fetch"];
  readonly #cookies = new CookieJar();
  readonly #isRelayed: boolean;
  /** The browser's credentials mode for this server, once it is known. */
  #mode: RequestCredentials | undefined;

  constructor(request?: typeof fetch, proxy?: ConnectionProxy) {
    let current = proxy;
    this.#fetch = (url, init) => {
      // A session adopts a default proxy that is set later, and never returns to direct requests.
      current ??= getDefaultProxy()?.isolate();
      if (request === undefined)
        return current === undefined ? platformFetch(url, init) : current.fetch(url, init);
      if (current === undefined) return chooseFetch(request)(url, init ?? {});
      // A custom function would otherwise use undici's global dispatcher, which other code can replace.
      const proxied = "dispatcher" in current ? { ...init, dispatcher: current.dispatcher } : init;
      return request(url, proxied);
    };
    // A WebView's `fetch` relays requests to the app, so the browser's cookie rules do not apply.
    this.#isRelayed = "isRelayed" in (request ?? globalThis.fetch ?? {});
  }

  async post(url: string, init: RequestInit & { readonly headers: Headers }): Promise<Response> {
    // Following a redirect could leak credentials. The "error" mode would also prevent that, but workerd does not support it.
    const request = { ...init, method: "POST", redirect: "manual" } as const;
    if (!this.isInBrowser(url)) return this.#postWithCookies(url, request);
    try {
      return await this.#postInBrowser(url, request);
    } catch (error) {
      if (!(error instanceof ContentPolicyError)) throw error;
      throw new ConnectError(error.message, Code.Unavailable, undefined, undefined, error);
    }
  }

  async #postInBrowser(url: string, request: RequestInit): Promise<Response> {
    if (this.#mode !== undefined) return this.#fetch(url, { ...request, credentials: this.#mode });
    try {
      const response = await this.#fetch(url, { ...request, credentials: "include" });
      this.#mode = "include";
      return response;
    } catch (error) {
      if (request.signal?.aborted === true || error instanceof ContentPolicyError) throw error;
      // Browsers refuse to send cookies to a server that allows all origins. The preflight fails before the request is
      // sent, and the error does not reveal why, so retry without cross-origin cookies. The first call of a session is
      // safe to repeat. A gateway on the page's origin still gets its cookies.
      const response = await this.#fetch(url, { ...request, credentials: "same-origin" });
      this.#mode = "same-origin";
      return response;
    }
  }

  /** Returns whether a browser's rules for cookies and cross-origin requests apply. */
  isInBrowser(url: string): boolean {
    return !this.#isRelayed && managesCookies(url);
  }

  clearCookies(): void {
    this.#cookies.clear();
  }

  async #postWithCookies(url: string, init: RequestInit & { readonly headers: Headers }): Promise<Response> {
    const cookie = this.#cookies.header;
    if (cookie !== undefined) init.headers.set("cookie", cookie);
    const response = await this.#fetch(url, { ...init, credentials: "omit" });
    this.#cookies.store(response.headers);
    return response;
  }
}

/** Returns whether a call failed because the page's Content Security Policy blocked its request. */
export function isBlockedByPolicy({ cause }: ConnectError): boolean {
  return cause instanceof ContentPolicyError;
}

/** Returns whether the platform manages cookies itself, in which case scripts cannot set the `cookie` header. */
function managesCookies(url: string): boolean {
  return !new Request(url, { headers: { cookie: "a=b" } }).headers.has("cookie");
}
