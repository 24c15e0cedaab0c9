import { systemClock } from "@mobilecoin-ts/runtime";
import type { Logger, MetricsRegistry } from "@mobilecoin-ts/service";
import {
  findAwaitedStandbys,
  findLaggingSlots,
  findReplicationRisks,
  type Replication,
} from "./replication.ts";

const WARN_AFTER_MS = 10_000;

/** Reports unsafe and stalled replication in metrics and in the log. */
export class ReplicationMonitor {
  readonly #logger: Logger;
  #problems: readonly string[] = [];
  #server: string | undefined;
  /** The observed WAL positions that the standbys have yet to reach, oldest first. */
  #pending: { readonly position: bigint; readonly since: number }[] = [];
  #waitMs = 0;
  /** The slots that lack the oldest pending position. */
  #laggingSlots: readonly string[] = [];

  constructor(logger: Logger, metrics: MetricsRegistry | undefined) {
    this.#logger = logger;
    metrics?.gauge({
      name: "fog_recovery_db_replication_unsafe",
      help: "1 if a failover of the recovery database could lose data that clients have received, or else 0",
      collect: (gauge) => gauge.set(Number(this.#problems.length > 0)),
    });
    metrics?.gauge({
      name: "fog_recovery_db_replication_wait_seconds",
      help: "How long a write to the recovery database has been waiting to reach the standbys",
      collect: (gauge) => gauge.set(Math.floor(this.#waitMs / 1000)),
    });
    metrics?.gauge({
      name: "fog_recovery_db_slot_wait_seconds",
      help: "How long a write to the recovery database has been waiting, for each replication slot that lacks it",
      labels: ["slot"],
      collect: (gauge) => {
        gauge.reset();
        for (const slot of this.#laggingSlots) gauge.set({ slot }, Math.floor(this.#waitMs / 1000));
      },
    });
  }

  observe(replication: Replication, now = systemClock.now()): void {
    const risks = findReplicationRisks(replication);
    for (const risk of risks) {
      if (this.#problems.includes(risk.problem)) continue;
      this.#logger.warn({ ...risk }, "the recovery database's replication is unsafe");
    }
    this.#problems = risks.map(({ problem }) => problem);

    const { server, position } = replication;
    if (server !== this.#server) this.#pending = [];
    this.#server = server;
    if (this.#pending.at(-1)?.position !== position) this.#pending.push({ position, since: now });
    const oldest = this.#pending.findIndex(
      (seen) => findAwaitedStandbys(replication, seen.position) !== undefined,
    );
    this.#pending.splice(0, oldest < 0 ? this.#pending.length : oldest);
    const hasWarned = this.#waitMs >= WARN_AFTER_MS;
    const [awaited] = this.#pending;
    this.#waitMs = now - (awaited?.since ?? now);
    this.#laggingSlots = awaited === undefined ? [] : findLaggingSlots(replication, awaited.position);
    if (!hasWarned && this.#waitMs >= WARN_AFTER_MS) {
      const waitsFor = findAwaitedStandbys(replication, position);
      this.#logger.warn({ waitsFor }, "new records and reports are withheld until a standby has them");
    }
  }
}
