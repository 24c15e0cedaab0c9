import { bytesToHex } from "@mobilecoin-ts/crypto";
import { MerkleTree } from "@mobilecoin-ts/ledger";
import {
  TransactionError,
  type Tx,
  type TxOut,
  type TxOutMembershipProof,
  txHash,
  txOutMerkleLeaf,
  type ValidationContext,
  validateTransaction,
} from "@mobilecoin-ts/transaction";

/** Provides real membership proofs, and validates transactions with the code that consensus nodes run. */
export class ProofChecker {
  /** The result of each validation, keyed by hex transaction hash. It is undefined for a valid transaction. */
  readonly results = new Map<string, TransactionError | undefined>();
  readonly #tree = new MerkleTree();

  append(outputs: readonly TxOut[]): void {
    for (const txOut of outputs) this.#tree.push(txOutMerkleLeaf(txOut));
  }

  prove(index: bigint): TxOutMembershipProof {
    return this.#tree.proof(index);
  }

  /**
   * Returns the rejection code of an invalid transaction. The result is cached, so the caller must first check the
   * rules that change over time: the fee and the tombstone block.
   */
  findRejection(tx: Tx, context: Omit<ValidationContext, "rootProofs">): string | undefined {
    const hash = bytesToHex(txHash(tx));
    if (!this.results.has(hash)) this.results.set(hash, this.#validate(tx, context));
    return this.results.get(hash)?.code;
  }

  #validate(tx: Tx, context: Omit<ValidationContext, "rootProofs">): TransactionError | undefined {
    const rootProofs = tx.prefix.inputs.flatMap(({ proofs }) =>
      proofs.map(({ highestIndex }) => this.prove(highestIndex)),
    );
    try {
      validateTransaction(tx, { ...context, rootProofs });
      return undefined;
    } catch (error) {
      if (error instanceof TransactionError) return error;
      throw error;
    }
  }
}
