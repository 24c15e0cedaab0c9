import { AccountKey, DEFAULT_SUBADDRESS, type PublicAddress, ViewAccountKey } from "@mobilecoin-ts/account";
import { SdkError } from "../error.ts";

/** The keys that a wallet has of its account: all, or those that find outputs and cannot spend them. */
export type AccountKeys = AccountKey | ViewAccountKey;

/** What finds outputs; its addresses name no Fog. */
export function viewKeyOf(keys: AccountKeys): ViewAccountKey {
  return keys instanceof AccountKey
    ? keys.viewAccountKey()
    : new ViewAccountKey(keys.viewPrivateKey, keys.spendPublicKey);
}

/** View keys of an account whose main address names a Fog: the keys alone cannot tell it. */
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
 * For what no signer elsewhere does.
 *
 * @throws SdkError `SpendKeyNeeded` where the wallet has view keys only
 */
export function requireSpendKey(keys: AccountKeys): AccountKey {
  if (keys instanceof AccountKey) return keys;
  throw new SdkError(
    "SpendKeyNeeded",
    "this takes the account's spend key itself, and the wallet has view keys only: open it where the spend key is",
  );
}

/** What to do where a wallet has neither the spend key nor a signer that has it. */
export function signerNeeded(): SdkError {
  return new SdkError(
    "SpendKeyNeeded",
    "this wallet has view keys only and cannot sign: open it with a signer, or carry files to where the spend key is, with " +
      "prepareUnsigned and acceptSigned",
  );
}
