import { bytesToHex, concat, hexToBytes } from "@mobilecoin-ts/crypto";
import { LruMap } from "@mobilecoin-ts/runtime";
import { p256 } from "@noble/curves/nist.js";
import { sha256 } from "@noble/hashes/sha2.js";

/**
 * Returns whether `r ‖ s` (64 bytes) is a valid signature of a message's SHA-256 hash. The public key is an
 * uncompressed P-256 point (65 bytes).
 */
export type VerifyP256 = (point: Uint8Array, message: Uint8Array, signature: Uint8Array) => boolean;

/** A pure JavaScript verifier that runs on every platform. */
export const portableP256: VerifyP256 = (point, message, signature) => {
  try {
    return p256.verify(signature, sha256(message), point, { prehash: false, lowS: false, format: "compact" });
  } catch {
    return false;
  }
};

/** The bytes that precede the point in a SubjectPublicKeyInfo (RFC 5480). */
const SPKI_PREFIX = hexToBytes("3059301306072a8648ce3d020106082a8648ce3d030107034200");

/** The size of the cache of parsed keys. Most keys are used repeatedly. */
const KEY_CACHE_SIZE = 256;

/** Returns a faster verifier based on OpenSSL in Node.js, or undefined in browsers. */
export function nativeP256(): VerifyP256 | undefined {
  const native = globalThis.process?.getBuiltinModule?.("node:crypto");
  if (native === undefined) return undefined;
  const keyCache = new LruMap<ReturnType<typeof native.createPublicKey>>(KEY_CACHE_SIZE);
  const keyOf = (point: Uint8Array) => {
    const label = bytesToHex(point);
    const known = keyCache.get(label);
    if (known !== undefined) return known;
    const der = globalThis.Buffer.from(concat(SPKI_PREFIX, point));
    const key = native.createPublicKey({ key: der, format: "der", type: "spki" });
    keyCache.set(label, key);
    return key;
  };
  return (point, message, signature) => {
    try {
      return native.verify("sha256", message, { key: keyOf(point), dsaEncoding: "ieee-p1363" }, signature);
    } catch {
      return false;
    }
  };
}

/** The fastest verifier available on this platform. */
export const verifyP256Signature: VerifyP256 = nativeP256() ?? portableP256;
