import type { ServiceUri } from "@mobilecoin-ts/wire";
import { readAdminToken } from "../client/admin-transport.ts";
import { metricsAnswer } from "../server/http-pages.ts";
import { serviceMetrics } from "../server/service-metrics.ts";
import { type RunningServer, startServer } from "../server/start-server.ts";
import { type AdminOptions, adminRoutes } from "./admin.ts";
import { guardAdminCalls } from "./admin-guard.ts";
import { buildInfoRoutes } from "./build-info.ts";
import { type HealthOptions, healthRoutes } from "./health.ts";

/**
 * Starts the admin server, which also serves Prometheus metrics at `GET /metrics`. Off loopback, or if `MC_ADMIN_TOKEN`
 * is set, calls that change state need that token, and so do all additional `routes`.
 *
 * @throws ServiceError `AdminToken`, `Listen` or `TlsFiles`
 */
export async function startAdminServer(
  listen: ServiceUri,
  options: AdminOptions & HealthOptions & { readonly routes?: Parameters<typeof startServer>[0]["routes"] },
): Promise<RunningServer> {
  return startServer({
    listen,
    logger: options.logger,
    interceptors: [serviceMetrics(options.metrics), guardAdminCalls(listen.host, readAdminToken())],
    pages: new Map([["/metrics", async () => metricsAnswer(await options.metrics.text())]]),
    routes: (router) => {
      adminRoutes(router, options);
      healthRoutes(router, options);
      buildInfoRoutes(router);
      options.routes?.(router);
    },
  });
}
