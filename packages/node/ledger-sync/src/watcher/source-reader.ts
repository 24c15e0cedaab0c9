import type { BlockData } from "@mobilecoin-ts/ledger";
import { abortable, type Clock, reasonOf, withTimeLimit } from "@mobilecoin-ts/runtime";
import type { ContentsSource } from "../sources/contents-source.ts";

/** The idle timeout of a source. */
const FETCH_TIME_LIMIT_MS = 30_000;

/** Reads blocks from sources one at a time, and tracks which sources are failing. */
export class SourceReader {
  readonly #clock: Clock;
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
      const data = await withTimeLimit(
        this.#clock,
        FETCH_TIME_LIMIT_MS,
        signal,
        "the request timed out",
        (limited, onProgress) => abortable(source.fetchBlock(index, undefined, limited, onProgress), limited),
      );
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
