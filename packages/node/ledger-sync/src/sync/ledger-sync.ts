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
import type { BlockCopy } from "../times/signature-reader.ts";
import type { TimeRecorder } from "../times/time-recorder.ts";
import { SourceRotation, withContents } from "./download-contents.ts";
import { HeaderFeed } from "./header-feed.ts";
import { SyncReporter } from "./sync-reporter.ts";

/** The errors for a block that cannot follow the newest one (03 section 2.12 step 8). */
const UNSAFE_CODES: readonly string[] = ["InvalidBlockIndex", "InvalidParentBlockID", "KeyImageAlreadySpent"];

/** The time without a new block after which a failing sync publishes the blocks that it has. */
const MAX_DEFERRED_IDLE_MS = 600_000;

/** The name of a catch-up in progress messages. */
export const SYNC_TASK = "syncing the ledger";

/** The default number of blocks for `LedgerSync.attempt`. */
const DEFAULT_SYNC_LIMIT = 10_000;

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
  /** Called for each appended block, once it is on disk and can be read. In a long sync, that is after the download. */
  readonly onBlock?: (block: Block) => void;
  /** @internal Called for each block once it is on disk, even if it is deferred. */
  readonly onStored?: (block: Block) => void;
  /** @internal Called with the share of the deferred index entries that are loaded. By default, the share is logged. */
  readonly onIndexing?: (share: number) => void;
  /** @internal Receives the share that `onIndexing` does, without replacing the log messages. */
  readonly observeIndexing?: (share: number) => void;
  /** @internal Whether the caller repeats attempts until it has caught up, so that blocks can stay deferred between them. */
  readonly isRepeated?: boolean;
  /** @internal The meter that receives the progress. The default meter logs it. */
  readonly meter?: ProgressMeter;
  /** @internal Receives the downloaded signatures before their blocks are stored. The ledger never stores them. */
  readonly times?: Pick<TimeRecorder, "record"> | undefined;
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
  /** The time at which a block was last stored. */
  #storedAt: number;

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
    this.#storedAt = this.#clock.now();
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
   * Appends up to `limit` blocks. Blocks are committed in ranges, and `onBlock` is called once a block can be
   * read. A block that cannot be appended safely, such as one that reuses a key image, ends the attempt without an error.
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
    const { deferred } = store;
    const [visible, stored] = [store.blockCount(), deferred.storedCount()];
    let targetBlockIndex = stored - 1n;
    try {
      if (stored === visible || network.isBehind(stored - 1n)) {
        const [clock, log, latest] = [this.#clock, this.#log, deferred.latestStored()];
        using headers = await HeaderFeed.open({ peers, network, latest, limit, clock, random, log, signal });
        this.#recordTarget();
        this.#reporter.start();
        await this.#append(headers, limit, signal);
        targetBlockIndex = headers.end - 1n;
      }
    } catch (error) {
      const isUnavailable = error instanceof LedgerSyncError && error.code === "NoTransactionData";
      await this.#publishIfDue(isUnavailable && this.#sources.isBlockMissing, signal);
      throw error;
    }
    await this.#publishIfDue(deferred.storedCount() === stored, signal);
    this.#recordTarget();
    const appended = deferred.count() > 0n ? deferred.storedCount() - stored : store.blockCount() - visible;
    return { appended: Number(appended), targetBlockIndex };
  }

  /**
   * @internal Publishes deferred blocks while no attempt can run, which needs no network.
   *
   * @param mayResume Whether the download may resume soon. The blocks then stay deferred for up to ten minutes.
   * @throws LedgerSyncError `DBError`, or the signal's reason.
   */
  async publishWhileIdle(mayResume: boolean, signal: AbortSignal): Promise<void> {
    if (!mayResume || this.#isStuck()) await this.#publishIfDue(true, signal);
  }

  #isStuck(): boolean {
    const { rejected } = this.#options.store.deferred;
    return rejected !== undefined || this.#clock.now() - this.#storedAt > MAX_DEFERRED_IDLE_MS;
  }

  /** Records the network's height for the ledger's readers. Call it only once the peers are known to share the chain. */
  #recordTarget(): void {
    const { store, network } = this.#options;
    store.syncTarget.update((network.highestBlockIndex() ?? -1n) + 1n);
  }

  /** Returns the number of the network's blocks that are not stored. */
  #countMissing(): bigint {
    const { store, network } = this.#options;
    return (network.highestBlockIndex() ?? -1n) + 1n - store.deferred.storedCount();
  }

  /** Publishes deferred blocks, unless another attempt is likely to add many more. */
  async #publishIfDue(hasEnded: boolean, signal: AbortSignal | undefined): Promise<void> {
    const { store, isRepeated = false, onBlock, onIndexing } = this.#options;
    const { deferred } = store;
    if (deferred.count() === 0n) return;
    const isFarBehind = this.#countMissing() > deferred.limits.minBlocks / 10n;
    if (isRepeated && isFarBehind && !hasEnded && !this.#isStuck()) return;
    try {
      await deferred.publish({
        signal,
        onBlock: onBlock && ((index) => onBlock(store.block(index))),
        onIndexing: (share) => {
          this.#options.observeIndexing?.(share);
          if (onIndexing === undefined) this.#reporter.updateIndexing(share);
          else onIndexing(share);
        },
      });
    } catch (cause) {
      signal?.throwIfAborted();
      this.#reportFailedAppend(store.blockCount(), cause);
    }
  }

  /** Logs an unsafe block, and throws `DBError` for any other failure. */
  #reportFailedAppend(blockIndex: bigint, cause: unknown): void {
    if (!(cause instanceof LedgerError && UNSAFE_CODES.includes(cause.code))) {
      const text = `failed to append a block: ${reasonOf(cause)}`;
      throw new LedgerSyncError("sync", "DBError", text, { cause, data: { blockIndex } });
    }
    this.#logUnsafe(blockIndex, cause.message);
  }

  async #append(headers: HeaderFeed, limit: number, signal: AbortSignal | undefined): Promise<void> {
    const { store, metadataFor, isRepeated, onBlock, onStored, times } = this.#options;
    const options = {
      headers,
      sources: this.#sources,
      needsMetadata: metadataFor === undefined,
      prefersSigned: times !== undefined,
      signal,
    };
    const untimed: BlockCopy[] = [];
    let received = 0;
    const missing = this.#countMissing();
    try {
      await withContents({ ...options, clock: this.#clock, log: this.#log }, (supply, limited) =>
        appendDownloads(store, supply, {
          from: headers.first,
          isLong: headers.end - headers.first >= MAX_BLOCKS_PER_ANSWER,
          expected: isRepeated || missing < limit ? missing : BigInt(Math.floor(limit)),
          signal: limited,
          revise: async (blocks) => {
            received += blocks.length;
            const revised = await this.#revise(blocks, headers);
            // The blocks' buffers are about to be transferred to the writing thread.
            for (const { index, id, signature } of times ? blocks.slice(0, revised.length) : [])
              untimed.push({ index, id: id.slice(), signature: signature?.slice() });
            return revised;
          },
          beforeCommit: async () => {
            await times?.record(untimed);
            untimed.length = 0;
          },
          onBlock: (index, isDeferred) => {
            this.#storedAt = this.#clock.now();
            this.#reporter.update(index);
            const block = headers.take(index);
            onStored?.(block);
            if (!isDeferred) onBlock?.(block);
          },
        }),
      );
    } catch (cause) {
      signal?.throwIfAborted();
      // The publication reports a block that was rejected after deferred ones.
      if (store.deferred.rejected === undefined || store.deferred.count() === 0n)
        this.#reportFailedAppend(store.deferred.storedCount(), cause);
    }
    signal?.throwIfAborted();
    if (received === 0) {
      const text = `no archive has the contents of block ${headers.first} (${this.#sources.reasons()})`;
      throw new LedgerSyncError("sync", "NoTransactionData", text, { data: { blockIndex: headers.first } });
    }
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
