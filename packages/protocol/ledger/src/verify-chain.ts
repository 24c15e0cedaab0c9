import { bytesToHex, compareBytes } from "@mobilecoin-ts/crypto";
import {
  type BlockIndex,
  MAX_BLOCK_VERSION,
  membershipElementCodec,
  merkleLeafOfHash,
  type TxOutMembershipElement,
  txOutHash,
} from "@mobilecoin-ts/transaction";
import { type Block, DEFAULT_ROOT_ELEMENT, isBlockIdValid, NO_PARENT_ID } from "./block.ts";
import { blockContentsHash } from "./block-contents.ts";
import type { BlockData } from "./block-data.ts";
import { isBlockMetadataSignatureValid } from "./block-metadata.ts";
import { isBlockSignatureValid } from "./block-signature.ts";
import { LedgerError, type LedgerErrorCodes } from "./error.ts";
import { MerkleFrontier } from "./merkle-frontier.ts";
import { MerkleTree } from "./merkle-tree.ts";

export interface VerifyChainOptions {
  readonly signal?: AbortSignal;
  /** Called after each block. */
  readonly onProgress?: (summary: ChainSummary) => void;
  /** Unless given, key images and output keys are remembered: some 100 bytes each. */
  readonly history?: ChainHistory;
}

/** What was verified so far. */
export interface ChainSummary {
  readonly firstBlockIndex: BlockIndex | undefined;
  readonly lastBlockIndex: BlockIndex | undefined;
  /** 32 bytes. */
  readonly lastBlockId: Uint8Array | undefined;
  readonly blocks: number;
  readonly txOuts: number;
  readonly keyImages: number;
  /** Block signatures that hold; blocks may come without one. */
  readonly signatures: number;
  /** Metadata whose signatures hold. */
  readonly metadata: number;
  /** Blocks whose root element was compared with the recomputed tree; only possible in a chain from its origin. */
  readonly rootElements: number;
}

/** Where a verifier learns what the blocks before one did. */
export interface ChainHistory {
  /** Whether one of them spent this key image (32 bytes). */
  isSpentBefore(keyImage: Uint8Array, block: Block): boolean;
  /** Whether one of them has an output with this public key (32 bytes). */
  isOutputBefore(publicKey: Uint8Array, block: Block): boolean;
  /** Of a history that says no to both and looks afterwards: the first of all it was asked about that it should have said yes to. */
  firstRepetition?(): Promise<Repetition | undefined>;
}

/** A block that has what one before it has. */
export interface Repetition {
  readonly code: keyof typeof REPETITIONS;
  readonly index: BlockIndex;
}

const REPETITIONS = {
  KeyImageAlreadySpent: "it spends an output again",
  DuplicateOutputPublicKey: "an output's public key stands in the chain already",
} as const;

/** What a verifier asks of a Merkle tree. */
interface OutputTree {
  readonly leafCount: bigint;
  /** Adds a leaf, 32 bytes. */
  push(leafHash: Uint8Array): void;
  /** Is asked only where there are leaves. */
  rootElement(): TxOutMembershipElement;
}

export interface ChainVerifierOptions {
  /** The block before the first, where that is known to be good. */
  readonly parent?: Block;
  /** The tree over all outputs before the first block. Unless given, it is kept whole from an origin block on. */
  readonly tree?: OutputTree;
  /** Unless given, key images and output keys are remembered: some 100 bytes each. */
  readonly history?: ChainHistory;
}

/**
 * Verifies a chain of blocks as it streams by, from whatever block it begins with: ids, parents, indices, versions,
 * contents, counts, double spends and repeated outputs within it, signatures where there are any. In a chain from the
 * origin the Merkle tree is built along, and every root element that says something is compared with it (the origin
 * block's, and those of generated sample ledgers, say nothing).
 *
 * Signatures and metadata enter no hash of a block and are lacking in some archives: blocks of version 3, too, may come
 * without. `summary` counts those that were there; it is appending that requires metadata (03 section 2.9.1).
 */
export class ChainVerifier {
  readonly #history: ChainHistory;
  #tree: OutputTree | undefined;
  #parent: Block | undefined;
  #summary: ChainSummary = {
    firstBlockIndex: undefined,
    lastBlockIndex: undefined,
    lastBlockId: undefined,
    blocks: 0,
    txOuts: 0,
    keyImages: 0,
    signatures: 0,
    metadata: 0,
    rootElements: 0,
  };

  constructor({ parent, tree, history = new RememberedChain() }: ChainVerifierOptions = {}) {
    this.#parent = parent;
    this.#tree = tree;
    this.#history = history;
  }

  get summary(): ChainSummary {
    return this.#summary;
  }

  /** The tree over all outputs so far; undefined where the chain did not begin at its origin, or another tree was given. */
  get tree(): Pick<MerkleTree, "leafCount" | "node" | "rootHash"> | undefined {
    return this.#tree instanceof MerkleTree ? this.#tree : undefined;
  }

  /**
   * Verifies the next block.
   *
   * @param outputHashes what `txOutHash` gives for its outputs, where that is known
   * @throws LedgerError area `chain`; `data.index` is the index of the bad block.
   */
  add(data: BlockData, outputHashes?: readonly Uint8Array[]): void {
    const { block, contents, signature, metadata } = data;
    this.#verifyHeader(block);
    if (compareBytes(block.contentsHash, blockContentsHash(contents)) !== 0) {
      throw bad("ContentsHash", block, "its contents do not have the hash in its header");
    }
    if (!isBlockIdValid(block)) throw bad("BlockID", block, "its id is not the hash of its header");
    this.#verifyCount(data);
    this.#verifyUnique(data);
    if (signature !== undefined && !isBlockSignatureValid(block, signature)) {
      throw bad("BlockSignature", block, "its signature does not hold");
    }
    if (
      metadata !== undefined &&
      (compareBytes(metadata.contents.blockId, block.id) !== 0 || !isBlockMetadataSignatureValid(metadata))
    ) {
      throw bad("BlockMetadata", block, "its metadata is about another block or wrongly signed");
    }
    const rootCompared = this.#verifyRoot(data, outputHashes);
    const before = this.#summary;
    this.#summary = {
      firstBlockIndex: before.firstBlockIndex ?? block.index,
      lastBlockIndex: block.index,
      lastBlockId: block.id,
      blocks: before.blocks + 1,
      txOuts: before.txOuts + contents.outputs.length,
      keyImages: before.keyImages + contents.keyImages.length,
      signatures: before.signatures + (signature === undefined ? 0 : 1),
      metadata: before.metadata + (metadata === undefined ? 0 : 1),
      rootElements: before.rootElements + (rootCompared ? 1 : 0),
    };
    this.#parent = block;
  }

  #verifyHeader(block: Block): void {
    const parent = this.#parent;
    if (parent === undefined) {
      if (block.version > MAX_BLOCK_VERSION || (block.index === 0n && block.version !== 0)) {
        throw bad("BlockVersion", block, `it has version ${block.version}`);
      }
      if (block.index === 0n && compareBytes(block.parentId, NO_PARENT_ID) !== 0) {
        throw bad("ParentBlockID", block, "it is the first and yet names a parent");
      }
      return;
    }
    if (block.index !== parent.index + 1n) {
      throw bad("BlockIndex", block, `it comes after block ${parent.index}`);
    }
    if (compareBytes(block.parentId, parent.id) !== 0) {
      throw bad("ParentBlockID", block, "it is no child of the block before");
    }
    if (block.version < parent.version || block.version > MAX_BLOCK_VERSION) {
      throw bad("BlockVersion", block, `it has version ${block.version} after version ${parent.version}`);
    }
  }

  #verifyCount({ block, contents }: BlockData): void {
    const before = block.index === 0n ? 0n : this.#parent?.cumulativeTxOutCount;
    if (before !== undefined && block.cumulativeTxOutCount !== before + BigInt(contents.outputs.length)) {
      throw bad("CumulativeTxOutCount", block, "its count of outputs does not add up");
    }
  }

  #verifyUnique({ block, contents }: BlockData): void {
    const keyImages = new Set<string>();
    for (const keyImage of contents.keyImages) {
      if (!addNew(keyImages, keyImage) || this.#history.isSpentBefore(keyImage, block))
        throw repeated({ code: "KeyImageAlreadySpent", index: block.index });
    }
    const publicKeys = new Set<string>();
    for (const { publicKey } of contents.outputs) {
      if (!addNew(publicKeys, publicKey) || this.#history.isOutputBefore(publicKey, block)) {
        throw repeated({ code: "DuplicateOutputPublicKey", index: block.index });
      }
    }
  }

  #verifyRoot({ block, contents }: BlockData, outputHashes: readonly Uint8Array[] | undefined): boolean {
    if (block.index === 0n) this.#tree ??= new MerkleTree();
    const tree = this.#tree;
    if (tree === undefined) return false;
    const encoded = membershipElementCodec.encode(block.rootElement);
    const says = compareBytes(encoded, membershipElementCodec.encode(DEFAULT_ROOT_ELEMENT)) !== 0;
    if (says) {
      const expected = tree.leafCount === 0n ? DEFAULT_ROOT_ELEMENT : tree.rootElement();
      if (compareBytes(encoded, membershipElementCodec.encode(expected)) !== 0) {
        throw bad("RootElement", block, "its root element is not that of the outputs before it");
      }
    }
    for (const hash of outputHashes ?? contents.outputs.map(txOutHash)) tree.push(merkleLeafOfHash(hash));
    return says;
  }
}

/** Remembers the blocks that it is asked about. */
class RememberedChain implements ChainHistory {
  readonly #keyImages = new Set<string>();
  readonly #publicKeys = new Set<string>();

  isSpentBefore(keyImage: Uint8Array): boolean {
    return !addNew(this.#keyImages, keyImage);
  }

  isOutputBefore(publicKey: Uint8Array): boolean {
    return !addNew(this.#publicKeys, publicKey);
  }
}

function addNew(seen: Set<string>, bytes: Uint8Array): boolean {
  const key = bytesToHex(bytes);
  if (seen.has(key)) return false;
  seen.add(key);
  return true;
}

function bad(
  code: LedgerErrorCodes["chain"],
  block: Pick<Block, "index">,
  reason: string,
): LedgerError<"chain"> {
  return new LedgerError("chain", code, `block ${block.index} is bad: ${reason}`, {
    data: { index: block.index },
  });
}

function repeated({ code, index }: Repetition): LedgerError<"chain"> {
  return bad(code, { index }, REPETITIONS[code]);
}

/**
 * Verifies a stream of blocks; see `ChainVerifier`.
 *
 * @throws LedgerError area `chain`, naming the first bad block; whatever the stream throws; the signal's reason.
 */
export async function verifyChain(
  blocks: AsyncIterable<BlockData> | Iterable<BlockData>,
  { signal, onProgress, history = new RememberedChain() }: VerifyChainOptions = {},
): Promise<ChainSummary> {
  let verifier = new ChainVerifier({ history });
  let fault: LedgerError | undefined;
  try {
    for await (const data of blocks) {
      signal?.throwIfAborted();
      // Nobody here asks for nodes of the tree.
      if (data.block.index === 0n && verifier.summary.blocks === 0)
        verifier = new ChainVerifier({ history, tree: new MerkleFrontier() });
      verifier.add(data);
      onProgress?.(verifier.summary);
    }
  } catch (error) {
    if (!(error instanceof LedgerError)) throw error;
    fault = error;
  }
  // It comes before whatever ended the chain.
  const repetition = await history.firstRepetition?.();
  if (repetition !== undefined) throw repeated(repetition);
  if (fault !== undefined) throw fault;
  return verifier.summary;
}
