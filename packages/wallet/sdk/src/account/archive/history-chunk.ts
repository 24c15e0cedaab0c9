import { blake2b256, equalBytes } from "@mobilecoin-ts/crypto";
import type { BlockIndex } from "@mobilecoin-ts/transaction";
import { f, message } from "@mobilecoin-ts/wire";
import type { Lock } from "../outputs/lock-output.ts";
import {
  decoding,
  lockCodec,
  type OwnedRecord,
  ownedCodec,
  ownedOf,
  ownedRecordOf,
} from "../outputs/output-record.ts";
import type { WalletTxOut } from "../outputs/wallet-tx-out.ts";

/** Spent outputs and lock outputs, which never change. */
export interface Entries {
  readonly spent: readonly WalletTxOut[];
  readonly locks: readonly Lock[];
}

/** An output's public key or key image, or the index of the block that spent it. */
export type HistoryKey = Uint8Array | BlockIndex;

/** Identifies a chunk, and bounds the blocks in which its entries were created or spent. */
export interface ChunkSummary {
  /** The BLAKE2b-256 hash of the chunk's body. */
  readonly digest: Uint8Array;
  /** Undefined if the blocks are unknown. */
  readonly span?: { readonly first: BlockIndex; readonly last: BlockIndex } | undefined;
}

/** An immutable, encoded part of the history. */
export interface HistoryChunk extends ChunkSummary {
  /**
   * The chunk's lookup index. It holds a fingerprint for each public key, key image and spending block in the chunk.
   * The fingerprints are sorted, signed, big-endian 32-bit integers.
   */
  readonly fingerprints: Uint8Array;
  readonly body: Uint8Array;
}

const summaryFields = {
  digest: f.bytes(1),
  span: f.message(4, message("Span", { first: f.uint64(1), last: f.uint64(2) }), { optional: true }),
};
export const summaryCodec = message<ChunkSummary>("HistoryChunk", summaryFields);
export const chunkCodec = message<HistoryChunk>("HistoryChunk", {
  ...summaryFields,
  fingerprints: f.bytes(2),
  body: f.bytes(3),
});

const bodyCodec = message<{ readonly spent: readonly OwnedRecord[]; readonly locks: readonly Lock[] }>(
  "History",
  {
    spent: f.repeated(1, ownedCodec),
    locks: f.repeated(2, lockCodec),
  },
);

export function encodeEntries({ spent, locks }: Entries): Uint8Array {
  return bodyCodec.encode({ spent: spent.map(ownedRecordOf), locks });
}

/** Decodes a chunk's body. @throws SdkError `StoredState` */
export function decodeEntries(body: Uint8Array): Entries {
  return decoding(() => {
    const { spent, locks } = bodyCodec.decode(body);
    return { spent: spent.map(ownedOf), locks };
  });
}

export function createChunk(entries: Entries, keyFingerprints: ReadonlySet<number>): HistoryChunk {
  const body = encodeEntries(entries);
  const fingerprints = new Uint8Array(4 * keyFingerprints.size);
  const view = new DataView(fingerprints.buffer);
  for (const [i, one] of Int32Array.from(keyFingerprints).sort().entries()) view.setInt32(4 * i, one);
  return { digest: blake2b256("", body), span: findSpan(listBlocks(entries)), fingerprints, body };
}

/** Returns the blocks in which the entries were created or spent, in ascending order. */
export function listBlocks({ spent, locks }: Entries): BlockIndex[] {
  const blocks = new Set([...spent, ...locks].map(({ blockIndex }) => blockIndex));
  for (const { spentIn } of spent) if (spentIn !== undefined) blocks.add(spentIn);
  return [...blocks].sort((a, b) => Number(a - b));
}

/** Returns the span of a result of `listBlocks`. */
export function findSpan(blocks: readonly BlockIndex[]): NonNullable<ChunkSummary["span"]> {
  return { first: blocks[0] ?? 0n, last: blocks.at(-1) ?? 0n };
}

/** Returns the entries that a key identifies, or undefined if there are none. */
export function selectEntries(entries: Entries, key: HistoryKey): Entries | undefined {
  const isBlock = typeof key === "bigint";
  const fingerprint = computeFingerprint(key);
  const isKey = (other: Uint8Array) =>
    !isBlock && computeFingerprint(other) === fingerprint && equalBytes(other, key);
  const spent = entries.spent.filter(
    ({ spentIn, keyImage, txOut }) => spentIn === key || isKey(keyImage) || isKey(txOut.publicKey),
  );
  const locks = entries.locks.filter(({ publicKey }) => isKey(publicKey));
  return spent.length + locks.length > 0 ? { spent, locks } : undefined;
}

export function computeFingerprint(key: HistoryKey): number {
  return typeof key === "bigint" ? Number(BigInt.asIntN(32, key)) : readInt32(key, 4);
}

/** Returns false if the chunk certainly has no entry with this key. */
export function mayContain({ fingerprints }: HistoryChunk, key: HistoryKey): boolean {
  const wanted = computeFingerprint(key);
  for (let low = 0, high = fingerprints.length >> 2; low < high;) {
    const middle = (low + high) >> 1;
    const found = readInt32(fingerprints, 4 * middle);
    if (found === wanted) return true;
    if (found < wanted) low = middle + 1;
    else high = middle;
  }
  return false;
}

function readInt32(bytes: Uint8Array, at: number): number {
  return (bytes[at]! << 24) | (bytes[at + 1]! << 16) | (bytes[at + 2]! << 8) | bytes[at + 3]!;
}
