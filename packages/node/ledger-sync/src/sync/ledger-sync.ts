import { type Block, type BlockMetadata, blockMetadataCodec, LedgerError } from "@mobilecoin-ts/ledger";
import type { LedgerStore } from "@mobilecoin-ts/ledger-store";
import { appendDownloads, type PreparedBlock } from "@mobilecoin-ts/ledger-store/internal";
import { type Clock, reasonOf, systemClock } from "@mobilecoin-ts/runtime";
import { ProgressMeter } from "@mobilecoin-ts/runtime/internal";
import { type Logger, silentLogger } from "@mobilecoin-ts/service";
import type { BlockIndex } from "@mobilecoin-ts/transaction";
import { LedgerSyncError } from "../error.ts";
import type { NetworkStateTracker } from "../network/network-state.ts";
import { type BlockSource, MAX_BLOCKS_PER_ANSWER } from "../sources/block-source.ts";
import { archiveSource, type ContentsSource } from "../sources/contents-source.ts";
import { SourceRotation, withContents } from "./download-contents.ts";
import { HeaderFeed } from "./header-feed.ts";
import { SyncReporter } from "./sync-reporter.ts";

/** The errors for a block that cannot follow the newest one (03 section 2.12 step 8). */
const UNSAFE_CODES: readonly string[] = ["InvalidBlockIndex", "InvalidParentBlockID", "KeyImageAlreadySpent"];

/** The name of a catch-up in progress messages. */
export const SYNC_TASK = "syncing the ledger";

/** The default number of blocks for `LedgerSync.attempt`. */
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
  /** Called for each appended block, once it is on disk. */
  readonly onBlock?: (block: Block) => void;
  /** @internal The meter that receives the progress. The default meter logs it. */
  readonly meter?: ProgressMeter;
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
  /** @internal The speed and remaining time of the current catch-up. */
  readonly meter: ProgressMeter;
  readonly #options: LedgerSyncOptions;
  readonly #sources: SourceRotation;
  readonly #clock: Clock;
  readonly #log: Logger;
  readonly #reporter: SyncReporter;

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
    this.meter = options.meter ?? new ProgressMeter(this.#clock, { log: this.#log, task: SYNC_TASK });
    this.#reporter = new SyncReporter(options.store, options.network, this.meter, this.#log);
  }

  /** Returns whether enough peers are ahead of the local ledger. An empty ledger is always behind. */
  isBehind(): boolean {
    const count = this.#options.store.blockCount();
    return count === 0n || this.#options.network.isBehind(count - 1n);
  }

  /**
   * Appends up to `limit` blocks. Blocks are committed in ranges, and `onBlock` is called once a block's range is on
   * disk. A block that cannot be appended safely, such as one that reuses a key image, ends the attempt without an error.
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
    const [clock, log, latest] = [this.#clock, this.#log, latestOf(store)];
    using headers = await HeaderFeed.open({ peers, network, latest, limit, clock, random, log, signal });
    this.#reporter.start();
    const appended = await this.#append(headers, signal);
    return { appended, targetBlockIndex: headers.end - 1n };
  }

  async #append(headers: HeaderFeed, signal: AbortSignal | undefined): Promise<number> {
    const { store, metadataFor, onBlock } = this.#options;
    const options = { headers, sources: this.#sources, needsMetadata: metadataFor === undefined, signal };
    let received = 0;
    let appended = 0;
    try {
      await withContents({ ...options, clock: this.#clock, log: this.#log }, (supply, limited) =>
        appendDownloads(store, supply, {
          from: headers.first,
          isLong: headers.end - headers.first >= MAX_BLOCKS_PER_ANSWER,
          signal: limited,
          revise: (blocks) => {
            received += blocks.length;
            return this.#revise(blocks, headers);
          },
          onBlock: (index) => {
            appended += 1;
            this.#reporter.update(index);
            const block = headers.take(index);
            onBlock?.(block);
          },
        }),
      );
    } catch (cause) {
      signal?.throwIfAborted();
      const blockIndex = headers.first + BigInt(appended);
      if (!(cause instanceof LedgerError && UNSAFE_CODES.includes(cause.code))) {
        const text = `failed to append a block: ${reasonOf(cause)}`;
        throw new LedgerSyncError("sync", "DBError", text, { cause, data: { blockIndex } });
      }
      this.#logUnsafe(blockIndex, cause.message);
    }
    signal?.throwIfAborted();
    if (received === 0) {
      const text = `no archive has the contents of block ${headers.first} (${this.#sources.reasons()})`;
      throw new LedgerSyncError("sync", "NoTransactionData", text, { data: { blockIndex: headers.first } });
    }
    return appended;
  }

  /** Returns verified blocks as they are stored. The result ends before a block that spends a key image twice. */
  async #revise(blocks: readonly PreparedBlock[], headers: HeaderFeed): Promise<readonly PreparedBlock[]> {
    const { metadataFor } = this.#options;
    const revised: PreparedBlock[] = [];
    for (const prepared of blocks) {
      if (prepared.faults.includes("repeatedKeyImage")) {
        this.#logUnsafe(prepared.index, "it reuses a key image");
        break;
      }
      const own = metadataFor && (await metadataFor(headers.at(prepared.index)));
      const metadata = own === undefined ? prepared.metadata : blockMetadataCodec.encode(own);
      revised.push({ ...prepared, signature: undefined, metadata });
    }
    return revised;
  }

  #logUnsafe(index: bigint, reason: string): void {
    this.#log.error({ block: index.toString(), reason }, "rejected an unsafe block");
  }
}

function latestOf(store: LedgerStore): Block | undefined {
  return store.blockCount() === 0n ? undefined : store.latestBlock();
}
