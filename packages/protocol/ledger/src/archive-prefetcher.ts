/**
 * Downloads the merged files ahead of a reader, one at a time from each archive. A download reserves its bytes before it
 * starts and pauses when it has received them, so the files ahead never exceed the budget, whatever an archive sends. Small
 * files are chosen for large blocks, because a paused download gains nothing. Prefetching is only an optimization:
 * `ArchiveRotation` fetches any block that it has not provided.
 */
import type { Clock } from "@mobilecoin-ts/runtime";
import type { MergedFile, MergedFiles } from "./archive-merged-file.ts";
import { raceTimer } from "./archive-race.ts";
import { type ArchiveRanking, expectedSpeedOf, type Standing } from "./archive-ranking.ts";

const MIB = 1024 * 1024;
const BUDGET_BYTES = 48 * MIB;
/** The part of the budget that only second copies of slow downloads may use. */
const SECOND_COPY_BYTES = 8 * MIB;
/** The least reservation, which also limits the number of files. */
const MIN_RESERVED_BYTES = MIB;
const PREFERRED_FILE_BYTES = 6 * MIB;
/** The factor by which a file may exceed its estimated size without pausing. */
const HEADROOM = 1.25;
/** The preferred file size until `SAMPLE_BLOCKS` blocks have shown how large a block is. */
const INITIAL_MAX_BLOCKS = 1_000;
const SAMPLE_BLOCKS = 10;
/** How long larger files are not requested after an archive had only a smaller one. */
const FALLBACK_MS = 30_000;
/** An archive is not used if another one is this many times as fast. */
const MAX_SLOWDOWN = 4;
/** A download that has run for `afterMs` gets a second copy if that is expected to finish `speedup` times as soon. */
const SECOND_COPY = { afterMs: 500, speedup: 2 };

interface Position {
  /** The next block that the reader needs. */
  readonly index: bigint;
  readonly isWanted: (index: bigint) => boolean;
  readonly signal: AbortSignal;
}

interface Download<Archive> {
  readonly standing: Standing<Archive>;
  readonly first: bigint;
  readonly stop: AbortController;
  end: bigint;
  reservedBytes: number;
  /** The time of the request, and then of the response. */
  changedAt: number;
  /** The file, once the archive has responded. */
  file?: MergedFile;
  hasSecondCopy?: boolean;
}

export class Prefetcher<Archive extends { readonly mergedFiles?: MergedFiles | undefined }> {
  readonly #ranking: ArchiveRanking<Archive>;
  readonly #clock: Clock;
  readonly #downloads = new Set<Download<Archive>>();
  #position: Position | undefined;
  #bytesPerBlock: number | undefined;
  /** The size of the last file that was smaller than requested, and the time of that response. */
  #fallback: { readonly size: number; readonly at: number } | undefined;
  readonly #waiters = new Set<() => void>();

  constructor(ranking: ArchiveRanking<Archive>, clock: Clock) {
    this.#ranking = ranking;
    this.#clock = clock;
  }

  /** The preferred limit on the blocks in a file. There is none unless a reader uses prefetching. */
  get maxBlocks(): number {
    if (this.#position === undefined) return Number.POSITIVE_INFINITY;
    return this.#bytesPerBlock === undefined
      ? INITIAL_MAX_BLOCKS
      : PREFERRED_FILE_BYTES / this.#bytesPerBlock;
  }

  /** Records the reader's position. Running downloads are cancelled when its signal aborts. */
  moveTo(position: Position): void {
    if (position.signal !== this.#position?.signal) {
      this.#position?.signal.removeEventListener("abort", this.#cancelAll);
      position.signal.addEventListener("abort", this.#cancelAll, { once: true });
    }
    this.#position = position;
    this.update();
  }

  /** Records that the reader has taken the blocks before `index`, so that they are not requested again. */
  advanceTo(index: bigint): void {
    if (this.#position !== undefined) this.#position = { ...this.#position, index };
  }

  /** Releases the files that are no longer needed, and starts as many downloads as the budget allows. */
  update(): void {
    const position = this.#position;
    if (position === undefined || position.signal.aborted) return;
    this.#trackCurrentFiles(position.index);
    for (const download of this.#downloads) {
      const { end, file, standing } = download;
      if (file?.isDownloading === false && file.receivedBlocks < file.size) {
        // Without this, a truncated file would be requested from the same archive again immediately.
        standing.missedAt = this.#clock.now();
      }
      if (end <= position.index || file?.isExhausted || standing.failures > 0) this.#cancel(download);
    }
    if (this.#bytesPerBlock === undefined) return;
    for (const download of [...this.#downloads]) this.#copyIfSlow(download);
    this.#startNextFiles(position);
  }

  /** Resolves when the next request for a file has ended. It stays pending if the signal aborts first. */
  awaitOpening(signal?: AbortSignal): Promise<void> {
    return new Promise((resolve) => {
      this.#waiters.add(resolve);
      signal?.addEventListener("abort", () => this.#waiters.delete(resolve), { once: true });
    });
  }

  /**
   * Waits until a requested file with a block is open, and returns the time at which it was opened. Returns negative
   * infinity if there is no such file. A request that takes longer than `lateMs` is cancelled, and its archive is demoted.
   */
  async awaitResponse(index: bigint, lateMs: number): Promise<number> {
    for (;;) {
      const downloads = this.#listAt(index);
      const download = downloads.findLast(({ file }) => file !== undefined) ?? downloads[0];
      if (download === undefined) return Number.NEGATIVE_INFINITY;
      if (download.file !== undefined) return download.changedAt;
      const leftMs = lateMs - Math.abs(this.#clock.now() - download.changedAt);
      if (leftMs > 0) {
        await raceTimer([this.awaitOpening()], this.#clock, leftMs);
        continue;
      }
      this.#cancel(download);
      this.#ranking.record(download.standing.archive, ({ failures }) => ({ failures: failures + 1 }));
      return Number.NEGATIVE_INFINITY;
    }
  }

  #listAt(index: bigint): Download<Archive>[] {
    return [...this.#downloads].filter(({ first, end }) => first <= index && index < end);
  }

  /** Measures the block size, and tracks the files that the rotation has opened. Those limit their own buffers. */
  #trackCurrentFiles(index: bigint): void {
    for (const standing of this.#ranking.standings) {
      const file = standing.archive.mergedFiles?.fileAt?.(index);
      if (file === undefined || standing.failures > 0) continue;
      if (file.receivedBlocks >= SAMPLE_BLOCKS) this.#bytesPerBlock = file.bytesPerBlock;
      if (this.#listAt(index).some((download) => download.standing === standing)) continue;
      this.#attach(this.#add(standing, file.first, file.size, 0), file);
    }
  }

  #startNextFiles({ index, isWanted }: Position): void {
    for (let first = index; ;) {
      const download = this.#listAt(first)[0] ?? this.#startFileAt(first, isWanted);
      if (download === undefined) return;
      first = download.end;
    }
  }

  #startFileAt(first: bigint, isWanted: Position["isWanted"]): Download<Archive> | undefined {
    if (!this.#ranking.standings.some(({ archive }) => archive.mergedFiles?.canStartAt(first)))
      return undefined;
    const later = [...this.#downloads].filter((download) => download.first > first);
    for (const standing of this.#listIdle()) {
      if (this.#ranking.hasMissed(standing)) continue;
      const sizes = (standing.archive.mergedFiles?.listSizes?.(first) ?? []).filter(
        (size) => later.every((download) => first + size <= download.first) && isWanted(first + size - 1n),
      );
      const size =
        sizes.find((one) => one <= Math.min(this.maxBlocks, this.#findLargestOffered())) ?? sizes.at(-1);
      if (size !== undefined) return this.#start(standing, first, size, BUDGET_BYTES - SECOND_COPY_BYTES);
    }
    return undefined;
  }

  /** Returns the largest file size that the archives are assumed to have. */
  #findLargestOffered(): number {
    const fallback = this.#fallback;
    if (fallback === undefined) return Number.POSITIVE_INFINITY;
    return Math.abs(this.#clock.now() - fallback.at) < FALLBACK_MS ? fallback.size : Number.POSITIVE_INFINITY;
  }

  /** Requests a slow file from an idle archive too, before the reader has to wait for it. */
  #copyIfSlow(download: Download<Archive>): void {
    const { file, hasSecondCopy } = download;
    if (hasSecondCopy || !file?.isDownloading || file.throughput.totalMs < SECOND_COPY.afterMs) return;
    const remainingShare = 1 - file.receivedBlocks / Number(file.size);
    const neededSpeed = (SECOND_COPY.speedup * file.throughput.bytesPerSecond) / remainingShare;
    const faster = this.#listIdle().find(
      (one) => one.file !== undefined && expectedSpeedOf(one) > neededSpeed,
    );
    if (faster === undefined || this.#listAt(download.end - 1n).length > 1) return;
    download.hasSecondCopy = this.#start(faster, file.first, file.size, BUDGET_BYTES) !== undefined;
  }

  /** Returns the working archives that have no running download and are not slow, best first. */
  #listIdle(): Standing<Archive>[] {
    const running = [...this.#downloads].filter(({ file }) => file?.isDownloading ?? true);
    const available = this.#ranking.rank().filter(({ failures }) => failures === 0);
    const hasSigned = available.some((one) => !one.isUnsigned && !this.#ranking.hasMissed(one));
    const working = available.filter(({ isUnsigned }) => !(hasSigned && isUnsigned));
    // The first bytes of a download often arrive in a burst, so only finished downloads set the standard.
    const bestSpeed = Math.max(
      ...working.filter(({ file }) => file?.isDownloading === false).map(expectedSpeedOf),
    );
    return working
      .filter((one) => !running.some(({ standing }) => standing === one))
      .filter((one) => one.file === undefined || MAX_SLOWDOWN * expectedSpeedOf(one) >= bestSpeed)
      .filter((one) => !this.#ranking.isSlowerThanSingles(one));
  }

  /** Starts a download, or returns undefined if the reservations would exceed `budget`. */
  #start(
    standing: Standing<Archive>,
    first: bigint,
    size: bigint,
    budget: number,
  ): Download<Archive> | undefined {
    const bytes = Math.max(HEADROOM * (this.#bytesPerBlock ?? 0) * Number(size), MIN_RESERVED_BYTES);
    if ([...this.#downloads].reduce((sum, one) => sum + one.reservedBytes, bytes) > budget) return undefined;
    const download = this.#add(standing, first, size, bytes);
    void this.#open(download);
    return download;
  }

  async #open(download: Download<Archive>): Promise<void> {
    const { standing, first, end, reservedBytes, stop } = download;
    const file = await standing.archive.mergedFiles?.prefetch?.(
      first,
      end - first,
      reservedBytes,
      stop.signal,
    );
    if (stop.signal.aborted) return file?.cancel();
    if (file === undefined) {
      standing.missedAt = this.#clock.now();
      this.#downloads.delete(download);
    } else {
      this.#ranking.record(standing.archive, () => ({ file, misses: 0, nextSearch: 0 }));
      if (file.size < end - first) this.#fallback = { size: Number(file.size), at: this.#clock.now() };
      this.#attach(download, file);
    }
    this.update();
    this.#reportOpening();
  }

  #add(standing: Standing<Archive>, first: bigint, size: bigint, reservedBytes: number): Download<Archive> {
    const stop = new AbortController();
    const download = {
      standing,
      first,
      end: first + size,
      reservedBytes,
      stop,
      changedAt: this.#clock.now(),
    };
    this.#downloads.add(download);
    return download;
  }

  #attach(download: Download<Archive>, file: MergedFile): void {
    download.file = file;
    download.end = file.first + file.size;
    download.changedAt = this.#clock.now();
    void file.finished.then(() => {
      download.end = file.first + BigInt(file.receivedBlocks);
      download.reservedBytes = Math.min(
        download.reservedBytes,
        Math.max(file.receivedBytes, MIN_RESERVED_BYTES),
      );
      // Other files are replaced only when the reader is active, so that downloads do not repeat after it has stopped.
      if (file.receivedBlocks >= file.size) this.update();
    });
  }

  #cancel(download: Download<Archive>): void {
    const { file, stop } = download;
    this.#downloads.delete(download);
    stop.abort();
    if (file === undefined) this.#reportOpening();
    else file.cancel();
  }

  readonly #cancelAll = (): void => {
    // Finished files stay within the budget, and a reader that restarts after an invalid block still needs them.
    for (const download of this.#downloads) if (download.file?.isDownloading ?? true) this.#cancel(download);
    this.#position = undefined;
  };

  #reportOpening(): void {
    for (const resolve of this.#waiters) resolve();
    this.#waiters.clear();
  }
}
