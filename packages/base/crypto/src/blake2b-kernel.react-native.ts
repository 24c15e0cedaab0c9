import { blake2b } from "@noble/hashes/blake2.js";

/** Implements `blake2bOfParts` from blake2b-kernel.ts without WebAssembly. */
export function blake2bOfParts(digestLength: 32 | 64, parts: readonly Uint8Array[]): Uint8Array {
  const hash = blake2b.create({ dkLen: digestLength });
  for (const part of parts) hash.update(part);
  return hash.digest();
}

/** Implements `blake2bRoot` from blake2b-kernel.ts without WebAssembly. */
export function blake2bRoot(
  tag: Uint8Array,
  leaf: Uint8Array,
  siblings: readonly Uint8Array[],
  areLeft: readonly boolean[],
): Uint8Array {
  return siblings.reduce(
    (node, sibling, i) => blake2bOfParts(32, areLeft[i] ? [tag, sibling, node] : [tag, node, sibling]),
    leaf,
  );
}
