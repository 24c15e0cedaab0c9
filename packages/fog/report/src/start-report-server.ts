import type { ReportSigner } from "@mobilecoin-ts/fog";
import type { RecoveryDatabase } from "@mobilecoin-ts/recovery";
import {
  buildInfoRoutes,
  type CorsPolicy,
  healthRoutes,
  type Logger,
  MetricsRegistry,
  type RunningServer,
  requestChecks,
  serviceMetrics,
  startServer,
} from "@mobilecoin-ts/service";
import type { ServiceUri } from "@mobilecoin-ts/wire";
import { referenceRejection } from "./reference-rejection.ts";
import { addReportService } from "./report-service.ts";

export interface ReportServerOptions {
  /** The URI to listen on. Its kind must be `fogReport`. */
  readonly listen: ServiceUri;
  /** The health status is NOT_SERVING while the database is unreachable. */
  readonly database: Pick<RecoveryDatabase, "reports"> & Partial<Pick<RecoveryDatabase, "isReachable">>;
  readonly signer: ReportSigner;
  readonly logger: Logger;
  readonly chainId?: string;
  readonly metrics?: MetricsRegistry;
  readonly cors?: CorsPolicy;
}

/**
 * Starts a report server (07 section 2.3), which runs until it is closed. Logs a warning if the reference's clients
 * would reject the signer's certificate chain.
 */
export function startReportServer(options: ReportServerOptions): Promise<RunningServer> {
  const { listen, database, signer, logger, chainId, cors, metrics = new MetricsRegistry() } = options;
  const checks = requestChecks(chainId === undefined ? {} : { chainId });
  const reason = referenceRejection(signer.chain, new Date());
  if (reason !== undefined) {
    logger.warn(
      { reason },
      "wallets built on the reference implementation will reject the certificate chain",
    );
  }
  return startServer({
    listen,
    logger,
    metrics,
    interceptors: [serviceMetrics(metrics, "fog_report_service")],
    ...(cors === undefined ? {} : { cors }),
    routes: (router) => {
      addReportService(router, { database, signer, checks, logger });
      healthRoutes(router, { status: () => (database.isReachable === false ? "NOT_SERVING" : "SERVING") });
      buildInfoRoutes(router);
    },
  });
}
