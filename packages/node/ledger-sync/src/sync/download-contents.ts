import { compareBytes } from "@mobilecoin-ts/crypto";
import {
  ArchiveRotation,
  type Block,
  type BlockData,
  blockContentsHash,
  blocksEqual,
  shownAddress,
} from "@mobilecoin-ts/ledger";
import { abortable, type Clock, reasonOf, type TimeLimit, withTimeLimit } from "@mobilecoin-ts/runtime";
import type { Logger } from "@mobilecoin-ts/service";
import type { ContentsSource } from "../sources/contents-source.ts";

/** The maximum number of blocks fetched concurrently (03 section 2.12 step 6). */
export const MAX_CONTENTS_WORKERS = 50;
/** The maximum number of blocks held in memory while waiting for an earlier one. */
export const MAX_BLOCKS_AHEAD = 100;
/** The idle timeout of an attempt, and its total timeout, which applies even if data keeps trickling in. */
const CONTENTS_TIME_LIMIT: TimeLimit = { idleMs: 30_000, totalMs: 600_000 };
/**
 * The idle timeout of a source, and its total timeout per block. The total timeout applies only if there is another
 * source to try.
 */
const SOURCE_IDLE_MS = 15_000;
const SOURCE_TIME_LIMIT_MS = 30_000;
/** The initial concurrency. It is low because, on a slow link, many concurrent downloads would all time out. */
const FIRST_CONTENTS_WORKERS = 4;
const MAX_RETRY_DELAY_S = 60;

export interface DownloadOptions {
  readonly headers: readonly Block[];
  readonly sources: SourceRotation;
  /** Returns the reason why a block with correct contents still cannot be used, or undefined if it can. */
  readonly rejectionReason: (data: BlockData) => string | undefined;
  readonly clock: Clock;
  readonly log: Logger;
  readonly signal: AbortSignal | undefined;
}

/** A rotation that also records why each source last failed. */
export class SourceRotation extends ArchiveRotation<ContentsSource> {
  readonly #reasons = new Map<ContentsSource, string>();

  override succeeded(source: ContentsSource): void {
    super.succeeded(source);
    this.#reasons.delete(source);
  }

  override failed(source: ContentsSource, reason = "block not found"): void {
    super.failed(source);
    this.#reasons.set(source, reason);
  }

  /** Returns a one-line summary of the last error of each failing source. */
  reasons(): string {
    return [...this.#reasons].map(([source, reason]) => `${loggedName(source)}: ${reason}`).join("; ");
  }
}

/**
 * Fetches the contents of the agreed headers and delivers them in order until the timeout expires (03 section 2.12
 * steps 6 and 7). Unlike in the reference, the timeout is reset whenever data arrives. A block that no source has is
 * retried with backoff.
 *
 * @param take receives each block in order, and returns false to stop the download.
 */
export async function downloadContents(
  options: DownloadOptions,
  take: (data: BlockData) => boolean | Promise<boolean>,
): Promise<void> {
  const { headers, clock, signal } = options;
  await withTimeLimit(
    clock,
    CONTENTS_TIME_LIMIT,
    signal,
    "timed out waiting for the archives",
    async (limited, onProgress) => {
      const ended = new AbortController();
      const fetching = AbortSignal.any([limited, ended.signal]);
      const pending = new Map<number, Promise<BlockData | undefined>>();
      const slots = new Slots(FIRST_CONTENTS_WORKERS, MAX_CONTENTS_WORKERS);
      let started = 0;
      try {
        for (let position = 0; position < headers.length; position++) {
          while (started < headers.length && started < position + MAX_BLOCKS_AHEAD) {
            pending.set(
              started,
              fetchWhenFree(headers[started]!, slots, { ...options, onProgress }, fetching),
            );
            started += 1;
          }
          const data = await pending.get(position)!;
          pending.delete(position);
          if (data === undefined || !(await take(data))) return;
          // Blocks from a merged file that is already downloaded cause no traffic, but the attempt is not idle.
          onProgress();
        }
      } finally {
        ended.abort();
        await Promise.allSettled(pending.values());
      }
    },
  );
  signal?.throwIfAborted();
}

/** A semaphore whose capacity grows by one with each success, up to a limit. */
class Slots {
  #free: number;
  #count: number;
  readonly #limit: number;
  readonly #waiting: (() => void)[] = [];

  constructor(count: number, limit: number) {
    this.#free = count;
    this.#count = count;
    this.#limit = limit;
  }

  async acquire(): Promise<void> {
    if (this.#free > 0) {
      this.#free -= 1;
      return;
    }
    await new Promise<void>((resolve) => this.#waiting.push(resolve));
  }

  release(): void {
    const next = this.#waiting.shift();
    if (next === undefined) this.#free += 1;
    else next();
  }

  grow(): void {
    if (this.#count >= this.#limit) return;
    this.#count += 1;
    this.release();
  }
}

interface FetchOptions extends DownloadOptions {
  readonly onProgress: () => void;
}

async function fetchWhenFree(
  expected: Block,
  slots: Slots,
  options: FetchOptions,
  signal: AbortSignal,
): Promise<BlockData | undefined> {
  for (let attempt = 1; !signal.aborted; attempt++) {
    await slots.acquire();
    try {
      const data = await fetchFromAny(expected, options, signal);
      if (data !== undefined) {
        slots.grow();
        return data;
      }
    } finally {
      slots.release();
    }
    await options.clock.sleep(Math.min(attempt, MAX_RETRY_DELAY_S) * 1_000, signal).catch(() => {});
  }
  return undefined;
}

async function fetchFromAny(
  expected: Block,
  { sources, rejectionReason, clock, log, onProgress }: FetchOptions,
  signal: AbortSignal,
): Promise<BlockData | undefined> {
  const inOrder = await sources.orderFor(expected.index, signal);
  for (const [i, source] of inOrder.entries()) {
    if (signal.aborted) return undefined;
    const isLast = i === inOrder.length - 1;
    const limit = { idleMs: SOURCE_IDLE_MS, ...(isLast ? {} : { totalMs: SOURCE_TIME_LIMIT_MS }) };
    try {
      const data = await withTimeLimit(
        clock,
        limit,
        signal,
        "the request timed out",
        (limited, onSourceProgress) => {
          const noteProgress = (): void => {
            onSourceProgress();
            onProgress();
          };
          return abortable(source.fetchBlock(expected.index, expected, limited, noteProgress), limited);
        },
      );
      const fault = data === undefined ? "block not found" : findBlockError(expected, data);
      const reason = fault ?? (data && rejectionReason(data));
      if (data !== undefined && reason === undefined) {
        sources.succeeded(source);
        return data;
      }
      sources.failed(source, reason);
      log.debug(
        { source: loggedName(source), block: expected.index.toString(), reason },
        "trying the next source",
      );
    } catch (error) {
      if (signal.aborted) return undefined;
      sources.failed(source, reasonOf(error));
      log.warn(
        { source: loggedName(source), block: expected.index.toString(), reason: reasonOf(error) },
        "failed to fetch a valid block from a source",
      );
    }
  }
  return undefined;
}

/** Returns a source's name without the credentials that its URL may contain. */
function loggedName({ name }: ContentsSource): string {
  const url = URL.parse(name);
  return url === null ? name : shownAddress(url);
}

function findBlockError(expected: Block, { block, contents }: BlockData): string | undefined {
  const same =
    blocksEqual(block, expected) && compareBytes(blockContentsHash(contents), expected.contentsHash) === 0;
  return same ? undefined : "TransactionsAndBlockMismatch";
}
