import { bytesToHex, concat, equalBytes, hexToBytes } from "@mobilecoin-ts/crypto";
import { sha256, sha384, sha512 } from "@noble/hashes/sha2.js";

/** An RSA public key. */
export interface RsaPublicKey {
  readonly modulus: bigint;
  readonly exponent: bigint;
}

export type RsaHash = "SHA-256" | "SHA-384" | "SHA-512";

/** The limits on key size. Smaller keys are too weak, and larger ones could be used to waste CPU time. */
const MIN_BITS = 2048;
const MAX_BITS = 8192;
const MAX_EXPONENT = 0xffff_ffffn;

const HASHES = {
  "SHA-256": { hash: sha256, prefix: hexToBytes("3031300d060960864801650304020105000420") },
  "SHA-384": { hash: sha384, prefix: hexToBytes("3041300d060960864801650304020205000430") },
  "SHA-512": { hash: sha512, prefix: hexToBytes("3051300d060960864801650304020305000440") },
} as const;

/** Parses big-endian bytes as an unsigned integer. */
export function bigEndian(bytes: Uint8Array): bigint {
  return bytes.length === 0 ? 0n : BigInt(`0x${bytesToHex(bytes)}`);
}

/**
 * Returns whether an RSASSA-PKCS1-v1_5 signature is valid (RFC 8017 section 8.2.2). It builds the expected encoded
 * message and compares it in full, so it never parses padding. It is not constant-time, because all inputs are public.
 */
export function verifyRsaPkcs1(
  key: RsaPublicKey,
  hash: RsaHash,
  message: Uint8Array,
  signature: Uint8Array,
): boolean {
  const encoded = recoverEncoding(key, signature);
  return encoded !== undefined && encoded === encodedMessage(hash, message, signature.length);
}

/**
 * Returns whether an RSASSA-PSS signature is valid (RFC 8017 section 8.1.2). The mask must use MGF1 with the same hash,
 * and the salt must be as long as the hash. It is not constant-time, because all inputs are public.
 */
export function verifyRsaPss(
  key: RsaPublicKey,
  hash: RsaHash,
  message: Uint8Array,
  signature: Uint8Array,
): boolean {
  const encoded = recoverEncoding(key, signature);
  if (encoded === undefined) return false;
  const digest = HASHES[hash].hash;
  const hashBits = BigInt(8 * digest.outputLen);
  // The encoding is one bit shorter than the modulus. It consists of a masked block, a hash and the byte 0xbc.
  const blockBits = key.modulus.toString(2).length - 1 - Number(hashBits) - 8;
  const lastBytes = (value: bigint) =>
    hexToBytes(
      BigInt.asUintN(Number(hashBits), value)
        .toString(16)
        .padStart(2 * digest.outputLen, "0"),
    );
  const seed = lastBytes(encoded >> 8n);
  const maskLength = Math.ceil(blockBits / 8);
  const maskParts = Array.from({ length: Math.ceil(maskLength / digest.outputLen) }, (_, counter) =>
    digest(concat(seed, Uint8Array.of(0, 0, 0, counter))),
  );
  const mask = BigInt.asUintN(blockBits, bigEndian(concat(...maskParts).subarray(0, maskLength)));
  // The block consists of zeros, the byte 0x01 and the salt.
  const block = (encoded >> (hashBits + 8n)) ^ mask;
  const expected = digest(concat(new Uint8Array(8), digest(message), lastBytes(block)));
  return (encoded & 0xffn) === 0xbcn && block >> hashBits === 1n && equalBytes(seed, expected);
}

/** Applies the public key to a signature. Returns undefined if the key or the signature is out of range. */
function recoverEncoding({ modulus, exponent }: RsaPublicKey, signature: Uint8Array): bigint | undefined {
  const bits = modulus.toString(2).length;
  if (bits < MIN_BITS || bits > MAX_BITS || signature.length !== Math.ceil(bits / 8)) return undefined;
  if (exponent < 3n || exponent > MAX_EXPONENT || exponent % 2n === 0n) return undefined;
  const representative = bigEndian(signature);
  return representative < modulus ? powerModulo(representative, exponent, modulus) : undefined;
}

/** The factors of a publicly known RSA key with exponent 3. Both are congruent to 2 modulo 3. */
export interface PublicFactors {
  readonly p: bigint;
  readonly q: bigint;
}

/**
 * Returns an RSASSA-PKCS1-v1_5 signature as an integer. Its timing leaks the factors, so use it only with publicly
 * known keys.
 */
export function signRsaPkcs1({ p, q }: PublicFactors, hash: RsaHash, message: Uint8Array): bigint {
  const length = Math.ceil((p * q).toString(2).length / 8);
  const encoded = encodedMessage(hash, message, length);
  // Compute the root modulo each half-size factor, then combine the results with the Chinese remainder theorem.
  const cubeRoot = (prime: bigint): bigint =>
    powerModulo(encoded % prime, (2n * (prime - 1n) + 1n) / 3n, prime);
  const modQ = cubeRoot(q);
  const distance = (cubeRoot(p) - (modQ % p) + p) % p;
  return modQ + q * ((distance * powerModulo(q % p, p - 2n, p)) % p);
}

/** Returns the padded message encoding of `length` bytes as an integer (RFC 8017 section 9.2). */
function encodedMessage(hash: RsaHash, message: Uint8Array, length: number): bigint {
  const { hash: digest, prefix } = HASHES[hash];
  const tail = concat(prefix, digest(message));
  const padding = new Uint8Array(length - tail.length - 3).fill(0xff);
  return bigEndian(concat(Uint8Array.of(0, 1), padding, Uint8Array.of(0), tail));
}

function powerModulo(base: bigint, exponent: bigint, modulus: bigint): bigint {
  let result = 1n;
  for (const bit of exponent.toString(2)) {
    result = (result * result) % modulus;
    if (bit === "1") result = (result * base) % modulus;
  }
  return result;
}
