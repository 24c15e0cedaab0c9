import type { PublicAddress } from "@mobilecoin-ts/account";
import { concat, cryptoBoxEncrypt } from "@mobilecoin-ts/crypto";
import { Point, type RandomBytes, systemRandom } from "@mobilecoin-ts/curve";

const HINT_PADDING = Uint8Array.of(0x2a, 0x2a);

/**
 * Returns an 84-byte Fog hint: the view public key of the recipient's address, encrypted to the ingress key. The ingest
 * enclave decrypts it to find the output's owner (02 section 2.6).
 */
export function encryptFogHint(
  ingressPublicKey: Point,
  address: Pick<PublicAddress, "viewPublicKey">,
  random: RandomBytes = systemRandom,
): Uint8Array {
  return cryptoBoxEncrypt(ingressPublicKey, concat(address.viewPublicKey, HINT_PADDING), random);
}

/** Returns an 84-byte hint for a recipient who does not use Fog. It contains zeros encrypted to a random key. */
export function fakeFogHint(random: RandomBytes = systemRandom): Uint8Array {
  const randomKey = Point.fromUniformBytes(random(64));
  return cryptoBoxEncrypt(randomKey, new Uint8Array(32 + HINT_PADDING.length), random);
}
