import { gcm } from "@noble/ciphers/aes.js";
import { concat } from "./bytes.ts";

/**
 * AES-256-GCM with a 12-byte nonce and a 16-byte tag behind the ciphertext. The array of a key stands for it from its
 * first use on and must not be written to later.
 */
export interface AesGcm {
  encrypt(key: Uint8Array, nonce: Uint8Array, aad: Uint8Array, plaintext: Uint8Array): Uint8Array;
  /** Throws where the tag does not match, or there is none. */
  decrypt(key: Uint8Array, nonce: Uint8Array, aad: Uint8Array, ciphertext: Uint8Array): Uint8Array;
}

const TAG_LENGTH = 16;

/** Runs everywhere. */
export const portableAesGcm: AesGcm = {
  encrypt: (key, nonce, aad, plaintext) => gcm(key, nonce, aad).encrypt(plaintext),
  decrypt: (key, nonce, aad, ciphertext) => gcm(key, nonce, aad).decrypt(ciphertext),
};

/**
 * The processor's own AES where the program runs in Node.js: some twenty times as fast, and without tables whose use
 * shows in the cache. Asked for at run time, so that this module loads in browsers; undefined there.
 */
export function nativeAesGcm(): AesGcm | undefined {
  const native = globalThis.process?.getBuiltinModule?.("node:crypto");
  if (native === undefined) return undefined;
  // Making a key ready takes OpenSSL several times as long as encrypting a transaction with it.
  const ready = new WeakMap<Uint8Array, ReturnType<typeof native.createSecretKey>>();
  const keyOf = (key: Uint8Array) => {
    const known = ready.get(key) ?? native.createSecretKey(key);
    ready.set(key, known);
    return known;
  };
  return {
    encrypt(key, nonce, aad, plaintext) {
      const cipher = native.createCipheriv("aes-256-gcm", keyOf(key), nonce);
      cipher.setAAD(aad);
      return concat(cipher.update(plaintext), cipher.final(), cipher.getAuthTag());
    },
    decrypt(key, nonce, aad, ciphertext) {
      const end = ciphertext.length - TAG_LENGTH;
      if (end < 0) throw new RangeError("a ciphertext has at least its 16-byte tag");
      const decipher = native.createDecipheriv("aes-256-gcm", keyOf(key), nonce, {
        authTagLength: TAG_LENGTH,
      });
      decipher.setAAD(aad);
      decipher.setAuthTag(ciphertext.subarray(end));
      const { buffer, byteOffset, length } = decipher.update(ciphertext.subarray(0, end));
      // GCM holds nothing back: all that is left is to check the tag.
      decipher.final();
      return new Uint8Array(buffer, byteOffset, length);
    },
  };
}

/** The best this platform has. */
export const aesGcm: AesGcm = nativeAesGcm() ?? portableAesGcm;
