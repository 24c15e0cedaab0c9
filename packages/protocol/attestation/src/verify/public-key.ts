import { bytesToHex, concat, utf8 } from "@mobilecoin-ts/crypto";
import { LruMap } from "@mobilecoin-ts/runtime";
import type { ECDSA } from "@noble/curves/abstract/weierstrass.js";
import { p256, p384, p521 } from "@noble/curves/nist.js";
import { secp256k1 } from "@noble/curves/secp256k1.js";
import { sha256, sha384, sha512 } from "@noble/hashes/sha2.js";
import { DER_TAG, dottedOid, readDerSequence, wholeBits } from "./der.ts";
import { verifyP256Signature } from "./p256-verify.ts";
import { bigEndian, type RsaHash, type RsaPublicKey, verifyRsaPkcs1 } from "./rsa.ts";

const HASHES = { "SHA-256": sha256, "SHA-384": sha384, "SHA-512": sha512 } as const;

/** The curves that are supported for certificate keys (05 section 2.11, chain rules). */
const CURVES: ReadonlyMap<string, ECDSA> = new Map([
  ["1.2.840.10045.3.1.7", p256],
  ["1.3.132.0.34", p384],
  ["1.3.132.0.35", p521],
  ["1.3.132.0.10", secp256k1],
]);

const RSA_KEY = "1.2.840.113549.1.1.1";
const EC_KEY = "1.2.840.10045.2.1";

export interface SignatureAlgorithm {
  readonly scheme: "rsa" | "ecdsa";
  readonly hash: RsaHash;
}

const SIGNATURE_ALGORITHMS: ReadonlyMap<string, SignatureAlgorithm> = new Map([
  ["1.2.840.113549.1.1.11", { scheme: "rsa", hash: "SHA-256" }],
  ["1.2.840.113549.1.1.12", { scheme: "rsa", hash: "SHA-384" }],
  ["1.2.840.113549.1.1.13", { scheme: "rsa", hash: "SHA-512" }],
  ["1.2.840.10045.4.3.2", { scheme: "ecdsa", hash: "SHA-256" }],
  ["1.2.840.10045.4.3.3", { scheme: "ecdsa", hash: "SHA-384" }],
  ["1.2.840.10045.4.3.4", { scheme: "ecdsa", hash: "SHA-512" }],
]);

/** A certificate's public key, parsed for signature verification. */
export type PublicKey =
  | { readonly kind: "ec"; readonly curve: ECDSA; readonly point: Uint8Array }
  | ({ readonly kind: "rsa" } & RsaPublicKey)
  | { readonly kind: "unsupported" };

/** Returns the signature algorithm for an AlgorithmIdentifier's OID, or undefined if it is not supported. */
export function signatureAlgorithm(oid: string): SignatureAlgorithm | undefined {
  return SIGNATURE_ALGORITHMS.get(oid);
}

/** Parses a SubjectPublicKeyInfo. Throws `Der`. */
export function parsePublicKey(spki: Uint8Array, what: string): PublicKey {
  const info = readDerSequence(spki, what);
  const algorithm = info.sequence();
  const oid = dottedOid(algorithm.next(DER_TAG.objectIdentifier), what);
  const key = wholeBits(info.next(DER_TAG.bitString), what);
  info.end();
  if (oid === EC_KEY && algorithm.tag === DER_TAG.objectIdentifier) {
    const curve = CURVES.get(dottedOid(algorithm.next(), what));
    return curve === undefined ? { kind: "unsupported" } : { kind: "ec", curve, point: key };
  }
  if (oid === RSA_KEY) {
    const numbers = readDerSequence(key, what);
    const modulus = bigEndian(numbers.next(DER_TAG.integer).content);
    const exponent = bigEndian(numbers.next(DER_TAG.integer).content);
    numbers.end();
    return { kind: "rsa", modulus, exponent };
  }
  return { kind: "unsupported" };
}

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
    if (curve === p256 && hash === "SHA-256" && isUncompressed) {
      return verifyP256Signature(
        point,
        message,
        p256.Signature.fromBytes(signature, "der").toBytes("compact"),
      );
    }
    return curve.verify(signature, HASHES[hash](message), point, {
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
