import { bytesToHex, equalBytes } from "@mobilecoin-ts/crypto";
import type { NetworkState, ProvenTxOut, ScannedBlock } from "@mobilecoin-ts/sdk";
import { MemoryLedger } from "@mobilecoin-ts/sdk/testing";
import {
  feeMapDigest,
  keyImagesOf,
  MAX_INPUTS,
  MAX_OUTPUTS,
  TransactionError,
  type Tx,
  type TxOut,
  tombstoneBreach,
  verifyInputRules,
} from "@mobilecoin-ts/transaction";
import { BLOCK_VERSION } from "./fixtures.ts";
import type { ProofChecker } from "./proof-checker.ts";

/** A block and the transactions that it was built from. Only the oracle sees the transactions; wallets never do. */
export interface Block extends ScannedBlock {
  readonly transactions: readonly Tx[];
}

/** A ledger that enforces the consensus rules. It checks rings, signatures and proofs only if it has a `ProofChecker`. */
export class Ledger {
  readonly blocks: Block[] = [];
  /** The same chain with headers, for the wallets that check them. */
  readonly headers = new MemoryLedger();
  readonly proofs: ProofChecker | undefined;
  minimumFees = feesOf(100n);
  blockVersion = BLOCK_VERSION;
  readonly #outputs: TxOut[] = [];
  readonly #keyImages = new Set<string>();
  readonly #publicKeys = new Set<string>();
  readonly #readTime: (() => bigint) | undefined;
  #pool: Tx[] = [];

  /** @param readTime Returns a new block's time in Unix seconds. By default, blocks have none. */
  constructor(proofs: ProofChecker | undefined, readTime?: () => bigint) {
    this.#readTime = readTime;
    this.proofs = proofs;
  }

  get blockCount(): bigint {
    return BigInt(this.blocks.length);
  }

  /** Returns the network state that a server would report if it had only the first `blockCount` blocks. */
  stateAt(blockCount: bigint): NetworkState {
    const txOutCount = this.blocks[Number(blockCount)]?.firstTxOutIndex ?? BigInt(this.#outputs.length);
    return { blockCount, txOutCount, blockVersion: this.blockVersion, minimumFees: this.minimumFees };
  }

  /** Returns outputs with their membership proofs, which are placeholders if the ledger does not check them. */
  provenTxOuts(indices: readonly bigint[]): ProvenTxOut[] {
    const highestIndex = BigInt(this.#outputs.length - 1);
    return indices.map((index) => {
      const txOut = this.#outputs[Number(index)];
      if (txOut === undefined) throw new RangeError(`the ledger has no output ${index}`);
      return { index, txOut, proof: this.proofs?.prove(index) ?? { index, highestIndex, elements: [] } };
    });
  }

  /** Queues a valid transaction for the next block. If the transaction is invalid, returns the rejection code. */
  submit(tx: Tx): string | undefined {
    const rejection = this.rejectionOf(tx);
    if (rejection === undefined) this.#pool.push(tx);
    return rejection;
  }

  /** Works like `submit`, but never checks proofs. Adversaries use it, because their proofs are not under test. */
  submitUnproven(tx: Tx): string | undefined {
    const rejection = this.#findBrokenRule(tx);
    if (rejection === undefined) this.#pool.push(tx);
    return rejection;
  }

  /** Restarts the nodes with the newest block version. They lose their queued transactions. */
  upgrade(): void {
    this.blockVersion = BLOCK_VERSION;
    this.#pool = [];
  }

  rejectionOf(tx: Tx): string | undefined {
    const { blockCount: blockIndex, blockVersion } = this;
    const minimumFee = this.minimumFees.get(tx.prefix.feeTokenId) ?? 0n;
    return (
      this.#findBrokenRule(tx) ?? this.proofs?.findRejection(tx, { blockIndex, blockVersion, minimumFee })
    );
  }

  #findBrokenRule(tx: Tx): string | undefined {
    const { inputs, outputs, fee, feeTokenId } = tx.prefix;
    if (tx.feeMapDigest.length > 0 && !equalBytes(tx.feeMapDigest, feeMapDigest(this.minimumFees))) {
      return "FeeMapDigestMismatch";
    }
    if (inputs.length === 0) return "NoInputs";
    if (inputs.length > MAX_INPUTS) return "TooManyInputs";
    if (outputs.length === 0) return "NoOutputs";
    if (outputs.length > MAX_OUTPUTS) return "TooManyOutputs";
    const minimumFee = this.minimumFees.get(feeTokenId);
    if (minimumFee === undefined) return "TokenNotYetConfigured";
    if (fee < minimumFee) return "TxFeeError";
    if (new Set(keyImagesIn(tx)).size < inputs.length) return "DuplicateKeyImages";
    if (new Set(publicKeysIn(tx)).size < outputs.length) return "DuplicateOutputPublicKey";
    return inputRuleRejectionOf(tx) ?? this.#conflictOf(tx);
  }

  /** Appends a block of the queued transactions that are still valid, in their order of arrival. */
  closeBlock(): Block {
    const transactions: Tx[] = [];
    for (const tx of this.#pool) {
      if (this.#conflictOf(tx) !== undefined) continue;
      for (const keyImage of keyImagesIn(tx)) this.#keyImages.add(keyImage);
      for (const publicKey of publicKeysIn(tx)) this.#publicKeys.add(publicKey);
      transactions.push(tx);
    }
    this.#pool = [];
    const outputs = transactions.flatMap(({ prefix }) => prefix.outputs);
    return this.#append(outputs, transactions);
  }

  /** Appends a block that creates `outputs` without a funding transaction. */
  mint(outputs: readonly TxOut[]): Block {
    for (const { publicKey } of outputs) this.#publicKeys.add(bytesToHex(publicKey));
    return this.#append(outputs, []);
  }

  #append(outputs: readonly TxOut[], transactions: readonly Tx[]): Block {
    const block = {
      index: this.blockCount,
      firstTxOutIndex: BigInt(this.#outputs.length),
      outputs,
      keyImages: transactions.flatMap(({ signature }) => keyImagesOf(signature)),
      signedAt: this.#readTime?.(),
      transactions,
    };
    this.blocks.push(block);
    this.#outputs.push(...outputs);
    this.headers.append(outputs, block.keyImages);
    this.proofs?.append(outputs);
    return block;
  }

  #conflictOf(tx: Tx): string | undefined {
    const breach = tombstoneBreach(tx.prefix.tombstoneBlock, this.blockCount);
    if (breach !== undefined) return breach.code;
    if (keyImagesIn(tx).some((keyImage) => this.#keyImages.has(keyImage))) return "ContainsSpentKeyImage";
    const isTaken = publicKeysIn(tx).some((publicKey) => this.#publicKeys.has(publicKey));
    return isTaken ? "ContainsExistingOutputPublicKey" : undefined;
  }
}

/** Returns a fee map with the same minimum fee for both tokens. */
export function feesOf(fee: bigint): ReadonlyMap<bigint, bigint> {
  return new Map([0n, 1n].map((tokenId) => [tokenId, fee]));
}

const keyImagesIn = ({ signature }: Tx) => keyImagesOf(signature).map((keyImage) => bytesToHex(keyImage));
const publicKeysIn = ({ prefix }: Tx) => prefix.outputs.map(({ publicKey }) => bytesToHex(publicKey));

function inputRuleRejectionOf({ prefix }: Tx): string | undefined {
  try {
    for (const { inputRules } of prefix.inputs) if (inputRules) verifyInputRules(inputRules, prefix);
    return undefined;
  } catch (error) {
    if (error instanceof TransactionError) return `InputRule${error.code}`;
    throw error;
  }
}
