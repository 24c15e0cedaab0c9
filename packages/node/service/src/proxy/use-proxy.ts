import http from "node:http";
import https from "node:https";
import { getDefaultProxy } from "@mobilecoin-ts/runtime/internal";
import { type Dispatcher, getGlobalDispatcher, setGlobalDispatcher } from "undici/index.js";
import { setActiveProxy } from "../client/active-proxy.ts";
import { ServiceError } from "../error.ts";
import { parseProxyUrl } from "./tunnel.ts";
import { TunnelProxy } from "./tunnel-proxy.ts";

/**
 * Sets the proxy for this thread on Node.js. It applies to every connection without a `proxy` option, to the global
 * `fetch`, and to the default agents of `node:http` and `node:https`. The proxy behaves as described for `createProxy`.
 * Call this function before you open a wallet. After you dispose of the result, new connections are direct.
 *
 * Call it again in each worker thread. Sockets that your own code opens stay direct. Loopback destinations use the proxy
 * too, and `NO_PROXY` has no effect. Replacing undici's global dispatcher does not affect the SDK or the global `fetch`.
 *
 * PostgreSQL must then be on a loopback IP address or a Unix socket. A private S3 archive needs `AWS_ACCESS_KEY_ID`,
 * `AWS_SECRET_ACCESS_KEY` and a region in its URL or `AWS_REGION`, because profiles and instance roles are not used.
 *
 * Requests that belong to no wallet connection, such as archive downloads and webhooks, share one SOCKS login.
 *
 * @param url `socks5://host:port` or `http://host:port`, optionally with `user:password@` before the host.
 * @throws ServiceError `Proxy` if the URL is invalid, a proxy is already set, a logger sends UDP packets to another
 * machine, or the runtime is not Node.js. On Bun and Deno, use `createProxy`.
 */
export function useProxy(url: string): Disposable {
  const proxy = new TunnelProxy(parseProxyUrl(url));
  const runtime = globalThis.navigator?.userAgent ?? "Node.js";
  if (!runtime.startsWith("Node.js")) {
    throw new ServiceError(
      "Proxy",
      `useProxy requires Node.js, because the built-in fetch of ${runtime} would bypass the proxy; pass createProxy(url) as each connection's \`proxy\` option instead`,
    );
  }
  if (getDefaultProxy() !== undefined)
    throw new ServiceError("Proxy", "a proxy is already set; dispose of it first");

  const previous = {
    fetch,
    dispatcher: getGlobalDispatcher(),
    http: http.globalAgent,
    https: https.globalAgent,
  };
  setActiveProxy(proxy);
  const isActive = () => getDefaultProxy() === proxy;
  // The global dispatcher covers `WebSocket` and earlier references to `fetch`. Other code may replace it, so the global
  // `fetch` also specifies the dispatcher in each request.
  const proxiedFetch: typeof fetch = async (input, init) =>
    isActive()
      ? previous.fetch(...withDispatcher(proxy.dispatcher, input, init))
      : previous.fetch(input, init);
  setGlobalDispatcher(proxy.dispatcher);
  globalThis.fetch = proxiedFetch;
  http.globalAgent = proxy.agent;
  https.globalAgent = proxy.agent;
  return {
    [Symbol.dispose]() {
      if (!isActive()) return;
      setActiveProxy(undefined);
      setGlobalDispatcher(previous.dispatcher);
      if (globalThis.fetch === proxiedFetch) globalThis.fetch = previous.fetch;
      http.globalAgent = previous.http;
      https.globalAgent = previous.https;
      void proxy.dispatcher.destroy();
    },
  };
}

/** Returns the arguments for `fetch` with a dispatcher added, unless the caller has specified one. */
function withDispatcher(
  dispatcher: Dispatcher,
  input: RequestInfo | URL,
  init: (RequestInit & { readonly dispatcher?: unknown }) | undefined,
): [RequestInfo | URL, RequestInit & { readonly dispatcher: unknown }] {
  // A `Request` can serve as the options, but spreading it would copy none of its fields.
  if (init instanceof Request) return [new Request(input, init), { dispatcher }];
  return [input, { ...init, dispatcher: init?.dispatcher ?? dispatcher }];
}
