import { responses } from "@mobilecoin-ts/explorer-api/schemas";
import type { BlockPage, BlockSummary } from "@mobilecoin-ts/explorer-api/types";
import { computed, type ReadonlySignal, signal } from "@preact/signals";
import type { ChainWatch } from "./chain-watch.ts";
import { ApiFailure, type ExplorerApi } from "./explorer-api.ts";

export const INITIAL_ROW_COUNT = 25;
/** The maximum number of rows kept as new blocks arrive, unless the user has loaded more. */
const MAX_LIVE_ROWS = 200;

/** A live list of the latest blocks. While the user is reading, new blocks are queued so that the rows do not move. */
export class NewestBlocks {
  readonly #api: ExplorerApi;
  readonly #chain: ChainWatch;
  readonly #rows = signal<readonly BlockSummary[]>([]);
  readonly #waiting = signal<readonly BlockSummary[]>([]);
  readonly #isLive = signal<boolean | undefined>(undefined);
  readonly #hasMore = signal(true);
  #isRead = false;
  /** The number of times that the live connection has opened or dropped. */
  #changeCount = 0;

  /** @param first The most recent page. */
  constructor(api: ExplorerApi, chain: ChainWatch, first: BlockPage) {
    this.#api = api;
    this.#chain = chain;
    this.#rows.value = first.blocks;
    this.#hasMore.value = first.next !== null;
  }

  /** Follows the chain from the latest known block. Returns a function that stops following it. */
  listen(): () => void {
    this.#isLive.value = undefined;
    return this.#api.listen(this.newestIndex.peek() ?? "0", {
      onBlock: (block) => this.#hear(block),
      onChange: (isOpen) => void this.#showConnection(isOpen),
    });
  }

  /** The visible blocks, newest first. */
  get rows(): ReadonlySignal<readonly BlockSummary[]> {
    return this.#rows;
  }

  /** The index of the latest block, whether visible or queued. */
  readonly newestIndex: ReadonlySignal<string | undefined> = computed(
    () => (this.#waiting.value[0] ?? this.#rows.value[0])?.index,
  );

  /** The number of blocks that are newer than the visible ones. */
  readonly waitingCount: ReadonlySignal<number> = computed(() =>
    Number(BigInt(this.newestIndex.value ?? -1) - BigInt(this.#rows.value[0]?.index ?? -1)),
  );

  /** Whether the list is following the chain, or undefined until the first attempt finishes. */
  get isLive(): ReadonlySignal<boolean | undefined> {
    return this.#isLive;
  }

  get hasMore(): ReadonlySignal<boolean> {
    return this.#hasMore;
  }

  /** Whether the user is reading the list. If so, its rows must not move. */
  set isRead(isRead: boolean) {
    this.#isRead = isRead;
    if (!isRead) this.showWaiting();
  }

  showWaiting(): void {
    if (this.waitingCount.value === 0) return;
    if (this.#waiting.value.length === this.waitingCount.value) {
      this.#rows.value = [...this.#waiting.value, ...this.#rows.value].slice(0, this.#limit());
    } else {
      // Blocks are missing between the two lists, so start again from the newer one.
      this.#rows.value = this.#waiting.value;
      this.#hasMore.value = true;
    }
    this.#waiting.value = [];
  }

  /** Adds the new blocks from a list of consecutive blocks, newest first. */
  add(blocks: readonly BlockSummary[]): void {
    const next = BigInt(this.newestIndex.value ?? -1) + 1n;
    const added = blocks.filter(({ index }) => BigInt(index) >= next);
    const oldest = added.at(-1);
    if (oldest === undefined) return;
    this.#waiting.value = BigInt(oldest.index) === next ? [...added, ...this.#waiting.value] : added;
    if (!this.#isRead) this.showWaiting();
  }

  /** Appends a page of older blocks. @throws ApiFailure */
  async more(): Promise<void> {
    const last = this.#rows.value.at(-1);
    if (last === undefined) return;
    const page = await this.#api.get(
      `/blocks?before=${last.index}&limit=${2 * INITIAL_ROW_COUNT}`,
      responses.blockPage,
    );
    this.#rows.value = [
      ...this.#rows.value,
      ...page.blocks.filter(({ index }) => BigInt(index) < BigInt(last.index)),
    ];
    this.#hasMore.value = page.next !== null;
  }

  #limit(): number {
    return Math.max(MAX_LIVE_ROWS, this.#rows.value.length);
  }

  async #showConnection(isOpen: boolean): Promise<void> {
    this.#changeCount += 1;
    const changeCount = this.#changeCount;
    // The server may have returned with another chain.
    const isLive = isOpen && (await this.#chain.confirm(this.#waiting.peek()[0] ?? this.#rows.peek()[0]));
    if (changeCount === this.#changeCount) this.#isLive.value = isLive;
  }

  #hear(block: BlockSummary): void {
    void this.#chain.check();
    if (BigInt(block.index) > BigInt(this.newestIndex.value ?? -1) + 1n) void this.#reload();
    else this.add([block]);
  }

  /**
   * Reloads the list. This is needed after a long disconnection, because the server does not replay the missed blocks.
   */
  async #reload(): Promise<void> {
    try {
      const { blocks } = await this.#api.get(`/blocks?limit=${INITIAL_ROW_COUNT}`, responses.blockPage);
      this.add(blocks);
    } catch (error) {
      if (!(error instanceof ApiFailure)) throw error;
      // The next block triggers a retry.
    }
  }
}
