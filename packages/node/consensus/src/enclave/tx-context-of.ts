import { type FeeMap, feePriority, keyImagesOf, type Tx } from "@mobilecoin-ts/transaction";
import type { TxContext } from "../enclave-api/index.ts";
import type { ProposedTerms } from "./tx-park.ts";

type ProposedContext = Omit<TxContext, "locallyEncryptedTx">;

/** Returns the information that the host may learn about any proposed transaction. */
export function txContextOf(tx: Tx, txHash: Uint8Array): ProposedContext {
  return {
    txHash,
    highestIndices: tx.prefix.inputs.flatMap(({ proofs }) => proofs.map(({ highestIndex }) => highestIndex)),
    keyImages: keyImagesOf(tx.signature),
    outputPublicKeys: tx.prefix.outputs.map(({ publicKey }) => publicKey),
  };
}

/**
 * Returns a transaction's minimum fee and the context to reveal once it is validated, or undefined if it uses a token
 * that the network has not configured.
 */
export function termsOf(
  { prefix, signature }: Tx,
  context: ProposedContext,
  fees: FeeMap,
): ProposedTerms | undefined {
  const { fee, feeTokenId, tombstoneBlock } = prefix;
  const minimumFee = fees.get(feeTokenId);
  if (minimumFee === undefined || signature.outputTokenIds.some((tokenId) => !fees.has(tokenId))) {
    return undefined;
  }
  return {
    minimumFee,
    context: { ...context, priority: feePriority(fee, minimumFee), tombstoneBlock },
  };
}
