import { hexToBytes } from "@mobilecoin-ts/crypto";
import {
  blockVersion,
  membershipProofCodec,
  type Tx,
  type TxOutMembershipProof,
  txCodec,
  validateTransaction,
} from "@mobilecoin-ts/transaction";

/** A reference node's ledger state when it validated a transaction. */
export interface LedgerRow {
  readonly block_version: number;
  readonly block_index: string;
  readonly minimum_fee: string;
  /** The node's own proofs, without duplicates. */
  readonly root_proofs: readonly string[];
}

/** Returns each ring member's root proof: the one for its highest index, or the last proof if none matches. */
export function rootProofsOf(tx: Tx, row: Pick<LedgerRow, "root_proofs">): TxOutMembershipProof[] {
  const proofs = row.root_proofs.map((proof) => membershipProofCodec.decode(hexToBytes(proof)));
  const last = proofs.at(-1);
  return tx.prefix.inputs.flatMap(({ ring, proofs: own }) =>
    ring.flatMap((_, member) => {
      const proof = proofs.find(({ index }) => index === own[member]?.highestIndex) ?? last;
      return proof === undefined ? [] : [proof];
    }),
  );
}

/** Decodes and validates a transaction as the node did. Throws if it is rejected. */
export function judgeTx(txBytes: string, row: LedgerRow): Tx {
  const tx = txCodec.decode(hexToBytes(txBytes));
  judge(tx, row);
  return tx;
}

export function judge(tx: Tx, row: LedgerRow): void {
  validateTransaction(tx, {
    blockVersion: blockVersion(row.block_version),
    blockIndex: BigInt(row.block_index),
    minimumFee: BigInt(row.minimum_fee),
    rootProofs: rootProofsOf(tx, row),
  });
}
