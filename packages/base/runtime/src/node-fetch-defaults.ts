/**
 * Chooses how our requests travel on Node.js, whose `fetch` is undici.
 *
 * They use HTTP/1.1, although undici prefers HTTP/2. Over HTTP/2, a process's requests share one connection, so an abort
 * does not replace a dead connection, a proxy's routine GOAWAY fails the POST requests that are on their way, and small
 * flow control windows limit downloads.
 *
 * The choice is never passed as the `dispatcher` option. An app's `fetch` may add its proxy only if that option is
 * missing, and we would then bypass the proxy. Instead, the global dispatcher is wrapped while `fetch` is being called.
 * `fetch` reads it synchronously, so the app's other requests never see the wrapper.
 */

/** The part of undici's `Dispatcher` that `fetch` uses. */
interface Dispatcher {
  readonly isMockActive?: boolean;
  dispatch(hop: { readonly origin: unknown; readonly allowH2?: boolean }, handler: unknown): boolean;
}

/** The dispatcher that Node.js installs if `NODE_USE_ENV_PROXY` is set. */
interface EnvProxyAgent extends Dispatcher {
  readonly constructor: new (options: { noProxy: string }) => Dispatcher;
}

const GLOBAL_DISPATCHER: unique symbol = Symbol.for("undici.globalDispatcher.2");
const shared: {
  readonly Response?: unknown;
  readonly Bun?: unknown;
  readonly Deno?: unknown;
  [GLOBAL_DISPATCHER]?: Dispatcher;
} = globalThis;

const LOOPBACK_ORIGIN = /^http:\/\/(?:localhost|127\.0\.0\.1|\[::1\])(?::\d+)?$/i;

let directAgent: Dispatcher | undefined;

/**
 * Returns the result of `send`. On Node.js, a request that it starts synchronously, without a dispatcher of its own, uses
 * HTTP/1.1. If the request is for loopback, it also skips `HTTP_PROXY`, which cannot reach this machine's servers.
 */
export function withNodeDefaults(send: () => Promise<Response>): Promise<Response> {
  const agent = findGlobalDispatcher();
  if (agent === undefined) return send();

  const dispatch = routeHops(agent);
  const wrapper = new Proxy(agent, {
    get: (target, name) => (name === "dispatch" ? dispatch : Reflect.get(target, name)),
  });
  // This has no effect if the global object is frozen.
  Reflect.set(shared, GLOBAL_DISPATCHER, wrapper);
  try {
    return send();
  } finally {
    // An app's `fetch` may have installed another dispatcher.
    if (shared[GLOBAL_DISPATCHER] === wrapper) shared[GLOBAL_DISPATCHER] = agent;
  }
}

/** Returns the dispatcher of the built-in `fetch`, or undefined if it has none or an app's test has mocked it. */
function findGlobalDispatcher(): Dispatcher | undefined {
  // These runtimes have a global dispatcher if an app imports undici, but their `fetch` does not use it.
  if (shared.Bun !== undefined || shared.Deno !== undefined) return undefined;
  // Node.js loads undici, which installs the dispatcher, when one of its classes is first read.
  if (shared.Response === undefined) return undefined;
  const agent = shared[GLOBAL_DISPATCHER];
  return agent?.isMockActive ? undefined : agent;
}

/** Returns a function that dispatches each hop of a request. A redirect is a separate hop. */
function routeHops(agent: Dispatcher): Dispatcher["dispatch"] {
  return (hop, handler) => {
    const origin = `${hop.origin}`;
    // An agent has a separate pool for these hops, so the app's own requests can still use HTTP/2.
    if (origin.startsWith("https:")) return agent.dispatch({ ...hop, allowH2: false }, handler);
    if (!isEnvProxyAgent(agent) || !LOOPBACK_ORIGIN.test(origin)) return agent.dispatch(hop, handler);
    directAgent ??= new agent.constructor({ noProxy: "*" });
    return directAgent.dispatch(hop, handler);
  };
}

function isEnvProxyAgent(agent: Dispatcher): agent is EnvProxyAgent {
  return agent.constructor?.name === "EnvHttpProxyAgent";
}
