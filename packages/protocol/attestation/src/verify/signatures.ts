import { bytesToHex, concat, ed25519VerifyStrict, utf8 } from "@mobilecoin-ts/crypto";
import { LruMap } from "@mobilecoin-ts/runtime";
import type { ECDSA } from "@noble/curves/abstract/weierstrass.js";
import { p256, p384, p521 } from "@noble/curves/nist.js";
import { secp256k1 } from "@noble/curves/secp256k1.js";
import { sha256, sha384, sha512 } from "@noble/hashes/sha2.js";
import { verifyP256Signature } from "./p256-verify.ts";
import type { CurveName, PublicKey, SignatureAlgorithm } from "./public-key.ts";
import { bigEndian, type RsaHash, verifyRsaPkcs1, verifyRsaPss } from "./rsa.ts";

const HASHES = { "SHA-256": sha256, "SHA-384": sha384, "SHA-512": sha512 } as const;

const CURVES: Readonly<Record<CurveName, ECDSA>> = { p256, p384, p521, secp256k1 };

/**
 * The size of the cache of verified signatures, which is keyed by a hash of all inputs. The same chains and collateral
 * are verified repeatedly.
 */
const VERIFIED_CACHE_SIZE = 1024;
const verifiedSignatures = new LruMap<true>(VERIFIED_CACHE_SIZE);

function verifyCached(
  parts: readonly [scheme: string, key: Uint8Array, message: Uint8Array, signature: Uint8Array],
  check: () => boolean,
): boolean {
  const [scheme, key, message, signature] = parts;
  const label = bytesToHex(sha256(concat(sha256(utf8(scheme)), sha256(key), sha256(message), signature)));
  if (verifiedSignatures.get(label) === true) return true;
  const isValid = check();
  if (isValid) verifiedSignatures.set(label, true);
  return isValid;
}

/**
 * Returns whether the signature of a certificate or revocation list is valid. ECDSA signatures are DER-encoded and may
 * have a high or low `s`.
 */
export function verifySignature(
  spki: Uint8Array,
  key: PublicKey,
  { scheme, hash }: SignatureAlgorithm,
  message: Uint8Array,
  signature: Uint8Array,
): boolean {
  return verifyCached([`${scheme} ${hash}`, spki, message, signature], () => {
    if (key.kind === "rsa" && scheme === "rsa") return verifyRsaPkcs1(key, hash, message, signature);
    if (key.kind === "rsa" && scheme === "rsa-pss") return verifyRsaPss(key, hash, message, signature);
    if (key.kind === "ed25519" && scheme === "ed25519")
      return ed25519VerifyStrict(key.key, message, signature);
    if (key.kind !== "ec" || scheme !== "ecdsa") return false;
    return verifyEcdsa(key, hash, message, signature);
  });
}

/** Returns whether `r ‖ s` (64 bytes) is a valid P-256 signature of the message's SHA-256 hash. */
export function verifyP256(point: Uint8Array, message: Uint8Array, signature: Uint8Array): boolean {
  return verifyCached(["P-256", point, message, signature], () =>
    verifyP256Signature(point, message, signature),
  );
}

function verifyEcdsa(
  { curve, point }: PublicKey & { readonly kind: "ec" },
  hash: RsaHash,
  message: Uint8Array,
  signature: Uint8Array,
): boolean {
  try {
    const isUncompressed = point.length === 65 && point[0] === 4;
    if (curve === "p256" && hash === "SHA-256" && isUncompressed) {
      return verifyP256Signature(
        point,
        message,
        p256.Signature.fromBytes(signature, "der").toBytes("compact"),
      );
    }
    return CURVES[curve].verify(signature, HASHES[hash](message), point, {
      prehash: false,
      lowS: false,
      format: "der",
    });
  } catch {
    return false;
  }
}

/** Returns the uncompressed encoding of `x ‖ y` (64 bytes), or undefined if it is not a P-256 point. */
export function p256Point(xy: Uint8Array): Uint8Array | undefined {
  const point = concat(Uint8Array.of(4), xy);
  try {
    p256.Point.fromBytes(point).assertValidity();
    return point;
  } catch {
    return undefined;
  }
}

/** Returns whether both halves of `r ‖ s` are valid P-256 scalars (1 to n-1). */
export function areP256Scalars(signature: Uint8Array): boolean {
  const order = p256.Point.CURVE().n;
  if (signature.length !== 64) return false;
  return [signature.subarray(0, 32), signature.subarray(32)].map(bigEndian).every((v) => v > 0n && v < order);
}
