import type { MetricsRegistry } from "@mobilecoin-ts/service";
import type { Violation, WatcherDb } from "./watcher-db.ts";

export interface ObservedWatcher {
  readonly db: Pick<WatcherDb, "urls" | "lastSynced" | "violations">;
  /** The last error of each failing source, by URL. */
  readonly failures: ReadonlyMap<string, string>;
  /** Returns the block count of the watcher's local ledger, if there is one. */
  readonly ledgerBlockCount: (() => bigint) | undefined;
}

/**
 * Registers the watcher's metrics, using the reference's names where they exist. Returns a function to call for each
 * violation.
 */
export function observeWatcher(
  registry: MetricsRegistry,
  watcher: ObservedWatcher,
): (violation: Violation) => void {
  const { db, ledgerBlockCount } = watcher;
  registry.gauge({
    name: "watcher_peer_gauge",
    help: "`watcher_blocks_synced` is the last block read from each archive, and `is_readable` is 1 if the archive is readable",
    labels: ["op", "remote_responder_id"],
    collect(gauge) {
      for (const url of db.urls) {
        const of = (op: string) => ({ op, remote_responder_id: url });
        gauge.set(of("watcher_blocks_synced"), Number(db.lastSynced(url) ?? 0n));
        gauge.set(of("is_readable"), watcher.failures.has(url) ? 0 : 1);
      }
    },
  });
  // A restart resets the counter of violations, but must not hide a fork.
  let hasBlockMismatch = false;
  const note = ({ kind }: Violation) => {
    hasBlockMismatch ||= kind === "BlockMismatch";
  };
  for (const violation of db.violations()) note(violation);
  registry.gauge({
    name: "watcher_gauge",
    help: "`ledger_block_height` is the number of blocks in the watcher's local ledger. `has_block_mismatch` is 1 if the watcher has recorded different blocks at one height.",
    labels: ["op"],
    collect(gauge) {
      gauge.set({ op: "has_block_mismatch" }, Number(hasBlockMismatch));
      if (ledgerBlockCount !== undefined)
        gauge.set({ op: "ledger_block_height" }, Number(ledgerBlockCount()));
    },
  });
  const events = registry.counter({
    name: "watcher",
    help: "Number of rule violations found in archives",
    labels: ["op"],
  });
  events.inc({ op: "violations" }, 0);
  return (violation) => {
    note(violation);
    events.inc({ op: "violations" });
  };
}
