import { parseSchnorrkelSignature, schnorrkelSign, schnorrkelVerify } from "@mobilecoin-ts/crypto";
import type { Scalar } from "@mobilecoin-ts/curve";
import { AccountError } from "./error.ts";
import type { PublicAddress } from "./public-address.ts";

const CONTEXT = "Fog authority signature";

/**
 * Signs the Fog authority's key (a complete DER SubjectPublicKeyInfo) with a subaddress's view private key, and returns
 * the 64-byte signature. The signature does not cover the report URL or the report id.
 *
 * @see 01 section 2.13.5
 */
export function signFogAuthority(subaddressViewPrivateKey: Scalar, authoritySpki: Uint8Array): Uint8Array {
  return schnorrkelSign(subaddressViewPrivateKey, CONTEXT, authoritySpki);
}

/**
 * Verifies that an address has signed `authoritySpki` as its Fog authority. `authoritySpki` is the verified root of a
 * report server's certificate chain. Throws `NoSignature`, `SignatureParse` or `Authority`.
 */
export function verifyFogAuthority(
  address: Pick<PublicAddress, "viewPublicKey" | "fogAuthoritySig">,
  authoritySpki: Uint8Array,
): void {
  const { viewPublicKey, fogAuthoritySig } = address;
  if (fogAuthoritySig.length === 0) {
    throw new AccountError("NoSignature", "the address has no Fog authority signature");
  }
  try {
    parseSchnorrkelSignature(fogAuthoritySig);
  } catch (cause) {
    throw new AccountError("SignatureParse", "the Fog authority signature is malformed", { cause });
  }
  if (!schnorrkelVerify(viewPublicKey, CONTEXT, authoritySpki, fogAuthoritySig)) {
    throw new AccountError("Authority", "the address's signature does not match this Fog authority");
  }
}
