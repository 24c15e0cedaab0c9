import type { Block } from "@mobilecoin-ts/ledger";
import { LedgerSyncError } from "../error.ts";
import { MAX_BLOCKS_PER_ANSWER } from "../sources/block-source.ts";
import { type FetchHeadersOptions, fetchHeaders } from "./fetch-headers.ts";
import { agreedHeaders } from "./header-agreement.ts";

/** A shorter batch means that the ledger is at the tip, where the next block is left to the next attempt. */
const MIN_BULK_HEADERS = 100;

/** The headers that a quorum of peers agrees on. Each batch is fetched while the previous one is being downloaded. */
export class HeaderFeed implements Disposable {
  /** The index of the first header. */
  readonly first: bigint;
  readonly #options: FetchHeadersOptions;
  readonly #headers = new Map<bigint, Block>();
  readonly #closed = new AbortController();
  #end: bigint;
  #next: Promise<readonly Block[] | undefined> | undefined;

  /**
   * Fetches the first batch after `latest`. The feed ends after `limit` headers, at the tip, or if the peers stop agreeing.
   *
   * @throws LedgerSyncError `NoSafeBlocks` (area `sync`) if too few peers agree on any new block.
   */
  static async open(options: FetchHeadersOptions): Promise<HeaderFeed> {
    const responses = await fetchHeaders({
      ...options,
      limit: Math.min(options.limit, MAX_BLOCKS_PER_ANSWER),
    });
    const batch = agreedHeaders(options.network, responses);
    if (batch !== undefined) return new HeaderFeed(options, batch);
    const text = `too few peers agree on any new block: ${responses.size} of ${options.peers.length} returned new blocks`;
    throw new LedgerSyncError("sync", "NoSafeBlocks", text, { data: { answers: responses.size } });
  }

  private constructor(options: FetchHeadersOptions, batch: readonly Block[]) {
    this.#options = options;
    this.first = options.latest === undefined ? (options.start ?? 0n) : options.latest.index + 1n;
    this.#end = this.first;
    this.#add(batch);
  }

  /** The index after the last header so far. */
  get end(): bigint {
    return this.#end;
  }

  /** Returns `end`, after waiting for the next batch if `index` is not in an earlier one. */
  async findEnd(index: bigint): Promise<bigint> {
    const next = this.#next;
    const batch = index < this.#end ? undefined : await next;
    if (batch !== undefined && next === this.#next) this.#add(batch);
    return this.#end;
  }

  /** Returns whether the feed is expected to reach a block, even if its header has not been fetched yet. */
  expects(index: bigint): boolean {
    if (index < this.#end) return true;
    const { network, limit } = this.#options;
    return this.#next !== undefined && index - this.first < limit && network.isBehind(index - 1n);
  }

  /** Returns a header below `end` that has not been taken. */
  at(index: bigint): Block {
    const header = this.#headers.get(index);
    if (header === undefined) throw new RangeError(`there is no agreed header for block ${index}`);
    return header;
  }

  /** Removes and returns the header of a block that has been stored. */
  take(index: bigint): Block {
    const header = this.at(index);
    this.#headers.delete(index);
    return header;
  }

  [Symbol.dispose](): void {
    this.#closed.abort();
  }

  #add(batch: readonly Block[]): void {
    const { network, limit: total } = this.#options;
    for (const header of batch) this.#headers.set(header.index, header);
    this.#end += BigInt(batch.length);
    this.#next = undefined;
    const limit = Math.min(total - Number(this.#end - this.first), MAX_BLOCKS_PER_ANSWER);
    if (limit <= 0 || batch.length < MIN_BULK_HEADERS || !network.isBehind(this.#end - 1n)) return;
    const { signal } = this.#closed;
    this.#next = fetchHeaders({ ...this.#options, latest: batch.at(-1), limit, signal }).then(
      (responses) => agreedHeaders(network, responses),
      // Only closing the feed rejects.
      () => undefined,
    );
  }
}
