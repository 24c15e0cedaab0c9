import { blake2bOfParts, blake2bRoot } from "./blake2b-kernel.ts";
import { concat } from "./bytes.ts";
import { encodeLabel } from "./label.ts";

/**
 * Returns the 32-byte BLAKE2b-256 hash of `tag ‖ parts`. The tag has no length prefix or separator (01 section 2.2.1).
 * The digest length is a BLAKE2b parameter, so the result is not a truncated BLAKE2b-512 hash.
 */
export function blake2b256(tag: string, ...parts: readonly Uint8Array[]): Uint8Array {
  return digest(32, tag, parts);
}

/** Returns the 64-byte BLAKE2b-512 hash of `tag ‖ parts`. See `blake2b256`. */
export function blake2b512(tag: string, ...parts: readonly Uint8Array[]): Uint8Array {
  return digest(64, tag, parts);
}

function digest(length: 32 | 64, tag: string, parts: readonly Uint8Array[]): Uint8Array {
  return blake2bOfParts(length, [encodeLabel(tag), ...parts]);
}

/**
 * Computes a Merkle root from a leaf and its siblings, ordered from the leaf upward. Each node is the BLAKE2b-256 hash
 * of `tag` (at most 64 bytes), the left child and the right child. All hashes are 32 bytes. `areLeft[i]` is true if
 * sibling i is the left child.
 */
export function blake2b256Root(
  tag: string,
  leaf: Uint8Array,
  siblings: readonly Uint8Array[],
  areLeft: readonly boolean[],
): Uint8Array {
  const sides = siblings.map((_, i) => areLeft[i] === true);
  return blake2b256PathRoot(tag, concat(leaf, ...siblings), 32, sides);
}

/** Computes the same root as `blake2b256Root`, from an array that has the leaf and each sibling `stride` bytes apart. */
export function blake2b256PathRoot(
  tag: string,
  path: Uint8Array,
  stride: number,
  areLeft: readonly boolean[],
): Uint8Array {
  return blake2bRoot(encodeLabel(tag), path, stride, areLeft);
}
