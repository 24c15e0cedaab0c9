import type { Scalar } from "@mobilecoin-ts/curve";
import { TransactionError } from "../error.ts";
import type { UnmaskedAmount } from "./amount.ts";
import { recoverAmount } from "./masked-amount.ts";
import { decodeKey, recoverSharedSecret } from "./onetime-keys.ts";
import type { TxOut } from "./tx-out.ts";

/** The result of testing an output against a view key. */
export type ViewKeyMatch =
  | {
      readonly matches: true;
      readonly amount: UnmaskedAmount;
      /** The output's 32-byte shared secret, used to decrypt its memo and check its receipt. */
      readonly sharedSecret: Uint8Array;
    }
  | { readonly matches: false };

/**
 * Tests whether an output's amount can be unmasked with this view private key, and returns the amount if so (02 section
 * 2.4). The target key is not checked, so a match does not identify the subaddress or prove that the output is
 * spendable.
 *
 * @throws TransactionError in area `txOut`: `Key` if the public key is invalid, `UnknownMaskedAmountVersion` if there
 * is no amount, or `Amount` (caused by `InvalidMaskedTokenId`).
 */
export function matchViewKey(
  { publicKey, maskedAmount }: Pick<TxOut, "publicKey" | "maskedAmount">,
  viewPrivateKey: Scalar,
): ViewKeyMatch {
  const point = decodeKey(publicKey, "public_key");
  if (maskedAmount === undefined) {
    throw new TransactionError(
      "txOut",
      "UnknownMaskedAmountVersion",
      "the output has no masked amount of a known version",
    );
  }
  const sharedSecret = recoverSharedSecret(viewPrivateKey, point);
  try {
    return { matches: true, amount: recoverAmount(maskedAmount, sharedSecret), sharedSecret };
  } catch (cause) {
    if (!(cause instanceof TransactionError)) throw cause;
    if (cause.code === "InconsistentCommitment") return { matches: false };
    throw new TransactionError("txOut", "Amount", "the output's masked amount is malformed", { cause });
  }
}
