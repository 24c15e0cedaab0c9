import type { Logger, MetricsRegistry } from "@mobilecoin-ts/service";
import { routeListener, sendJson, sendText } from "@mobilecoin-ts/service/http";
import type { Pages } from "../../api/shared/service-server.ts";
import type { WalletEngine } from "../../model/engine.ts";

/** The reason why the service cannot follow the ledger, as `/health` reports it. It must not contain secrets. */
export interface HealthProblem {
  readonly cause: string;
  readonly reason: string;
}

const UNREACHABLE: HealthProblem = {
  cause: "unreachable",
  reason: "no consensus node or Fog server responds",
};

/**
 * Returns the routes for monitoring, which need no API key.
 *
 * @param syncStall The health of the ledger sync, if the service runs one. It names the cause, so it replaces the
 * engine's own view.
 */
export function statusPages(
  engine: Pick<WalletEngine, "syncStatus">,
  metrics: MetricsRegistry,
  logger: Logger,
  syncStall?: () => HealthProblem | undefined,
): Pages {
  const findProblem =
    syncStall ?? (() => (engine.syncStatus.state === "unreachable" ? UNREACHABLE : undefined));
  return {
    "GET /live": routeListener((c) => sendText(c, 200, ""), logger),
    // A standby responds with 503. This route ignores the network, because a cancellation must arrive during an outage.
    "GET /active": routeListener((c) => sendText(c, 200, ""), logger),
    "GET /health": routeListener((c) => {
      const { state, mismatch, storeProblem } = engine.syncStatus;
      const reason = mismatch ?? storeProblem;
      const problem = reason === undefined ? findProblem() : { cause: state, reason };
      return problem === undefined ? sendText(c, 200, "") : sendJson(c, 503, `${JSON.stringify(problem)}\n`);
    }, logger),
    "GET /metrics": routeListener(async (c) => sendText(c, 200, await metrics.text()), logger),
    "GET /ready": routeListener((c) => {
      const { isReady, state, blocksBehind } = engine.syncStatus;
      const body = JSON.stringify({ is_ready: isReady, state, blocks_behind: String(blocksBehind) });
      return sendJson(c, isReady ? 200 : 503, `${body}\n`);
    }, logger),
  };
}
