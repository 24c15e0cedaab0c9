import { join } from "node:path";
import type { LedgerStore } from "@mobilecoin-ts/ledger-store";
import { type Timestamp, WatcherDb } from "@mobilecoin-ts/ledger-sync";
import { TimeRecorder } from "@mobilecoin-ts/ledger-sync/internal";
import { archiveUrl } from "@mobilecoin-ts/operations";
import type { Closeable, Logger } from "@mobilecoin-ts/service";

export interface LedgerTimes extends Closeable {
  readonly recorder: TimeRecorder;
  blockTimestamp(index: bigint): Timestamp;
}

/** Opens the block times in a wallet service's ledger directory. Abort the signal before closing them. */
export function openLedgerTimes(
  store: LedgerStore,
  archives: readonly string[],
  log: Logger,
  signal: AbortSignal,
): LedgerTimes {
  const db = new WatcherDb(join(store.absoluteFolder, "block-times"), []);
  // Dating the blocks of an existing ledger would download the chain again.
  if (db.readTimedCount() === undefined) db.writeTimedCount(store.deferred.storedCount());
  const recorder = new TimeRecorder({ db, store, archives: archives.map(archiveUrl), log, signal });
  const backfilling = recorder.backfill();
  return {
    recorder,
    blockTimestamp(index) {
      const time = db.blockTimestamp(index);
      const isPending = index >= (db.readTimedCount() ?? 0n) && !db.hasTimeResult(index);
      return isPending ? { ...time, result: "WatcherBehind" } : time;
    },
    async close() {
      await backfilling;
      await db.close();
    },
  };
}
