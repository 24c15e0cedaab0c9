import { AccountKey, DEFAULT_SUBADDRESS, type PublicAddress, ViewAccountKey } from "@mobilecoin-ts/account";
import { SdkError } from "../error.ts";

/** An account's keys: either the full keys, or view keys that can find outputs but not spend them. */
export type AccountKeys = AccountKey | ViewAccountKey;

/** Returns an account's view keys, without any Fog information in their addresses. */
export function viewKeyOf(keys: AccountKeys): ViewAccountKey {
  return keys instanceof AccountKey
    ? keys.viewAccountKey()
    : new ViewAccountKey(keys.viewPrivateKey, keys.spendPublicKey);
}

/**
 * An account's view keys together with its main address. The address is needed because its Fog information cannot be
 * derived from the view keys.
 */
export class FogViewAccountKey extends ViewAccountKey {
  readonly #mainAddress: PublicAddress;

  constructor({ viewPrivateKey, spendPublicKey }: ViewAccountKey, mainAddress: PublicAddress) {
    super(viewPrivateKey, spendPublicKey);
    this.#mainAddress = mainAddress;
  }

  override subaddress(index: bigint): PublicAddress {
    return index === DEFAULT_SUBADDRESS ? this.#mainAddress : super.subaddress(index);
  }
}

/**
 * Returns the account's full keys, for operations that an external signer cannot perform.
 *
 * @throws SdkError `SpendKeyNeeded` if the wallet is view-only.
 */
export function requireSpendKey(keys: AccountKeys): AccountKey {
  if (keys instanceof AccountKey) return keys;
  throw new SdkError(
    "SpendKeyNeeded",
    "this operation requires the spend key, but the wallet is view-only; use a wallet that has the spend key",
  );
}

/**
 * Returns the error for a wallet that has neither the spend key nor a signer.
 *
 * @param action The requested action, if it cannot be signed offline.
 */
export function signerNeeded(action?: string): SdkError {
  const advice =
    action === undefined ? ", or sign offline with prepareUnsigned and acceptSigned" : ` to ${action}`;
  return new SdkError(
    "SpendKeyNeeded",
    `this wallet is view-only and cannot sign: open it with a signer${advice}`,
  );
}
