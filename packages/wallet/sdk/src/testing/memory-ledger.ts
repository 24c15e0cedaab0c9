import type { PublicAddress } from "@mobilecoin-ts/account";
import { bytesToHex } from "@mobilecoin-ts/crypto";
import { MerkleTree } from "@mobilecoin-ts/ledger";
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
import type {
  LedgerAccess,
  NetworkState,
  ProposeOutcome,
  ProvenTxOut,
  ScannedBlock,
} from "../network/ledger-access.ts";

/** What happens to a proposal. */
type Fate =
  /** It is in the next block. */
  | "appended"
  /** It is accepted, and no block ever holds it. */
  | "forgotten"
  | "rejected"
  /** It is in the next block, and nobody is told. */
  | "answerLost"
  /** It is lost on its way. */
  | "neverHeard";

/** A ledger in memory that believes what is proposed, unless told to validate it, as long as it spends what is unspent; for tests of wallets. */
export class MemoryLedger implements LedgerAccess {
  blockVersion = 4;
  minimumFees: ReadonlyMap<bigint, bigint> = new Map([
    [0n, 400_000_000n],
    [1n, 1024n],
  ]);
  readonly #spent = new Set<string>();
  readonly #publicKeys = new Set<string>();
  readonly #blocks: ScannedBlock[] = [];
  readonly #outputs: TxOut[] = [];
  readonly #tree = new MerkleTree();
  readonly proposed: Tx[] = [];
  /** Of all proposals that `fates` says nothing of. */
  fate: Fate = "appended";
  /** Of the next proposals, one by one. */
  readonly fates: Fate[] = [];
  /** Whether transactions are validated as nodes do it, which takes a while. */
  validates = false;

  /** Gives the index of the new block. */
  append(outputs: readonly TxOut[], keyImages: readonly Uint8Array[] = []): bigint {
    const firstTxOutIndex = BigInt(this.#outputs.length);
    this.#blocks.push({
      index: BigInt(this.#blocks.length),
      firstTxOutIndex,
      outputs,
      keyImages,
      signedAt: undefined,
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

  /** The Fog hint of an output to an address, 84 bytes. */
  hintFor(_address: PublicAddress): Uint8Array {
    return fakeFogHint();
  }

  /** A block of outputs of these values to one address. */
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

  /** Why no block can hold a transaction. */
  refusalOf(tx: Tx): string | undefined {
    const { prefix, signature } = tx;
    if (this.validates) this.#validate(tx);
    if (prefix.fee < (this.minimumFees.get(prefix.feeTokenId) ?? 0n)) return "TxFeeError";
    if (prefix.tombstoneBlock <= BigInt(this.#blocks.length)) return "TombstoneBlockExceeded";
    if (keyImagesOf(signature).some((keyImage) => this.#spent.has(bytesToHex(keyImage)))) {
      return "ContainsSpentKeyImage";
    }
    const isThere = prefix.outputs.some(({ publicKey }) => this.#publicKeys.has(bytesToHex(publicKey)));
    return isThere ? "ContainsExistingOutputPublicKey" : undefined;
  }

  /** @throws TransactionError */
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
