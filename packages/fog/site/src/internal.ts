export { createLoopbackUri, startLedger, startReport, startView } from "./client-servers.ts";
export { type ClientSecrets, createClientAuthenticator } from "./client-tokens.ts";
export { SiteError } from "./error.ts";
export { CLOCK_METRIC } from "./health/clock-metric.ts";
export {
  fetchOwnReport,
  formatReport,
  type HealthReport,
  healthReportSchema,
  isFit,
  parseReport,
} from "./health/health-report.ts";
export { type ControlCommand, sendControl } from "./keys/control.ts";
export { HostRegistry } from "./keys/host-registry.ts";
export type { KeyStatus } from "./keys/key-status.ts";
export { LedgerWritePacer } from "./ledger-write-pacer.ts";
export { LoadingMark } from "./parts/loading-mark.ts";
export { mergeMetrics } from "./parts/merge-metrics.ts";
export { inChildProcess, servePart } from "./parts/part-process.ts";
export { type Part, type StartPart, SupervisedPart } from "./parts/supervised-part.ts";
export { PollPacer } from "./poll-pacer.ts";
export { startPublicPort } from "./ports/public-port.ts";
