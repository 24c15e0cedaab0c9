import { TransactionError } from "../error.ts";
import type { TxOut } from "../tx-out/tx-out.ts";

/** The fields of an output that ring signatures use. Each is a 32-byte compressed point. */
export interface ReducedTxOut {
  readonly publicKey: Uint8Array;
  readonly targetKey: Uint8Array;
  readonly commitment: Uint8Array;
}

/**
 * Returns an output's keys and commitment. Throws `UnknownMaskedAmountVersion` (area `txOut`) if it has no masked
 * amount.
 */
export function reduceTxOut({ publicKey, targetKey, maskedAmount }: TxOut): ReducedTxOut {
  if (maskedAmount === undefined) {
    throw new TransactionError(
      "txOut",
      "UnknownMaskedAmountVersion",
      "an output has no masked amount of a known version",
    );
  }
  return { publicKey, targetKey, commitment: maskedAmount.commitment };
}
