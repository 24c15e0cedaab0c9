import type { MetricsRegistry } from "@mobilecoin-ts/service";
import { type HttpServer, httpApp, sendJson, sendText } from "@mobilecoin-ts/service/http";
import { type ServiceServerOptions, startServiceServer } from "../../api/shared/service-server.ts";
import type { Obstacle } from "../../storage/database/acquire-lease.ts";

/** The reason why a service with a database is not serving yet, as `/ready` reports it. */
export type StandbyState = Obstacle | "database_unreachable" | "starting";

/**
 * Serves the monitoring routes on the service's port until the service is ready to serve its API there.
 *
 * @throws ServiceError `Listen`, `AccessPolicy`
 */
export function startStandbyServer(
  options: ServiceServerOptions,
  metrics: MetricsRegistry,
  state: () => StandbyState,
): Promise<HttpServer> {
  const app = httpApp();
  app.get("/live", (c) => sendText(c, 200, ""));
  app.get("/metrics", async (c) => sendText(c, 200, await metrics.text()));
  // `/active` and `/health` fail too, so that a load balancer sends requests only to the active service.
  app.all("*", (c) => sendJson(c, 503, `${JSON.stringify({ is_ready: false, state: state() })}\n`));
  return startServiceServer(options, { app, acceptsAnyHost: () => true });
}
