import { sha512 as nobleSha512 } from "@noble/hashes/sha2.js";

/** Returns the 64-byte SHA-512 hash of a message. */
export function sha512(message: Uint8Array): Uint8Array {
  return nobleSha512(message);
}
