/**
 * Decides whether users can sync and be paid through this host. Unlike the load balancer's check, it also fails in an
 * outage that all hosts share. Only a passed check extends the result, so a check that hangs or throws is a failure too.
 *
 * `/health/users` reports whether all of these conditions have held at some point during the grace period:
 * - The report server, view and ledger are ready, every enclave responds, and the host is not impaired.
 * - The published report has not expired, its key is neither retired nor lost, and an ingest server is active with that key.
 * - View and ledger have every block, or are advancing close behind.
 * - The report certificate, the TLS certificate and the attestation collateral have not expired.
 */

import { type RecoveryDatabase, RecoveryError } from "@mobilecoin-ts/recovery";
import { abortable, systemClock } from "@mobilecoin-ts/runtime";
import { type Logger, PeriodicTask } from "@mobilecoin-ts/service";
import { NETWORK_BLOCKS, selectFact } from "../../health/chain-queries.ts";
import { EXPIRY_METRIC } from "../../health/faults.ts";
import { Query } from "../../health/query.ts";
import { parseSamples, type Sample } from "../../health/samples.ts";
import type { HostHealth } from "../health/host-health.ts";
import type { HostParts } from "../parts/host-parts.ts";

const CHECK_INTERVAL_MS = 5_000;
/** How long checks may fail. It covers a takeover by another host, and the load balancer's move away from an impaired one. */
const GRACE_MS = 45_000;
/** The lag beyond which a server that advances is still too late. A report is valid for this many blocks. */
const MAX_ADVANCING_LAG = 100;

const SERVED_BLOCKS = selectFact("servedBlocks", "fog-view", "fog-ledger");
/** The certificates that wallets check. */
const EXPIRIES = Query.select(EXPIRY_METRIC.name, {
  kind: { oneOf: ["report_chain", "tls_server", EXPIRY_METRIC.collateralKind] },
});

export interface Observation {
  /** Whether the parts that wallets use are ready, and the host is not impaired. */
  readonly isWorking: boolean;
  readonly samples: readonly Sample[];
  /** The report of a key that is neither retired nor lost, with the counter that its active server increments. */
  readonly report: { readonly expiry: bigint; readonly heartbeat: bigint } | undefined;
  readonly unixSeconds: number;
}

export class Availability {
  readonly #now: () => number;
  #passedAt = Number.NEGATIVE_INFINITY;
  #previous: { readonly served: number; readonly heartbeat: bigint | undefined } | undefined;

  constructor(now = systemClock.now) {
    this.#now = now;
  }

  get isAvailable(): boolean {
    return this.#now() - this.#passedAt <= GRACE_MS;
  }

  observe({ isWorking, samples, report, unixSeconds }: Observation): void {
    const heights = SERVED_BLOCKS.evaluate(samples).map(({ value }) => value);
    const served = heights.length === 2 ? Math.min(...heights) : 0;
    const previous = this.#previous;
    this.#previous = { served, heartbeat: report?.heartbeat };
    const blockCount = NETWORK_BLOCKS.evaluate(samples)[0]?.value;
    if (!isWorking || report === undefined || blockCount === undefined) return;

    // On an idle chain, only the heartbeat shows that the next block would be scanned.
    if (previous?.heartbeat === undefined || previous.heartbeat === report.heartbeat) return;
    if (report.expiry <= blockCount) return;
    if (EXPIRIES.evaluate(samples).some(({ value }) => value <= unixSeconds)) return;

    // View reports no blocks until there is one after the origin.
    const isCurrent = served >= blockCount || blockCount === 1;
    const isFollowing = served > previous.served && blockCount - served <= MAX_ADVANCING_LAG;
    if (isCurrent || isFollowing) this.#passedAt = this.#now();
  }
}

interface WatchOptions {
  readonly parts: HostParts;
  readonly health: HostHealth;
  readonly database: RecoveryDatabase;
  readonly logger: Logger;
}

/** Keeps `availability` current until disposal. */
export function watchAvailability(
  availability: Availability,
  { parts, health, database, logger }: WatchOptions,
): AsyncDisposable {
  const check = async (signal: AbortSignal): Promise<void> => {
    const [metrics, report] = await abortable(Promise.all([parts.text(), readReport(database)]), signal);
    availability.observe({
      isWorking: parts.canServe && parts.readState("report").isReady && health.report.impairment === "none",
      samples: parseSamples(metrics),
      report,
      unixSeconds: Date.now() / 1000,
    });
  };
  return new PeriodicTask(check, { name: "availability check", intervalMs: CHECK_INTERVAL_MS, logger });
}

async function readReport(database: RecoveryDatabase): Promise<Observation["report"]> {
  try {
    const report = (await database.reports()).find(({ fogReportId }) => fogReportId === "");
    if (report === undefined) return undefined;
    const status = await database.ingressKeyStatus(report.ingressPublicKey);
    if (status === undefined || status.retired || status.lost) return undefined;
    const { lease } = await database.coordination.readActivity(report.ingressPublicKey);
    return lease && { expiry: report.publicKeyExpiry, heartbeat: lease.heartbeat };
  } catch (error) {
    // A database outage has its own log message and alert.
    if (error instanceof RecoveryError && error.retryable) return undefined;
    throw error;
  }
}
