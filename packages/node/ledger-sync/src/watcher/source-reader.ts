import type { BlockData } from "@mobilecoin-ts/ledger";
import { ArchiveBlockDecoder, type MergedRun } from "@mobilecoin-ts/ledger/internal";
import { abortable, type Clock, reasonOf, withTimeLimit } from "@mobilecoin-ts/runtime";
import type { ContentsSource } from "../sources/contents-source.ts";

/** The idle timeout of a source. */
const FETCH_TIME_LIMIT_MS = 30_000;
const RUN_BLOCKS = 100;

/** Reads blocks from sources one at a time, and tracks which sources are failing. */
export class SourceReader {
  readonly #clock: Clock;
  readonly #decoder = new ArchiveBlockDecoder();
  /** The last blocks that each source has delivered from a merged file. */
  readonly #runs = new Map<ContentsSource, { readonly run: MergedRun; readonly first: bigint }>();
  readonly #failures = new Map<string, string>();
  /** For each source that has run out of blocks, the missing index and the time when it was first found missing. */
  readonly #ends = new Map<string, { readonly index: bigint; readonly since: number }>();

  constructor(clock: Clock) {
    this.#clock = clock;
  }

  /** The last error of each failing source, by source name. */
  get failures(): ReadonlyMap<string, string> {
    return this.#failures;
  }

  /**
   * Returns the block at an index, or undefined at the end of the source.
   *
   * @param endCheckedAfterMs How long to wait for a missing block before checking whether the source has ended or
   * has a gap.
   * @throws the source's error, including when the missing block is a gap or the source is empty.
   */
  async read(
    source: ContentsSource,
    index: bigint,
    endCheckedAfterMs: number,
    signal: AbortSignal | undefined,
  ): Promise<BlockData | undefined> {
    try {
      const data =
        this.#takeFromRun(source, index) ??
        (await withTimeLimit(
          this.#clock,
          FETCH_TIME_LIMIT_MS,
          signal,
          "the request timed out",
          (limited, onProgress) => abortable(this.#fetch(source, index, limited, onProgress), limited),
        ));
      if (data === undefined) await this.#checkEnd(source, index, endCheckedAfterMs, signal);
      else if (data.block.index !== index)
        throw new Error(`the source returned the wrong block (${data.block.index})`);
      this.#failures.delete(source.name);
      return data;
    } catch (error) {
      if (signal?.aborted !== true) this.#failures.set(source.name, reasonOf(error));
      throw error;
    }
  }

  async #fetch(source: ContentsSource, index: bigint, signal: AbortSignal, onProgress: () => void) {
    const run = await source.takeMerged?.(index, RUN_BLOCKS, signal, onProgress);
    if (run !== undefined) this.#runs.set(source, { run, first: index });
    return this.#takeFromRun(source, index) ?? source.fetchBlock(index, undefined, signal, onProgress);
  }

  /** Returns a valid block from the source's last run. The error of an invalid one is reported for its own file. */
  #takeFromRun(source: ContentsSource, index: bigint): BlockData | undefined {
    const last = this.#runs.get(source);
    const file = last?.run.blocks[Number(index - last.first)];
    if (last === undefined || file === undefined) return undefined;
    try {
      const { data } = this.#decoder.decode(file);
      if (data.block.index === index) return data;
    } catch {
      // The caller fetches the block's own file instead.
    }
    this.cancel(source);
    return undefined;
  }

  /** Stops downloading a source's merged file. */
  cancel(source: ContentsSource): void {
    this.#runs.get(source)?.run.reject();
    this.#runs.delete(source);
  }

  async #checkEnd(
    source: ContentsSource,
    index: bigint,
    checkedAfterMs: number,
    signal: AbortSignal | undefined,
  ): Promise<void> {
    const now = this.#clock.now();
    const known = this.#ends.get(source.name);
    const end = known?.index === index ? known : { index, since: now };
    this.#ends.set(source.name, end);
    if (now - end.since < checkedAfterMs) return;
    this.#ends.delete(source.name);
    await source.requireEnd?.(index, signal ?? new AbortController().signal);
  }
}
