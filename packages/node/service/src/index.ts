export {
  fibonacciDelays,
  fixedDelays,
  linearDelays,
  PEER_RETRY_POLICY,
  type Sleep,
  sleep,
} from "@mobilecoin-ts/runtime";
export { VERSION } from "@mobilecoin-ts/runtime/version";
export { CookieJar } from "@mobilecoin-ts/wire";
export { adminRoutes } from "./admin/admin.ts";
export { startAdminHttpGateway } from "./admin/admin-http-gateway.ts";
export { buildInfo, buildInfoJson, buildInfoRoutes } from "./admin/build-info.ts";
export { type HealthOptions, healthRoutes } from "./admin/health.ts";
export { startAdminServer } from "./admin/start-admin-server.ts";
export { CertificateWatcher } from "./certificates/certificate-watcher.ts";
export { findExpiry, loadAuthorities, trackExpiry } from "./certificates/expiry.ts";
export { checkKeyPair } from "./certificates/key-pair.ts";
export { type Authenticator, anonymousAuthenticator, tokenAuthenticator } from "./checks/authenticator.ts";
export {
  type CheckedCall,
  type RequestCheckOptions,
  type RequestChecks,
  requestChecks,
} from "./checks/request-checks.ts";
export * from "./client/index.ts";
export { ServiceError } from "./error.ts";
export { LogFilter } from "./log-filter.ts";
export { createLogger, type Logger, logFilterOf, setLogFilter, silentLogger } from "./logger.ts";
export { memoryTransport } from "./memory-transport.ts";
export {
  type Counter,
  type Gauge,
  type GaugeOptions,
  type Histogram,
  type HistogramOptions,
  type MetricOptions,
  type MetricsOptions,
  MetricsRegistry,
} from "./metrics.ts";
export { OpMetrics } from "./op-metrics.ts";
export { watchResources } from "./resources/watch-resources.ts";
export { type Closeable, gracefulRun } from "./run/graceful-run.ts";
export { PeriodicTask } from "./run/periodic-task.ts";
export type { CorsPolicy } from "./server/cors.ts";
export {
  type HttpAnswer,
  type HttpPages,
  metricsAnswer,
  startHttpPages,
  textAnswer,
} from "./server/http-pages.ts";
export type { MessageStreamHandler } from "./server/message-streams.ts";
export { RateLimiter } from "./server/rate-limiter.ts";
export { serviceMetrics } from "./server/service-metrics.ts";
export {
  type ListenAddress,
  type RunningServer,
  type ServerOptions,
  startServer,
} from "./server/start-server.ts";
export { staticFiles } from "./server/static-files.ts";
export type { TlsFiles } from "./server/tls-files.ts";
