import type { Logger, MetricsRegistry } from "@mobilecoin-ts/service";
import { routeListener, sendJson, sendText } from "@mobilecoin-ts/service/http";
import type { WalletEngine } from "../engine/engine.ts";
import type { Pages } from "../pages/guarded-routes.ts";

/** Returns the routes for monitoring, which need no API key. */
export function statusPages(
  engine: Pick<WalletEngine, "syncStatus">,
  metrics: MetricsRegistry,
  logger: Logger,
): Pages {
  return {
    "GET /metrics": routeListener(async (c) => sendText(c, 200, await metrics.text()), logger),
    "GET /ready": routeListener((c) => {
      const { isReady, state, blocksBehind } = engine.syncStatus;
      const body = JSON.stringify({ is_ready: isReady, state, blocks_behind: String(blocksBehind) });
      return sendJson(c, isReady ? 200 : 503, `${body}\n`);
    }, logger),
  };
}
