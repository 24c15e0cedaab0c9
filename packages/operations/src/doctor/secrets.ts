import { decodePath } from "@mobilecoin-ts/ledger";
import { basicAuthorization } from "@mobilecoin-ts/wire";

/** The query parameters whose values are public. Any other one may be an access token. */
const PUBLIC_PARAMETERS = new Set([
  "responder-id",
  "tls-hostname",
  "consensus-msg-key",
  "region",
  "ca-bundle",
]);
/** A shorter secret is hidden only as a whole word, because it also occurs by chance inside other words. */
const MIN_DISTINCTIVE_LENGTH = 8;

/** Collects the secrets that requests carry, because a server or a library may repeat them in an error message. */
export class Secrets {
  readonly #values = new Set<string>();

  /** Adds a URL's credentials and query values, in each form in which they are sent. */
  addUrl(text: string): void {
    const url = URL.parse(text);
    if (url === null) return;
    const { username, password, search, searchParams } = url;
    this.#add(username, password);
    if (username !== "" || password !== "")
      this.#add(basicAuthorization(decodePath(username), decodePath(password)).slice("Basic ".length));
    for (const [name, value] of searchParams) if (!PUBLIC_PARAMETERS.has(name)) this.#add(value);
    for (const [, name = "", value = name] of search.matchAll(/[?&]([^=&]*)(?:=([^&]*))?/g))
      if (!PUBLIC_PARAMETERS.has(name)) this.#add(value);
  }

  addCookies(headers: Headers): void {
    for (const cookie of headers.getSetCookie()) this.#add(/=\s*"?([^";]*)/.exec(cookie)?.[1] ?? "");
  }

  /** Returns a message without the known secrets, and without any URL's login or any authorization or cookie header. */
  hide(message: string): string {
    const patterns = [...this.#values]
      .sort((a, b) => b.length - a.length)
      .map((value) => {
        const escaped = value.replace(/[\\^$.*+?()[\]{}|]/g, "\\$&");
        return value.length < MIN_DISTINCTIVE_LENGTH ? `(?<!\\w)${escaped}(?!\\w)` : escaped;
      });
    return (
      patterns.length === 0 ? message : message.replace(new RegExp(patterns.join("|"), "g"), "[hidden]")
    )
      .replace(/:\/\/[^\s/]*@/g, "://")
      .replace(/\b((?:authorization|cookie)"?\s*[:=]).*/gi, "$1 [hidden]")
      .replace(/\b(Basic|Bearer) [\w+/.=~-]{8,}/g, "$1 [hidden]");
  }

  #add(...values: readonly string[]): void {
    for (const value of values) if (value !== "") this.#values.add(value).add(decodePath(value));
  }
}
