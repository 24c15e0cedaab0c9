import { aesGcm, concat, equalBytes, utf8 } from "@mobilecoin-ts/crypto";
import { type RandomBytes, systemRandom } from "@mobilecoin-ts/curve";
import { EnclaveError } from "../error.ts";

/** The prefix of every sealed blob, which identifies the format and its version. */
const MAGIC = utf8("MCTSEAL1");
const NONCE_LENGTH = 12;
const NO_AAD = new Uint8Array(0);

/** The source of sealing keys: the CPU or a simulation of it. */
export interface SealKeys {
  /** Returns the 32-byte key for a purpose. Only the same enclave on the same machine derives the same key. */
  sealKey(purpose: string): Uint8Array;
}

/**
 * Encrypts data for the host to store, using AES-256-GCM with a random nonce and a key that is specific to this
 * enclave, machine and `purpose`. The holder of the blob cannot read or modify it, but can substitute an older blob (05
 * sections 2.16 and 5.1).
 */
export function seal(
  keys: SealKeys,
  purpose: string,
  plaintext: Uint8Array,
  aad: Uint8Array = NO_AAD,
  random: RandomBytes = systemRandom,
): Uint8Array {
  const nonce = random(NONCE_LENGTH);
  const sealed = aesGcm.encrypt(keys.sealKey(purpose), nonce, concat(MAGIC, aad), plaintext);
  return concat(MAGIC, nonce, sealed);
}

/**
 * Decrypts a blob that `seal` created.
 *
 * @throws EnclaveError `Unseal` if the blob is invalid or was sealed with a different key.
 */
export function unseal(
  keys: SealKeys,
  purpose: string,
  sealed: Uint8Array,
  aad: Uint8Array = NO_AAD,
): Uint8Array {
  if (!equalBytes(sealed.subarray(0, MAGIC.length), MAGIC)) {
    throw new EnclaveError("Unseal", "cannot unseal: the data is not a sealed blob");
  }
  const nonce = sealed.slice(MAGIC.length, MAGIC.length + NONCE_LENGTH);
  try {
    const ciphertext = sealed.slice(MAGIC.length + NONCE_LENGTH);
    return aesGcm.decrypt(keys.sealKey(purpose), nonce, concat(MAGIC, aad), ciphertext);
  } catch (cause) {
    throw new EnclaveError(
      "Unseal",
      "cannot unseal: the data was modified, or was sealed by another enclave, for another purpose or on another machine",
      { cause },
    );
  }
}
