import type { PublicAddress } from "@mobilecoin-ts/account";
import { bytesToHex } from "@mobilecoin-ts/crypto";
import {
  type Block,
  type BlockContents,
  DEFAULT_ROOT_ELEMENT,
  MerkleTree,
  makeBlock,
  NO_PARENT_ID,
} from "@mobilecoin-ts/ledger";
import {
  blockVersion,
  createTxOut,
  fakeFogHint,
  keyImagesOf,
  type Tx,
  type TxOut,
  txOutMerkleLeaf,
  validateTransaction,
} from "@mobilecoin-ts/transaction";
import type { LedgerAccess, NetworkState, ProposeOutcome, ProvenTxOut } from "../network/ledger-access.ts";
import type { LedgerHeights, ScannedBlock } from "../scan/scanned-block.ts";

/** The simulated outcome of a proposal. */
type Fate =
  /** The transaction is included in the next block. */
  | "appended"
  /** The transaction is accepted but never included in a block. */
  | "forgotten"
  | "rejected"
  /** The transaction is included in the next block, but the response is lost. */
  | "answerLost"
  /** The request is lost before it reaches the node. */
  | "neverHeard";

/**
 * An in-memory ledger for testing wallets. It checks only fees, expiry, double spends and duplicate outputs, unless
 * `validates` is set.
 */
export class MemoryLedger implements LedgerAccess {
  /** @internal */
  readonly isDevnet = true;
  blockVersion = 4;
  minimumFees: ReadonlyMap<bigint, bigint> = new Map([
    [0n, 400_000_000n],
    [1n, 1024n],
  ]);
  readonly #spent = new Set<string>();
  readonly #publicKeys = new Set<string>();
  readonly #blocks: ScannedBlock[] = [];
  /** The header fields that depend on the ledger's state when each block was appended. */
  readonly #headerFields: Pick<Block, "version" | "rootElement">[] = [];
  /** The headers that have been requested so far. Most tests need none, so they are hashed on demand. */
  readonly #headers: Block[] = [];
  readonly #outputs: TxOut[] = [];
  readonly #tree = new MerkleTree();
  readonly proposed: Tx[] = [];
  /** The default outcome of a proposal, used when `fates` is empty. */
  fate: Fate = "appended";
  /** The outcomes of the next proposals, in order. */
  readonly fates: Fate[] = [];
  /** Whether to validate transactions fully, as a node does. This is slow. */
  validates = false;
  /** Returns the timestamp of a new block, in Unix seconds. By default, blocks have no timestamp. */
  readTime: () => bigint | undefined = () => undefined;
  /** @internal This ledger is the whole network, so its own height is the quorum's. */
  findQuorumBlockCount = (): bigint | undefined => BigInt(this.#blocks.length);

  /** Appends a block and returns its index. */
  append(outputs: readonly TxOut[], keyImages: readonly Uint8Array[] = []): bigint {
    const firstTxOutIndex = BigInt(this.#outputs.length);
    this.#headerFields.push({
      version: this.#blocks.length === 0 ? 0 : this.blockVersion,
      rootElement: firstTxOutIndex === 0n ? DEFAULT_ROOT_ELEMENT : this.#tree.rootElement(),
    });
    this.#blocks.push({
      index: BigInt(this.#blocks.length),
      firstTxOutIndex,
      outputs,
      keyImages,
      signedAt: this.readTime(),
    });
    for (const keyImage of keyImages) this.#spent.add(bytesToHex(keyImage));
    for (const output of outputs) {
      this.#outputs.push(output);
      this.#publicKeys.add(bytesToHex(output.publicKey));
      this.#tree.push(txOutMerkleLeaf(output));
    }
    return BigInt(this.#blocks.length - 1);
  }

  /** The output that was appended last. */
  get newest(): TxOut {
    return this.#outputs.at(-1)!;
  }

  /** Returns the 84-byte Fog hint for an output to an address. */
  hintFor(_address: PublicAddress): Uint8Array {
    return fakeFogHint();
  }

  /** Appends a block that contains one output to `recipient` for each amount in `values`. */
  fund(recipient: PublicAddress, values: readonly bigint[], tokenId = 0n): void {
    this.append(
      values.map(
        (value) =>
          createTxOut({
            blockVersion: blockVersion(4),
            amount: { value, tokenId },
            recipient,
            eFogHint: this.hintFor(recipient),
          }).txOut,
      ),
    );
  }

  async networkState(): Promise<NetworkState> {
    return {
      blockCount: BigInt(this.#blocks.length),
      txOutCount: BigInt(this.#outputs.length),
      blockVersion: this.blockVersion,
      minimumFees: this.minimumFees,
    };
  }

  /** Returns the contents that a block's header commits to. */
  readContents(index: bigint): BlockContents {
    const { outputs, keyImages } = this.#blocks[Number(index)]!;
    return { outputs, keyImages, validatedMintConfigTxs: [], mintTxs: [] };
  }

  /** Returns up to `limit` headers from block `offset` on, with valid ids, parent links and Merkle roots. */
  readHeaders(offset: bigint, limit: number): Block[] {
    const end = Number(offset) + limit;
    for (const { index, firstTxOutIndex, outputs } of this.#blocks.slice(this.#headers.length, end)) {
      const fields = {
        ...this.#headerFields[Number(index)]!,
        index,
        parentId: this.#headers.at(-1)?.id ?? NO_PARENT_ID,
        cumulativeTxOutCount: firstTxOutIndex + BigInt(outputs.length),
      };
      this.#headers.push(makeBlock(fields, this.readContents(index)));
    }
    return this.#headers.slice(Number(offset), end);
  }

  /** See `ConsensusConnection.readLedgerSizes`. */
  async readLedgerSizes(offset: bigint, limit: number): Promise<LedgerHeights[]> {
    return this.#blocks.slice(Number(offset), Number(offset) + limit).map((block) => ({
      blockCount: block.index + 1n,
      txOutCount: block.firstTxOutIndex + BigInt(block.outputs.length),
      rootElement: this.#headerFields[Number(block.index)]!.rootElement,
    }));
  }

  async *blocks(from: bigint, to: bigint): AsyncGenerator<ScannedBlock> {
    yield* this.#blocks.slice(Number(from), Number(to));
  }

  async provenTxOuts(indices: readonly bigint[]): Promise<readonly ProvenTxOut[]> {
    return indices.map((index) => ({
      index,
      txOut: this.#outputs[Number(index)]!,
      proof: this.#tree.proof(index),
    }));
  }

  async propose(tx: Tx): Promise<ProposeOutcome> {
    this.proposed.push(tx);
    const fate = this.fates.shift() ?? this.fate;
    if (fate === "neverHeard") throw new Error("the connection was lost");
    const result = fate === "rejected" ? "InvalidRangeProof" : this.refusalOf(tx);
    if (result !== undefined) return { accepted: false, result, message: result };
    if (fate !== "forgotten") this.append(tx.prefix.outputs, keyImagesOf(tx.signature));
    if (fate === "answerLost") throw new Error("the connection was lost");
    return { accepted: true, blockCount: BigInt(this.#blocks.length) };
  }

  /** Returns the result code with which a node would reject a transaction, or undefined if it would accept it. */
  refusalOf(tx: Tx): string | undefined {
    const { prefix, signature } = tx;
    if (this.validates) this.#validate(tx);
    if (prefix.fee < (this.minimumFees.get(prefix.feeTokenId) ?? 0n)) return "TxFeeError";
    if (prefix.tombstoneBlock <= BigInt(this.#blocks.length)) return "TombstoneBlockExceeded";
    if (keyImagesOf(signature).some((keyImage) => this.#spent.has(bytesToHex(keyImage)))) {
      return "ContainsSpentKeyImage";
    }
    const hasDuplicateOutput = prefix.outputs.some(({ publicKey }) =>
      this.#publicKeys.has(bytesToHex(publicKey)),
    );
    return hasDuplicateOutput ? "ContainsExistingOutputPublicKey" : undefined;
  }

  /** Validates a transaction as a node does. Throws TransactionError if it is invalid. */
  #validate(tx: Tx): void {
    validateTransaction(tx, {
      blockIndex: BigInt(this.#blocks.length),
      blockVersion: blockVersion(this.blockVersion),
      minimumFee: this.minimumFees.get(tx.prefix.feeTokenId) ?? 0n,
      rootProofs: tx.prefix.inputs.flatMap(({ proofs }) =>
        proofs.map(({ highestIndex }) => this.#tree.proof(highestIndex)),
      ),
    });
  }
}
