/**
 * Recognizes the legacy lock layout, in which the change output is the lock, so the lock's public key depends on the
 * subaddress that receives it. Ledgers contain this layout, so it is read forever. See docs/internals/adr/0009.
 */
import { CHANGE_SUBADDRESS } from "@mobilecoin-ts/account";
import { Point, type Scalar } from "@mobilecoin-ts/curve";
import type { Amount } from "@mobilecoin-ts/transaction";
import { type AccountKeys, viewKeyOf } from "../../signing/account-keys.ts";
import type { PaymentKeys } from "./lock.ts";
import type { Leg, PaymentTerms } from "./terms.ts";

/**
 * Returns the legacy lock for a payment that specifies `changeTo`, or undefined if the change goes to the
 * default change subaddress. The legacy lock is the public key that the change output has in that layout.
 *
 * The payment uses this key as a second lock, so that its transaction conflicts with any transaction for the same
 * payment in the legacy layout.
 */
export function legacyLockOf(
  account: AccountKeys,
  keys: PaymentKeys,
  { changeSubaddress = CHANGE_SUBADDRESS }: PaymentTerms,
): Uint8Array | undefined {
  if (changeSubaddress === CHANGE_SUBADDRESS) return undefined;
  return viewKeyOf(account).subaddressSpendPublicKey(changeSubaddress).multiply(keys.lockKey(0)).encode();
}

/** Returns a key's legacy lock for each subaddress, given the private key of generation 0 and the spend public keys. */
export function listLegacyLocks(privateKey: Scalar, spendKeys: Iterable<Uint8Array>): readonly Uint8Array[] {
  return Point.encodeBatch([...spendKeys].map((spendKey) => Point.decode(spendKey).multiply(privateKey)));
}

/** The number of subaddresses whose legacy locks a wallet looks up if it has not scanned every block. */
const PROBED_SUBADDRESSES = 20;

/** Returns a key's legacy locks for the first subaddresses, given the private key of generation 0. */
export function listLikelyLegacyLocks(account: AccountKeys, privateKey: Scalar): readonly Uint8Array[] {
  const viewKey = viewKeyOf(account);
  return Point.encodeBatch(
    Array.from({ length: PROBED_SUBADDRESSES }, (_, i) =>
      viewKey.subaddressSpendPublicKey(BigInt(i)).multiply(privateKey),
    ),
  );
}

/**
 * Returns whether a lock of this amount is itself the proceeds of a claim or a cancellation. In the legacy layout, that
 * is the only output, it always goes to the change subaddress, and it does not record the fee.
 */
export function isLegacyProceeds(
  { changeSubaddress = CHANGE_SUBADDRESS }: PaymentTerms,
  leg: Leg | undefined,
  amount: Amount,
): boolean {
  if (leg?.role !== "proceeds" || changeSubaddress !== CHANGE_SUBADDRESS) return false;
  return leg.amount.tokenId === amount.tokenId && leg.amount.value <= amount.value;
}
