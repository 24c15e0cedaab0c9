import type { RecoveryDatabase } from "@mobilecoin-ts/recovery";
import { abortable } from "@mobilecoin-ts/runtime";
import { type Logger, PeriodicTask } from "@mobilecoin-ts/service";
import type { HostParts } from "../parts/host-parts.ts";
import type { HostHealth } from "./host-health.ts";
import { ImpairmentDetector } from "./impairment-detector.ts";
import type { OtherHosts } from "./other-hosts.ts";

const CHECK_INTERVAL_MS = 2_000;
const POLL_INTERVAL_MS = 500;

interface WatchOptions {
  readonly health: HostHealth;
  readonly parts: HostParts;
  readonly database: RecoveryDatabase;
  /** A trial has no other hosts. */
  readonly others: OtherHosts | undefined;
  readonly logger: Logger;
}

/** Keeps `health` and `others` current until disposal. The tasks are separate, so that a hanging dependency cannot delay the others. */
export function watchHealth({ health, parts, database, others, logger }: WatchOptions): AsyncDisposable {
  const tasks = new AsyncDisposableStack();
  const repeat = (name: string, intervalMs: number, work: () => Promise<void>) =>
    tasks.use(new PeriodicTask((signal) => abortable(work(), signal), { name, intervalMs, logger }));

  let scannedBlocks = 0;
  repeat("database height", CHECK_INTERVAL_MS, async () => {
    // A database outage is a separate impairment.
    scannedBlocks = Number((await database.highestKnownBlock().catch(() => undefined)) ?? -1n) + 1;
  });

  const detector = new ImpairmentDetector();
  repeat("impairment check", CHECK_INTERVAL_MS, async () => {
    const impairment = detector.observe(parts.listStates(), performance.now(), scannedBlocks);
    health.setImpairment(database.isReachable ? impairment : "database");
  });
  if (others === undefined) return tasks;

  repeat("host list", CHECK_INTERVAL_MS, () => others.refresh());

  const fetchReport = (address: string) => others.fetchReport(address);
  let wasWithdrawn = false;
  repeat("host poll", POLL_INTERVAL_MS, async () => {
    await Promise.all(others.addresses.map((address) => health.poll(address, fetchReport)));
    if (health.isWithdrawn === wasWithdrawn) return;
    wasWithdrawn = !wasWithdrawn;
    const { impairment } = health.report;
    if (wasWithdrawn)
      logger.warn({ impairment }, "this host is impaired, and leaves its users to another host");
    else logger.info({ impairment }, "this host no longer leaves its users to another host");
  });
  return tasks;
}
