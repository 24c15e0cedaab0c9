/**
 * Decides which reports a host may serve without the database. A report promises that Fog scans every block before its
 * expiry with its key. A host that holds the key keeps that promise even if the database is lost, because its state file
 * restores the key's record, and it then rescans. A retired key is also scanned until its expiry.
 *
 * A key that was reported as lost is not, and the official phone SDKs would miss the payment. A host that is cut off
 * from the database can learn that only from another host, so it drops each key that a working host no longer lists.
 */
import { bytesToHex } from "@mobilecoin-ts/crypto";
import type { RecoveryDatabase, StoredReport } from "@mobilecoin-ts/recovery";
import { abortable } from "@mobilecoin-ts/runtime";
import { type Logger, PeriodicTask } from "@mobilecoin-ts/service";
import { ServiceUri } from "@mobilecoin-ts/wire";
import { KEY_HELD_METRIC } from "../../health/ingest-backups.ts";
import { parseSamples } from "../../health/samples.ts";
import { isFit, parseReport } from "../health/health-report.ts";
import type { OtherHosts } from "../health/other-hosts.ts";
import { fetchMetrics } from "../parts/fetch-metrics.ts";

const INTERVAL_MS = 2_000;
/** This is longer than the supervisor waits for the metrics of a silent part. */
const METRICS_TIMEOUT_MS = 5_000;

export class HeldKeys {
  readonly #fetchOwnMetrics: () => Promise<string | undefined>;
  #held: ReadonlySet<string> = new Set();
  readonly #dropped = new Set<string>();
  #refreshing: Promise<void> | undefined;

  constructor(fetchOwnMetrics: () => Promise<string | undefined>) {
    this.#fetchOwnMetrics = fetchOwnMetrics;
  }

  /** Returns whether the host may serve a report while its ledger has `blockCount` blocks. */
  async canServe({ ingressPublicKey, publicKeyExpiry }: StoredReport, blockCount: bigint): Promise<boolean> {
    const key = bytesToHex(ingressPublicKey);
    // The last observation may date from a stall, during which the ingest part was silent.
    if (!this.#held.has(key)) await this.refresh();
    if (!this.#held.has(key)) return false;
    if (this.#dropped.has(key)) return false;
    return blockCount < publicKeyExpiry;
  }

  /** Reads this host's metrics, once for all concurrent callers. Only a running enclave counts, because a state file may be impossible to unseal. */
  refresh(): Promise<void> {
    this.#refreshing ??= this.#fetchOwnMetrics()
      .then((metrics) => {
        const held = listOutstandingKeys(metrics).filter(({ isHeld }) => isHeld);
        this.#held = new Set(held.map(({ key }) => key));
      })
      .finally(() => {
        this.#refreshing = undefined;
      });
    return this.#refreshing;
  }

  /** Records another host's metrics. The keys stay dropped if that host then fails too. */
  observeOther(metrics: string | undefined): void {
    const report = parseReport(metrics);
    if (report === undefined || !isFit(report)) return;
    const outstanding = new Set(listOutstandingKeys(metrics).map(({ key }) => key));
    for (const key of this.#held.difference(outstanding)) this.#dropped.add(key);
  }

  /** Records that the database is reachable, so that its own records apply again. */
  observeDatabase(): void {
    this.#dropped.clear();
  }
}

/** Returns the keys that still have blocks to scan, once for each of a host's ingest servers. */
function listOutstandingKeys(metrics = ""): { readonly key: string; readonly isHeld: boolean }[] {
  return parseSamples(metrics)
    .filter(({ name }) => name === KEY_HELD_METRIC)
    .map(({ labels, value }) => ({ key: labels.ingress_key ?? "", isHeld: value === 1 }));
}

interface WatchOptions {
  /** This host's admin port, as `host:port`. */
  readonly adminAddress: string;
  readonly others: OtherHosts;
  readonly database: Pick<RecoveryDatabase, "isReachable">;
  readonly logger: Logger;
}

/** Returns keys that stay current until disposal. The tasks are separate, so that a hanging dependency cannot delay the others. */
export function watchHeldKeys(options: WatchOptions): Pick<HeldKeys, "canServe"> & AsyncDisposable {
  const { adminAddress, others, database, logger } = options;
  const admin = ServiceUri.fromResponderId("admin", adminAddress, false);
  const keys = new HeldKeys(() => fetchMetrics(admin, METRICS_TIMEOUT_MS));
  const tasks = new AsyncDisposableStack();
  const repeat = (name: string, work: () => Promise<unknown>) => {
    const run = async (signal: AbortSignal) => void (await abortable(work(), signal));
    tasks.use(new PeriodicTask(run, { name, intervalMs: INTERVAL_MS, logger }));
  };

  repeat("held keys", () => keys.refresh());
  repeat("host list", () => others.refresh());
  repeat("other hosts' keys", async () => {
    if (database.isReachable) return keys.observeDatabase();
    await Promise.all(
      others.addresses.map(async (address) => keys.observeOther(await others.fetchMetrics(address))),
    );
  });
  return Object.assign(tasks, { canServe: keys.canServe.bind(keys) });
}
