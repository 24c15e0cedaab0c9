import { abortable, type Clock, withTimeLimit } from "@mobilecoin-ts/runtime";

/** The merged files of one archive. A merged file can be opened only at its first block. */
export interface MergedFiles {
  /** Returns whether a merged file could start at a block. */
  canStartAt(index: bigint): boolean;
  /** Starts downloading the largest merged file that starts at a block, if there is one. */
  open(index: bigint, signal: AbortSignal): Promise<void>;
  /** Returns whether an open merged file can still provide a block. */
  covers(index: bigint): boolean;
}

/** The time that an archive has to respond to a probe. It is short, because other blocks wait for the result. */
const PROBE_LIMIT_MS = 3_000;
/** The maximum number of searches that skip an archive that has repeatedly had no merged file. */
const MAX_SKIPPED_SEARCHES = 64;

interface Entry<Archive> {
  readonly archive: Archive;
  /** The number of consecutive failed requests. */
  failures: number;
  /** The number of consecutive probes that found no merged file. */
  misses: number;
  /** The number of the next search that probes this archive. */
  nextSearch: number;
}

/**
 * Decides which archive to read each block from. All blocks of a merged file come from the archive that opened it, so
 * that they are downloaded once. Other blocks are spread over all archives. Archives that failed recently come last.
 */
export class ArchiveRotation<
  Archive extends { readonly name: string; readonly mergedFiles?: MergedFiles | undefined },
> {
  readonly #entries: readonly Entry<Archive>[];
  readonly #clock: Clock;
  #turn = 0;
  #searchCount = 0;
  #search: Promise<void> | undefined;

  constructor(archives: readonly Archive[], clock: Clock) {
    this.#entries = archives.map((archive) => ({ archive, failures: 0, misses: 0, nextSearch: 0 }));
    this.#clock = clock;
  }

  /** Returns all archives in the order in which to request a single file. */
  next(): readonly Archive[] {
    return this.#rotate().map(({ archive }) => archive);
  }

  /**
   * Returns all archives in the order in which to request a block, after opening a merged file that starts there.
   * Returns early if the signal aborts.
   */
  async orderFor(index: bigint, signal?: AbortSignal): Promise<readonly Archive[]> {
    while (this.#entries.length > 1 && !signal?.aborted && this.#findHolder(index) === undefined) {
      if (this.#search !== undefined) {
        // Only an abort rejects, and it ends the loop.
        await abortable(this.#search, signal).catch(() => {});
        continue;
      }
      if (this.#entries.some(({ archive }) => archive.mergedFiles?.canStartAt(index))) {
        this.#search = this.#openMergedFile(index, signal);
        await this.#search;
        this.#search = undefined;
      }
      break;
    }
    const holder = this.#findHolder(index);
    const order = this.next();
    return holder === undefined ? order : [holder, ...order.filter((archive) => archive !== holder)];
  }

  succeeded(archive: Archive): void {
    for (const entry of this.#entries) if (entry.archive === archive) entry.failures = 0;
  }

  failed(archive: Archive): void {
    for (const entry of this.#entries) if (entry.archive === archive) entry.failures += 1;
  }

  /** Returns a working archive whose open merged file has a block. */
  #findHolder(index: bigint): Archive | undefined {
    return this.#entries.find(({ archive, failures }) => failures === 0 && archive.mergedFiles?.covers(index))
      ?.archive;
  }

  /** Probes the most promising archive, and then the others that are due, until one has a merged file. */
  async #openMergedFile(index: bigint, signal: AbortSignal | undefined): Promise<void> {
    const search = this.#searchCount++;
    const candidates = this.#rotate()
      .toSorted((a, b) => a.failures - b.failures || a.misses - b.misses)
      .filter(({ nextSearch }, position) => position === 0 || nextSearch <= search);
    for (const entry of candidates) {
      const files = entry.archive.mergedFiles;
      if (files === undefined) continue;
      try {
        await withTimeLimit(this.#clock, PROBE_LIMIT_MS, signal, "the request timed out", (limited) =>
          abortable(files.open(index, limited), limited),
        );
      } catch {
        // The archive is still tried for the block if all others fail, and that attempt reports its error.
        if (signal?.aborted) return;
        entry.failures += 1;
      }
      if (files.covers(index)) {
        entry.failures = 0;
        entry.misses = 0;
        entry.nextSearch = 0;
        return;
      }
      entry.nextSearch = search + Math.min(2 ** entry.misses++, MAX_SKIPPED_SEARCHES);
    }
  }

  #rotate(): readonly Entry<Archive>[] {
    const start = this.#turn++ % Math.max(this.#entries.length, 1);
    const rotated = [...this.#entries.slice(start), ...this.#entries.slice(0, start)];
    return rotated.toSorted((a, b) => a.failures - b.failures);
  }
}
