import { type ListenAddress, MetricsRegistry, silentLogger } from "@mobilecoin-ts/service";
import { ServiceUri } from "@mobilecoin-ts/wire";
import type { WalletEngine } from "../engine/engine.ts";
import type { ServiceServerOptions } from "../json-rpc/server/service-server.ts";
import type { NetworkFacts } from "../json-rpc/service-facts.ts";
import { startJsonRpc } from "../json-rpc/start-json-rpc.ts";
import { known } from "../json-rpc/values/known.ts";
import { guardCalls } from "../mobilecoind/guard-calls.ts";
import { startMobilecoindJson } from "../mobilecoind/json/gateway.ts";
import { Mobilecoind } from "../mobilecoind/mobilecoind.ts";
import { startMobilecoind } from "../mobilecoind/start-mobilecoind.ts";
import { type GuardedOptions, openGuarded } from "../open-guarded.ts";
import { observeEngine } from "./engine-metrics.ts";
import { statusPages } from "./status-routes.ts";

export interface ServeOptions
  extends Pick<GuardedOptions, "apiKey" | "depositsWebhookUrl">,
    ServiceServerOptions {
  /** The network details that `get_network_status` reports. */
  readonly facts?: Partial<NetworkFacts>;
  /** The address at which to serve mobilecoind's gRPC API. Default: not served. */
  readonly mobilecoind?: ServiceUri | ListenAddress;
  /** The address at which to serve mobilecoind's JSON gateway. Default: not served. */
  readonly mobilecoindJson?: Pick<ServiceServerOptions, "host" | "port">;
  readonly metrics?: MetricsRegistry;
}

export interface ServedEngine extends AsyncDisposable {
  /** The URL of the JSON-RPC API, the feeds, `/ready` and `/metrics`. */
  readonly url: string;
  readonly mobilecoindUri: ServiceUri | undefined;
  readonly mobilecoindJsonUrl: string | undefined;
  /** Stops accepting calls and waits for in-flight calls to finish. The engine stays open. */
  close(): Promise<void>;
}

/**
 * Serves an open engine through all APIs, with their guard, feeds, webhooks and metrics.
 *
 * @throws ServiceError `Listen`, `AccessPolicy`
 */
export async function serveEngine(
  engine: WalletEngine,
  options: ServeOptions & Pick<GuardedOptions, "clock">,
): Promise<ServedEngine> {
  const { facts = {}, host, port, allowedOrigins, allowedHosts, mobilecoind, mobilecoindJson } = options;
  const { metrics = new MetricsRegistry(), logger = silentLogger } = options;
  await using parts = new AsyncDisposableStack();
  parts.defer(observeEngine(engine, metrics, logger));
  const guarded = parts.use(await openGuarded({ ...options, engine, logger }));
  const { guard, upgrades } = guarded;
  const shared = { guard, logger, ...known({ allowedOrigins, allowedHosts }) };
  const pages = { ...guarded.pages, ...statusPages(engine, metrics, logger) };
  const { url } = parts.use(
    await startJsonRpc({ ...shared, ...known({ host, port }), network: facts, metrics, pages, upgrades }),
  );
  let mobilecoindUri: ServiceUri | undefined;
  let mobilecoindJsonUrl: string | undefined;
  if (mobilecoind !== undefined || mobilecoindJson !== undefined) {
    const daemon = new Mobilecoind({
      engine,
      chainId: facts.chainId ?? "",
      peers: (facts.peers ?? []).map((uri) => new ServiceUri("consensusClient", uri)),
      interceptors: [guardCalls(guard)],
    });
    if (mobilecoind !== undefined) {
      const server = await startMobilecoind({ ...shared, mobilecoind: daemon, listen: mobilecoind, metrics });
      mobilecoindUri = parts.use(server).uri;
    }
    if (mobilecoindJson !== undefined) {
      const client = (apiKey: string | undefined) => daemon.clientFor(apiKey);
      const server = await startMobilecoindJson({ ...shared, ...known(mobilecoindJson), client });
      mobilecoindJsonUrl = parts.use(server).url;
    }
  }
  // Streams are ended first, because the servers would wait for them.
  parts.defer(() => guarded.close());
  const running = parts.move();
  const close = () => running.disposeAsync();
  return { url, mobilecoindUri, mobilecoindJsonUrl, close, [Symbol.asyncDispose]: close };
}
