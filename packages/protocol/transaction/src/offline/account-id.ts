import { type PublicAddress, publicAddressDigestible } from "@mobilecoin-ts/account";
import { digest32 } from "@mobilecoin-ts/crypto";

/** Returns the 32-byte id by which full-service and signer requests identify the account that has this default address. */
export function signerAccountId(defaultAddress: PublicAddress): Uint8Array {
  return digest32("account_data", publicAddressDigestible, defaultAddress);
}
