import { resolve } from "node:path";
import { pathToFileURL } from "node:url";
import {
  ArchiveFetcher,
  type ArchiveFetcherOptions,
  LedgerError,
  type OpenArchiveFile,
  openOverHttp,
} from "@mobilecoin-ts/ledger";
import { type BlockCount, type BlockIndex, nextBlockIndex } from "@mobilecoin-ts/transaction";
import { nextBlockOnDisk, openArchiveFileOnDisk } from "./archive-disk.ts";
import type { LedgerStore } from "./ledger-store.ts";

/**
 * Creates a fetcher that rotates through the given archives, each a directory or an `http:`, `https:` or `file:` URL.
 *
 * @throws LedgerError area `archive`: `NoUrlsConfigured`, `UrlParse` or `UnknownScheme`.
 */
export function openArchives(
  sources: readonly string[],
  options: Pick<ArchiveFetcherOptions, "attempts" | "mergeBuckets" | "pause"> = {},
): ArchiveFetcher {
  const urls = sources.map((source) => {
    if (!/^([a-z][a-z0-9+.-]*:\/\/|file:)/i.test(source)) return pathToFileURL(`${resolve(source)}/`).href;
    if (!/^(https?|file):/i.test(source)) {
      const text = `"${source}" is not a directory or an http, https or file URL`;
      throw new LedgerError("archive", "UnknownScheme", text);
    }
    return source;
  });
  const openFile: OpenArchiveFile = (url, signal) =>
    url.protocol === "file:" ? openArchiveFileOnDisk(url, signal) : openOverHttp(url, { signal });
  return new ArchiveFetcher({ ...options, urls, openFile, nextBlock: nextBlockOnDisk });
}

/** The number of blocks to append before yielding to the event loop. */
const BLOCKS_PER_YIELD = 16n;

export interface ImportArchiveOptions {
  /** The block count at which to stop importing. */
  readonly blockCount?: BlockCount;
  readonly signal?: AbortSignal;
  readonly onProgress?: (progress: { readonly blockIndex: BlockIndex }) => void;
}

/**
 * Appends all blocks from the archives that are missing from the ledger. Each block is validated on its own and against
 * the append rules (03 section 2.10). The import starts at the end of the ledger, so it can be interrupted and resumed.
 *
 * @returns the number of blocks appended.
 * @throws LedgerError area `archive` or `store` for the first block that is invalid, missing or unavailable. Earlier
 * blocks remain in the ledger.
 */
export async function importArchive(
  store: LedgerStore,
  archives: ArchiveFetcher,
  options: ImportArchiveOptions = {},
): Promise<number> {
  const { blockCount, onProgress } = options;
  const ended = new AbortController();
  const signal = AbortSignal.any([ended.signal, ...(options.signal === undefined ? [] : [options.signal])]);
  try {
    for (let appended = 0; ; appended++) {
      signal.throwIfAborted();
      const index = nextBlockIndex(store.blockCount());
      if (blockCount !== undefined && index >= blockCount) return appended;
      const data = await archives.block(index, { signal });
      if (data === undefined) {
        await archives.requireEnd(index, { signal });
        return appended;
      }
      store.appendBlock(data);
      onProgress?.({ blockIndex: index });
      // Blocks from a merged file arrive without any I/O, so yield to let signal handlers and timers run.
      if (index % BLOCKS_PER_YIELD === 0n) await new Promise(setImmediate);
    }
  } finally {
    // Cancel any merged file that is still downloading.
    ended.abort();
  }
}
