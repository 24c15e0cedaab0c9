import { sha256 } from "@noble/hashes/sha2.js";
import { bytesToHex, concat, equalBytes, hexToBytes } from "./bytes.ts";
import { checkEd25519PublicKey } from "./ed25519.ts";
import { CryptoError, type CryptoErrorCode, requireLength } from "./error.ts";

/** A DER encoding that consists of a fixed prefix followed by `contentLength` bytes of content (01 section 2.6). */
interface DerForm {
  readonly what: string;
  readonly prefix: Uint8Array;
  /** The offset of the object identifier's content within the prefix. */
  readonly oidOffset: number;
  readonly contentLength: number;
  readonly invalid: CryptoErrorCode;
}

const OID_LENGTH = 3;

function form(
  what: string,
  prefix: string,
  oidOffset: number,
  contentLength: number,
  invalid: CryptoErrorCode,
): DerForm {
  return { what, prefix: hexToBytes(prefix), oidOffset, contentLength, invalid };
}

const ED25519_PUBLIC = form("Ed25519 public key", "302a300506032b6570032100", 6, 32, "InvalidPublicKey");
const X25519_PUBLIC = form("X25519 public key", "302a300506032b656e032100", 6, 32, "InvalidPublicKey");
const ED25519_PRIVATE = form(
  "Ed25519 private key",
  "302e020100300506032b657004220420",
  9,
  32,
  "InvalidPrivateKey",
);
const X25519_PRIVATE = form(
  "X25519 private key",
  "302e020100300506032b656e04220420",
  9,
  32,
  "InvalidPrivateKey",
);
const ED25519_SIGNATURE = form("Ed25519 signature", "304a300506032b6570034100", 6, 64, "InvalidSignature");

/** Encodes an Ed25519 public key as a 44-byte SubjectPublicKeyInfo. */
export function encodeEd25519PublicDer(publicKey: Uint8Array): Uint8Array {
  return encode(ED25519_PUBLIC, publicKey);
}

/**
 * Decodes an Ed25519 SubjectPublicKeyInfo. Throws `LengthMismatch`, `AlgorithmMismatch` or `InvalidPublicKey`, checked
 * in that order.
 */
export function decodeEd25519PublicDer(der: Uint8Array): Uint8Array {
  const publicKey = decode(ED25519_PUBLIC, der);
  checkEd25519PublicKey(publicKey);
  return publicKey;
}

/** Encodes an X25519 public key as a 44-byte SubjectPublicKeyInfo. */
export function encodeX25519PublicDer(publicKey: Uint8Array): Uint8Array {
  return encode(X25519_PUBLIC, publicKey);
}

/** Decodes an X25519 SubjectPublicKeyInfo. Throws `LengthMismatch`, `AlgorithmMismatch` or `InvalidPublicKey`. */
export function decodeX25519PublicDer(der: Uint8Array): Uint8Array {
  return decode(X25519_PUBLIC, der);
}

/** Encodes an Ed25519 seed as 48 bytes of PKCS#8. */
export function encodeEd25519PrivateDer(seed: Uint8Array): Uint8Array {
  return encode(ED25519_PRIVATE, seed);
}

/** Decodes an Ed25519 seed from PKCS#8. Throws `LengthMismatch`, `AlgorithmMismatch` or `InvalidPrivateKey`. */
export function decodeEd25519PrivateDer(der: Uint8Array): Uint8Array {
  return decode(ED25519_PRIVATE, der);
}

/** Encodes an X25519 private key as 48 bytes of PKCS#8. */
export function encodeX25519PrivateDer(privateKey: Uint8Array): Uint8Array {
  return encode(X25519_PRIVATE, privateKey);
}

/** Decodes an X25519 private key from PKCS#8. Throws `LengthMismatch`, `AlgorithmMismatch` or `InvalidPrivateKey`. */
export function decodeX25519PrivateDer(der: Uint8Array): Uint8Array {
  return decode(X25519_PRIVATE, der);
}

/** Encodes an Ed25519 signature in the protocol's custom 76-byte DER format. */
export function encodeEd25519SignatureDer(signature: Uint8Array): Uint8Array {
  return encode(ED25519_SIGNATURE, signature);
}

/** Decodes an Ed25519 signature from DER. Throws `LengthMismatch`, `AlgorithmMismatch` or `InvalidSignature`. */
export function decodeEd25519SignatureDer(der: Uint8Array): Uint8Array {
  return decode(ED25519_SIGNATURE, der);
}

/**
 * Returns the fingerprint of a DER-encoded public key: its hash as colon-separated lowercase hex bytes. The hash
 * defaults to SHA-256.
 */
export function keyFingerprint(
  publicKeyDer: Uint8Array,
  hash: (bytes: Uint8Array) => Uint8Array = sha256,
): string {
  return bytesToHex(hash(publicKeyDer)).match(/../g)!.join(":");
}

function encode({ what, prefix, contentLength }: DerForm, content: Uint8Array): Uint8Array {
  requireLength(content, contentLength, what);
  return concat(prefix, content);
}

function decode({ what, prefix, oidOffset, contentLength, invalid }: DerForm, der: Uint8Array): Uint8Array {
  requireLength(der, prefix.length + contentLength, `${what} in DER`);
  const oid = (bytes: Uint8Array) => bytes.subarray(oidOffset, oidOffset + OID_LENGTH);
  if (!equalBytes(oid(der), oid(prefix))) {
    throw new CryptoError(
      "AlgorithmMismatch",
      `${what}: the object identifier specifies a different algorithm`,
    );
  }
  if (!equalBytes(der.subarray(0, prefix.length), prefix)) {
    throw new CryptoError(invalid, `${what}: unexpected DER structure`);
  }
  return der.slice(prefix.length);
}
