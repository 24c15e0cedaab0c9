import { type PublicAddress, publicAddressDigestible } from "@mobilecoin-ts/account";
import { digest32 } from "@mobilecoin-ts/crypto";

/**
 * Returns the 32-byte id that identifies an account in full-service and in signer requests, given its default address.
 */
export function signerAccountId(defaultAddress: PublicAddress): Uint8Array {
  return digest32("account_data", publicAddressDigestible, defaultAddress);
}
