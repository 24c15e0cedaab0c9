/**
 * A gift with a hashed key is never stored where an earlier release would read it as a gift. That release would derive a
 * code from the subaddress's key, which reveals the spend key. Its record therefore has the change subaddress, and
 * the top bits of its public key and target key are set, which no valid key has.
 *
 * A spent gift is stored with the other spent outputs. An unspent gift is in the state's `gifts`, and also in `unclaimed`
 * with its real keys. It is only in `unclaimed` if the wallet is view-only or its spend check is pending, and a wallet with
 * the spend key claims it from there when it opens.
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
