import { blake2bOfParts } from "./blake2b-kernel.ts";
import { concat, requireUnsigned, utf8 } from "./bytes.ts";
import { HmacSha512 } from "./sha512-kernel.ts";

/** The inputs to HKDF (RFC 5869). `salt` and `info` default to empty. Strings are encoded as UTF-8. */
export interface HkdfInput {
  readonly salt?: string | Uint8Array;
  readonly key: Uint8Array;
  readonly info?: string | Uint8Array;
  /** The output length, in bytes. */
  readonly length: number;
}

const BLAKE2B_BLOCK_LENGTH = 128;
const NOTHING = new Uint8Array(0);

/** Derives key material with HKDF-SHA-512. */
export function hkdfSha512(input: HkdfInput): Uint8Array {
  return hkdf(64, hmacSha512, input);
}

/** Derives key material with HKDF over HMAC-BLAKE2b-256. Uses HMAC with 128-byte blocks, not keyed BLAKE2. */
export function hkdfBlake2b256(input: HkdfInput): Uint8Array {
  return hkdf(32, (key, ...parts) => hmacBlake2b(32, key, ...parts), input);
}

/** Derives key material with HKDF over HMAC-BLAKE2b-512. Uses HMAC with 128-byte blocks, not keyed BLAKE2. */
export function hkdfBlake2b512(input: HkdfInput): Uint8Array {
  return hkdf(64, (key, ...parts) => hmacBlake2b(64, key, ...parts), input);
}

/** Returns the 64-byte HMAC-SHA-512 of the concatenated parts. */
export function hmacSha512(key: Uint8Array, ...parts: readonly Uint8Array[]): Uint8Array {
  return new HmacSha512(key).digest(concat(...parts));
}

type Hmac = (key: Uint8Array, ...parts: readonly Uint8Array[]) => Uint8Array;

/**
 * Implements HKDF directly, because the library's version accepts only its own hash functions. Using our WebAssembly
 * hashes halves the time to decrypt a box.
 */
function hkdf(hashLength: number, hmac: Hmac, { salt, key, info, length }: HkdfInput): Uint8Array {
  requireUnsigned(length, 255 * hashLength);
  const extracted = hmac(toBytes(salt) ?? NOTHING, key);
  const output = new Uint8Array(length);
  let previous: Uint8Array = NOTHING;
  for (let count = 1, at = 0; at < length; count++, at += hashLength) {
    previous = hmac(extracted, previous, toBytes(info) ?? NOTHING, Uint8Array.of(count));
    output.set(previous.subarray(0, length - at), at);
  }
  return output;
}

function hmacBlake2b(hashLength: 32 | 64, key: Uint8Array, ...parts: readonly Uint8Array[]): Uint8Array {
  const inner = new Uint8Array(BLAKE2B_BLOCK_LENGTH);
  inner.set(key.length > BLAKE2B_BLOCK_LENGTH ? blake2bOfParts(hashLength, [key]) : key);
  const outer = inner.map((byte) => byte ^ 0x5c);
  for (let i = 0; i < inner.length; i++) inner[i]! ^= 0x36;
  return blake2bOfParts(hashLength, [outer, blake2bOfParts(hashLength, [inner, ...parts])]);
}

function toBytes(value: string | Uint8Array | undefined): Uint8Array | undefined {
  return typeof value === "string" ? utf8(value) : value;
}
