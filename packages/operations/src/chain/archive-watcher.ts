import type { LedgerStore } from "@mobilecoin-ts/ledger-store";
import { archiveSource, Watcher, WatcherDb, type WatcherOptions } from "@mobilecoin-ts/ledger-sync";
import type { Closeable, Logger, MetricsRegistry } from "@mobilecoin-ts/service";
import { archiveUrl } from "../user-path.ts";

interface WatchOptions {
  readonly txSourceUrl: readonly string[];
  /** The time between polls, in seconds. */
  readonly pollInterval: number;
}

interface WatchContext extends Pick<WatcherOptions, "newestBlockIndex"> {
  readonly log: Logger;
  readonly metrics: MetricsRegistry;
  readonly ledger: LedgerStore | undefined;
}

/**
 * Starts recording the signers of each archive's blocks in a watcher database (03 section 2.13). Close the returned
 * object to stop.
 */
export function watchArchives(
  directory: string,
  { txSourceUrl, pollInterval }: WatchOptions,
  { ledger, ...observed }: WatchContext,
): Closeable & { readonly db: WatcherDb } {
  const db = new WatcherDb(directory, txSourceUrl.map(archiveUrl));
  const stop = new AbortController();
  const watcher = new Watcher({
    ...{ db, sources: db.urls.map((url) => archiveSource(url)), ...observed },
    ...(ledger && {
      ledgerBlockCount: () => ledger.blockCount(),
      followedBlockCount: () => ledger.blockCount(),
      deferredBlockCount: () => ledger.deferred.count(),
    }),
  });
  const watching = watcher.run(stop.signal, pollInterval * 1_000);
  return {
    db,
    async close() {
      stop.abort();
      await watching;
      await db.close();
    },
  };
}
