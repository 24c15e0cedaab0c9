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
import { appendDownloads } from "./append/append-downloads.ts";
import type { BlockSupply } from "./append/download-queue.ts";
import { prepareBlock } from "./append/prepared-block.ts";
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

const NO_END = 1n << 64n;

export interface ImportArchiveOptions {
  /** The block count at which to stop importing. */
  readonly blockCount?: BlockCount;
  readonly signal?: AbortSignal;
  /** Called for each block once it can be read. In a long import, that is after the download. */
  readonly onProgress?: (progress: { readonly blockIndex: BlockIndex }) => void;
  /** @internal Called for each block once it is on disk, even if it is deferred. */
  readonly onStored?: (blockIndex: BlockIndex) => void;
  /** @internal Called with the share of the deferred index entries that are loaded. */
  readonly onIndexing?: (share: number) => void;
}

/**
 * Appends all blocks from the archives that are missing from the ledger. Each block is validated on its own and against
 * the append rules (03 section 2.10). The import starts at the end of the ledger, so it can be interrupted and resumed.
 *
 * @returns the number of blocks appended.
 * @throws LedgerError area `archive` or `store` for the first block that is invalid, missing or unavailable. Earlier
 * blocks remain in the ledger. If a long import is aborted, or a download or a write fails, they become visible only when a
 * later import or sync finishes.
 */
export async function importArchive(
  store: LedgerStore,
  archives: ArchiveFetcher,
  options: ImportArchiveOptions = {},
): Promise<number> {
  const { blockCount, onProgress, onStored, onIndexing } = options;
  const before = store.blockCount();
  const ended = new AbortController();
  const signal = AbortSignal.any([ended.signal, ...(options.signal === undefined ? [] : [options.signal])]);
  const supply: BlockSupply = {
    findEnd: async () => blockCount ?? NO_END,
    takeMerged: (index, limit, stopped) =>
      archives.takeMerged(index, limit, stopped, undefined, (later) => later < (blockCount ?? NO_END)),
    accepts: () => true,
    async fetchBlock(index, stopped) {
      const data = await archives.block(index, { signal: stopped });
      return data && prepareBlock(data);
    },
  };
  const onBlock = (blockIndex: BlockIndex) => onProgress?.({ blockIndex });
  const publish = () => store.deferred.publish({ blockCount, signal, onBlock, onIndexing });
  try {
    signal.throwIfAborted();
    await appendDownloads(store, supply, {
      from: store.deferred.storedCount(),
      signal,
      onBlock(index, isDeferred) {
        onStored?.(index);
        if (!isDeferred) onBlock(index);
      },
    }).catch(async (error: unknown) => {
      // A retry can get past a failed download or write, but not past an invalid block.
      if (error instanceof LedgerError && !["IO", "ReqwestError"].includes(error.code)) await publish();
      throw error;
    });
    await publish();
    const index = nextBlockIndex(store.blockCount());
    if (index < (blockCount ?? NO_END)) await archives.requireEnd(index, { signal });
    return Number(index - before);
  } finally {
    // Cancel any merged file that is still downloading.
    ended.abort();
  }
}
