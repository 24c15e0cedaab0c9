import {
  adminRoutes,
  buildInfoRoutes,
  type HealthOptions,
  healthRoutes,
  type RunningServer,
  type ServerOptions,
  serviceMetrics,
  startServer,
} from "@mobilecoin-ts/service";
import { type AdmissionOptions, admitCalls } from "./admit-calls.ts";
import type { Mobilecoind } from "./mobilecoind.ts";

export interface MobilecoindServerOptions
  extends Omit<ServerOptions, "routes" | "interceptors" | "admit">,
    AdmissionOptions,
    HealthOptions {
  readonly mobilecoind: Mobilecoind;
}

/**
 * Serves mobilecoind's API over gRPC. The admin API is also served if `metrics` and `logger` are set. The API reveals
 * private keys, so it needs `guard`, `apiKey` or `noApiKey`. Requests from web pages are rejected unless their origin is
 * allowed. Closing the server leaves the engine open.
 *
 * @throws WalletServiceError `ApiKeyRequired`, `InvalidArgument`; ServiceError `Listen`, `TlsFiles`, `AccessPolicy`
 */
export async function startMobilecoind(options: MobilecoindServerOptions): Promise<RunningServer> {
  const { mobilecoind, guard, apiKey, noApiKey, allowedHosts = [], allowedOrigins = [], ...server } = options;
  const { listen, metrics, logger, cors } = server;
  const origins = [allowedOrigins, cors?.origins ?? []].flat();
  return startServer({
    ...server,
    admit: admitCalls({
      guard,
      apiKey,
      noApiKey,
      allowedHosts: [listen.host, ...allowedHosts],
      allowedOrigins: origins,
    }),
    cors: { origins: origins.includes("*") ? "*" : origins },
    interceptors: [...(metrics === undefined ? [] : [serviceMetrics(metrics)]), ...mobilecoind.interceptors],
    routes(router) {
      mobilecoind.addRoutes(router);
      healthRoutes(router, options);
      buildInfoRoutes(router);
      if (metrics === undefined || logger === undefined) return;
      const id = "href" in listen ? listen.href : `${listen.host}:${listen.port}`;
      adminRoutes(router, { name: "mobilecoind", id, config: () => ({}), metrics, logger });
    },
  });
}
