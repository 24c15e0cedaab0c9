import { type RecoveryDatabase, RecoveryError } from "@mobilecoin-ts/recovery";
import { abortable } from "@mobilecoin-ts/runtime";
import { type Logger, PeriodicTask } from "@mobilecoin-ts/service";
import type { IngestMetrics } from "./ingest-metrics.ts";

const INTERVAL_MS = 60_000;

/**
 * Periodically reports the number of invocations in the database. It includes decommissioned invocations, because the
 * official phone SDKs never stop querying them.
 */
export function trackInvocationCount(
  database: RecoveryDatabase,
  metrics: IngestMetrics,
  logger: Logger,
): PeriodicTask {
  return new PeriodicTask(
    async (signal) => {
      try {
        const { events } = await abortable(database.userEvents(0n), signal);
        metrics.gauge("invocation_count", events.filter(({ kind }) => kind === "newInvocation").length);
      } catch (error) {
        // A database outage has its own log message and alert.
        if (!(error instanceof RecoveryError && error.retryable)) throw error;
      }
    },
    { name: "invocation count", intervalMs: INTERVAL_MS, logger },
  );
}
