import { edwardsBaseMultiple, Scalar } from "@mobilecoin-ts/curve";
import { concat, equalBytes } from "./bytes.ts";
import { isEd25519Point, isSmallOrderEd25519, verifyingKey } from "./ed25519-keys.ts";
import { CryptoError, requireLength } from "./error.ts";
import { sha512 } from "./sha512-kernel.ts";

/** The length of an Ed25519 public key or private seed, in bytes. */
export const ED25519_KEY_LENGTH = 32;
export const ED25519_SIGNATURE_LENGTH = 64;

/** The signing key expanded from a seed (RFC 8032 section 5.1.5). */
interface SigningKey {
  readonly seed: Uint8Array;
  readonly scalar: Scalar;
  /** The 32-byte secret from which signature nonces are derived. */
  readonly prefix: Uint8Array;
  readonly publicKey: Uint8Array;
}

/** A cache of expanded keys, because expansion costs as much as signing. An entry lives as long as its seed array. */
const signingKeys = new WeakMap<Uint8Array, SigningKey>();

function signingKey(seed: Uint8Array): SigningKey {
  requireLength(seed, ED25519_KEY_LENGTH, "Ed25519 private key");
  const cached = signingKeys.get(seed);
  // The caller may have overwritten the array with a different seed.
  if (cached !== undefined && equalBytes(cached.seed, seed)) return cached;
  const digest = sha512(seed);
  digest[0]! &= 0xf8;
  digest[31] = (digest[31]! & 0x7f) | 0x40;
  const scalar = Scalar.fromBytesModOrder(digest.slice(0, 32));
  const key = {
    seed: Uint8Array.from(seed),
    scalar,
    prefix: digest.slice(32),
    publicKey: edwardsBaseMultiple(scalar),
  };
  signingKeys.set(seed, key);
  return key;
}

function hashToScalar(...parts: readonly Uint8Array[]): Scalar {
  return Scalar.fromBytesWide(sha512(concat(...parts)));
}

/** Derives the 32-byte public key from a 32-byte seed (RFC 8032). Throws `LengthMismatch`. */
export function ed25519PublicKey(seed: Uint8Array): Uint8Array {
  return signingKey(seed).publicKey.slice();
}

/** Returns a 64-byte Ed25519 signature, with no prehash or context. Runs in constant time. Throws `LengthMismatch`. */
export function ed25519Sign(seed: Uint8Array, message: Uint8Array): Uint8Array {
  const { scalar, prefix, publicKey } = signingKey(seed);
  const nonce = hashToScalar(prefix, message);
  const commitment = edwardsBaseMultiple(nonce);
  const response = hashToScalar(commitment, publicKey, message).multiplyAdd(scalar, nonce);
  return concat(commitment, response.toBytes());
}

/**
 * Verifies a signature using strict, cofactorless rules (01 section 2.6). Nodes must agree even on crafted signatures,
 * so the checks are exactly these: s is below the group order, R and A decompress and are not of small order, and s·B −
 * k·A encodes to exactly the bytes of R. Returns false for malformed keys and signatures.
 */
export function ed25519VerifyStrict(
  publicKey: Uint8Array,
  message: Uint8Array,
  signature: Uint8Array,
): boolean {
  if (publicKey.length !== ED25519_KEY_LENGTH || signature.length !== ED25519_SIGNATURE_LENGTH) return false;
  const commitment = signature.slice(0, 32);
  if (isSmallOrderEd25519(publicKey) || isSmallOrderEd25519(commitment)) return false;
  const responseBytes = signature.slice(32);
  const response = Scalar.fromBytesModOrder(responseBytes);
  if (!equalBytes(response.toBytes(), responseBytes)) return false;
  const expected = verifyingKey(publicKey)?.commitment(
    response,
    hashToScalar(commitment, publicKey, message),
  );
  return expected !== undefined && equalBytes(expected, commitment);
}

/**
 * Checks that 32 bytes decompress to an Ed25519 public key, as decoders require. Small-order points and unreduced
 * coordinates are accepted here, although signature verification rejects small-order points. Throws `LengthMismatch` or
 * `InvalidPublicKey`.
 */
export function checkEd25519PublicKey(publicKey: Uint8Array): void {
  requireLength(publicKey, ED25519_KEY_LENGTH, "Ed25519 public key");
  if (!isEd25519Point(publicKey))
    throw new CryptoError("InvalidPublicKey", "invalid Ed25519 public key: not a point on the curve");
}
