import { growingPause, sleep, systemClock } from "@mobilecoin-ts/runtime";
import { archiveAddress } from "./archive-address.ts";
import { isTransient, retryAfterMsOf } from "./archive-fault.ts";
import { inOnePart, type OpenArchiveFile, openOverHttp, readWhole } from "./archive-http.ts";
import type { MergedFiles } from "./archive-merged-file.ts";
import { DEFAULT_MERGE_BUCKETS } from "./archive-path.ts";
import { ArchiveReader, type ReadBlockOptions } from "./archive-reader.ts";
import { ArchiveRotation, type MergedRun } from "./archive-rotation.ts";
import type { BlockData } from "./block-data.ts";
import { LedgerError } from "./error.ts";

/** Returns the bytes at a URL, or undefined if the file does not exist. */
export type FetchBytes = (url: URL, signal: AbortSignal | undefined) => Promise<Uint8Array | undefined>;

/**
 * Fetches a file over HTTP. Returns undefined only if the server responds with "not found".
 *
 * @throws LedgerError (area `archive`) `ReqwestError` for any other error response or if there is no response. Throws
 * the signal's abort reason if the signal aborts.
 */
export const fetchOverHttp: FetchBytes = async (url, signal) => {
  const parts = await openOverHttp(url, { signal });
  return parts && readWhole(url, parts);
};

export interface ArchiveFetcherOptions {
  /**
   * The archive URLs, which are used in rotation. The scheme can be `http:`, `https:` or any scheme that `openFile` or
   * `fetchBytes` supports.
   */
  readonly urls: readonly string[];
  /** The function that opens files. Defaults to `openOverHttp`. */
  readonly openFile?: OpenArchiveFile;
  /** An alternative to `openFile` that returns a whole file instead of a stream. */
  readonly fetchBytes?: FetchBytes;
  /** Sizes of merged files to try, in blocks. */
  readonly mergeBuckets?: readonly bigint[];
  /** The maximum number of attempts per block and archive, including the first. */
  readonly attempts?: number;
  /**
   * Lists an archive to find the index of its next block after `index`. If the archive does not support listing, this
   * function returns undefined instead of a promise, and the fetcher probes for files at increasing distances.
   */
  readonly nextBlock?: (archive: URL, index: bigint) => Promise<bigint | undefined> | undefined;
  /** Waits for a delay, or rejects with the signal's abort reason. Defaults to the platform's timer. */
  readonly pause?: (delayMs: number, signal: AbortSignal | undefined) => Promise<void>;
}

const ATTEMPTS = 6;
/** The number of attempts for errors that are unlikely to be transient, such as denied access or a damaged file. */
const PERMANENT_ERROR_ATTEMPTS = 2;
const FIRST_PAUSE_MS = 200;
/** The longest retry delay that the fetcher accepts from a busy archive. */
const MAX_PAUSE_MS = 20_000;
const FIRST_ESTIMATE_STEP = 1n << 12n;
/** The limit for a server that responds to every path. */
const LAST_ESTIMATE_STEP = 1n << 32n;

/**
 * Reads blocks from archives (03 section 2.8.4). If one archive fails or does not have a block, the others are tried.
 * Merged files are used to fetch many blocks per request. Archives are untrusted, so every block is validated,
 * including its index.
 */
export class ArchiveFetcher {
  readonly #archives: readonly ArchiveReader[];
  readonly #attempts: number;
  readonly #nextBlock: ArchiveFetcherOptions["nextBlock"];
  readonly #pause: NonNullable<ArchiveFetcherOptions["pause"]>;
  readonly #rotation: ArchiveRotation<ArchiveReader>;

  /** Creates a fetcher. @throws LedgerError (area `archive`) `NoUrlsConfigured`, `UrlParse` or `UnknownScheme`. */
  constructor(options: ArchiveFetcherOptions) {
    if (options.urls.length === 0) {
      throw new LedgerError("archive", "NoUrlsConfigured", "no archive URLs are configured");
    }
    const { fetchBytes, attempts = ATTEMPTS, nextBlock } = options;
    const open = options.openFile ?? (fetchBytes === undefined ? overHttp : whole(fetchBytes));
    const buckets = (options.mergeBuckets ?? DEFAULT_MERGE_BUCKETS).toSorted((a, b) => (a < b ? 1 : -1));
    this.#archives = options.urls.map((url) => new ArchiveReader(archiveAddress(url), open, buckets));
    this.#attempts = attempts;
    this.#nextBlock = nextBlock;
    this.#pause = options.pause ?? sleep;
    this.#rotation = new ArchiveRotation(this.#archives, systemClock);
  }

  /** The merged files of each archive, in the order of the URLs. */
  get mergedFiles(): readonly MergedFiles[] {
    return this.#archives.map(({ mergedFiles }) => mergedFiles);
  }

  /**
   * Returns the block at an index, or undefined if no archive has it. If `expected` is set, the header must match it.
   * Failing archives are retried with backoff.
   *
   * @throws LedgerError (area `archive`) `InvalidBlockReceived` (see its cause), `NotAnArchive` or `ReqwestError` if an
   * archive fails and no other archive has the block. In that case, an error from opening a file may be thrown instead.
   */
  async block(index: bigint, options: ReadBlockOptions = {}): Promise<BlockData | undefined> {
    const order = await this.#rotation.orderFor(index, options.signal, options.onProgress);
    return this.#tryArchives(
      order,
      (archive, signal, onData) => {
        const onProgress = (): void => {
          onData();
          options.onProgress?.();
        };
        return archive.block(index, { ...options, signal, onProgress });
      },
      options,
    );
  }

  /** @internal Returns unverified blocks from a merged file. See `ArchiveRotation.takeMerged`. */
  takeMerged(
    index: bigint,
    limit: number,
    signal: AbortSignal,
    onProgress?: () => void,
    isWanted?: (index: bigint) => boolean,
  ): Promise<MergedRun | undefined> {
    return this.#rotation.takeMerged(index, limit, signal, onProgress, isWanted);
  }

  /**
   * Yields blocks in order, from `from` to the last available one. Use `verifyChain` to check that they form a chain.
   * Throws the same errors as `block` and `requireEnd`.
   */
  async *blocks(from = 0n, options: { readonly signal?: AbortSignal } = {}): AsyncGenerator<BlockData> {
    const ended = new AbortController();
    const signal = AbortSignal.any([ended.signal, ...(options.signal === undefined ? [] : [options.signal])]);
    try {
      for (let index = from; ; index++) {
        signal.throwIfAborted();
        const data = await this.block(index, { signal });
        if (data === undefined) return await this.requireEnd(index, { signal });
        yield data;
      }
    } finally {
      // Cancel any merged file download that is still in progress.
      ended.abort();
    }
  }

  /**
   * Checks that a missing block is past the end of the archives. This rules out a gap in the archives and a wrong
   * archive URL.
   *
   * @throws LedgerError (area `archive`) `BlockMissing` if an archive has later blocks, or `NoBlocks` if no archive has
   * any blocks. Also throws the same errors as `block`.
   */
  async requireEnd(index: bigint, options: { readonly signal?: AbortSignal } = {}): Promise<void> {
    for (const archive of this.#archives) {
      const next = await (this.#nextBlock?.(archive.url, index) ?? archive.blockAfter(index, options.signal));
      // Check again, because the missing block may have been published during the search for later blocks.
      if (next === undefined || (await archive.has(index, options.signal))) continue;
      const missing =
        next === index + 1n ? `block ${index} is missing` : `blocks ${index} to ${next - 1n} are missing`;
      const text = `${missing}: ${archive.name} continues at block ${next}`;
      throw new LedgerError("archive", "BlockMissing", text, { data: { index, next } });
    }
    const has = (earlier: bigint) => this.#has(earlier, options.signal);
    if (index > 0n && ((await has(index - 1n)) || (await has(0n)))) return;
    const names = this.#archives.map(({ name }) => name).join(", ");
    throw new LedgerError("archive", "NoBlocks", `there are no blocks at ${names}; check the address`);
  }

  /**
   * @internal Returns the number of blocks in the archives, for progress reports. It probes about two blocks per binary
   * digit, and a gap, an outage or an abort can make it too low. Never rejects.
   *
   * @param known A number of blocks that the archives are known to have.
   */
  async estimateBlockCount(known: bigint, signal: AbortSignal): Promise<bigint> {
    let count = known;
    const tryStep = async (step: bigint): Promise<boolean> => {
      // A failing archive counts as one that lacks the block.
      const has = (archive: ArchiveReader, request: AbortSignal) =>
        archive.has(count + step - 1n, request).then(
          (isFound) => isFound || undefined,
          () => undefined,
        );
      const isFound = (await this.#rotation.race(this.#rotation.next(), signal, has, true)) ?? false;
      if (isFound) count += step;
      return isFound;
    };
    let step = FIRST_ESTIMATE_STEP;
    while (step < LAST_ESTIMATE_STEP && (await tryStep(step))) step *= 2n;
    for (step /= 2n; step > 0n; step /= 2n) await tryStep(step);
    return count;
  }

  async #has(index: bigint, signal: AbortSignal | undefined): Promise<boolean> {
    const has = async (archive: ArchiveReader, request: AbortSignal) =>
      (await archive.has(index, request)) || undefined;
    return (await this.#tryArchives(this.#rotation.next(), has, signal ? { signal } : {})) ?? false;
  }

  /** Tries each archive in order and returns the first result. */
  async #tryArchives<T>(
    order: readonly ArchiveReader[],
    work: (archive: ArchiveReader, signal: AbortSignal, onData: () => void) => Promise<T | undefined>,
    { signal }: { readonly signal?: AbortSignal },
  ): Promise<T | undefined> {
    const faults = new Map<ArchiveReader, unknown>();
    let remaining = order;
    for (let attempt = 1; ; attempt++) {
      const result = await this.#rotation.race(remaining, signal, async (archive, request, onData) => {
        faults.delete(archive);
        try {
          const found = await work(archive, request, onData);
          this.#rotation.succeeded(archive);
          return found;
        } catch (fault) {
          if (request.aborted) return undefined;
          this.#rotation.failed(archive);
          faults.set(archive, fault);
          return undefined;
        }
      });
      if (result !== undefined) return result;
      signal?.throwIfAborted();
      if (faults.size === 0) return undefined;
      remaining = remaining.filter(
        (archive) => faults.has(archive) && this.#shouldRetry(faults.get(archive), attempt),
      );
      if (remaining.length === 0) throw combineErrors([...faults.values()]);
      const requestedDelays = remaining.map((archive) => retryAfterMsOf(faults.get(archive)));
      await this.#pause(Math.max(growingPause(attempt, FIRST_PAUSE_MS), ...requestedDelays), signal);
    }
  }

  #shouldRetry(fault: unknown, attempt: number): boolean {
    if (retryAfterMsOf(fault) > MAX_PAUSE_MS) return false;
    return attempt < Math.min(this.#attempts, isTransient(fault) ? this.#attempts : PERMANENT_ERROR_ATTEMPTS);
  }
}

const overHttp: OpenArchiveFile = (url, signal) => openOverHttp(url, { signal });

function whole(fetchBytes: FetchBytes): OpenArchiveFile {
  return async (url, signal) => {
    const bytes = await fetchBytes(url, signal);
    return bytes && inOnePart(bytes);
  };
}

/**
 * Combines several errors into one by returning the first. If the first error is a LedgerError, the messages of the
 * other errors are appended to its message.
 */
function combineErrors(faults: readonly unknown[]): unknown {
  const [first, ...others] = faults;
  if (others.length === 0 || !(first instanceof LedgerError)) return first;
  const text = faults.map((fault) => (fault instanceof Error ? fault.message : String(fault))).join("; ");
  return new LedgerError(first.area, first.code, text, { cause: first.cause, data: first.data });
}
