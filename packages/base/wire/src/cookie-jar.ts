const MAX_COOKIES = 32;
const MAX_COOKIE_LENGTH = 4096;

/** Stores a connection's cookies, so that a load balancer routes every call to the same server (04 section 2.9.1). */
export class CookieJar {
  readonly #cookies = new Map<string, string>();

  /** Stores the `Set-Cookie` values from response headers or trailers. */
  store(headers: Headers): void {
    for (const line of setCookieLines(headers)) {
      const [pair = "", ...attributes] = line.split(";");
      const separator = pair.indexOf("=");
      if (separator < 1 || pair.length > MAX_COOKIE_LENGTH) continue;
      const name = pair.slice(0, separator).trim();
      const value = pair.slice(separator + 1).trim();
      const removed = attributes.some((attribute) => /^\s*max-age\s*=\s*(?:0+|-\d+)\s*$/i.test(attribute));
      if (removed) this.#cookies.delete(name);
      else if (this.#cookies.has(name) || this.#cookies.size < MAX_COOKIES) this.#cookies.set(name, value);
    }
  }

  /** The value of the `Cookie` header, or undefined if there are no cookies. */
  get header(): string | undefined {
    if (this.#cookies.size === 0) return undefined;
    return Array.from(this.#cookies, ([name, value]) => `${name}=${value}`).join("; ");
  }

  clear(): void {
    this.#cookies.clear();
  }
}

/** Returns the `Set-Cookie` values. React Native joins them with commas, which also appear in dates. */
function setCookieLines(headers: Partial<Headers>): readonly string[] {
  return headers.getSetCookie?.() ?? headers.get?.("set-cookie")?.split(/,\s*(?=[^\s;,=]+=)/) ?? [];
}
