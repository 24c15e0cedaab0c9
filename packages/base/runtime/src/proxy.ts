/**
 * A connection that has a proxy never connects directly. Each transport therefore sends its requests with the proxy's own
 * functions, and does not depend on globals that other code can replace.
 */
import { explainBlockedRequest } from "./content-policy.ts";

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

/** The part of undici's `EnvHttpProxyAgent` that `fetch` uses. Node.js installs one if `NODE_USE_ENV_PROXY` is set. */
interface EnvProxyAgent {
  readonly constructor: new (options: { noProxy: string }) => EnvProxyAgent;
  dispatch(request: { readonly origin: unknown }, handler: unknown): boolean;
}

const LOOPBACK_URL = /^http:\/\/(?:localhost|127\.0\.0\.1|\[::1\])(?::\d+)?(?:[/?#]|$)/i;

let directAgent: EnvProxyAgent | undefined;

function isEnvProxyAgent(agent: unknown): agent is EnvProxyAgent {
  return agent?.constructor?.name === "EnvHttpProxyAgent";
}

/**
 * Calls the global `fetch`. On Node.js, loopback requests skip `HTTP_PROXY`, which cannot reach this machine's servers.
 *
 * @throws ContentPolicyError if a page's Content Security Policy blocks the request.
 */
export const platformFetch: ConnectionProxy["fetch"] = (...request) => {
  const [url, init] = request;
  const agent: unknown = Reflect.get(globalThis, Symbol.for("undici.globalDispatcher.2"));
  if (!isEnvProxyAgent(agent) || !LOOPBACK_URL.test(`${url}`))
    return explainBlockedRequest(url, () => fetch(...request));

  // Each redirect is dispatched separately, so a redirect to another host uses the proxy.
  const dispatch: EnvProxyAgent["dispatch"] = (hop, handler) => {
    directAgent ??= new agent.constructor({ noProxy: "*" });
    return (LOOPBACK_URL.test(`${hop.origin}`) ? directAgent : agent).dispatch(hop, handler);
  };
  const options = { dispatcher: { dispatch }, ...init };
  return fetch(url, options);
};
