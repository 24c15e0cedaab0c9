import { decodeArchiveBlock } from "@mobilecoin-ts/ledger";
import { type PreparedBlock, prepareBlock } from "./prepared-block.ts";

/**
 * A request to an append thread. It responds to `prepare` with the result of `prepareFiles`, and to `write` with the blocks
 * that it has not stored. `close` has no response.
 */
export type AppendTask =
  | { readonly kind: "prepare"; readonly files: readonly Uint8Array[] }
  | { readonly kind: "write"; readonly blocks: readonly PreparedBlock[] }
  | { readonly kind: "close" };

/** Decodes, verifies and prepares archive files. The result ends before the first invalid file. */
export function prepareFiles(files: readonly Uint8Array[]): PreparedBlock[] {
  const blocks: PreparedBlock[] = [];
  try {
    for (const file of files) blocks.push(prepareBlock(decodeArchiveBlock(file), true));
  } catch {
    // The caller fetches the invalid block again, which reports the error if no archive has a valid copy.
  }
  return blocks;
}

/**
 * Moves the stored encodings of blocks into one buffer. A message can then transfer that buffer, which is much faster than
 * copying thousands of small ones.
 */
export function packBlocks(blocks: readonly PreparedBlock[]): PreparedBlock[] {
  let size = 0;
  for (const block of blocks) {
    mapEncodings(block, (bytes) => {
      size += bytes.length;
      return bytes;
    });
  }
  const buffer = new Uint8Array(size);
  let end = 0;
  return blocks.map((block) =>
    mapEncodings(block, (bytes) => {
      buffer.set(bytes, end);
      end += bytes.length;
      return buffer.subarray(end - bytes.length, end);
    }),
  );
}

function mapEncodings(block: PreparedBlock, map: (bytes: Uint8Array) => Uint8Array): PreparedBlock {
  return {
    ...block,
    keyImages: block.keyImages.map(map),
    outputs: block.outputs.map(({ encoded, publicKey, hash, merkleLeaf }) => ({
      encoded: map(encoded),
      publicKey: map(publicKey),
      hash: map(hash),
      merkleLeaf: map(merkleLeaf),
    })),
    signature: block.signature && map(block.signature),
    metadata: block.metadata && map(block.metadata),
  };
}

/** Returns the buffers that can be transferred with blocks: those of their encoded outputs, which nothing else uses. */
export function listOwnBuffers(blocks: readonly PreparedBlock[]): ArrayBuffer[] {
  return listBuffers(blocks.flatMap(({ outputs }) => outputs[0]?.encoded ?? []));
}

export function listBuffers(arrays: readonly Uint8Array[]): ArrayBuffer[] {
  return [...new Set(arrays.map(({ buffer }) => buffer))].filter((buffer) => buffer instanceof ArrayBuffer);
}
