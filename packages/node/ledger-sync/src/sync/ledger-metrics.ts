import type { LedgerStore } from "@mobilecoin-ts/ledger-store";
import type { MetricsRegistry } from "@mobilecoin-ts/service";

const LABELS = ["op", "db_path"] as const;

/**
 * Registers the ledger metrics that the reference's dashboards expect: `ledger_db_gauge`, `ledger_db_counter` and
 * `ledger_db_duration`, labeled by operation and directory. Blocks appended by other processes only affect the gauges.
 */
export function observeLedger(registry: MetricsRegistry, ledger: LedgerStore): void {
  const labelled = (op: string) => ({ op, db_path: ledger.folder });
  registry.gauge({
    name: "ledger_db_gauge",
    help: "Ledger size in blocks, outputs and bytes, and the downloaded blocks that are not indexed yet (num_deferred_blocks)",
    labels: LABELS,
    collect(gauge) {
      gauge.set(labelled("num_blocks"), Number(ledger.blockCount()));
      gauge.set(labelled("num_deferred_blocks"), Number(ledger.deferred.count()));
      gauge.set(labelled("num_txos"), Number(ledger.txOutCount()));
      gauge.set(labelled("db_file_size"), ledger.fileSize());
    },
  });
  const written = registry.counter({
    name: "ledger_db_counter",
    help: "Number of blocks and outputs appended since startup",
    labels: LABELS,
  });
  const durations = registry.histogram({
    name: "ledger_db_duration",
    help: "Time to append a block, in seconds",
    labels: LABELS,
  });
  written.inc(labelled("blocks_written_count"), 0);
  written.inc(labelled("txo_written_count"), 0);
  let txOutCount = ledger.txOutCount();
  ledger.onAppend((_data, seconds) => {
    // Reading the count is cheaper than decoding the block.
    const before = txOutCount;
    txOutCount = ledger.txOutCount();
    written.inc(labelled("blocks_written_count"));
    written.inc(labelled("txo_written_count"), Number(txOutCount - before));
    durations.observe(labelled("append_block"), seconds);
  });
}
