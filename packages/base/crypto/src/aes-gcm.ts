import { gcm } from "@noble/ciphers/aes.js";
import { concat, releaseBytes } from "./bytes.ts";

/**
 * AES-256-GCM with a 12-byte nonce and a 16-byte tag appended to the ciphertext. Keys are cached by array identity, so
 * do not modify a key array after its first use.
 */
export interface AesGcm {
  encrypt(key: Uint8Array, nonce: Uint8Array, aad: Uint8Array, plaintext: Uint8Array): Uint8Array;
  /** Decrypts a ciphertext. Throws if the tag is missing or does not match. */
  decrypt(key: Uint8Array, nonce: Uint8Array, aad: Uint8Array, ciphertext: Uint8Array): Uint8Array;
}

const TAG_LENGTH = 16;

/** The pure JavaScript implementation, which runs on every platform. */
export const portableAesGcm: AesGcm = {
  encrypt: (key, nonce, aad, plaintext) => gcm(key, nonce, aad).encrypt(plaintext),
  decrypt: (key, nonce, aad, ciphertext) => gcm(key, nonce, aad).decrypt(ciphertext),
};

/**
 * Returns Node.js's hardware-accelerated implementation, or undefined on other platforms. It is about 20 times faster
 * and avoids table lookups that leak through cache timing. `node:crypto` is loaded at run time so that this module also
 * works in browsers.
 */
export function nativeAesGcm(): AesGcm | undefined {
  const native = globalThis.process?.getBuiltinModule?.("node:crypto");
  if (native === undefined) return undefined;
  // OpenSSL takes several times longer to set up a key than to encrypt a transaction with it.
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
      const ciphertext = cipher.update(plaintext);
      const sealed = concat(ciphertext, cipher.final(), cipher.getAuthTag());
      releaseBytes(ciphertext);
      return sealed;
    },
    decrypt(key, nonce, aad, ciphertext) {
      const end = ciphertext.length - TAG_LENGTH;
      if (end < 0) throw new RangeError("ciphertext is shorter than its 16-byte tag");
      const decipher = native.createDecipheriv("aes-256-gcm", keyOf(key), nonce, {
        authTagLength: TAG_LENGTH,
      });
      decipher.setAAD(aad);
      decipher.setAuthTag(ciphertext.subarray(end));
      const { buffer, byteOffset, length } = decipher.update(ciphertext.subarray(0, end));
      // GCM does not buffer output, so `final` only verifies the tag.
      decipher.final();
      return new Uint8Array(buffer, byteOffset, length);
    },
  };
}

/** The fastest implementation available on this platform. */
export const aesGcm: AesGcm = nativeAesGcm() ?? portableAesGcm;
