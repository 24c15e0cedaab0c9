/**
 * Everything that the explorer caches comes from one chain. A block's ID commits to all earlier blocks, so the cache is
 * valid for as long as the server still has the latest block that it has reported, whatever the chain's length.
 */
import { responses } from "@mobilecoin-ts/explorer-api/schemas";
import type { BlockSummary } from "@mobilecoin-ts/explorer-api/types";
import { pause, systemClock } from "@mobilecoin-ts/runtime";
import { signal } from "@preact/signals";
import { ApiFailure, type ExplorerApi } from "./explorer-api.ts";

type BlockRef = Pick<BlockSummary, "index" | "id">;

export interface ChainListener {
  /** Called if the chain has new blocks, including at the first check. */
  readonly onGrow: () => void;
  /** Called if the server no longer has a block that it reported earlier. */
  readonly onReplace: () => void;
}

/** The number of blocks that a check requests. They usually include the previous check's latest block. */
const RECENT_BLOCK_COUNT = 5;
/** The pause after a replacement, so that a server that keeps contradicting itself causes no flood of requests. */
const REPLACEMENT_PAUSE_MS = 1_000;

/** Detects that the server's chain has grown or has been replaced. */
export class ChainWatch {
  /** Whether the chain has been replaced since the user last dismissed the notice about it. */
  readonly wasReplaced = signal(false);
  readonly #api: ExplorerApi;
  readonly #listener: ChainListener;
  #latest: BlockRef | undefined;
  /** The callers of `confirm` that are waiting for a successful check. */
  readonly #claims = new Map<(isOnChain: boolean) => void, BlockRef | undefined>();
  #running = Promise.resolve();
  #queued: Promise<boolean> | undefined;

  constructor(api: ExplorerApi, listener: ChainListener) {
    this.#api = api;
    this.#listener = listener;
  }

  /**
   * Compares the server's chain with the known one, in a request that starts after this call. Concurrent calls share it.
   *
   * @returns Whether the chain has been replaced. If the server does not respond, the result is false.
   */
  check(): Promise<boolean> {
    if (this.#queued !== undefined) return this.#queued;
    const queued = this.#running.then(() => {
      this.#queued = undefined;
      return this.#compare();
    });
    this.#queued = queued;
    this.#running = queued.then(async (isReplaced) => {
      if (isReplaced) await pause(systemClock, REPLACEMENT_PAUSE_MS);
    });
    return queued;
  }

  /** Waits for the next successful check, and returns whether the chain is unchanged and contains `block`. */
  confirm(block: BlockRef | undefined): Promise<boolean> {
    return new Promise((resolve) => {
      this.#claims.set(resolve, block);
      void this.check();
    });
  }

  async #compare(): Promise<boolean> {
    const claims = new Map(this.#claims);
    const previous = this.#latest;
    let isIntact: boolean;
    try {
      const { blocks } = await this.#api.get(`/blocks?limit=${RECENT_BLOCK_COUNT}`, responses.blockPage);
      const known = [previous, ...claims.values()].filter((block) => block !== undefined);
      isIntact = (await Promise.all(known.map((block) => this.#has(block, blocks)))).every(Boolean);
      this.#latest = blocks[0];
    } catch (error) {
      if (!(error instanceof ApiFailure)) throw error;
      // An outage says nothing about the chain. The next check makes the same comparison.
      return false;
    }

    if (!isIntact) {
      this.wasReplaced.value = true;
      this.#listener.onReplace();
    } else if (this.#latest?.id !== previous?.id) this.#listener.onGrow();

    // A replacement also invalidates the claims that were made during the check.
    for (const resolve of [...(isIntact ? claims : this.#claims).keys()]) {
      this.#claims.delete(resolve);
      resolve(isIntact);
    }
    return !isIntact;
  }

  /** Returns whether the server has a block, given its most recent ones. @throws ApiFailure */
  async #has({ index, id }: BlockRef, recent: readonly BlockRef[]): Promise<boolean> {
    const isOlder = BigInt(index) < BigInt(recent.at(-1)?.index ?? 0);
    const blocks = isOlder
      ? (await this.#api.get(`/blocks?before=${BigInt(index) + 1n}&limit=1`, responses.blockPage)).blocks
      : recent;
    return blocks.some((block) => block.index === index && block.id === id);
  }
}
