import type { ArchiveFetcher } from "@mobilecoin-ts/ledger";
import { importArchive, type LedgerStore } from "@mobilecoin-ts/ledger-store";
import { findSpaceWarning } from "@mobilecoin-ts/ledger-store/internal";
import { Progress } from "./progress.ts";
import type { Terminal } from "./terminal.ts";

/** The number of blocks after which an import counts as long, so that finding the archives' size is worth some requests. */
const LONG_IMPORT_BLOCKS = 1_000n;

/** Runs `importArchive`, shows its progress, and warns if the disk is too small. Returns the number of blocks appended. */
export async function importWithProgress(
  store: LedgerStore,
  archives: ArchiveFetcher,
  { blockCount, signal }: { readonly blockCount: bigint | undefined; readonly signal: AbortSignal },
  terminal: Terminal,
): Promise<number> {
  using progress = new Progress();
  const finished = new AbortController();
  const longAt = store.deferred.storedCount() + LONG_IMPORT_BLOCKS;
  let total: bigint | undefined;
  const findTotal = async (): Promise<void> => {
    const available = await archives.estimateBlockCount(longAt, finished.signal);
    if (finished.signal.aborted) return;
    total = blockCount !== undefined && blockCount < available ? blockCount : available;
    const warning = findSpaceWarning(store, total);
    if (warning === undefined) return;
    progress.done();
    terminal.err.write(`warning: ${warning}\n`);
  };
  try {
    return await importArchive(store, archives, {
      signal,
      ...(blockCount === undefined ? {} : { blockCount }),
      onIndexing: (share) => progress.showIndexing(share),
      onStored(blockIndex) {
        // The import also works without a total.
        if (blockIndex === longAt) findTotal().catch(() => {});
        if (blockIndex + 1n < store.deferred.storedCount()) return;
        if (total === undefined) progress.show(`block ${blockIndex} appended`);
        else progress.showBlocks("importing", blockIndex + 1n, total);
      },
    });
  } finally {
    finished.abort();
  }
}
