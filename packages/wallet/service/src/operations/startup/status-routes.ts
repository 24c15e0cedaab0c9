import type { Logger, MetricsRegistry } from "@mobilecoin-ts/service";
import { routeListener, sendJson, sendText } from "@mobilecoin-ts/service/http";
import type { Pages } from "../../api/shared/service-server.ts";
import type { SyncStatus, WalletEngine } from "../../model/engine.ts";

/** The reason why the service cannot follow the ledger, as `/health` reports it. It must not contain secrets. */
export interface HealthProblem {
  readonly cause: string;
  readonly reason: string;
  /** @internal The block that could not be read. */
  readonly blockIndex?: bigint;
}

const UNREACHABLE: HealthProblem = {
  cause: "unreachable",
  reason: "no consensus node or Fog server responds",
};

/** Returns the most serious problem. A stalled scan comes last, because it affects only one account. */
function describeProblem(status: SyncStatus, failure: HealthProblem | undefined): HealthProblem | undefined {
  const { state, mismatch, storeProblem, stalledScans = [], scannedBlockCount = 0n } = status;
  const reason = mismatch ?? storeProblem;
  if (reason !== undefined) return { cause: state, reason };
  const isOldBlock = failure?.blockIndex !== undefined && failure.blockIndex < scannedBlockCount;
  const stall = isOldBlock ? undefined : failure;
  const scan = stalledScans.find(({ blockIndex }) => stall === undefined || stall.blockIndex === blockIndex);
  return scan === undefined ? stall : { cause: "scanStalled", reason: scan.reason };
}

export interface StatusSources {
  /**
   * The health of the ledger sync, if the service runs one. It names the cause, so it replaces the engine's own view.
   * Over Fog, or with a ledger that another process syncs, the only network-related cause is `unreachable`.
   */
  readonly syncStall?: (() => HealthProblem | undefined) | undefined;
  /**
   * Returns the reason why the lease on the database is not being renewed. The engine's status omits it, because calls
   * wait through a short outage instead of failing.
   */
  readonly findLeaseProblem?: (() => string | undefined) | undefined;
}

/** Returns the routes for monitoring, which need no API key. */
export function statusPages(
  engine: Pick<WalletEngine, "syncStatus">,
  metrics: MetricsRegistry,
  logger: Logger,
  { syncStall, findLeaseProblem }: StatusSources = {},
): Pages {
  const readStatus = (): SyncStatus => {
    const storeProblem = findLeaseProblem?.();
    if (storeProblem === undefined) return engine.syncStatus;
    return { ...engine.syncStatus, state: "storeUnavailable", storeProblem, isReady: false };
  };
  const findProblem =
    syncStall ?? (() => (engine.syncStatus.state === "unreachable" ? UNREACHABLE : undefined));
  return {
    "GET /live": routeListener((c) => sendText(c, 200, ""), logger),
    // A standby responds with 503. This route ignores the network and the database, because a cancellation must arrive during an outage.
    "GET /active": routeListener((c) => sendText(c, 200, ""), logger),
    "GET /health": routeListener((c) => {
      const problem = describeProblem(readStatus(), findProblem());
      if (problem === undefined) return sendText(c, 200, "");
      return sendJson(c, 503, `${JSON.stringify({ cause: problem.cause, reason: problem.reason })}\n`);
    }, logger),
    "GET /metrics": routeListener(async (c) => sendText(c, 200, await metrics.text()), logger),
    "GET /ready": routeListener((c) => {
      const { isReady, state, blocksBehind } = readStatus();
      const body = JSON.stringify({ is_ready: isReady, state, blocks_behind: String(blocksBehind) });
      return sendJson(c, isReady ? 200 : 503, `${body}\n`);
    }, logger),
  };
}
