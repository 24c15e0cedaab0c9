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
  path: Uint8Array,
  stride: number,
  areLeft: readonly boolean[],
): Uint8Array {
  const hashAt = (i: number): Uint8Array => path.slice(i * stride, i * stride + 32);
  return areLeft.reduce(
    (node, isLeft, i) => blake2bOfParts(32, isLeft ? [tag, hashAt(i + 1), node] : [tag, node, hashAt(i + 1)]),
    hashAt(0),
  );
}
