/** Parses public keys. It imports no curve arithmetic, so that reading a certificate adds little to a bundle. */
import { DER_TAG, type DerReader, dottedOid, readDerSequence, wholeBits } from "./der.ts";
import { bigEndian, type RsaHash, type RsaPublicKey } from "./rsa.ts";

export type CurveName = "p256" | "p384" | "p521" | "secp256k1";

/** The curves that are supported for certificate keys (05 section 2.11, chain rules). */
const CURVES: ReadonlyMap<string, CurveName> = new Map([
  ["1.2.840.10045.3.1.7", "p256"],
  ["1.3.132.0.34", "p384"],
  ["1.3.132.0.35", "p521"],
  ["1.3.132.0.10", "secp256k1"],
]);

const RSA_KEY = "1.2.840.113549.1.1.1";
const EC_KEY = "1.2.840.10045.2.1";
/** Identifies both the key type and the signature algorithm (RFC 8410). */
const ED25519 = "1.3.101.112";
const RSA_PSS = "1.2.840.113549.1.1.10";
/** The tag of the hash algorithm in RSASSA-PSS-params (RFC 4055). */
const PSS_HASH_TAG = 0xa0;

const PSS_HASHES: ReadonlyMap<string, RsaHash> = new Map([
  ["2.16.840.1.101.3.4.2.1", "SHA-256"],
  ["2.16.840.1.101.3.4.2.2", "SHA-384"],
  ["2.16.840.1.101.3.4.2.3", "SHA-512"],
]);

export interface SignatureAlgorithm {
  readonly scheme: "rsa" | "rsa-pss" | "ecdsa" | "ed25519";
  readonly hash: RsaHash;
}

const SIGNATURE_ALGORITHMS: ReadonlyMap<string, SignatureAlgorithm> = new Map([
  ["1.2.840.113549.1.1.11", { scheme: "rsa", hash: "SHA-256" }],
  ["1.2.840.113549.1.1.12", { scheme: "rsa", hash: "SHA-384" }],
  ["1.2.840.113549.1.1.13", { scheme: "rsa", hash: "SHA-512" }],
  ["1.2.840.10045.4.3.2", { scheme: "ecdsa", hash: "SHA-256" }],
  ["1.2.840.10045.4.3.3", { scheme: "ecdsa", hash: "SHA-384" }],
  ["1.2.840.10045.4.3.4", { scheme: "ecdsa", hash: "SHA-512" }],
  [ED25519, { scheme: "ed25519", hash: "SHA-512" }],
]);

/** A certificate's public key, parsed for signature verification. */
export type PublicKey =
  | { readonly kind: "ec"; readonly curve: CurveName; readonly point: Uint8Array }
  | ({ readonly kind: "rsa" } & RsaPublicKey)
  | { readonly kind: "ed25519"; readonly key: Uint8Array }
  | { readonly kind: "unsupported" };

/** Reads an AlgorithmIdentifier's members. Returns undefined if the algorithm is not supported. Throws `Der`. */
export function signatureAlgorithm(identifier: DerReader, what: string): SignatureAlgorithm | undefined {
  const oid = dottedOid(identifier.next(DER_TAG.objectIdentifier), what);
  if (oid !== RSA_PSS) return SIGNATURE_ALGORITHMS.get(oid);
  const parameters = identifier.sequence();
  if (parameters.tag !== PSS_HASH_TAG) return undefined;
  const hashOid = readDerSequence(parameters.next().content, what).next(DER_TAG.objectIdentifier);
  const hash = PSS_HASHES.get(dottedOid(hashOid, what));
  return hash && { scheme: "rsa-pss", hash };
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
  return oid === ED25519 ? { kind: "ed25519", key } : { kind: "unsupported" };
}
