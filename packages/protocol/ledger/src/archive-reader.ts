import { abortable } from "@mobilecoin-ts/runtime";
import { BLOCK_LIMIT, ORIGIN_LIMIT } from "@mobilecoin-ts/wire/limits";
import { archiveFileAddress, shownAddress } from "./archive-address.ts";
import { decodeArchiveBlock } from "./archive-block.ts";
import { isDenied } from "./archive-fault.ts";
import { type OpenArchiveFile, readWhole } from "./archive-http.ts";
import { MergedFile, type MergedFiles } from "./archive-merged-file.ts";
import { archiveBlockPath, mergedArchivePath } from "./archive-path.ts";
import { type Block, blocksEqual } from "./block.ts";
import type { BlockData } from "./block-data.ts";
import { LedgerError } from "./error.ts";

export interface ReadBlockOptions {
  /** The expected header. If it is set, the block's header must match it. */
  readonly expected?: Block;
  readonly signal?: AbortSignal;
  /** Called whenever bytes arrive, so that the caller can reset a timeout. */
  readonly onProgress?: () => void;
}

/** The number of consecutive failures after which an archive's merged files are skipped. */
const MAX_MERGED_FAILURES = 2;
/** The number of blocks for which they are skipped. The cause may be a temporary outage. */
const MERGED_RETRY_BLOCKS = 1_000n;
/**
 * The maximum number of merged files that are cached per archive. Without a limit, partly read files could accumulate,
 * because their remaining blocks may be fetched from another source.
 */
const MAX_MERGED_FILES = 2;

/** The offsets to probe for blocks after a missing one. */
const DISTANCES = [1, 2, 3, 4, 5, 6, 7, 8, 12, 16, 32, 64, 100, 128, 256, 512, 1_000, 2_000, 4_000, 10_000];

interface Search {
  readonly from: bigint;
  /** The end of the searched range, exclusive. */
  readonly end: bigint;
  readonly done: Promise<void>;
}

/**
 * Reads blocks from one archive. It uses a merged file if one starts at the requested block, and single-block files
 * otherwise.
 */
export class ArchiveReader {
  readonly #archive: URL;
  readonly #open: OpenArchiveFile;
  readonly #mergeBuckets: readonly bigint[];
  #merged: MergedFile[] = [];
  /** The files that a `Prefetcher` has opened. It limits their total size, and cancels them. */
  #prefetched: MergedFile[] = [];
  readonly #searches = new Set<Search>();
  #mergedFailures = 0;
  #lastSearched = 0n;
  /** The last block at which the archive had no merged file. */
  #lastMissed: bigint | undefined;

  readonly mergedFiles: MergedFiles = {
    canStartAt: (index) => this.#mergeBuckets.some((size) => index % size === 0n),
    open: (...request) => this.#search(...request),
    listSizes: (index) => this.#listSizes(index),
    prefetch: (index, size, allowance, signal) => this.#prefetch(index, size, allowance, signal),
    covers: (index) => this.#findMerged(index) !== undefined,
    fileAt: (index) => this.#findMerged(index),
  };

  /** @param mergeBuckets The sizes of merged files to try, largest first. */
  constructor(archive: URL, open: OpenArchiveFile, mergeBuckets: readonly bigint[]) {
    this.#archive = archive;
    this.#open = open;
    this.#mergeBuckets = mergeBuckets;
  }

  /** The archive's URL without credentials, for messages. */
  get name(): string {
    return shownAddress(this.#archive);
  }

  get url(): URL {
    return this.#archive;
  }

  /**
   * Returns the block at an index, or undefined if the archive does not have it. The block is validated on its own,
   * without reference to other blocks.
   *
   * @throws LedgerError `InvalidBlockReceived`, `NotAnArchive` for content such as a web page, or any error from
   * opening a file.
   */
  async block(index: bigint, options: ReadBlockOptions = {}): Promise<BlockData | undefined> {
    return (await this.#fromMerged(index, options)) ?? (await this.#fromSingle(index, options));
  }

  /** Returns whether the archive has a file for a block. Throws any error from opening it. */
  async has(index: bigint, signal?: AbortSignal): Promise<boolean> {
    return (await this.#singleFile(index, signal)) !== undefined;
  }

  /** Probes at increasing distances for a block after `index`. Returns its index, or undefined if none is found. */
  async blockAfter(index: bigint, signal?: AbortSignal): Promise<bigint | undefined> {
    const found = await Promise.all(
      DISTANCES.map(async (distance) => {
        const later = index + BigInt(distance);
        // An error is not evidence of a gap.
        const bytes = await this.#bytes(archiveBlockPath(later), signal).catch(() => undefined);
        return bytes && later;
      }),
    );
    signal?.throwIfAborted();
    return found.find((later) => later !== undefined);
  }

  async #fromSingle(
    index: bigint,
    { expected, signal, onProgress }: ReadBlockOptions,
  ): Promise<BlockData | undefined> {
    const bytes = await this.#singleFile(index, signal, onProgress);
    if (bytes === undefined) return undefined;
    const url = archiveFileAddress(this.#archive, archiveBlockPath(index));
    const data = decodeReceived(bytes, url);
    if (data.block.index !== index) throw invalid(url, `it contains block ${data.block.index}`);
    if (expected !== undefined && !blocksEqual(data.block, expected))
      throw invalid(url, "block data mismatch");
    return data;
  }

  async #singleFile(
    index: bigint,
    signal: AbortSignal | undefined,
    onProgress?: () => void,
  ): Promise<Uint8Array | undefined> {
    try {
      return await this.#bytes(archiveBlockPath(index), signal, onProgress);
    } catch (error) {
      // An object store that forbids listing reports a missing file as "access denied".
      if (isDenied(error) && (await this.#canReadOtherBlock(index, signal))) return undefined;
      throw error;
    }
  }

  async #canReadOtherBlock(index: bigint, signal: AbortSignal | undefined): Promise<boolean> {
    for (const otherIndex of index === 0n ? [] : [index - 1n, 0n]) {
      try {
        return (await this.#bytes(archiveBlockPath(otherIndex), signal)) !== undefined;
      } catch (error) {
        signal?.throwIfAborted();
        if (!isDenied(error)) return false;
      }
    }
    return false;
  }

  async #bytes(
    path: string,
    signal: AbortSignal | undefined,
    onProgress?: () => void,
  ): Promise<Uint8Array | undefined> {
    const url = archiveFileAddress(this.#archive, path);
    const parts = await this.#open(url, signal);
    if (parts === undefined) return undefined;
    const { maxBytes } = path === archiveBlockPath(0n) ? ORIGIN_LIMIT : BLOCK_LIMIT;
    return readWhole(url, onProgress === undefined ? parts : noting(parts, onProgress), maxBytes);
  }

  /**
   * Returns a block from a merged file. If the file is still downloading, this method waits for the block instead of
   * fetching it separately.
   */
  async #fromMerged(index: bigint, options: ReadBlockOptions): Promise<BlockData | undefined> {
    const { expected, signal, onProgress } = options;
    for (const { from, end, done } of [...this.#searches]) {
      if (from <= index && index < end) await abortable(done, signal);
    }
    await this.#search(index, signal);
    const bytes = await this.#findMerged(index)?.take(index, signal, onProgress);
    this.#merged = this.#merged.filter(({ isExhausted }) => !isExhausted);
    if (bytes === undefined) return undefined;
    try {
      const data = decodeArchiveBlock(bytes);
      const isWanted =
        expected === undefined ? data.block.index === index : blocksEqual(data.block, expected);
      return isWanted ? data : undefined;
    } catch {
      // Fall back to the single-block file, which is either valid or produces a more specific error.
      return undefined;
    }
  }

  #findMerged(index: bigint): MergedFile | undefined {
    const files = [...this.#merged, ...this.#prefetched];
    return files.find((file) => file.has(index)) ?? files.find((file) => file.covers(index));
  }

  #listSizes(index: bigint): bigint[] {
    return this.#mergeBuckets.filter((size) => index % size === 0n);
  }

  async #prefetch(
    index: bigint,
    size: bigint,
    allowance: number,
    signal: AbortSignal,
  ): Promise<MergedFile | undefined> {
    const sizes = this.#listSizes(index).filter((other) => other <= size);
    const file = await this.#openMerged(index, sizes, signal, { allowance });
    if (signal.aborted) file?.cancel();
    this.#prefetched = this.#prefetched.filter(({ isExhausted }) => !isExhausted);
    if (file !== undefined) this.#prefetched.push(file);
    return file;
  }

  /**
   * Looks for a merged file that starts at a block. Merged files are only an optimization, so the reader can always
   * fall back to single-block files.
   */
  async #search(
    index: bigint,
    signal: AbortSignal | undefined,
    maxBlocks = Number.POSITIVE_INFINITY,
    onResponse?: () => void,
  ): Promise<void> {
    const sizes = this.#listSizes(index);
    const [largest] = sizes;
    if (largest === undefined || index === this.#lastMissed || this.mergedFiles.covers(index)) return;
    if (this.#mergedFailures >= MAX_MERGED_FAILURES && index < this.#lastSearched + MERGED_RETRY_BLOCKS)
      return;
    this.#lastSearched = index;
    const order = [
      ...sizes.filter((size) => size <= maxBlocks),
      ...sizes.filter((size) => size > maxBlocks).reverse(),
    ];
    const done = this.#openMerged(index, order, signal, { onResponse }).then((file) => {
      if (file !== undefined) this.#merged = [...this.#merged, file].slice(-MAX_MERGED_FILES);
    });
    const search = { from: index, end: index + largest, done };
    this.#searches.add(search);
    await search.done;
    this.#searches.delete(search);
  }

  async #openMerged(
    index: bigint,
    sizes: readonly bigint[],
    signal: AbortSignal | undefined,
    {
      allowance,
      onResponse,
    }: { readonly allowance?: number; readonly onResponse?: (() => void) | undefined },
  ): Promise<MergedFile | undefined> {
    const stop = new AbortController();
    const stopped = signal === undefined ? stop.signal : AbortSignal.any([signal, stop.signal]);
    const recordResult = (isValid: boolean): void => {
      if (isValid) this.#mergedFailures = 0;
      else if (!stopped.aborted) this.#mergedFailures += 1;
    };
    for (const size of sizes) {
      const url = archiveFileAddress(this.#archive, mergedArchivePath(size, index));
      try {
        const parts = await this.#open(url, stopped);
        onResponse?.();
        if (parts === undefined) continue;
        return new MergedFile(index, size, parts, stop, recordResult, allowance);
      } catch (error) {
        // An object store that forbids listing reports a missing file as "access denied".
        if (!isDenied(error)) {
          recordResult(false);
          return undefined;
        }
        onResponse?.();
      }
    }
    // A file that is missing during a prefetch may be published before it is needed.
    if (allowance === undefined) this.#lastMissed = index;
    return undefined;
  }
}

async function* noting(parts: AsyncIterable<Uint8Array>, note: () => void): AsyncGenerator<Uint8Array> {
  for await (const part of parts) {
    note();
    yield part;
  }
}

function decodeReceived(bytes: Uint8Array, url: URL): BlockData {
  try {
    return decodeArchiveBlock(bytes);
  } catch (cause) {
    const other = describeNonBlock(bytes);
    if (other === undefined) throw invalid(url, "it is not a valid archive block", cause);
    // The response is not block data, so report `NotAnArchive` instead of `InvalidBlockReceived`.
    throw invalidFileError("NotAnArchive", url, other);
  }
}

/**
 * Recognizes content that servers commonly return instead of a block, and returns a description of it. Returns
 * undefined for any other content.
 */
function describeNonBlock(bytes: Uint8Array): string | undefined {
  if (bytes[0] === 0x1f && bytes[1] === 0x8b) {
    return "it is compressed with gzip, but the server did not set Content-Encoding";
  }
  const start = new TextDecoder().decode(bytes.subarray(0, 256));
  return /^\s*<(!--|(!doctype|\?xml|html|head|body|error)\b)/i.test(start)
    ? "it is a web page, not an archive block; the server may require a sign-in, or the address may be wrong"
    : undefined;
}

function invalid(url: URL, reason: string, cause?: unknown): LedgerError<"archive"> {
  return invalidFileError("InvalidBlockReceived", url, reason, cause);
}

function invalidFileError(
  code: "InvalidBlockReceived" | "NotAnArchive",
  url: URL,
  reason: string,
  cause?: unknown,
): LedgerError<"archive"> {
  const shown = shownAddress(url);
  return new LedgerError("archive", code, `${shown} was rejected: ${reason}`, {
    cause,
    data: { url: shown },
  });
}
