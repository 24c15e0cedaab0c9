import type { ServiceUri } from "@mobilecoin-ts/wire";
import { metricsAnswer } from "../server/http-pages.ts";
import { serviceMetrics } from "../server/service-metrics.ts";
import { type RunningServer, startServer } from "../server/start-server.ts";
import { type AdminOptions, adminRoutes } from "./admin.ts";
import { buildInfoRoutes } from "./build-info.ts";
import { type HealthOptions, healthRoutes } from "./health.ts";

/**
 * Starts the admin server. It uses a dedicated port because the admin API is unauthenticated. The same port serves
 * Prometheus metrics at `GET /metrics`.
 */
export function startAdminServer(
  listen: ServiceUri,
  options: AdminOptions & HealthOptions & { readonly routes?: Parameters<typeof startServer>[0]["routes"] },
): Promise<RunningServer> {
  return startServer({
    listen,
    logger: options.logger,
    interceptors: [serviceMetrics(options.metrics)],
    pages: new Map([["/metrics", async () => metricsAnswer(await options.metrics.text())]]),
    routes: (router) => {
      adminRoutes(router, options);
      healthRoutes(router, options);
      buildInfoRoutes(router);
      options.routes?.(router);
    },
  });
}
