/**
 * A connection that has a proxy never connects directly. Each transport therefore sends its requests with the proxy's own
 * functions, and does not depend on globals that other code can replace.
 */
import { explainBlockedRequest } from "./content-policy.ts";
import { withNodeDefaults } from "./node-fetch-defaults.ts";

/** A SOCKS5 or HTTP proxy for a connection. Create one with `createProxy` from `mobilecoin-ts/sdk/proxy`. */
export interface ConnectionProxy {
  /** Sends a request through the proxy. It takes a URL, not a `Request`. */
  fetch(url: string | URL, init?: RequestInit): Promise<Response>;
  /**
   * Returns the same proxy with separate connections. Unless the proxy's URL has a login, the result also has a new random
   * SOCKS login, so that Tor uses separate circuits.
   */
  isolate(): ConnectionProxy;
}

/** An app can load several copies of the SDK, which must all use the same default proxy. */
const DEFAULT_PROXY: unique symbol = Symbol.for("mobilecoin-ts.defaultProxy");
const shared: typeof globalThis & { [DEFAULT_PROXY]?: ConnectionProxy | undefined } = globalThis;

/** Returns the proxy that `useProxy` has set for connections that do not specify one. */
export function getDefaultProxy(): ConnectionProxy | undefined {
  return shared[DEFAULT_PROXY];
}

export function setDefaultProxy(proxy: ConnectionProxy | undefined): void {
  shared[DEFAULT_PROXY] = proxy;
}

/** Sends a request through the default proxy if one is set, and otherwise with `platformFetch`. */
export const defaultFetch: ConnectionProxy["fetch"] = (...request) =>
  getDefaultProxy()?.fetch(...request) ?? platformFetch(...request);

/** Returns the function that sends a caller's requests: its custom `fetch` if it has one, and otherwise `defaultFetch`. */
export function chooseFetch<Url extends string | URL, Init extends RequestInit>(
  custom: ((url: Url, init: Init) => Promise<Response>) | undefined,
): (url: Url, init: Init) => Promise<Response> {
  return custom === undefined ? defaultFetch : (url, init) => sendOnPlatform(url, () => custom(url, init));
}

/** Calls the global `fetch`. @throws ContentPolicyError if a page's Content Security Policy blocks the request. */
export const platformFetch: ConnectionProxy["fetch"] = (...request) =>
  sendOnPlatform(request[0], () => fetch(...request));

function sendOnPlatform(url: string | URL, send: () => Promise<Response>): Promise<Response> {
  return explainBlockedRequest(url, () => withNodeDefaults(send));
}
