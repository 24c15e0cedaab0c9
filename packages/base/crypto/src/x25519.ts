import { x25519 } from "@noble/curves/ed25519.js";
import { requireLength } from "./error.ts";
import { nativeKeys } from "./native-keys.ts";

/** The length of X25519 keys and shared secrets, in bytes. */
export const X25519_KEY_LENGTH = 32;

/** A platform's implementation of X25519. All arguments and results are 32 bytes. */
export interface X25519Arithmetic {
  publicKey(privateKey: Uint8Array): Uint8Array;
  sharedSecret(privateKey: Uint8Array, publicKey: Uint8Array): Uint8Array;
}

/** The pure JavaScript implementation, which runs on every platform. */
export const portableX25519: X25519Arithmetic = {
  publicKey: (privateKey) => x25519.getPublicKey(privateKey),
  sharedSecret(privateKey, publicKey) {
    try {
      return x25519.getSharedSecret(privateKey, publicKey);
    } catch {
      // The lengths are valid, so the library can only have rejected an all-zero result.
      return new Uint8Array(X25519_KEY_LENGTH);
    }
  },
};

/** Returns the OpenSSL implementation, which is faster and constant time, or undefined outside Node.js. */
export function nativeX25519(): X25519Arithmetic | undefined {
  const native = nativeKeys("x25519");
  if (native === undefined) return undefined;
  // Importing a key costs twice as much as using it, and a handshake uses each key several times.
  const imported = new WeakMap<
    Uint8Array,
    { readonly bytes: Uint8Array; readonly key: ReturnType<typeof native.privateKey> }
  >();
  const importKey = (bytes: Uint8Array) => {
    const known = imported.get(bytes);
    if (known !== undefined && native.crypto.timingSafeEqual(known.bytes, bytes)) return known.key;
    const key = native.privateKey(bytes);
    imported.set(bytes, { bytes: new Uint8Array(bytes), key });
    return key;
  };
  return {
    publicKey: (privateKey) => native.publicBytes(importKey(privateKey)),
    sharedSecret(privateKey, publicKey) {
      try {
        const keys = { privateKey: importKey(privateKey), publicKey: native.publicKey(publicKey) };
        return new Uint8Array(native.crypto.diffieHellman(keys));
      } catch {
        // OpenSSL rejects all-zero results but may also lack the curve. Fall back instead of assuming a zero result.
        return portableX25519.sharedSecret(privateKey, publicKey);
      }
    },
  };
}

const arithmetic = nativeX25519() ?? portableX25519;

/**
 * Derives the public key from a 32-byte private key, which is clamped only on use (RFC 7748). Throws `LengthMismatch`.
 */
export function x25519PublicKey(privateKey: Uint8Array): Uint8Array {
  requireLength(privateKey, X25519_KEY_LENGTH, "X25519 private key");
  return arithmetic.publicKey(privateKey);
}

/**
 * Computes the 32-byte shared secret. Like the reference, it accepts any 32-byte public key and does not reject an
 * all-zero result (01 section 2.7). Throws `LengthMismatch`.
 */
export function x25519SharedSecret(privateKey: Uint8Array, publicKey: Uint8Array): Uint8Array {
  requireLength(privateKey, X25519_KEY_LENGTH, "X25519 private key");
  requireLength(publicKey, X25519_KEY_LENGTH, "X25519 public key");
  return arithmetic.sharedSecret(privateKey, publicKey);
}
