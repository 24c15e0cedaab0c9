import type { ReportSigner } from "@mobilecoin-ts/fog";
import type { RecoveryDatabase } from "@mobilecoin-ts/recovery";
import { abortable } from "@mobilecoin-ts/runtime";
import {
  buildInfoRoutes,
  type CorsPolicy,
  healthRoutes,
  type Logger,
  MetricsRegistry,
  PeriodicTask,
  type RunningServer,
  requestChecks,
  serviceMetrics,
  startServer,
} from "@mobilecoin-ts/service";
import type { ServiceUri } from "@mobilecoin-ts/wire";
import { CachedReports, type CanServeCached } from "./cached-reports.ts";
import { CurrentSigner, type SigningFiles } from "./current-signer.ts";
import { addReportService } from "./report-service.ts";

const REFRESH_INTERVAL_MS = 1000;

export interface ReportServerOptions {
  /** The URI to listen on. Its kind must be `fogReport`. */
  readonly listen: ServiceUri;
  /** The health status is NOT_SERVING until the reports have been read, and while the database is unreachable. */
  readonly database: Pick<RecoveryDatabase, "reports"> & Partial<Pick<RecoveryDatabase, "isReachable">>;
  /**
   * Selects the reports of the last successful read that are served while the database is unreachable or hangs. By
   * default, none is, because its key may have been lost since. Accept only a key that this machine holds.
   */
  readonly canServeCached?: CanServeCached;
  /** A fixed signer, or files that are reloaded when they change. The status is NOT_SERVING if the chain has expired. */
  readonly signer: ReportSigner | SigningFiles;
  readonly logger: Logger;
  readonly chainId?: string;
  readonly metrics?: MetricsRegistry;
  readonly cors?: CorsPolicy;
}

/**
 * Starts a report server (07 section 2.3), which runs until it is closed. Logs a warning if the reference's clients
 * would reject the signer's certificate chain.
 *
 * @throws SigningFilesError
 */
export async function startReportServer(options: ReportServerOptions): Promise<RunningServer> {
  const { listen, database, signer, logger, chainId, cors, metrics = new MetricsRegistry() } = options;
  const checks = requestChecks(chainId === undefined ? {} : { chainId });
  const source = options.canServeCached ? new CachedReports(database, options.canServeCached) : database;
  using starting = new DisposableStack();
  const current = starting.use(new CurrentSigner(signer, logger));
  let hasReports = false;
  const server = await startServer({
    listen,
    logger,
    metrics,
    interceptors: [serviceMetrics(metrics, "fog_report_service")],
    ...(cors === undefined ? {} : { cors }),
    routes: (router) => {
      addReportService(router, {
        database: source,
        get signer() {
          return current.signer;
        },
        checks,
        logger,
      });
      healthRoutes(router, {
        status: () =>
          hasReports && database.isReachable !== false && !current.checkExpired() ? "SERVING" : "NOT_SERVING",
      });
      buildInfoRoutes(router);
    },
  });
  const parts = starting.move();
  const servedExpiry = metrics.gauge({
    name: "fog_report_served_expiry",
    help: "The block at which the latest report that the server returns expires, or 0 if it has no report.",
  });
  // While a standby is behind, the database returns the reports of an earlier read, so that read must be recent.
  const refreshing = new PeriodicTask(
    async (signal) => {
      current.checkExpired();
      try {
        const reports = await abortable(source.reports(), signal);
        servedExpiry.set(Math.max(0, ...reports.map(({ publicKeyExpiry }) => Number(publicKeyExpiry))));
        hasReports = true;
      } catch (error) {
        // Outages, stalled standbys and failed requests have their own log messages.
        logger.debug({ err: error }, "cannot refresh the reports");
      }
    },
    { name: "report refresh", intervalMs: REFRESH_INTERVAL_MS },
  );
  const close: RunningServer["close"] = async (closeOptions) => {
    parts.dispose();
    await Promise.all([server.close(closeOptions), refreshing.close()]);
  };
  return {
    port: server.port,
    uri: server.uri,
    get connectionCount() {
      return server.connectionCount;
    },
    close,
    [Symbol.asyncDispose]: close,
  };
}
