import { abortable, type Clock, withTimeLimit } from "@mobilecoin-ts/runtime";
import type { MergedFiles } from "./archive-merged-file.ts";
import { Prefetcher } from "./archive-prefetcher.ts";
import { type RaceRequest, raceSources, raceTimer } from "./archive-race.ts";
import {
  ArchiveRanking,
  expectedSpeedOf,
  isOvertaken,
  MIN_MEASURED_MS,
  type Standing,
} from "./archive-ranking.ts";

/** Consecutive blocks from a merged file. They are not decoded or verified yet. */
export interface MergedRun {
  readonly blocks: readonly Uint8Array[];
  /** Reports that a block is invalid, which stops the file's download and ranks its archive last. */
  reject(): void;
  /** Calls `ArchiveRotation.reportUnsigned` for the file's archive. */
  reportUnsigned?(isUnsigned: boolean): void;
}

/** The least time before a slow request or download gets a second one from another archive. */
const SECOND_REQUEST_MS = MIN_MEASURED_MS;
/** The time that an archive has to respond to a probe for a merged file. */
const PROBE_LIMIT_MS = 30_000;
/** The maximum number of searches that skip an archive that has repeatedly had no merged file. */
const MAX_SKIPPED_SEARCHES = 64;
/** The factor by which an archive must be expected to be faster to justify downloading the same blocks twice. */
const NEEDED_SPEEDUP = 4;
/**
 * The bytes that second downloads may waste: an initial allowance, and a share of a slow download's bytes. If the local link
 * is what is slow, no archive is faster.
 */
const WASTE = { initialBytes: 1_000_000, share: 0.05 };

/**
 * Decides which archive to read each block from. All blocks of a merged file come from the archive that opened it, so
 * that they are downloaded once. Files are spread over all archives, but those that failed recently or were measured to be
 * slow come last. A slow transfer is not cancelled until a second one, from another archive, has overtaken it.
 */
export class ArchiveRotation<
  Archive extends { readonly name: string; readonly mergedFiles?: MergedFiles | undefined },
> {
  readonly #ranking: ArchiveRanking<Archive>;
  readonly #clock: Clock;
  readonly #prefetcher: Prefetcher<Archive>;
  #searchCount = 0;
  #search: Promise<void> | undefined;
  #searchedIndex: bigint | undefined;
  /** The probes that look for a faster copy of a slow download. */
  readonly #secondProbes = new Map<Standing<Archive>, Promise<unknown>>();
  /** The time at which the current download was opened or last compared with the other archives. */
  #comparedAt = 0;
  #lastResponseMs = 0;
  #spareBytes = WASTE.initialBytes;
  /** The speed of the download that last got a second one, in bytes per second. */
  #challengedSpeed = 0;

  constructor(archives: readonly Archive[], clock: Clock) {
    this.#ranking = new ArchiveRanking(archives, clock);
    this.#prefetcher = new Prefetcher(this.#ranking, clock);
    this.#clock = clock;
  }

  /** Returns all archives in the order in which to request a single file. */
  next(): readonly Archive[] {
    return this.#ranking.rank().map(({ archive }) => archive);
  }

  /**
   * Returns all archives in the order in which to request a block. If a merged file has the block, this method waits for
   * it to arrive. Returns early if the signal aborts.
   *
   * @param onProgress Called whenever an archive responds or sends bytes during the wait.
   */
  async orderFor(index: bigint, signal?: AbortSignal, onProgress?: () => void): Promise<readonly Archive[]> {
    const hasChoice = this.#ranking.standings.length > 1;
    const holder = hasChoice ? (await this.#awaitMerged(index, signal, onProgress))?.archive : undefined;
    const order = this.next();
    return holder === undefined ? order : [holder, ...order.filter((archive) => archive !== holder)];
  }

  /**
   * @internal Waits for a block of a merged file, and returns it with the following blocks that have arrived, up to `limit`
   * in total. Returns undefined if no merged file has the block, or if the signal aborts.
   *
   * @param isWanted Returns whether the caller will read a later block. If it is set, other archives download those blocks
   * in parallel until the signal aborts.
   */
  async takeMerged(
    index: bigint,
    limit: number,
    signal: AbortSignal,
    onProgress?: () => void,
    isWanted?: (index: bigint) => boolean,
  ): Promise<MergedRun | undefined> {
    if (isWanted !== undefined && this.#ranking.standings.length > 1) {
      this.#prefetcher.moveTo({ index, isWanted, signal });
      const openedAt = await this.#prefetcher.awaitResponse(index, this.#lateMs);
      // A download that has only just started has no speed to compare.
      this.#comparedAt = Math.max(this.#comparedAt, openedAt);
    }
    const archive = (await this.#awaitMerged(index, signal, onProgress))?.archive;
    const file = archive?.mergedFiles?.fileAt?.(index);
    const blocks = file?.takeRun(index, limit) ?? [];
    if (archive === undefined || blocks.length === 0) return undefined;
    this.#prefetcher.advanceTo(index + BigInt(blocks.length));
    return {
      blocks,
      reportUnsigned: (isUnsigned) => this.reportUnsigned(archive, isUnsigned),
      reject: () => {
        file?.cancel();
        this.failed(archive);
      },
    };
  }

  /** @internal Returns the first result of a request to the archives. See `raceSources`. */
  race<T>(
    order: readonly Archive[],
    signal: AbortSignal | undefined,
    request: RaceRequest<Archive, T>,
    isOptional = false,
  ): Promise<T | undefined> {
    return raceSources(order, request, {
      clock: this.#clock,
      delayMs: this.#lateMs,
      isOptional,
      signal,
      onTimed: (archive, ms) => {
        this.#ranking.record(archive, () => ({ responseMs: ms }));
        this.#lastResponseMs = ms;
      },
    });
  }

  /** @internal Records whether an archive's latest block lacked a signature, which ranks the archive low. */
  reportUnsigned(archive: Archive, isUnsigned: boolean): void {
    this.#ranking.record(archive, () => ({ isUnsigned }));
  }

  succeeded(archive: Archive): void {
    this.#ranking.record(archive, () => ({ failures: 0 }));
  }

  failed(archive: Archive): void {
    this.#ranking.record(archive, ({ failures }) => ({ failures: failures + 1 }));
  }

  /** The time after which a request is late. On a slow link, it is late only in comparison with the previous one. */
  get #lateMs(): number {
    return Math.max(SECOND_REQUEST_MS, 2 * this.#lastResponseMs);
  }

  /** Returns the archive whose merged file has delivered a block, or undefined if none can. */
  async #awaitMerged(
    index: bigint,
    signal: AbortSignal | undefined,
    onProgress: (() => void) | undefined,
  ): Promise<Standing<Archive> | undefined> {
    // Only an abort rejects, and it ends the loop.
    while (this.#search !== undefined && !signal?.aborted)
      await abortable(this.#search, signal).catch(() => {});
    if (this.#needsSearch(index)) {
      this.#search = this.#openMergedFile(index, signal, onProgress);
      await this.#search;
      this.#search = undefined;
    }
    while (!signal?.aborted) {
      this.#prefetcher.update();
      const holders = this.#findHolders(index);
      const first = holders.find(({ file }) => file?.has(index) ?? true);
      if (first !== undefined) {
        for (const other of holders) if (isOvertaken(other, first, index)) other.file?.cancel();
        return first;
      }
      if (holders.length === 0) break;
      await this.#awaitArrival(index, holders, signal, onProgress);
    }
    return undefined;
  }

  #needsSearch(index: bigint): boolean {
    if (index === this.#searchedIndex || this.#findHolders(index).length > 0) return false;
    return this.#ranking.standings.some(({ archive }) => archive.mergedFiles?.canStartAt(index));
  }

  /** Returns the working archives whose open merged file covers a block, and records those files. */
  #findHolders(index: bigint): readonly Standing<Archive>[] {
    const holders = this.#ranking.standings.filter(
      ({ archive, failures }) => failures === 0 && archive.mergedFiles?.covers(index),
    );
    for (const { archive } of holders)
      this.#ranking.record(archive, () => ({ file: archive.mergedFiles?.fileAt?.(index) }));
    return holders;
  }

  /** Waits until a block arrives or a download starts or ends. Periodically starts a second download if that may be faster. */
  async #awaitArrival(
    index: bigint,
    holders: readonly Standing<Archive>[],
    signal: AbortSignal | undefined,
    onProgress: (() => void) | undefined,
  ): Promise<void> {
    if (Math.abs(this.#clock.now() - this.#comparedAt) >= SECOND_REQUEST_MS) {
      this.#comparedAt = this.#clock.now();
      this.#startSecondDownload(index, holders, signal);
    }
    const finished = new AbortController();
    const arrivals = holders.flatMap(({ file }) => file?.waitFor(index, finished.signal, onProgress) ?? []);
    const leftMs = Math.max(SECOND_REQUEST_MS - Math.abs(this.#clock.now() - this.#comparedAt), 0);
    const change = raceTimer(
      [...arrivals, ...this.#secondProbes.values(), this.#prefetcher.awaitOpening(finished.signal)],
      this.#clock,
      leftMs,
    );
    // Only an abort rejects, and the caller checks the signal.
    await abortable(change, signal).catch(() => {});
    finished.abort();
  }

  /** Requests the file with a block from the most promising archive, if that is expected to be much faster than `holders`. */
  #startSecondDownload(
    index: bigint,
    holders: readonly Standing<Archive>[],
    signal: AbortSignal | undefined,
  ): void {
    const speed = Math.max(...holders.map(expectedSpeedOf));
    const bytesPerPeriod = (speed * SECOND_REQUEST_MS) / 1_000;
    // A trickle would take hours to make up for what a much faster download has wasted.
    if (NEEDED_SPEEDUP * speed < this.#challengedSpeed) this.#spareBytes = WASTE.initialBytes;
    this.#spareBytes += WASTE.share * bytesPerPeriod;
    const [rival] = this.#ranking
      .rank()
      .filter((entry) => !holders.includes(entry) && !this.#secondProbes.has(entry))
      .filter(({ failures, nextSearch }) => failures === 0 && nextSearch <= this.#searchCount)
      .filter((entry) => expectedSpeedOf(entry) > NEEDED_SPEEDUP * speed)
      .toSorted((a, b) => expectedSpeedOf(b) - expectedSpeedOf(a));
    if (rival === undefined) {
      for (const holder of holders) if (this.#ranking.isSlowerThanSingles(holder)) holder.file?.cancel();
      return;
    }
    if (this.#spareBytes <= 0) return;
    // On a shared link, the second download takes about this much from the first one, whether or not it is cancelled.
    this.#spareBytes -= bytesPerPeriod;
    this.#challengedSpeed = speed;
    const lowest = holders[0]?.file?.first ?? index;
    let start = index;
    while (start > lowest && !rival.archive.mergedFiles?.canStartAt(start)) start--;
    const probe = this.#probe(rival, start, signal).finally(() => this.#secondProbes.delete(rival));
    this.#secondProbes.set(rival, probe);
  }

  /** Probes the most promising archive, and then the others that are due, until one has a merged file. */
  async #openMergedFile(
    index: bigint,
    signal: AbortSignal | undefined,
    onProgress: (() => void) | undefined,
  ): Promise<void> {
    this.#searchCount++;
    const candidates = this.#ranking
      .rank()
      .filter((entry) => !this.#ranking.isSlowerThanSingles(entry))
      .toSorted((a, b) => Number(this.#ranking.hasMissed(a)) - Number(this.#ranking.hasMissed(b)))
      .toSorted((a, b) => a.failures - b.failures || a.misses - b.misses)
      .filter(({ nextSearch }, position) => position === 0 || nextSearch <= this.#searchCount);
    const entries = new Map(candidates.map((entry) => [entry.archive, entry]));
    const silent = new Set(entries.keys());
    const probe: RaceRequest<Archive, true> = async (archive, request) => {
      const startedAt = this.#clock.now();
      const isOpen = await this.#probe(entries.get(archive)!, index, request, onProgress);
      if (request.aborted) {
        if (this.#clock.now() - startedAt >= SECOND_REQUEST_MS)
          entries.get(archive)!.missedAt = this.#clock.now();
        return undefined;
      }
      silent.delete(archive);
      return isOpen || undefined;
    };
    const isOpen = await this.race([...entries.keys()], signal, probe, true);
    this.#comparedAt = this.#clock.now();
    if (isOpen || signal?.aborted) return;
    this.#searchedIndex = index;
    for (const archive of silent) this.#recordMiss(entries.get(archive)!);
  }

  /** Opens an archive's merged file that starts at a block, and returns whether it has one. */
  async #probe(
    entry: Standing<Archive>,
    index: bigint,
    signal: AbortSignal | undefined,
    onResponse?: () => void,
  ): Promise<boolean> {
    const files = entry.archive.mergedFiles;
    try {
      await withTimeLimit(this.#clock, PROBE_LIMIT_MS, signal, "the request timed out", async (limited) => {
        if (files !== undefined)
          await abortable(files.open(index, limited, this.#prefetcher.maxBlocks, onResponse), limited);
      });
    } catch {
      if (signal?.aborted) return false;
      // The archive is still tried for the block if all others fail, and that attempt reports its error.
      this.failed(entry.archive);
    }
    if (files?.covers(index)) {
      this.#ranking.record(entry.archive, () => ({
        failures: 0,
        misses: 0,
        nextSearch: 0,
        missedAt: Number.NEGATIVE_INFINITY,
        file: files.fileAt?.(index),
      }));
      return true;
    }
    this.#recordMiss(entry);
    return false;
  }

  #recordMiss(entry: Standing<Archive>): void {
    entry.missedAt = this.#clock.now();
    entry.nextSearch = this.#searchCount + Math.min(2 ** entry.misses++, MAX_SKIPPED_SEARCHES);
  }
}
