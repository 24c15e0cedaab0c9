import { CookieJar } from "@mobilecoin-ts/wire";

/**
 * Requests of one session, which a load balancer leads to one server by cookies. Browsers keep those themselves and let no
 * program see them; Node.js and React Native leave them to it.
 */
export class HttpRequests {
  readonly #fetch: typeof fetch;
  readonly #cookies = new CookieJar();
  /** How a browser is to handle cookies, once it is known. */
  #mode: RequestCredentials | undefined;

  constructor(request?: typeof fetch) {
    // In browsers and workerd, `fetch` throws if it is called as a method of another object.
    this.#fetch = (...call) => (request ?? fetch)(...call);
  }

  async post(url: string, init: RequestInit & { readonly headers: Headers }): Promise<Response> {
    // Following a redirect could leak credentials. The "error" mode would also prevent that, but workerd does not support it.
    const request = { ...init, method: "POST", redirect: "manual" } as const;
    if (!keepsCookies(url)) return this.#postWithCookies(url, request);
    if (this.#mode !== undefined) return this.#fetch(url, { ...request, credentials: this.#mode });
    try {
      const response = await this.#fetch(url, { ...request, credentials: "include" });
      this.#mode = "include";
      return response;
    } catch (error) {
      if (init.signal?.aborted === true) throw error;
      // A server that all pages may call must get no cookies: the browser finds out before it sends anything, and does not
      // tell that this was the reason. A session begins with a call that may be made twice.
      const response = await this.#fetch(url, { ...request, credentials: "omit" });
      this.#mode = "omit";
      return response;
    }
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

/** Whether the platform has cookies of its own: then a program may set none. */
function keepsCookies(url: string): boolean {
  return !new Request(url, { headers: { cookie: "a=b" } }).headers.has("cookie");
}
