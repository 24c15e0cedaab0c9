import type { RequestListener } from "node:http";
import { type MetricsRegistry, VERSION } from "@mobilecoin-ts/service";
import {
  type HttpServer,
  httpApp,
  listenerRoute,
  type RequestHead,
  sendText,
  type UpgradeListener,
} from "@mobilecoin-ts/service/http";
import { callerOf, requiresKey } from "../shared/caller.ts";
import { type Pages, type ServiceServerOptions, startServiceServer } from "../shared/service-server.ts";
import { type CallGuard, JsonRpcApi } from "./api.ts";
import { METHODS_V2 } from "./methods-v2.ts";
import { addApiRoutes } from "./server/api-routes.ts";
import { addPages } from "./server/custom-pages.ts";
import type { NetworkFacts } from "./service-facts.ts";
import { createTokenMetadataReader, type TokenMetadataOptions } from "./token-metadata.ts";
import { METHODS_V1 } from "./v1/methods-v1.ts";
import { known } from "./values/known.ts";

export interface JsonRpcOptions extends ServiceServerOptions {
  /** The guard that grants callers access to the engine. The engine stays open when the server is closed. */
  readonly guard: CallGuard;
  /** The network details that `get_network_status` reports. */
  readonly network?: Partial<NetworkFacts>;
  /** The source commit, reported by `version`. Default: empty. */
  readonly commit?: string;
  readonly tokenMetadata?: TokenMetadataOptions;
  /** Additional routes on the same port, by method and path, such as `GET /status`. They take precedence over the built-in routes. */
  readonly pages?: Pages;
  /** Handles requests that match no route. */
  readonly otherwise?: RequestListener;
  /** WebSocket listeners by path. */
  readonly upgrades?: Readonly<Record<string, UpgradeListener>>;
  /** The registry for the `wallet_service_calls_total` metric. */
  readonly metrics?: MetricsRegistry;
  /** @internal Whether to serve only the ledger's methods. */
  readonly isLedgerOnly?: boolean;
}

/**
 * Serves full-service's API at `/wallet/v2` and `/wallet`, and a liveness check at `/health`.
 *
 * @throws ServiceError `Listen`, or `AccessPolicy` for a malformed allowed host or origin
 */
export function startJsonRpc(options: JsonRpcOptions): Promise<HttpServer> {
  const {
    guard,
    network = {},
    commit = "",
    tokenMetadata,
    pages = {},
    otherwise,
    upgrades,
    logger,
  } = options;
  const networkFacts = { chainId: "", peers: [], txSources: [], ...network };
  const facts = {
    version: VERSION,
    commit,
    network: networkFacts,
    tokenMetadata: createTokenMetadataReader(networkFacts, tokenMetadata),
  };
  const calls = options.metrics?.counter({
    name: "wallet_service_calls_total",
    help: "JSON-RPC calls by method and by whether the API key was accepted. The method is unknown if the key is missing or invalid.",
    labels: ["method", "outcome"],
  });
  const shared = { guard, facts, ...known({ logger, calls, isLedgerOnly: options.isLedgerOnly }) };
  const app = httpApp();
  addPages(app, pages);
  app.get("/health", (c) => sendText(c, 200, ""));
  addApiRoutes(app, "/wallet/v2", new JsonRpcApi({ ...shared, methods: METHODS_V2 }), VERSION);
  addApiRoutes(app, "/wallet", new JsonRpcApi({ ...shared, methods: METHODS_V1 }), VERSION);
  if (otherwise !== undefined) app.all("*", listenerRoute(otherwise));
  return startServiceServer(options, { app, upgrades, acceptsAnyHost: hostExemption(guard) });
}

/**
 * Returns a predicate that identifies requests that are exempt from the host check. A request is exempt if a web page
 * could not use it to call the API.
 */
function hostExemption(guard: CallGuard): (request: RequestHead) => boolean {
  const authenticate = guard.authenticate?.bind(guard);
  if (authenticate !== undefined) return () => requiresKey({ authenticate });
  // A guard without `authenticate` may ignore the API key. Browsers send `Origin` with every POST, so a call without
  // that header does not come from a web page.
  return (request) => callerOf(request).apiKey !== undefined && request.headers.origin === undefined;
}
