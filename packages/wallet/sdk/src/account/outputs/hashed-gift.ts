/**
 * A gift with a hashed key is never stored where an earlier release would read it as a gift. That release would derive a
 * code from the subaddress's key, which reveals the spend key. docs/stored-data.md describes the stored forms.
 */
import { GIFT_CODE_SUBADDRESS, type ViewAccountKey } from "@mobilecoin-ts/account";
import { Point } from "@mobilecoin-ts/curve";
import { recoverSharedSecret, recoverSubaddressSpendKey } from "@mobilecoin-ts/transaction";
import type { FoundTxOut, UnclaimedTxOut } from "./wallet-tx-out.ts";

/** Returns a gift with a hashed key as the view key alone finds it. Returns undefined for any other output. */
export function findUnclaimedForm(
  view: ViewAccountKey,
  output: Omit<FoundTxOut, "sharedSecret">,
  subaddressIndex: bigint,
): UnclaimedTxOut | undefined {
  if (subaddressIndex !== GIFT_CODE_SUBADDRESS) return undefined;
  const { publicKey, targetKey } = output.txOut;
  const sharedSecret = recoverSharedSecret(view.viewPrivateKey, Point.decode(publicKey));
  const spendPublicKey = recoverSubaddressSpendKey(sharedSecret, Point.decode(targetKey));
  if (spendPublicKey.equals(view.subaddressSpendPublicKey(GIFT_CODE_SUBADDRESS))) return undefined;
  return { ...output, sharedSecret, spendPublicKey: spendPublicKey.encode() };
}
