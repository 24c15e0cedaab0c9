import { releaseBytes } from "@mobilecoin-ts/crypto";
import { ArchiveBlockDecoder } from "@mobilecoin-ts/ledger/internal";
import { splitMetadata } from "../split-metadata.ts";
import { type PreparedBlock, prepareVerifiedBlock } from "./prepared-block.ts";

/**
 * A request to an append thread. It responds to `prepare` with the result of `prepareFiles`, and to `write`, which appends the
 * oldest `count` held blocks, with those that it has not stored. `hold` and `close` have no response.
 */
export type AppendTask =
  | { readonly kind: "prepare"; readonly files: readonly Uint8Array[] }
  | { readonly kind: "hold"; readonly blocks: readonly PreparedBlock[] }
  | { readonly kind: "write"; readonly count: number; readonly isDeferred: boolean }
  | { readonly kind: "close" };

const decoder = new ArchiveBlockDecoder();

/** Decodes, verifies and prepares archive files, and frees their buffers. The result ends before the first invalid file. */
export function prepareFiles(files: readonly Uint8Array[]): PreparedBlock[] {
  const blocks: PreparedBlock[] = [];
  try {
    for (const file of files) {
      const { data, storedMetadata } = decoder.decode(file);
      blocks.push(prepareVerifiedBlock(data, storedMetadata));
      releaseBytes(file);
    }
  } catch {
    // The caller fetches the invalid block again, which reports the error if no archive has a valid copy.
  }
  return blocks;
}

/** Moves the bytes of blocks into one buffer. A message can transfer that much faster than it copies many small ones. */
export function packBlocks(prepared: readonly PreparedBlock[]): PreparedBlock[] {
  const blocks = prepared.map((block) => {
    const metadata = block.metadata && splitMetadata(block.metadata);
    if (block.metadata instanceof Uint8Array) releaseBytes(block.metadata);
    return { ...block, metadata };
  });
  const arrays = blocks.flatMap(({ id, rows, signature, metadata }) => [id, rows, signature, metadata?.row]);
  const buffer = new Uint8Array(arrays.reduce((size, bytes) => size + (bytes?.length ?? 0), 0));
  let end = 0;
  const move = (bytes: Uint8Array): Uint8Array => {
    buffer.set(bytes, end);
    const moved = buffer.subarray(end, end + bytes.length);
    end += bytes.length;
    releaseBytes(bytes);
    return moved;
  };
  return blocks.map((block) => ({
    ...block,
    id: move(block.id),
    rows: move(block.rows),
    signature: block.signature && move(block.signature),
    metadata: block.metadata && { ...block.metadata, row: move(block.metadata.row) },
  }));
}

/** Returns the buffers that can be transferred with blocks: those of their rows, which nothing else uses. */
export function listOwnBuffers(blocks: readonly PreparedBlock[]): ArrayBuffer[] {
  return listBuffers(blocks.map(({ rows }) => rows));
}

export function listBuffers(arrays: readonly Uint8Array[]): ArrayBuffer[] {
  return [...new Set(arrays.map(({ buffer }) => buffer))].filter((buffer) => buffer instanceof ArrayBuffer);
}
