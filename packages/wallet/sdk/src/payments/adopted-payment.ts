import { type Tx, txHash } from "@mobilecoin-ts/transaction";
import type { PaymentTerms } from "./payment-record.ts";
import type { PreparedPayment } from "./prepared-payment.ts";

/** All that a transaction tells of what it is for: only who built it knows whom it pays. */
export function adoptedTerms({ prefix }: Tx): PaymentTerms {
  return { purpose: "adopted", tokenId: prefix.feeTokenId, amount: 0n, recipients: [], detail: "" };
}

export function adoptedPayment(tx: Tx): PreparedPayment {
  const { fee, tombstoneBlock, outputs } = tx.prefix;
  return {
    ...{ tx, txHash: txHash(tx), fee, tombstoneBlock },
    outputPublicKey: outputs[0]?.publicKey ?? new Uint8Array(32),
    // Whoever built it keeps that.
    confirmationNumber: new Uint8Array(32),
  };
}
