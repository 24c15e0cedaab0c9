import { compareBytes, equalBytes } from "@mobilecoin-ts/crypto";
import type { Scalar } from "@mobilecoin-ts/curve";
import { type Codec, f, fixedBytes, message } from "@mobilecoin-ts/wire";
import { TransactionError } from "../error.ts";
import type { UnmaskedAmount } from "./amount.ts";
import { CONFIRMATION_NUMBER_LENGTH, confirmationNumber } from "./confirmation-number.ts";
import { compressedRistrettoCodec } from "./key-codecs.ts";
import { type MaskedAmount, maskedAmountEquals, maskedAmountOneof, recoverAmount } from "./masked-amount.ts";
import { decodeKey, recoverSharedSecret } from "./onetime-keys.ts";
import type { TxOut } from "./tx-out.ts";

/**
 * A receipt that a sender gives to a recipient so that they can watch for an output (02 section 2.22). The amount and
 * tombstone block are only the sender's claims until the output is in the ledger.
 */
export interface Receipt {
  /** The output's 32-byte public key. */
  readonly publicKey: Uint8Array;
  /** The 32-byte confirmation number. */
  readonly confirmation: Uint8Array;
  /** The block index at which the transaction expires. */
  readonly tombstoneBlock: bigint;
  readonly maskedAmount: MaskedAmount | undefined;
}

export const receiptCodec: Codec<Receipt> = message("Receipt", {
  publicKey: f.message(1, compressedRistrettoCodec),
  confirmation: f.message(2, fixedBytes("TxOutConfirmationNumber", CONFIRMATION_NUMBER_LENGTH)),
  tombstoneBlock: f.uint64(3),
  maskedAmount: maskedAmountOneof(4, 5),
});

export type ReceiptCheck =
  | {
      readonly valid: true;
      /** The amount that the sender claims to have paid. */
      readonly amount: UnmaskedAmount;
    }
  | { readonly valid: false; readonly reason: "confirmation" | "amount" };

/**
 * Checks that a receipt's confirmation number and amount are valid for the account with this view private key. Returns
 * the amount, or the reason for failure. This does not prove that the output exists; check the ledger for that.
 *
 * @throws TransactionError `Key` (area `txOut`), or `MissingMaskedAmount` or `InvalidMaskedTokenId` (area `amount`).
 */
export function checkReceipt(receipt: Receipt, viewPrivateKey: Scalar): ReceiptCheck {
  const sharedSecret = recoverSharedSecret(viewPrivateKey, decodeKey(receipt.publicKey, "public_key"));
  if (receipt.maskedAmount === undefined) {
    throw new TransactionError(
      "amount",
      "MissingMaskedAmount",
      "the receipt has no masked amount of a known version",
    );
  }
  if (!equalBytes(confirmationNumber(sharedSecret), receipt.confirmation)) {
    return { valid: false, reason: "confirmation" };
  }
  try {
    return { valid: true, amount: recoverAmount(receipt.maskedAmount, sharedSecret) };
  } catch (error) {
    if (error instanceof TransactionError && error.code === "InconsistentCommitment") {
      return { valid: false, reason: "amount" };
    }
    throw error;
  }
}

/** Returns whether a receipt has the same public key and masked amount as an output. */
export function receiptMatchesTxOut(receipt: Receipt, txOut: TxOut): boolean {
  return (
    compareBytes(receipt.publicKey, txOut.publicKey) === 0 &&
    maskedAmountEquals(receipt.maskedAmount, txOut.maskedAmount)
  );
}
