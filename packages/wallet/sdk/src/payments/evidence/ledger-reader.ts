import { bytesToHex } from "@mobilecoin-ts/crypto";
import { type Clock, LruMap, systemClock } from "@mobilecoin-ts/runtime";
import type { BlockIndex, TxOut } from "@mobilecoin-ts/transaction";
import type { AccountSource } from "../../account/account-source.ts";
import type { HistoryKey } from "../../account/archive/history-chunk.ts";
import type { LockTerms } from "../../account/outputs/lock-output.ts";
import type { OwnedOutputs } from "../../account/state/owned-outputs.ts";
import type { SdkError } from "../../error.ts";
import { type BlockRange, NO_BLOCKS } from "../../network/block-range.ts";
import type { BlockWatcher } from "../../network/block-watcher.ts";
import { missingBlock } from "../../network/call-failure.ts";
import type { PaymentAccess } from "../../network/ledger-access.ts";
import { OutputLookup } from "../../network/output-lookup.ts";
import type { BlockOutputs } from "../../scan/scanned-block.ts";
import { SlowDownloads } from "./slow-downloads.ts";

/** The number of blocks to cache, so that payments in the same block share one download. Each merge of a round can have its own. */
const CACHED_BLOCKS = 16;

/** Looks up an output by public key within one block. */
export type BlockContents = (publicKey: Uint8Array) => Promise<TxOut | undefined>;

interface IndexedBlock {
  readonly firstTxOutIndex: bigint;
  /** The block's outputs, keyed by hex public key. */
  readonly outputs: ReadonlyMap<string, TxOut>;
}

/** The queries about the account's synced outputs that evidence depends on. */
export interface OwnedView
  extends Pick<
    OwnedOutputs,
    | "blockCount"
    | "revision"
    | "coverage"
    | "find"
    | "findByPublicKey"
    | "blockOf"
    | "maySpendIn"
    | "awaitsSpendIn"
    | "changeSpendKeys"
    | "readBlock"
    | "listUnclaimedIn"
  > {
  load(keys: readonly HistoryKey[]): Promise<OwnedView>;
}

/** The queries about the synced ledger that evidence depends on. */
export interface LedgerView extends Omit<LedgerReader, "lookup" | "owned" | "prefetch"> {
  readonly owned: OwnedView;
  /** Returns the stored terms of a dedicated lock. Only a view that cannot download the lock defines this method. */
  findLockTerms?(publicKey: Uint8Array): Promise<LockTerms | undefined>;
}

/** Looks up outputs and key images for any account. Results cover only the blocks that the wallet has synced. */
export class LedgerReader {
  readonly lookup: OutputLookup;
  readonly #source: AccountSource;
  readonly #network: PaymentAccess;
  readonly #announced: BlockWatcher | undefined;
  readonly #blocks = new LruMap<IndexedBlock>(CACHED_BLOCKS);
  readonly #running = new Map<BlockIndex, Promise<BlockOutputs | undefined>>();
  readonly #downloads: SlowDownloads<BlockOutputs | undefined> | undefined;

  constructor(
    source: AccountSource,
    network: PaymentAccess,
    clock: Clock = systemClock,
    announced?: BlockWatcher,
  ) {
    this.#announced = announced;
    this.lookup = new OutputLookup(network);
    this.#source = source;
    this.#network = network;
    this.#downloads = network.verifiesBlocks ? new SlowDownloads(clock) : undefined;
  }

  get owned(): OwnedOutputs {
    return this.#source.outputs;
  }

  /** Whether blocks come from Fog instead of from a trusted ledger. A Fog operator could alter them. */
  get isRemote(): boolean {
    return !("blocks" in this.#network);
  }

  /** Evicts a cached block that contradicts the account's synced outputs, and returns a retryable error. */
  inconsistent(blockIndex: BlockIndex): SdkError {
    this.#blocks.take(String(blockIndex));
    this.#downloads?.forget(blockIndex);
    this.#announced?.forgetBlock(blockIndex);
    return missingBlock(this.isRemote ? "FogUnavailable" : "NodeUnavailable", blockIndex);
  }

  /**
   * Returns the index of the block that spent a key image, or undefined if no synced block did. The network is queried
   * only for other accounts' key images.
   *
   * @param range See `PaymentAccess.verifiesBlocks`.
   */
  async spentIn(keyImage: Uint8Array, range?: BlockRange): Promise<BlockIndex | undefined> {
    const own = (await this.owned.load([keyImage])).find(keyImage);
    const blockIndex =
      own === undefined ? await this.lookup.spentIn(keyImage, this.owned.blockCount, range) : own.spentIn;
    return blockIndex !== undefined && blockIndex < this.owned.blockCount ? blockIndex : undefined;
  }

  /**
   * Returns the block index of an output that syncing found or that is in one of `blocks`. The public key is never sent
   * to the network.
   */
  async findOwn(publicKey: Uint8Array, blocks: Iterable<BlockIndex> = []): Promise<BlockIndex | undefined> {
    const synced = (await this.owned.load([publicKey])).blockOf(publicKey);
    if (synced !== undefined) return synced;
    for (const blockIndex of blocks) {
      if ((await this.#block(blockIndex))?.outputs.has(bytesToHex(publicKey))) return blockIndex;
    }
    return undefined;
  }

  async minimumFee(tokenId: bigint): Promise<bigint> {
    return (await this.#network.networkState()).minimumFees.get(tokenId) ?? 0n;
  }

  /** Reads a block. Unless Fog has recently announced it with its contents, Fog learns which block was requested. */
  async contentsOf(blockIndex: BlockIndex): Promise<BlockContents> {
    const block = await this.#block(blockIndex);
    if (block === undefined) return (publicKey) => this.#fetch(publicKey, blockIndex);
    return async (publicKey) => block.outputs.get(bytesToHex(publicKey));
  }

  /** Starts downloading a block for `contentsOf`, which reports a failure if it needs that block. */
  prefetch(blockIndex: BlockIndex): void {
    this.#block(blockIndex).catch(() => {});
  }

  /**
   * Finds an output by public key and returns its block index, or undefined if it is not in a synced block. The output
   * may belong to any account. If the wallet uses Fog, the server learns the public key.
   *
   * @param range See `PaymentAccess.verifiesBlocks`. The default suits locks: syncing finds the account's own, and consensus
   * rejects a transaction that repeats any other.
   */
  async locate(publicKey: Uint8Array, range = NO_BLOCKS): Promise<BlockIndex | undefined> {
    const known = await this.findOwn(publicKey);
    if (known !== undefined) return known;
    if (this.#network.findTxOutBlock !== undefined) {
      const blockIndex = await this.#network.findTxOutBlock(publicKey, this.owned.blockCount, range);
      if (blockIndex === undefined || blockIndex >= this.owned.blockCount) return undefined;
      if ((await this.findOwn(publicKey, [blockIndex])) === undefined) throw this.inconsistent(blockIndex);
      return blockIndex;
    }
    const globalIndex = await this.lookup.txOutIndex(publicKey, this.owned.blockCount);
    if (globalIndex === undefined) return undefined;
    // The output is usually recent, so search backwards from the newest block in increasing steps.
    let low = 0n;
    let high = this.owned.blockCount;
    for (let step = 1n; low < high; step *= 2n) {
      const middle = high - step > (low + high) / 2n ? high - step : (low + high) / 2n;
      const block = await this.#block(middle);
      if (block === undefined) return undefined;
      if (globalIndex < block.firstTxOutIndex) high = middle;
      else if (globalIndex < block.firstTxOutIndex + BigInt(block.outputs.size)) return middle;
      else low = middle + 1n;
    }
    return undefined;
  }

  /** Returns a block. Returns undefined if the wallet uses a custom source that cannot read blocks. */
  async #block(blockIndex: BlockIndex): Promise<IndexedBlock | undefined> {
    const cached = this.#blocks.get(String(blockIndex));
    if (cached !== undefined) return cached;
    const read = this.#announced?.findBlock(blockIndex) ?? (await this.#download(blockIndex));
    if (read === undefined) return undefined;
    const outputs = new Map(read.outputs.map((txOut) => [bytesToHex(txOut.publicKey), txOut]));
    const block = { firstTxOutIndex: read.firstTxOutIndex, outputs };
    this.#blocks.set(String(blockIndex), block);
    return block;
  }

  /** Starts or joins a block's download. */
  #download(blockIndex: BlockIndex): Promise<BlockOutputs | undefined> {
    const download = async () => this.#source.readBlock?.(blockIndex);
    const running =
      this.#running.get(blockIndex) ?? this.#downloads?.read(blockIndex, download) ?? download();
    this.#running.set(blockIndex, running);
    return running.finally(() => this.#running.delete(blockIndex));
  }

  async #fetch(publicKey: Uint8Array, blockIndex: BlockIndex): Promise<TxOut | undefined> {
    const globalIndex = await this.lookup.txOutIndex(publicKey, this.owned.blockCount);
    if (globalIndex === undefined) return undefined;
    const [proven] = await this.#network.provenTxOuts([globalIndex]);
    // The output exists. Reporting it as absent would make a confirmed transaction look failed.
    if (proven === undefined) throw this.inconsistent(blockIndex);
    return proven.txOut;
  }
}
