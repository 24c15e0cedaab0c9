import { wallClock } from "@mobilecoin-ts/runtime";
import { MetricsRegistry, silentLogger } from "@mobilecoin-ts/service";
import type { HttpServer } from "@mobilecoin-ts/service/http";
import type { ServiceUri } from "@mobilecoin-ts/wire";
import { type CheckoutSettings, startCheckout } from "../../api/checkout/start-checkout.ts";
import { startJsonRpc } from "../../api/json-rpc/start-json-rpc.ts";
import { known } from "../../api/json-rpc/values/known.ts";
import type { ServiceServerOptions } from "../../api/shared/service-server.ts";
import { Invoices } from "../../engine/invoices/invoices.ts";
import type { WalletEngine } from "../../model/engine.ts";
import { observeEngine } from "./engine-metrics.ts";
import { type GuardedOptions, openGuarded } from "./open-guarded.ts";
import { type MobilecoindApiOptions, serveMobilecoind } from "./serve-mobilecoind.ts";
import { type HealthProblem, type StatusSources, statusPages } from "./status-routes.ts";

export interface ServeOptions
  extends Pick<GuardedOptions, "apiKey" | "noApiKey" | "depositsWebhookUrl">,
    MobilecoindApiOptions,
    ServiceServerOptions {
  /** The settings for the checkout pages of invoices, which need no API key. Default: not served. */
  readonly checkout?: CheckoutSettings;
  readonly metrics?: MetricsRegistry;
  /** Returns the reason why the ledger cannot be synced, if there is one. `/health` then responds with 503. */
  readonly syncStall?: (() => HealthProblem | undefined) | undefined;
}

export interface ServedEngine extends AsyncDisposable {
  /** The URL of the JSON-RPC API, the feeds, `/ready` and `/metrics`. */
  readonly url: string;
  readonly mobilecoindUri: ServiceUri | undefined;
  readonly mobilecoindJsonUrl: string | undefined;
  readonly checkoutUrl: string | undefined;
  /** Stops accepting calls and waits for in-flight calls to finish. The engine stays open. */
  close(): Promise<void>;
  /** Closes all ports and connections immediately, so that in-flight calls get no response. */
  disconnect(): Promise<void>;
}

/**
 * Serves an open engine through all APIs, with their guard, feeds, webhooks and metrics.
 *
 * @throws WalletServiceError `ApiKeyRequired`; ServiceError `Listen`, `AccessPolicy`
 */
export async function serveEngine(
  engine: WalletEngine,
  options: ServeOptions & Pick<GuardedOptions, "clock"> & StatusSources,
): Promise<ServedEngine> {
  const { facts = {}, host, port, allowedOrigins, allowedHosts } = options;
  const { metrics = new MetricsRegistry(), logger = silentLogger } = options;
  await using parts = new AsyncDisposableStack();
  parts.defer(observeEngine(engine, metrics, logger));
  const servers: Pick<HttpServer, "close">[] = [];
  const keep = <T extends Pick<HttpServer, "close"> & AsyncDisposable>(server: T): T => {
    servers.push(server);
    return parts.use(server);
  };
  // Webhooks start with the guard, and their events contain the URLs of checkout pages.
  const invoices = new Invoices(engine, options.clock ?? wallClock);
  if (options.checkout !== undefined) {
    const checkout = keep(
      await startCheckout(invoices, {
        ...options.checkout,
        chainId: facts.chainId ?? "",
        tokens: engine.network.tokens,
        logger,
        metrics,
      }),
    );
    invoices.checkoutUrl = options.checkout.publicUrl?.replace(/\/+$/, "") ?? checkout.url;
  }
  const isOffline = facts.offline ?? false;
  const guarded = parts.use(await openGuarded({ ...options, engine, logger, invoices, isOffline }));
  const { guard, upgrades } = guarded;
  const shared = { guard, logger, ...known({ allowedOrigins, allowedHosts }) };
  const pages = { ...guarded.pages, ...statusPages(engine, metrics, logger, options) };
  const { url } = keep(
    await startJsonRpc({ ...shared, ...known({ host, port }), network: facts, metrics, pages, upgrades }),
  );
  const addresses = await serveMobilecoind(
    { ...options, isLedgerOnly: false, engine, guard, metrics, logger },
    keep,
  );
  // Streams are ended first, because the servers would wait for them.
  parts.defer(() => guarded.close());
  const running = parts.move();
  const close = () => running.disposeAsync();
  const disconnect = async () => void (await Promise.all(servers.map((one) => one.close({ graceMs: 0 }))));
  return {
    url,
    ...addresses,
    checkoutUrl: invoices.checkoutUrl,
    close,
    disconnect,
    [Symbol.asyncDispose]: close,
  };
}
