import type { MergedRun } from "@mobilecoin-ts/ledger/internal";
import { abortable } from "@mobilecoin-ts/runtime";
import type { PreparedBlock } from "./prepared-block.ts";

/** The maximum number of single blocks that are fetched concurrently (03 section 2.12 step 6). */
export const MAX_CONCURRENT_FETCHES = 50;
/** The initial concurrency. It is low because, on a slow link, many concurrent downloads would all time out. */
const FIRST_CONCURRENT_FETCHES = 4;
/** The maximum number of blocks in one task for a thread. */
const MAX_RUN_BLOCKS = 50n;

/** The origin of the blocks to append. */
export interface BlockSupply {
  /** Returns the end of the blocks that can be requested now, exclusive. It is at most `index` if there are no more. */
  findEnd(index: bigint): Promise<bigint>;
  /** Returns up to `limit` blocks from a merged file, or undefined if no merged file has the block at `index`. */
  takeMerged(index: bigint, limit: number, signal: AbortSignal): Promise<MergedRun | undefined>;
  /** Returns whether a valid block from a merged file is the one that is wanted at its index. */
  accepts(prepared: PreparedBlock): boolean;
  /** Returns the wanted block from any archive, or undefined if there is none. */
  fetchBlock(index: bigint, signal: AbortSignal): Promise<PreparedBlock | undefined>;
}

export interface Preparer {
  /** The number of runs to request before the first one is needed. */
  readonly runsAhead: number;
  /** Returns the result of `prepareFiles`. */
  prepare(files: readonly Uint8Array[]): Promise<readonly PreparedBlock[]>;
}

/** Blocks that are being fetched or prepared. `run` is undefined for a single block. */
interface Pending {
  readonly run: MergedRun | undefined;
  readonly blocks: Promise<readonly PreparedBlock[]>;
}

/**
 * Yields consecutive verified blocks, starting at `from`, while later ones are downloaded and prepared. Ends at the first
 * block that the supply does not have. Throws the supply's errors.
 */
export async function* prepareDownloads(
  supply: BlockSupply,
  preparer: Preparer,
  from: bigint,
  signal: AbortSignal,
): AsyncGenerator<readonly PreparedBlock[]> {
  let index = from;
  let queue = new DownloadQueue(supply, preparer, signal);
  queue.start(index);
  try {
    for (let pending = await queue.shift(); pending !== undefined; pending = await queue.shift()) {
      const prepared = await pending.blocks;
      const { run } = pending;
      const wrong = prepared.findIndex(
        (one, i) => one.index !== index + BigInt(i) || (run !== undefined && !supply.accepts(one)),
      );
      const blocks = wrong < 0 ? prepared : prepared.slice(0, wrong);
      index += BigInt(blocks.length);
      if (blocks.length > 0) yield blocks;
      if (blocks.length === (run?.blocks.length ?? 1)) continue;
      if (run === undefined) return;
      // The rest of the file is suspect too, so continue from the invalid block's own file.
      run.reject();
      await queue.stop();
      queue = new DownloadQueue(supply, preparer, signal);
      queue.start(index, true);
    }
    queue.release();
  } finally {
    await queue.stop();
  }
}

/** Requests blocks in order, as far ahead of the reader as its limits allow. */
class DownloadQueue {
  readonly #supply: BlockSupply;
  readonly #preparer: Preparer;
  readonly #stop = new AbortController();
  readonly #signal: AbortSignal;
  readonly #pending: Pending[] = [];
  #change = Promise.withResolvers<void>();
  #filling: Promise<void> | undefined;
  #isFilled = false;
  #isReleased = false;
  #concurrency = FIRST_CONCURRENT_FETCHES;

  constructor(supply: BlockSupply, preparer: Preparer, signal: AbortSignal) {
    this.#supply = supply;
    this.#preparer = preparer;
    this.#signal = AbortSignal.any([signal, this.#stop.signal]);
  }

  /** @param isFirstSingle Whether to fetch the first block on its own, even if a merged file starts there. */
  start(from: bigint, isFirstSingle = false): void {
    this.#filling = this.#fill(from, isFirstSingle)
      .catch((error: unknown) => this.#push(undefined, Promise.reject(error)))
      .finally(() => {
        this.#isFilled = true;
        this.#changed();
      });
  }

  /** Returns the next request once it has finished, or undefined at the end of the supply. */
  async shift(): Promise<Pending | undefined> {
    while (this.#pending.length === 0 && !this.#isFilled) await this.#change.promise;
    await this.#pending[0]?.blocks;
    this.#changed();
    return this.#pending.shift();
  }

  /** Makes `stop` leave an unfinished merged file open, so that a later queue can continue with it. */
  release(): void {
    this.#isReleased = true;
  }

  /** Cancels the downloads, and waits until they have ended. */
  async stop(): Promise<void> {
    if (this.#isReleased) return;
    this.#stop.abort();
    this.#changed();
    await this.#filling;
    await Promise.allSettled(this.#pending.map(({ blocks }) => blocks));
  }

  async #fill(from: bigint, isFirstSingle: boolean): Promise<void> {
    const signal = this.#signal;
    for (let index = from; ;) {
      const left = (await abortable(this.#supply.findEnd(index), signal)) - index;
      if (left <= 0n) return;
      const limit = Number(left < MAX_RUN_BLOCKS ? left : MAX_RUN_BLOCKS);
      const isSingle = isFirstSingle && index === from;
      const run = isSingle ? undefined : await this.#supply.takeMerged(index, limit, signal);
      signal.throwIfAborted();
      this.#push(run, run === undefined ? this.#fetch(index) : this.#preparer.prepare(run.blocks));
      index += BigInt(run?.blocks.length ?? 1);
      while (this.#pending.length >= (run === undefined ? this.#concurrency : this.#preparer.runsAhead)) {
        await this.#change.promise;
        signal.throwIfAborted();
      }
    }
  }

  async #fetch(index: bigint): Promise<readonly PreparedBlock[]> {
    const block = await this.#supply.fetchBlock(index, this.#signal);
    if (block === undefined) return [];
    this.#concurrency = Math.min(this.#concurrency + 1, MAX_CONCURRENT_FETCHES);
    return [block];
  }

  #push(run: MergedRun | undefined, blocks: Pending["blocks"]): void {
    // The reader receives the error when it reaches these blocks.
    blocks.catch(() => {});
    this.#pending.push({ run, blocks });
    this.#changed();
  }

  #changed(): void {
    const { resolve } = this.#change;
    this.#change = Promise.withResolvers();
    resolve();
  }
}
