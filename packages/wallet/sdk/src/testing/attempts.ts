/** Transactions without rings, proofs or signatures, for testing code that reads only their outputs and key images. */
import type { Tx, TxOut, TxPrefix } from "@mobilecoin-ts/transaction";
import { type Attempt, externalAttempt, newAttempt } from "../payments/journal/attempt.ts";

const ZERO = new Uint8Array(32);
const details = { fee: 1n, outputPublicKey: ZERO, confirmationNumber: ZERO };

function createPrefix(outputs: readonly TxOut[], tombstoneBlock: bigint): TxPrefix {
  return { inputs: [], outputs, fee: details.fee, feeTokenId: 0n, tombstoneBlock };
}

export function createTx(
  outputs: readonly TxOut[] = [],
  keyImages: readonly Uint8Array[] = [],
  tombstoneBlock = 100n,
): Tx {
  const signature = {
    ringSignatures: keyImages.map((keyImage) => ({ keyImage, cZero: ZERO, responses: [] })),
    pseudoOutputCommitments: [],
    rangeProofBytes: ZERO,
    rangeProofs: [],
    pseudoOutputTokenIds: [],
    outputTokenIds: [],
  };
  return { prefix: createPrefix(outputs, tombstoneBlock), signature, feeMapDigest: ZERO };
}

/** Returns an attempt that counts as signed, and has not left the wallet. */
export function createAttempt(id: string, tx = createTx()): Attempt {
  const built = { ...details, tx, txHash: ZERO, tombstoneBlock: tx.prefix.tombstoneBlock };
  return { ...externalAttempt(built), id, isExposed: false };
}

/** Returns an unsigned attempt that spends the outputs whose public keys are `inputs`. */
export function createUnsignedAttempt(
  id: string,
  outputs: readonly TxOut[] = [],
  inputs: readonly Uint8Array[] = [],
): Attempt {
  const txPrefix = createPrefix(outputs, 100n);
  const unsigned = { txPrefix, rings: [], txOutUnblindingData: [], blockVersion: 4 };
  return { ...newAttempt({ ...details, unsigned, inputs, tombstoneBlock: txPrefix.tombstoneBlock }, []), id };
}
