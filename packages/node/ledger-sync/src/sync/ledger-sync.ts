import { bytesToHex, compareBytes } from "@mobilecoin-ts/crypto";
import type { Block, BlockData, BlockMetadata } from "@mobilecoin-ts/ledger";
import type { LedgerStore } from "@mobilecoin-ts/ledger-store";
import { type Clock, reasonOf, systemClock } from "@mobilecoin-ts/runtime";
import { type Logger, silentLogger } from "@mobilecoin-ts/service";
import type { BlockIndex } from "@mobilecoin-ts/transaction";
import { LedgerSyncError } from "../error.ts";
import type { NetworkStateTracker } from "../network/network-state.ts";
import { type BlockSource, MAX_BLOCKS_PER_ANSWER } from "../sources/block-source.ts";
import { archiveSource, type ContentsSource } from "../sources/contents-source.ts";
import { downloadContents, SourceRotation } from "./download-contents.ts";
import { fetchHeaders } from "./fetch-headers.ts";
import { agreedHeaders, findHeaderError } from "./header-agreement.ts";

/** The first block version that requires metadata. */
const METADATA_SINCE_VERSION = 3;

/** The default number of blocks per attempt for clients. A node returns at most 2000 per response (03 section 2.11). */
export const DEFAULT_SYNC_LIMIT = 10_000;

export interface LedgerSyncOptions {
  readonly store: LedgerStore;
  /**
   * Allows an empty ledger to start from the origin block that a quorum of peers agrees on. By default, the ledger must
   * already contain the origin block, which a consensus node gets from its operator.
   */
  readonly acceptOrigin?: boolean;
  readonly network: NetworkStateTracker;
  readonly peers: readonly BlockSource[];
  /** The archive URLs or other sources of block contents. None of them is trusted. */
  readonly archives: readonly (string | ContentsSource)[];
  readonly clock?: Clock;
  /** Returns a uniform random number in [0, 1), used for retry jitter. */
  readonly random?: () => number;
  readonly log?: Logger;
  /**
   * Returns the metadata to store with a block. Consensus nodes use this to create their own metadata. By default, the
   * fetched metadata is stored after its signature and block id have been checked.
   */
  readonly metadataFor?: (block: Block) => BlockMetadata | Promise<BlockMetadata>;
  /** Called after each appended block. */
  readonly onBlock?: (block: Block) => void;
}

export interface SyncResult {
  readonly appended: number;
  /** The index of the highest block that enough peers have. */
  readonly targetBlockIndex: BlockIndex;
}

/**
 * Syncs a ledger with a network (03 section 2.12). A quorum of peers must agree on the headers. The contents can come
 * from any archive, and must match the hashes in the headers. A dishonest, stalled or dead source can delay the sync,
 * but cannot insert a wrong block.
 */
export class LedgerSync {
  readonly #options: LedgerSyncOptions;
  readonly #sources: SourceRotation;
  readonly #clock: Clock;
  readonly #log: Logger;

  /** @throws LedgerError area `archive`: `UrlParse` or `UnknownScheme` if an archive URL is invalid. */
  constructor(options: LedgerSyncOptions) {
    this.#options = options;
    this.#clock = options.clock ?? systemClock;
    this.#sources = new SourceRotation(
      options.archives.map((archive) =>
        // This class retries a failed source itself, after trying the others.
        typeof archive === "string" ? archiveSource(archive, { attempts: 1 }) : archive,
      ),
      this.#clock,
    );
    this.#log = options.log ?? silentLogger;
  }

  /** Returns whether enough peers are ahead of the local ledger. An empty ledger is always behind. */
  isBehind(): boolean {
    const count = this.#options.store.blockCount();
    return count === 0n || this.#options.network.isBehind(count - 1n);
  }

  /**
   * Appends up to `limit` blocks, each in its own database transaction as soon as it and all earlier blocks have
   * arrived. A block that cannot be appended safely, such as one that reuses a key image, ends the attempt without an
   * error.
   *
   * @throws LedgerSyncError area `sync`: `EmptyLedger`, `NoSafeBlocks` if too few peers agree on any new block,
   * `NoTransactionData` if no source has the contents of the first block, or `DBError`. Throws the signal's reason if
   * aborted. Blocks that were already appended are kept.
   */
  async attempt(limit: number = DEFAULT_SYNC_LIMIT, signal?: AbortSignal): Promise<SyncResult> {
    const { store, network, peers, acceptOrigin = false, random = Math.random } = this.#options;
    if (store.blockCount() === 0n && !acceptOrigin) {
      throw new LedgerSyncError("sync", "EmptyLedger", "the ledger has no origin block; import it first");
    }
    const responses = await fetchHeaders({
      peers,
      network,
      latest: latestOf(store),
      limit: Math.min(limit, MAX_BLOCKS_PER_ANSWER),
      clock: this.#clock,
      random,
      log: this.#log,
      signal,
    });
    const headers = agreedHeaders(network, responses);
    if (headers === undefined) {
      const text = `too few peers agree on any new block: ${responses.size} of ${peers.length} returned new blocks`;
      throw new LedgerSyncError("sync", "NoSafeBlocks", text, { data: { answers: responses.size } });
    }
    const target = headers.at(-1);
    if (target === undefined) throw new LedgerSyncError("sync", "EmptyBlockVec", "the agreed chain is empty");
    const appended = await this.#append(headers, signal);
    return { appended, targetBlockIndex: target.index };
  }

  async #append(headers: readonly Block[], signal: AbortSignal | undefined): Promise<number> {
    let received = 0;
    let appended = 0;
    await downloadContents(
      {
        headers,
        sources: this.#sources,
        rejectionReason: (data) => this.#rejectionReason(data),
        clock: this.#clock,
        log: this.#log,
        signal,
      },
      async (data) => {
        received += 1;
        const unsafe = this.#unsafe(data);
        if (unsafe !== undefined) {
          this.#log.error({ block: data.block.index.toString(), reason: unsafe }, "rejected an unsafe block");
          return false;
        }
        await this.#appendOne(data);
        appended += 1;
        // Blocks can arrive fast enough to starve timers and requests, so yield to the event loop.
        await new Promise(setImmediate);
        return true;
      },
    );
    if (received === 0) {
      const index = headers[0]!.index;
      throw new LedgerSyncError(
        "sync",
        "NoTransactionData",
        `no archive has the contents of block ${index} (${this.#sources.reasons()})`,
        {
          data: { blockIndex: index },
        },
      );
    }
    return appended;
  }

  #rejectionReason({ block, metadata }: BlockData): string | undefined {
    if (this.#options.metadataFor !== undefined) return undefined;
    if (metadata === undefined) {
      return block.version >= METADATA_SINCE_VERSION ? "the metadata is missing" : undefined;
    }
    return compareBytes(metadata.contents.blockId, block.id) === 0
      ? undefined
      : "the metadata belongs to a different block";
  }

  /**
   * Returns the reason why a block cannot follow the newest one, or undefined if it can (step 8). Its id and contents
   * are already checked.
   */
  #unsafe({ block, contents }: BlockData): string | undefined {
    const { store } = this.#options;
    // The ledger may have grown in the meantime, because the syncing node may have formed the block itself.
    if (findHeaderError(latestOf(store), [block]) !== undefined) {
      return "it does not follow the newest block";
    }
    const seen = new Set<string>();
    for (const keyImage of contents.keyImages) {
      const key = bytesToHex(keyImage);
      if (seen.has(key) || store.keyImageBlockIndex(keyImage) !== undefined) return "it reuses a key image";
      seen.add(key);
    }
    return undefined;
  }

  async #appendOne({ block, contents, metadata }: BlockData): Promise<void> {
    const { store, metadataFor, onBlock } = this.#options;
    const stored = metadataFor === undefined ? metadata : await metadataFor(block);
    try {
      store.appendBlock({ block, contents, signature: undefined, metadata: stored });
    } catch (cause) {
      throw new LedgerSyncError("sync", "DBError", `failed to append a block: ${reasonOf(cause)}`, {
        cause,
        data: { blockIndex: block.index },
      });
    }
    onBlock?.(block);
  }
}

function latestOf(store: LedgerStore): Block | undefined {
  return store.blockCount() === 0n ? undefined : store.latestBlock();
}
