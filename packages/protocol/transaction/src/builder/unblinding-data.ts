import type { PublicAddress } from "@mobilecoin-ts/account";
import type { Scalar } from "@mobilecoin-ts/curve";
import type { InputRing } from "../tx/input-ring.ts";
import type { UnmaskedAmount } from "../tx-out/amount.ts";

/** The data that a signing device needs to verify an output's recipient and amount (02 section 2.20). */
export interface TxOutSummaryUnblindingData {
  readonly unmaskedAmount: UnmaskedAmount;
  /** The recipient. Undefined for outputs that a signed contingent input requires. */
  readonly address: PublicAddress | undefined;
  /** The private key used to create the output. Undefined if `address` is undefined. */
  readonly txPrivateKey: Scalar | undefined;
}

/** The data that a signing device needs to verify a transaction summary (02 section 2.20). */
export interface TxSummaryUnblindingData {
  readonly blockVersion: number;
  /** The unblinding data for each output, in prefix order. */
  readonly outputs: readonly TxOutSummaryUnblindingData[];
  /** The amount and blinding factor of each pseudo-output, in prefix order. */
  readonly inputs: readonly UnmaskedAmount[];
}

/**
 * Returns the data that a device needs to verify a summary. It is assembled from the transaction's rings and outputs,
 * and from the pseudo-output blinding factors (one per ring) that were used to create the signing data.
 */
export function txSummaryUnblindingData(
  unsigned: {
    readonly blockVersion: number;
    readonly rings: readonly InputRing[];
    readonly txOutUnblindingData: readonly TxOutSummaryUnblindingData[];
  },
  pseudoOutputBlindings: readonly Scalar[],
): TxSummaryUnblindingData {
  return {
    blockVersion: unsigned.blockVersion,
    outputs: unsigned.txOutUnblindingData,
    inputs: unsigned.rings.map((ring, index) => {
      const { amount } = ring.kind === "signable" ? ring.ring.inputSecret : ring.ring.pseudoOutputSecret;
      return { value: amount.value, tokenId: amount.tokenId, blinding: pseudoOutputBlindings[index]! };
    }),
  };
}
