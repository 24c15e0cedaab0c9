import {
  ArchiveFetcher,
  type Block,
  type BlockData,
  type MergedFiles,
  type OpenArchiveFile,
  openOverHttp,
  shownAddress,
} from "@mobilecoin-ts/ledger";
import type { MergedRun } from "@mobilecoin-ts/ledger/internal";
import { nextBlockOnDisk, openArchiveFileOnDisk } from "@mobilecoin-ts/ledger-store";
import { s3FileOpener } from "../s3/s3-reader.ts";
import type { S3Credentials } from "../s3/s3-store.ts";

/** An untrusted source of block contents. The caller must check each result against the expected header. */
export interface ContentsSource {
  /** The name to use in logs. */
  readonly name: string;
  /** The merged files that `fetchBlock` reads from, if the source supports them. */
  readonly mergedFiles?: MergedFiles | undefined;
  /**
   * Returns the block at an index, or undefined if the source does not have it.
   *
   * @param expected the header that the block must have, if known.
   * @param onProgress must be called whenever bytes arrive, to reset idle timeouts.
   */
  fetchBlock(
    index: bigint,
    expected: Block | undefined,
    signal: AbortSignal,
    onProgress?: () => void,
  ): Promise<BlockData | undefined>;
  /** Confirms that a missing block is the end of the source. Rejects if it is a gap, or if the source is empty. */
  requireEnd?(index: bigint, signal: AbortSignal): Promise<void>;
  /** @internal Returns unverified blocks from a merged file. See `ArchiveRotation.takeMerged`. */
  takeMerged?(
    index: bigint,
    limit: number,
    signal: AbortSignal,
    onProgress: () => void,
  ): Promise<MergedRun | undefined>;
  /** @internal Returns the source's approximate number of blocks, which is at least `known`. */
  estimateBlockCount?(known: bigint, signal: AbortSignal): Promise<bigint>;
}

/** Returns a source's name without the credentials that its URL may contain. */
export function loggedName({ name }: ContentsSource): string {
  const url = URL.parse(name);
  return url === null ? name : shownAddress(url);
}

/** Runs a request for an archive's file, which returns undefined if the file is missing. It must return the same result. */
export type ArchiveObserver = <T>(request: () => Promise<T | undefined>) => Promise<T | undefined>;

export interface ArchiveSourceOptions {
  /** Defaults to the global `fetch`. */
  readonly fetch?: typeof fetch;
  /** The sizes of the merged files to try. An empty list disables merged files. */
  readonly mergeBuckets?: readonly bigint[];
  /** The number of attempts per block, with backoff in between. Use 1 if the caller handles retries. */
  readonly attempts?: number;
  /** The credentials for private S3 archives. Defaults to the AWS credential chain. */
  readonly credentials?: S3Credentials;
  /** @internal */
  readonly observe?: ArchiveObserver | undefined;
}

/**
 * Creates a fetcher for archives at `file:`, `http:`, `https:` and `s3:` URLs. S3 archives are read anonymously, over
 * HTTPS or from the endpoint in the URL (03 section 2.8.4). Credentials are only used if the archive is not public.
 *
 * @throws LedgerError area `archive`: `NoUrlsConfigured`, `UrlParse` or `UnknownScheme`.
 */
export function archiveFetcher(urls: readonly string[], options: ArchiveSourceOptions = {}): ArchiveFetcher {
  const { fetch: fetchUrl, credentials, observe = (request) => request(), ...rest } = options;
  const openFromS3 = s3FileOpener({ credentials, fetch: fetchUrl });
  const open: OpenArchiveFile = (url, signal) => {
    if (url.protocol === "file:") return openArchiveFileOnDisk(url, signal);
    if (url.protocol === "s3:") return openFromS3(url, signal);
    return openOverHttp(url, { signal, ...(fetchUrl && { fetch: fetchUrl }) });
  };
  const openFile: OpenArchiveFile = (url, signal) => observe(() => open(url, signal));
  return new ArchiveFetcher({ ...rest, urls, openFile, nextBlock: nextBlockOnDisk });
}

/** Returns a contents source for a single archive. See `archiveFetcher`. */
export function archiveSource(url: string, options: ArchiveSourceOptions = {}): ContentsSource {
  const fetcher = archiveFetcher([url], options);
  return {
    name: url,
    mergedFiles: fetcher.mergedFiles[0],
    fetchBlock: (index, expected, signal, onProgress) =>
      fetcher.block(index, { signal, ...(expected && { expected }), ...(onProgress && { onProgress }) }),
    requireEnd: (index, signal) => fetcher.requireEnd(index, { signal }),
    takeMerged: (...request) => fetcher.takeMerged(...request),
    estimateBlockCount: (known, signal) => fetcher.estimateBlockCount(known, signal),
  };
}
