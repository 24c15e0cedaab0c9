export {
  type Delays,
  fibonacciDelays,
  fixedDelays,
  jitter,
  linearDelays,
  PEER_RETRY_POLICY,
  type RetryOptions,
  type RetryPolicy,
  type Sleep,
  sleep,
} from "@mobilecoin-ts/runtime";
export { VERSION } from "@mobilecoin-ts/runtime/version";
export { CookieJar } from "@mobilecoin-ts/wire";
export { type AdminOptions, adminRoutes } from "./admin/admin.ts";
export {
  type AdminHttpGateway,
  type AdminHttpGatewayOptions,
  startAdminHttpGateway,
} from "./admin/admin-http-gateway.ts";
export { type BuildInfo, buildInfo, buildInfoJson, buildInfoRoutes } from "./admin/build-info.ts";
export { type HealthOptions, healthRoutes } from "./admin/health.ts";
export { startAdminServer } from "./admin/start-admin-server.ts";
export { CertificateWatcher } from "./certificates/certificate-watcher.ts";
export { findExpiry, loadAuthorities, trackExpiry } from "./certificates/expiry.ts";
export { checkKeyPair } from "./certificates/key-pair.ts";
export {
  type AuthenticationFailure,
  type AuthenticationResult,
  type Authenticator,
  anonymousAuthenticator,
  type BasicCredentials,
  type TokenAuthenticatorOptions,
  tokenAuthenticator,
} from "./checks/authenticator.ts";
export {
  type CheckedCall,
  type RequestCheckOptions,
  type RequestChecks,
  requestChecks,
} from "./checks/request-checks.ts";
export * from "./client/index.ts";
export { ServiceError, type ServiceErrorCode } from "./error.ts";
export { LogFilter, type LogLevel } from "./log-filter.ts";
export {
  createLogger,
  type Logger,
  type LoggerOptions,
  logFilterOf,
  setLogFilter,
  silentLogger,
} from "./logger.ts";
export { type MemoryTransportOptions, memoryTransport } from "./memory-transport.ts";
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
export { OpMetrics, type OpNames } from "./op-metrics.ts";
export { type WatchResourcesOptions, watchResources } from "./resources/watch-resources.ts";
export { type Closeable, type GracefulRunOptions, gracefulRun } from "./run/graceful-run.ts";
export { PeriodicTask, type PeriodicTaskOptions } from "./run/periodic-task.ts";
export type { CorsPolicy } from "./server/cors.ts";
export {
  type HttpAnswer,
  type HttpPages,
  type HttpPagesOptions,
  metricsAnswer,
  startHttpPages,
  textAnswer,
} from "./server/http-pages.ts";
export type { MessageStreamHandler } from "./server/message-streams.ts";
export { RateLimiter } from "./server/rate-limiter.ts";
export { serviceMetrics } from "./server/service-metrics.ts";
export {
  DEFAULT_MAX_CALLS,
  DEFAULT_MAX_CONNECTIONS,
  DEFAULT_MAX_HEADER_BYTES,
  DEFAULT_MAX_REQUEST_BYTES,
  DEFAULT_MAX_STREAMS_PER_CONNECTION,
  type ListenAddress,
  type RunningServer,
  type ServerOptions,
  startServer,
} from "./server/start-server.ts";
export { staticFiles } from "./server/static-files.ts";
export type { TlsFiles } from "./server/tls-files.ts";
