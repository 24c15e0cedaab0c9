import { fetchHostMetrics, HostRegistry, parseReport } from "@mobilecoin-ts/fog-site/internal";
import type { HostHealth } from "@mobilecoin-ts/fog-site/internal/host";
import type { RecoveryDatabase } from "@mobilecoin-ts/recovery";
import { abortable } from "@mobilecoin-ts/runtime";
import { PeriodicTask } from "@mobilecoin-ts/service";
import { parseSamples } from "../../../../health/samples.ts";
import type { Run } from "../run-context.ts";
import { ImpairmentDetector } from "./impairment-detector.ts";

const CHECK_INTERVAL_MS = 2_000;
const POLL_INTERVAL_MS = 500;

/** Keeps `health` current until shutdown. The tasks are separate, so that a hanging dependency cannot delay the others. */
export function watchHealth(
  { site, parts, keep, logger }: Run,
  health: HostHealth,
  database: RecoveryDatabase,
): void {
  const repeat = (name: string, intervalMs: number, work: () => Promise<void>) =>
    keep(new PeriodicTask((signal) => abortable(work(), signal), { name, intervalMs, logger }));

  let scannedBlocks = 0;
  repeat("database height", CHECK_INTERVAL_MS, async () => {
    // A database outage is a separate impairment.
    scannedBlocks = Number((await database.highestKnownBlock().catch(() => undefined)) ?? -1n) + 1;
  });

  const detector = new ImpairmentDetector();
  repeat("impairment check", CHECK_INTERVAL_MS, async () => {
    const impairment = detector.observe(parseSamples(await parts.text()), performance.now(), scannedBlocks);
    health.setImpairment(database.isReachable ? impairment : "database");
  });
  if (site.database === undefined) return;

  const registry = new HostRegistry(database, site.database.token);
  let others: readonly string[] = [];
  repeat("host list", CHECK_INTERVAL_MS, async () => {
    // The ingest part reports a failure of this query, and the last list must outlive an outage.
    const hosts = await registry.read().catch(() => undefined);
    others = hosts?.map(({ address }) => address).filter((address) => address !== site.peerAddress) ?? others;
  });

  const fetchReport = async (address: string) =>
    parseReport(await fetchHostMetrics(address, registry.password));
  let wasWithdrawn = false;
  repeat("host poll", POLL_INTERVAL_MS, async () => {
    await Promise.all(others.map((address) => health.poll(address, fetchReport)));
    if (health.isWithdrawn === wasWithdrawn) return;
    wasWithdrawn = !wasWithdrawn;
    const { impairment } = health.report;
    if (wasWithdrawn)
      logger.warn({ impairment }, "this host is impaired, and leaves its users to another host");
    else logger.info({ impairment }, "this host no longer leaves its users to another host");
  });
}
