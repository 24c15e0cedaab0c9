import { MetricsRegistry, silentLogger } from "@mobilecoin-ts/service";
import { HttpError, routeListener, sendJson } from "@mobilecoin-ts/service/http";
import { startJsonRpc } from "../../api/json-rpc/start-json-rpc.ts";
import { known } from "../../api/json-rpc/values/known.ts";
import { pageError } from "../../api/rest/page-error.ts";
import { describeExcluded } from "../../api/shared/ledger-only.ts";
import type { ServiceServerOptions } from "../../api/shared/service-server.ts";
import { LedgerTracker, type LedgerTrackerOptions } from "../../engine/ledger/ledger-tracker.ts";
import { restrictToLedger } from "../../engine/ledger/restrict-to-ledger.ts";
import type { Guard } from "../../guard/guard.ts";
import { createKeyCheck } from "../../guard/startup-key.ts";
import type { WalletEngine } from "../../model/engine.ts";
import { observeChain } from "./engine-metrics.ts";
import type { ServedEngine, ServeOptions } from "./serve-engine.ts";
import { serveMobilecoind } from "./serve-mobilecoind.ts";
import { statusPages } from "./status-routes.ts";

export type LedgerServiceOptions = LedgerTrackerOptions &
  ServiceServerOptions &
  Pick<
    ServeOptions,
    "apiKey" | "facts" | "metrics" | "mobilecoind" | "mobilecoindJson" | "optionalApis" | "syncStall"
  >;

type LedgerService = Omit<ServedEngine, "checkoutUrl" | "disconnect">;

/**
 * Starts a service that has no store, and serves only the ledger's methods on each API.
 *
 * @throws ServiceError `Listen`, `AccessPolicy`
 */
export async function startLedgerService(options: LedgerServiceOptions): Promise<LedgerService> {
  const { facts = {}, host, port, allowedOrigins, allowedHosts } = options;
  const { metrics = new MetricsRegistry(), logger = silentLogger } = options;
  await using parts = new AsyncDisposableStack();
  const tracker = parts.use(await LedgerTracker.start(options));
  parts.defer(observeChain(tracker, metrics, logger));
  const engine = restrictToLedger(tracker);
  const guard = createGuard(engine, options.apiKey);

  const excluded = pageError(new HttpError("NotFound", describeExcluded("this route")), logger);
  const { url } = parts.use(
    await startJsonRpc({
      ...known({ host, port, allowedOrigins, allowedHosts }),
      isLedgerOnly: true,
      guard,
      logger,
      metrics,
      network: facts,
      pages: statusPages(tracker, metrics, logger, options),
      otherwise: routeListener((c) => sendJson(c, excluded.status, excluded.body), logger),
    }),
  );
  const addresses = await serveMobilecoind(
    { ...options, isLedgerOnly: true, engine, guard, metrics, logger },
    (server) => parts.use(server),
  );

  const running = parts.move();
  const close = () => running.disposeAsync();
  return { url, ...addresses, close, [Symbol.asyncDispose]: close };
}

/** Returns a guard that knows only the API key that is set at startup, because other keys need a store. */
function createGuard(
  engine: WalletEngine,
  apiKey: string | undefined,
): Pick<Guard, "admit" | "authenticate"> {
  const authenticate = createKeyCheck(apiKey);
  return {
    authenticate,
    async admit({ caller }) {
      authenticate(caller);
      return engine;
    },
  };
}
