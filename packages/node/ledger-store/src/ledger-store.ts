import { statSync } from "node:fs";
import { resolve } from "node:path";
import { bytesToHex, compareBytes, readU64le, u64le, utf8 } from "@mobilecoin-ts/crypto";
import type { BlockData } from "@mobilecoin-ts/ledger";
import {
  type Block,
  type BlockContents,
  type BlockMetadata,
  type BlockSignature,
  blockCodec,
  blockContentsHash,
  blockMetadataCodec,
  blockSignatureCodec,
  blockSignatureTimeCodec,
  isBlockIdValid,
  LedgerError,
  type LedgerErrorCodes,
  NO_PARENT_ID,
} from "@mobilecoin-ts/ledger";
import {
  type BlockCount,
  type BlockIndex,
  MAX_BLOCK_VERSION,
  type MintTx,
  nextBlockIndex,
  type TxOut,
  type TxOutMembershipElement,
  type TxOutMembershipProof,
} from "@mobilecoin-ts/transaction";
import { BLOCK_COUNT_KEY } from "./count-keys.ts";
import { DATA_FILE } from "./data-file.ts";
import { hasEnvironment } from "./environment.ts";
import { MintStore } from "./mint-store.ts";
import {
  type ActiveMintConfig,
  type ActiveMintConfigs,
  keyImageListCodec,
  metadataVersionCodec,
  type TxOutsByBlock,
  txOutsByBlockCodec,
} from "./stored-records.ts";
import { integerKey, LedgerTables, readIntegerKey } from "./tables.ts";
import { TxOutStore } from "./tx-out-store.ts";

/** The version of the table formats (03 section 2.9.4). */
export const LEDGER_FORMAT_VERSION = 20_220_921n;

/** The first block version that requires metadata. */
const METADATA_SINCE_VERSION = 3;

const VERSION_KEY = utf8("version");

export interface OpenLedgerOptions {
  /**
   * Opens an existing ledger read-only, which works even while another process appends to it. Without this option, the
   * ledger is opened for writing, and no other writer may have it open.
   */
  readonly readOnly?: boolean;
  /** Creates an empty ledger if none exists. */
  readonly create?: boolean;
  /**
   * Whether the operating system reads ahead in the ledger file. Defaults to true, which suits scans. Set it to false in
   * a process that only appends and looks up outputs, so that unneeded pages do not fill the page cache.
   */
  readonly readAhead?: boolean;
}

/** The tables that map key images to the block that spent them, and output hashes and public keys to output indices. */
export type IndexName = "keyImages" | "txOutIndexByHash" | "txOutIndexByPublicKey";

/** A callback that receives each appended block and the time the append took, in seconds. */
export type AppendListener = (data: BlockData, seconds: number) => void;

function u16be(value: number): Uint8Array {
  return Uint8Array.of(value >> 8, value);
}

function storeError(
  code: LedgerErrorCodes["store"],
  text: string,
  data: Readonly<Record<string, number | bigint | string>> = {},
): LedgerError<"store"> {
  return new LedgerError("store", code, text, { data });
}

/**
 * A ledger stored in an LMDB directory (03 section 2.9). Each block is appended in one atomic transaction, so if the
 * process is killed, the ledger ends either at the block being appended or at the previous one. Consecutive reads with
 * no `await` between them see the same snapshot.
 */
export class LedgerStore {
  /** The directory, exactly as passed to `open`. */
  readonly folder: string;
  /** The data file's absolute path, which stays valid if the working directory changes. */
  readonly #dataFile: string;
  readonly #inode: bigint | undefined;
  readonly #tables: LedgerTables;
  readonly #txOuts: TxOutStore;
  readonly #mints: MintStore;

  readonly #listeners = new Set<AppendListener>();
  readonly #readOnly: boolean;
  /**
   * The cached block count, which nodes query constantly. Only the writer caches it, and each append invalidates it.
   */
  #blockCount: BlockCount | undefined;

  private constructor(directory: string, readOnly: boolean, options: OpenLedgerOptions) {
    this.folder = directory;
    this.#readOnly = readOnly;
    const tables = new LedgerTables(directory, readOnly, options);
    this.#tables = tables;
    this.#dataFile = resolve(directory, DATA_FILE);
    this.#inode = this.#readInode();
    this.#txOuts = new TxOutStore(tables);
    this.#mints = new MintStore(tables);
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
    const readOnly = options.readOnly === true;
    const store = new LedgerStore(directory, readOnly, options);
    try {
      store.#requireFormat(exists, readOnly);
    } catch (cause) {
      void store.close();
      throw cause;
    }
    return store;
  }

  #requireFormat(exists: boolean, readOnly: boolean): void {
    const stored = this.#tables.get("metadata", VERSION_KEY);
    if (stored === undefined && readOnly)
      throw storeError("NotFound", "the directory does not contain a ledger yet");
    if (stored === undefined && exists && this.blockCount() > 0n) {
      throw storeError("VersionIncompatible", "the ledger has no format version");
    }
    if (stored === undefined) {
      const version = {
        databaseFormatVersion: LEDGER_FORMAT_VERSION,
        createdByCrateVersion: "mobilecoin-ts",
      };
      this.#tables.write(() =>
        this.#tables.put("metadata", VERSION_KEY, metadataVersionCodec.encode(version)),
      );
      return;
    }
    const { databaseFormatVersion } = metadataVersionCodec.decode(stored);
    if (databaseFormatVersion !== LEDGER_FORMAT_VERSION) {
      throw storeError(
        "VersionIncompatible",
        `the ledger has format version ${databaseFormatVersion}, but ${LEDGER_FORMAT_VERSION} is required; rebuild it from an archive in a new directory with: mobilecoin ledger import`,
        { found: databaseFormatVersion, required: LEDGER_FORMAT_VERSION },
      );
    }
  }

  /** Returns the number of blocks, which is also the index of the next block. */
  blockCount(): BlockCount {
    if (this.#readOnly) return this.#storedBlockCount();
    this.#blockCount ??= this.#storedBlockCount();
    return this.#blockCount;
  }

  #storedBlockCount(): BlockCount {
    const value = this.#tables.get("counts", BLOCK_COUNT_KEY);
    return value === undefined ? 0n : readIntegerKey(value);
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
    const value = this.#tables.get("blockSignatures", integerKey(index));
    return value === undefined ? 0n : blockSignatureTimeCodec.decode(value).signedAt;
  }

  blockMetadata(index: bigint): BlockMetadata | undefined {
    const value = this.#tables.get("blockMetadata", integerKey(index));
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
    const value = this.#tables.get("keyImagesByBlock", integerKey(index));
    if (value === undefined) throw storeError("NotFound", `block ${index} not found`, { index });
    return keyImageListCodec.decode(value).keyImages;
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
   * @throws LedgerError area `store` for the first violated rule, in the order of that section. `data.blockIndex`
   * identifies the block, and nothing is stored.
   */
  appendBlock(data: BlockData): void {
    const started = performance.now();
    try {
      this.#requireAppendable(data);
      this.#tables.write(() => this.#write(data));
    } catch (cause) {
      if (!(cause instanceof LedgerError)) throw cause;
      const blockIndex = data.block.index;
      throw new LedgerError(cause.area, cause.code, `block ${blockIndex} was rejected: ${cause.message}`, {
        cause,
        data: { ...cause.data, blockIndex },
      });
    } finally {
      this.#blockCount = undefined;
    }
    const seconds = (performance.now() - started) / 1000;
    for (const listener of this.#listeners) listener(data, seconds);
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

  #requireAppendable({ block, contents, metadata }: BlockData): void {
    this.#requireNext(block);
    const { outputs, keyImages, mintTxs, validatedMintConfigTxs } = contents;
    if (outputs.length === 0 && validatedMintConfigTxs.length === 0) {
      throw storeError("NoOutputs", "the block has neither outputs nor mint configurations");
    }
    if (outputs.length < mintTxs.length)
      throw storeError("TooFewOutputs", "the block has fewer outputs than mint transactions");
    if (
      block.index !== 0n &&
      keyImages.length === 0 &&
      mintTxs.length === 0 &&
      validatedMintConfigTxs.length === 0
    ) {
      throw storeError(
        "NoKeyImages",
        "the block has no key images, mint transactions or mint configurations",
      );
    }
    if (compareBytes(block.contentsHash, blockContentsHash(contents)) !== 0) {
      throw storeError(
        "InvalidBlockContents",
        "the block contents do not match the contents hash in the header",
      );
    }
    if (outputs.some(({ maskedAmount }) => maskedAmount === undefined)) {
      throw storeError("MissingMaskedAmount", "an output has no masked amount in a supported format");
    }
    if (keyImages.some((keyImage) => this.keyImageBlockIndex(keyImage) !== undefined)) {
      throw storeError("KeyImageAlreadySpent", "the block contains a key image that is already spent");
    }
    if (outputs.some(({ publicKey }) => this.containsTxOutPublicKey(publicKey))) {
      throw storeError(
        "DuplicateOutputPublicKey",
        "the block contains an output whose public key is already in the ledger",
      );
    }
    if (!isBlockIdValid(block)) {
      throw storeError("InvalidBlockID", "the block id does not match the header", {
        id: bytesToHex(block.id),
      });
    }
    this.#mints.requireFreshNonces(contents);
    if (block.version >= METADATA_SINCE_VERSION && metadata === undefined) {
      throw storeError("BlockMetadataRequired", `version ${block.version} blocks must have metadata`);
    }
  }

  #requireNext({ version, index, parentId, id }: Block): void {
    const count = this.#storedBlockCount();
    if (count === 0n) {
      if (version !== 0)
        throw storeError("InvalidBlockVersion", "the first block must have version 0", { version });
      if (index !== 0n) throw storeError("InvalidBlockIndex", "the first block must have index 0", { index });
      if (compareBytes(parentId, NO_PARENT_ID) !== 0) {
        throw storeError("InvalidParentBlockID", "the first block must not have a parent", {
          id: bytesToHex(id),
        });
      }
      return;
    }
    const latest = this.block(count - 1n);
    if (version < latest.version || version > MAX_BLOCK_VERSION) {
      throw storeError(
        "InvalidBlockVersion",
        `a version ${version} block cannot follow a version ${latest.version} block`,
        {
          version,
        },
      );
    }
    if (index !== nextBlockIndex(count))
      throw storeError("InvalidBlockIndex", `expected block index ${count}, got ${index}`, { index });
    if (compareBytes(parentId, latest.id) !== 0) {
      throw storeError("InvalidParentBlockID", "the parent id does not match the latest block", {
        parentId: bytesToHex(parentId),
      });
    }
  }

  #write({ block, contents, signature, metadata }: BlockData): void {
    const key = integerKey(block.index);
    const firstTxOutIndex = this.txOutCount();
    // No duplicate check here: as in the reference, a key image repeated within one block overwrites its own entry.
    for (const keyImage of contents.keyImages) this.#tables.put("keyImages", keyImage, u64le(block.index));
    this.#tables.put("keyImagesByBlock", key, keyImageListCodec.encode({ keyImages: contents.keyImages }));
    this.#txOuts.push(contents.outputs);
    for (const i of contents.outputs.keys()) {
      this.#tables.put("blockNumberByTxOutIndex", integerKey(firstTxOutIndex + BigInt(i)), key);
    }
    const txOuts = { firstTxOutIndex, txOutCount: BigInt(contents.outputs.length) };
    this.#tables.put("txOutsByBlock", key, txOutsByBlockCodec.encode(txOuts));
    this.#mints.writeBlock(block.index, contents);
    this.#tables.put("blocks", key, blockCodec.encode(block));
    if (signature !== undefined)
      this.#tables.put("blockSignatures", key, blockSignatureCodec.encode(signature));
    if (metadata !== undefined) this.#tables.put("blockMetadata", key, blockMetadataCodec.encode(metadata));
    this.#tables.put("counts", BLOCK_COUNT_KEY, integerKey(block.index + 1n));
  }

  /**
   * Resolves once all appended blocks are on disk and will survive a power failure. Killing the process never loses a
   * block once `appendBlock` has returned.
   */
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
