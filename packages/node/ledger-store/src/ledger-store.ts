import { statSync } from "node:fs";
import { join, resolve } from "node:path";
import { readU64le } from "@mobilecoin-ts/crypto";
import {
  type Block,
  type BlockContents,
  type BlockData,
  type BlockMetadata,
  type BlockSignature,
  blockCodec,
  blockMetadataCodec,
  blockSignatureCodec,
  blockSignatureTimeCodec,
  LedgerError,
} from "@mobilecoin-ts/ledger";
import type {
  BlockCount,
  BlockIndex,
  MintTx,
  TxOut,
  TxOutMembershipElement,
  TxOutMembershipProof,
} from "@mobilecoin-ts/transaction";
import { DeferredBlocks } from "./append/deferred-blocks.ts";
import { type PreparedBlock, prepareBlock } from "./append/prepared-block.ts";
import { type RangeResult, RangeWriter } from "./append/range-writer.ts";
import { SyncTarget } from "./append/sync-target.ts";
import { readBlockCount } from "./count-keys.ts";
import { DATA_FILE } from "./data-file.ts";
import { hasEnvironment } from "./environment.ts";
import type { FormatVersion } from "./format-version.ts";
import { MetadataStore } from "./metadata-store.ts";
import { MintStore } from "./mint-store.ts";
import { RangeReader } from "./range-reader.ts";
import { storeError } from "./store-error.ts";
import {
  type ActiveMintConfig,
  type ActiveMintConfigs,
  keyImageListCodec,
  type TxOutsByBlock,
  txOutsByBlockCodec,
} from "./stored-records.ts";
import { integerKey, LedgerTables, readIntegerKey } from "./tables.ts";
import { TxOutStore } from "./tx-out-store.ts";

export interface OpenLedgerOptions {
  /**
   * Opens an existing ledger read-only, which works even while another process appends to it. Without this option, the
   * ledger is opened for writing, and no other writer may have it open.
   */
  readonly readOnly?: boolean;
  /** Creates an empty ledger if none exists. */
  readonly create?: boolean;
  /**
   * Whether the operating system reads ahead in the ledger file. Defaults to true for a read-only ledger, which
   * suits scans, and to false for a writer, because appending looks up random index pages.
   */
  readonly readAhead?: boolean;
}

/** The tables that map key images to the block that spent them, and output hashes and public keys to output indices. */
export type IndexName = "keyImages" | "txOutIndexByHash" | "txOutIndexByPublicKey";

/** A callback that receives each appended block and its share of the time the append took, in seconds. */
export type AppendListener = (data: BlockData, seconds: number) => void;

function u16be(value: number): Uint8Array {
  return Uint8Array.of(value >> 8, value);
}

/** Adds the block's index to an error of the append rules. */
function explainRejection(blockIndex: BlockIndex, cause: unknown): unknown {
  if (!(cause instanceof LedgerError)) return cause;
  const result = cause.code === "IO" ? "was not stored" : "was rejected";
  return new LedgerError(cause.area, cause.code, `block ${blockIndex} ${result}: ${cause.message}`, {
    cause,
    data: { ...cause.data, blockIndex },
  });
}

/** Returns a stored block whose parts are decoded only if they are used. */
function readLazily(store: LedgerStore, index: BlockIndex): BlockData {
  return {
    get block() {
      return store.block(index);
    },
    get contents() {
      return store.blockContents(index);
    },
    get signature() {
      return store.blockSignature(index);
    },
    get metadata() {
      return store.blockMetadata(index);
    },
  };
}

/**
 * A ledger stored in an LMDB directory (03 section 2.9). Blocks are appended in atomic transactions, so after a kill or
 * a power failure, the ledger ends with a whole block. Consecutive reads with no `await` between them see the same
 * snapshot.
 */
export class LedgerStore {
  /** The directory, exactly as passed to `open`. */
  readonly folder: string;
  /** @internal The directory's absolute path, which stays valid if the working directory changes. */
  readonly absoluteFolder: string;
  /** @internal The blocks of a long sync that are stored, but not visible yet. */
  readonly deferred: DeferredBlocks;
  /** @internal The block count that an unfinished long sync is heading for. */
  readonly syncTarget: SyncTarget;
  /** @internal Fast reads of consecutive blocks. */
  readonly ranges: RangeReader;
  readonly #dataFile: string;
  readonly #inode: bigint | undefined;
  readonly #tables: LedgerTables;
  readonly #txOuts: TxOutStore;
  readonly #mints: MintStore;
  readonly #metadata: MetadataStore;
  readonly #writer: RangeWriter;

  readonly #listeners = new Set<AppendListener>();
  /** Whether another process or thread may append now. If so, the block count is not cached. */
  #hasOtherWriter: boolean;
  /** The cached block count, which nodes query constantly. Each append invalidates it. */
  #blockCount: BlockCount | undefined;

  private constructor(directory: string, readOnly: boolean, options: OpenLedgerOptions) {
    this.folder = directory;
    this.#hasOtherWriter = readOnly;
    const tables = new LedgerTables(directory, readOnly, options);
    this.#tables = tables;
    this.absoluteFolder = resolve(directory);
    this.#dataFile = join(this.absoluteFolder, DATA_FILE);
    this.#inode = this.#readInode();
    this.#txOuts = new TxOutStore(tables);
    this.ranges = new RangeReader(tables, this.#txOuts);
    this.#mints = new MintStore(tables);
    this.#metadata = new MetadataStore(tables);
    this.#writer = new RangeWriter(tables);
    this.deferred = new DeferredBlocks(tables, this);
    this.syncTarget = new SyncTarget(tables.absoluteDirectory, this);
  }

  /**
   * Opens the ledger in a directory.
   *
   * @throws LedgerError area `store`: `NotFound` if there is no ledger and `create` is not set, `VersionIncompatible`
   * if it has a different format, `Corrupt` if its data file is not a valid LMDB file, `ForeignDatabase` if the
   * database belongs to another application, `IO` if the directory cannot be created or read, `InUse` if another
   * process is writing to it, or `CannotLock` if another process is writing and this reader has no write permission for
   * `lock.mdb`.
   */
  static open(directory: string, options: OpenLedgerOptions = {}): LedgerStore {
    const exists = hasEnvironment(directory);
    if (!exists && (options.readOnly === true || options.create !== true)) {
      throw storeError("NotFound", `there is no ledger in ${directory}`, { folder: directory });
    }
    return new LedgerStore(directory, options.readOnly === true, options);
  }

  /** @internal The format of the ledger's tables. */
  get formatVersion(): FormatVersion {
    return this.#tables.formatVersion;
  }

  /** Returns the number of blocks, which is also the index of the next block. */
  blockCount(): BlockCount {
    if (this.#hasOtherWriter) return readBlockCount(this.#tables);
    this.#blockCount ??= readBlockCount(this.#tables);
    return this.#blockCount;
  }

  /** Returns the total number of TxOuts in all blocks. */
  txOutCount(): bigint {
    return this.#txOuts.count();
  }

  /** Returns a block's header. @throws LedgerError `NotFound`. */
  block(index: bigint): Block {
    const value = this.#tables.get("blocks", integerKey(index));
    if (value === undefined) throw storeError("NotFound", `block ${index} not found`, { index });
    return blockCodec.decode(value);
  }

  /** Returns the header of the newest block. @throws LedgerError `NotFound` if the ledger is empty. */
  latestBlock(): Block {
    const count = this.blockCount();
    if (count === 0n) throw storeError("NotFound", "the ledger is empty");
    return this.block(count - 1n);
  }

  blockSignature(index: bigint): BlockSignature | undefined {
    const value = this.#tables.get("blockSignatures", integerKey(index));
    return value === undefined ? undefined : blockSignatureCodec.decode(value);
  }

  /** Returns the time at which a block was signed, in Unix seconds, or 0 if it has no signature. */
  blockSignedAt(index: bigint): bigint {
    return (
      this.#tables.decodeBlockRow("blockSignatures", integerKey(index), blockSignatureTimeCodec)?.signedAt ??
      0n
    );
  }

  blockMetadata(index: bigint): BlockMetadata | undefined {
    const value = this.#metadata.get(integerKey(index));
    return value === undefined ? undefined : blockMetadataCodec.decode(value);
  }

  /** Returns a block's contents. @throws LedgerError `NotFound`. */
  blockContents(index: bigint): BlockContents {
    const { firstTxOutIndex, txOutCount } = this.#txOutsOfBlock(index);
    return {
      keyImages: this.keyImagesOfBlock(index),
      outputs: Array.from({ length: Number(txOutCount) }, (_, i) =>
        this.#txOuts.byIndex(firstTxOutIndex + BigInt(i)),
      ),
      validatedMintConfigTxs: this.#mints.validatedMintConfigTxs(index),
      mintTxs: this.#mints.mintTxs(index),
    };
  }

  /**
   * Returns a block's outputs in their stored encoding, for callers that only forward them.
   *
   * @throws LedgerError `NotFound`.
   */
  encodedTxOutsOfBlock(index: bigint): Uint8Array[] {
    const { firstTxOutIndex, txOutCount } = this.#txOutsOfBlock(index);
    return Array.from({ length: Number(txOutCount) }, (_, i) =>
      Uint8Array.from(this.#txOuts.encodedByIndex(firstTxOutIndex + BigInt(i))),
    );
  }

  /** Returns a block with its contents, and its signature and metadata if stored. @throws LedgerError `NotFound`. */
  blockData(index: bigint): BlockData {
    return {
      block: this.block(index),
      contents: this.blockContents(index),
      signature: this.blockSignature(index),
      metadata: this.blockMetadata(index),
    };
  }

  /** Returns the key images (32 bytes each) spent in a block. @throws LedgerError `NotFound`. */
  keyImagesOfBlock(index: bigint): readonly Uint8Array[] {
    const row = this.#tables.decodeBlockRow("keyImagesByBlock", integerKey(index), keyImageListCodec);
    if (row === undefined) throw storeError("NotFound", `block ${index} not found`, { index });
    return row.keyImages;
  }

  /** Returns the global index of a block's first output. @throws LedgerError `NotFound`. */
  firstTxOutIndexOfBlock(index: bigint): bigint {
    return this.#txOutsOfBlock(index).firstTxOutIndex;
  }

  #txOutsOfBlock(index: bigint): TxOutsByBlock {
    const value = this.#tables.get("txOutsByBlock", integerKey(index));
    if (value === undefined) throw storeError("NotFound", `block ${index} not found`, { index });
    return txOutsByBlockCodec.decode(value);
  }

  /** Returns the TxOut at a global index. @throws LedgerError `NotFound`. */
  txOut(index: bigint): TxOut {
    return this.#txOuts.byIndex(index);
  }

  /** Returns the global index of the TxOut with this hash (32 bytes), or undefined if there is none. */
  txOutIndexByHash(hash: Uint8Array): bigint | undefined {
    return this.#txOuts.indexByHash(hash);
  }

  /** Returns the global index of the TxOut with this public key (32 bytes), or undefined if there is none. */
  txOutIndexByPublicKey(publicKey: Uint8Array): bigint | undefined {
    return this.#txOuts.indexByPublicKey(publicKey);
  }

  containsTxOutPublicKey(publicKey: Uint8Array): boolean {
    return this.#txOuts.indexByPublicKey(publicKey) !== undefined;
  }

  /** Returns the index of the block that contains a TxOut. @throws LedgerError `NotFound`. */
  blockIndexOfTxOut(txOutIndex: bigint): BlockIndex {
    const value = this.#tables.get("blockNumberByTxOutIndex", integerKey(txOutIndex));
    if (value === undefined)
      throw storeError("NotFound", `TxOut ${txOutIndex} not found`, { index: txOutIndex });
    return readIntegerKey(value);
  }

  /** Returns the index of the block that spent a key image (32 bytes), or undefined if it is unspent. */
  keyImageBlockIndex(keyImage: Uint8Array): BlockIndex | undefined {
    const value = this.#tables.get("keyImages", keyImage);
    return value === undefined ? undefined : readU64le(value);
  }

  /**
   * Yields the entries of an index in ascending key order. Includes the keys (32 bytes) whose first two bytes are in
   * the range [`start`, `end`), where `end` is at most 65536. `place` is a block index for `keyImages` and an output
   * index for the other tables.
   */
  *indexEntries(
    name: IndexName,
    start: number,
    end: number,
  ): Iterable<{ readonly key: Uint8Array; readonly place: bigint }> {
    const range = { start: u16be(start), ...(end < 65_536 && { end: u16be(end) }) };
    const readPosition = name === "keyImages" ? readU64le : readIntegerKey;
    for (const { key, value } of this.#tables.entries(name, range)) yield { key, place: readPosition(value) };
  }

  /**
   * Returns membership proofs from a single snapshot, in the requested order.
   *
   * @throws LedgerError `TxOutIndexOutOfBounds`.
   */
  membershipProofs(txOutIndices: readonly bigint[]): TxOutMembershipProof[] {
    return this.#txOuts.proofs(txOutIndices);
  }

  /**
   * Returns the stored hash (32 bytes) of a Merkle tree node. The leaves are at level 0.
   *
   * @throws LedgerError `Corrupt` if the node is missing or has no leaf below it.
   */
  merkleNode(level: number, position: bigint): Uint8Array {
    return this.#txOuts.node(level, position);
  }

  /**
   * Returns the root of the Merkle tree over all TxOuts.
   *
   * @throws LedgerError `NoOutputs` (area `merkle`) if the ledger is empty.
   */
  rootElement(): TxOutMembershipElement {
    return this.#txOuts.rootElement();
  }

  /** Returns the active mint configurations for a token, if any. */
  activeMintConfigs(tokenId: bigint): ActiveMintConfigs | undefined {
    return this.#mints.activeMintConfigs(tokenId);
  }

  /** Returns the active mint configurations of all tokens, keyed by token id. */
  allActiveMintConfigs(): ReadonlyMap<bigint, ActiveMintConfigs> {
    return this.#mints.allActiveMintConfigs();
  }

  /**
   * Returns the configuration that a mint transaction would be charged to.
   *
   * @throws LedgerError area `store`: `NotFound`, `MintLimitExceeded` or `InvalidMintConfig`.
   */
  activeMintConfigForMintTx(mintTx: MintTx): ActiveMintConfig {
    return this.#mints.activeMintConfigForMintTx(mintTx);
  }

  /** Returns the index of the block that used this nonce (64 bytes) in a mint configuration for the token, if any. */
  mintConfigNonceBlock(nonce: Uint8Array, tokenId: bigint): bigint | undefined {
    return this.#mints.mintConfigNonceBlock(nonce, tokenId);
  }

  /** Returns the index of the block that used this nonce (64 bytes) to mint the token, if any. */
  mintNonceBlock(nonce: Uint8Array, tokenId: bigint): bigint | undefined {
    return this.#mints.mintNonceBlock(nonce, tokenId);
  }

  /**
   * Appends a block in one transaction (03 section 2.9.1). Like the reference, it does not check the cumulative TxOut
   * count, the root element, signatures, or that the metadata belongs to this block. Use `verifyChain` to check those.
   *
   * Blocks that an interrupted sync has downloaded are never replaced. They are indexed first, and the block must follow
   * them. If it is the first of those blocks, only its stored copy becomes visible.
   *
   * @throws LedgerError area `store` for the first violated rule, in the order of that section. `data.blockIndex`
   * identifies the block, and nothing is stored.
   */
  appendBlock(data: BlockData): void {
    const started = performance.now();
    const prepared = prepareBlock(data);
    if (this.deferred.publishBefore(prepared)) return;
    const { count, error } = this.#append([prepared]);
    if (count === 0) throw explainRejection(data.block.index, error);
    const seconds = (performance.now() - started) / 1000;
    for (const listener of this.#listeners) listener(data, seconds);
  }

  /**
   * @internal Appends a range of blocks in one transaction, and then reports each stored block to the listeners and to
   * `onBlock`.
   *
   * @param threads The threads that hold the range, and write it. By default, the calling thread writes it.
   * @param isDeferred Whether to defer the blocks. The listeners then receive them when they are published.
   * @throws the same errors as `appendBlock`. The blocks before a rejected one are stored.
   */
  async appendPrepared(
    range: readonly PreparedBlock[],
    onBlock: (index: BlockIndex) => void,
    threads?: { write(count: number, isDeferred: boolean): Promise<readonly PreparedBlock[]> },
    isDeferred = false,
  ): Promise<void> {
    if (range.length === 0) return;
    this.deferred.requireIdle();
    const started = performance.now();
    // An error loses its data between threads, so this thread repeats what the writing thread has not stored.
    const rest =
      threads === undefined ? range : await this.#awaitOtherThread(threads.write(range.length, isDeferred));
    const { count, error } = this.#append(rest, isDeferred);
    const stored = range.slice(0, range.length - rest.length + count);
    const seconds = (performance.now() - started) / 1000 / stored.length;
    for (const { index } of stored) {
      if (!isDeferred) this.#notify(index, seconds);
      onBlock(index);
    }
    const rejected = rest[count];
    this.deferred.rejected =
      isDeferred && error instanceof LedgerError && error.code !== "IO" ? rejected : undefined;
    if (rejected !== undefined) throw explainRejection(rejected.index, error);
  }

  /** @internal Reports deferred blocks that have become visible to the listeners. `seconds` is the time per block. */
  reportPublished(from: BlockIndex, end: BlockIndex, seconds: number): void {
    this.#blockCount = undefined;
    for (let index = from; index < end; index++) this.#notify(index, seconds);
  }

  #notify(index: BlockIndex, seconds: number): void {
    for (const listener of this.#listeners) listener(readLazily(this, index), seconds);
  }

  #append(range: readonly PreparedBlock[], isDeferred = false): RangeResult {
    this.#blockCount = undefined;
    return this.#writer.append(range, isDeferred);
  }

  async #awaitOtherThread<T>(write: Promise<T>): Promise<T> {
    this.#hasOtherWriter = true;
    try {
      return await write;
    } finally {
      this.#tables.renewSnapshot();
      this.#blockCount = undefined;
      this.#hasOtherWriter = false;
    }
  }

  /** Calls `listener` after each block appended through this instance. Appends by other processes are not reported. */
  onAppend(listener: AppendListener): void {
    this.#listeners.add(listener);
  }

  /** Returns the size of the ledger's data file, in bytes. */
  fileSize(): number {
    return statSync(this.#dataFile).size;
  }

  /** @internal Returns whether the data file was deleted or replaced. The store then never sees another block. */
  isReplaced(): boolean {
    return this.#readInode() !== this.#inode;
  }

  #readInode(): bigint | undefined {
    return statSync(this.#dataFile, { bigint: true, throwIfNoEntry: false })?.ino;
  }

  /** Resolves once all appended blocks are on disk. Each append already waits for that before it returns. */
  async flush(): Promise<void> {
    await this.#tables.flush();
  }

  /** Copies a snapshot of the ledger into an empty directory. Blocks may be appended during the copy. */
  async copyTo(directory: string): Promise<void> {
    await this.#tables.copyTo(directory);
  }

  /** Waits for pending operations, closes the database and releases the directory. */
  async close(): Promise<void> {
    await this.#tables.close();
  }

  async [Symbol.asyncDispose](): Promise<void> {
    await this.close();
  }
}
