import { edwardsBaseMultiple, Scalar } from "@mobilecoin-ts/curve";
import { concat, equalBytes } from "./bytes.ts";
import { isEd25519Point, isSmallOrderEd25519, verifyingKey } from "./ed25519-keys.ts";
import { CryptoError, requireLength } from "./error.ts";
import { sha512 } from "./sha512-kernel.ts";

/** Length of an Ed25519 public key and of a private seed. */
export const ED25519_KEY_LENGTH = 32;
export const ED25519_SIGNATURE_LENGTH = 64;

/** What signing needs of a seed (RFC 8032 section 5.1.5). */
interface SigningKey {
  readonly seed: Uint8Array;
  readonly scalar: Scalar;
  /** What makes the nonces of its signatures, 32 bytes. */
  readonly prefix: Uint8Array;
  readonly publicKey: Uint8Array;
}

/** To derive one takes as long as to sign with it. It is kept as long as the caller keeps the bytes of the seed. */
const signingKeys = new WeakMap<Uint8Array, SigningKey>();

function signingKey(seed: Uint8Array): SigningKey {
  requireLength(seed, ED25519_KEY_LENGTH, "Ed25519 private key");
  const kept = signingKeys.get(seed);
  // The caller may have put another seed in its place.
  if (kept !== undefined && equalBytes(kept.seed, seed)) return kept;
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

/** Public key (32 bytes) of a 32-byte seed (RFC 8032). Throws `LengthMismatch`. */
export function ed25519PublicKey(seed: Uint8Array): Uint8Array {
  return signingKey(seed).publicKey.slice();
}

/** Plain Ed25519 signature (64 bytes): no prehash, no context. Constant time. Throws `LengthMismatch`. */
export function ed25519Sign(seed: Uint8Array, message: Uint8Array): Uint8Array {
  const { scalar, prefix, publicKey } = signingKey(seed);
  const nonce = hashToScalar(prefix, message);
  const commitment = edwardsBaseMultiple(nonce);
  const response = hashToScalar(commitment, publicKey, message).multiplyAdd(scalar, nonce);
  return concat(commitment, response.toBytes());
}

/**
 * Strict, cofactorless verification (01 section 2.6). Nodes must agree on crafted signatures too, so the checks are
 * exactly these: s below the group order; R and A decompress and neither is of small order; s·B − k·A encodes to R
 * byte for byte. False for malformed keys and signatures.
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
 * Checks that 32 bytes are an Ed25519 public key, as decoders must: they decompress. A small order or an unreduced
 * coordinate is accepted here; verification refuses the former. Throws `LengthMismatch`, `InvalidPublicKey`.
 */
export function checkEd25519PublicKey(publicKey: Uint8Array): void {
  requireLength(publicKey, ED25519_KEY_LENGTH, "Ed25519 public key");
  if (!isEd25519Point(publicKey))
    throw new CryptoError("InvalidPublicKey", "bytes are not an Ed25519 public key");
}
