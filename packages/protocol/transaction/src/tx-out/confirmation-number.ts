import { blake2b256, equalBytes } from "@mobilecoin-ts/crypto";
import type { Scalar } from "@mobilecoin-ts/curve";
import { decodeKey, recoverSharedSecret } from "./onetime-keys.ts";

/** The length of a confirmation number, in bytes. */
export const CONFIRMATION_NUMBER_LENGTH = 32;

/**
 * Returns the 32-byte confirmation number with which a sender proves to the recipient that they created an output. It
 * is a hash of the 32-byte shared secret, which only those two parties know (02 section 2.4).
 */
export function confirmationNumber(sharedSecret: Uint8Array): Uint8Array {
  return blake2b256("mc_tx_out_confirmation_number", sharedSecret);
}

/**
 * Returns whether `confirmation` is the confirmation number of an output, given the output's 32-byte public key and the
 * recipient's view private key. Throws `Key` (area `txOut`) if the public key is invalid.
 */
export function validateConfirmationNumber(
  confirmation: Uint8Array,
  publicKey: Uint8Array,
  viewPrivateKey: Scalar,
): boolean {
  const sharedSecret = recoverSharedSecret(viewPrivateKey, decodeKey(publicKey, "public_key"));
  return equalBytes(confirmationNumber(sharedSecret), confirmation);
}
