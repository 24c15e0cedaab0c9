/**
 * Logs the key images of scanned blocks, for outputs whose own key images are learned later.
 *
 * Invariant: from block `start` on, memory has every key image that could spend such an output. Older blocks are in
 * stored chunks or were dropped. Each chunk includes the digest of the previous one, so a search detects a chunk that
 * another process has replaced or deleted, and never mistakes a gap for an unspent output.
 */
import { blake2b256, bytesToHex, equalBytes } from "@mobilecoin-ts/crypto";
import { f, message } from "@mobilecoin-ts/wire";
import type { ScannedBlock } from "../../scan/scanned-block.ts";
import type { WalletRecords } from "../../store/wallet-records.ts";

const KEY_IMAGE_BYTES = 32;
const CHUNK = "key-images";
/** The size of a chunk's key images. After `pageOut`, less than twice this much is in memory. */
const CHUNK_BYTES = 1024 * KEY_IMAGE_BYTES;

/** Records when an output was spent: the block and, if known, its timestamp in Unix seconds. */
export interface Spending {
  readonly spentIn: bigint;
  readonly spentAt: bigint | undefined;
}

/** Spends, keyed by hex key image. */
export type Spends = ReadonlyMap<string, Spending>;

/** The key images of a block, 32 bytes each. */
export interface LoggedBlock {
  readonly blockIndex: bigint;
  readonly signedAt: bigint | undefined;
  readonly packed: Uint8Array;
}

/** Describes the part of the log that precedes a list of blocks. */
export interface LogLink {
  /** The block from which the list is complete. */
  readonly start: bigint;
  readonly chunkCount: number;
  /** The digest of the last chunk. */
  readonly digest: Uint8Array;
}

export const loggedBlockCodec = message<LoggedBlock>("KeyImages", {
  blockIndex: f.uint64(1),
  signedAt: f.uint64(2, { optional: true }),
  packed: f.bytes(3),
});

export const logLinkCodec = message<LogLink>("LogLink", {
  start: f.uint64(1),
  chunkCount: f.uint32(2),
  digest: f.bytes(3),
});

const chunkCodec = message<{ readonly link: LogLink; readonly blocks: readonly LoggedBlock[] }>("LogChunk", {
  link: f.message(1, logLinkCodec),
  blocks: f.repeated(2, loggedBlockCodec),
});

const NO_LINK: LogLink = { start: 0n, chunkCount: 0, digest: new Uint8Array(0) };

export class KeyImageLog {
  #blocks: LoggedBlock[];
  #link: LogLink;
  #byteCount: number;
  /** The number of chunks in the store, including those that are no longer needed. */
  #storedCount: number;

  constructor(blocks: readonly LoggedBlock[], link = NO_LINK) {
    this.#blocks = [...blocks];
    this.#link = link;
    this.#byteCount = blocks.reduce((sum, { packed }) => sum + packed.length, 0);
    this.#storedCount = link.chunkCount;
  }

  /** The blocks in memory, oldest first. */
  get blocks(): readonly LoggedBlock[] {
    return this.#blocks;
  }

  get link(): LogLink {
    return this.#link;
  }

  get needsPageOut(): boolean {
    return this.#byteCount >= 2 * CHUNK_BYTES || this.#storedCount > this.#link.chunkCount;
  }

  add({ index, signedAt, keyImages }: ScannedBlock): void {
    if (keyImages.length === 0) return;
    const packed = new Uint8Array(keyImages.length * KEY_IMAGE_BYTES);
    for (const [i, keyImage] of keyImages.entries()) packed.set(keyImage, i * KEY_IMAGE_BYTES);
    this.#blocks.push({ blockIndex: index, signedAt, packed });
    this.#byteCount += packed.length;
  }

  /** Empties the log, which is then complete from block `start` on. */
  restart(start: bigint): void {
    this.#blocks = [];
    this.#byteCount = 0;
    this.#link = { ...NO_LINK, start };
  }

  /** Returns the spends of these key images, or undefined unless all blocks since `from` are in memory. */
  find(keyImages: readonly Uint8Array[], from: bigint): Spends | undefined {
    return from < this.#link.start ? undefined : new Map(createSearch(keyImages)(this.#blocks));
  }

  /** Works like `find`, but also reads the stored chunks, one at a time. Throws the store's errors. */
  async findStored(
    keyImages: readonly Uint8Array[],
    from: bigint,
    records: WalletRecords | undefined,
    signal: AbortSignal | undefined,
  ): Promise<Spends | undefined> {
    const search = createSearch(keyImages);
    const spends = new Map(search(this.#blocks));
    for (let link = this.#link; from < link.start;) {
      signal?.throwIfAborted();
      if (link.chunkCount === 0) return undefined;
      const bytes = await records?.get(CHUNK, String(link.chunkCount - 1));
      if (bytes === undefined || !equalBytes(blake2b256("", bytes), link.digest)) return undefined;
      const chunk = chunkCodec.decode(bytes);
      for (const [keyImage, spending] of search(chunk.blocks)) spends.set(keyImage, spending);
      link = chunk.link;
    }
    return spends;
  }

  /**
   * Moves the oldest blocks to `records`, or drops them if it is undefined, and deletes the chunks that are no longer
   * needed. Only `restart` may change the log concurrently. Throws the store's errors.
   */
  async pageOut(records: WalletRecords | undefined, signal: AbortSignal | undefined): Promise<void> {
    const blocks = this.#blocks;
    let link = this.#link;
    let byteCount = this.#byteCount;
    let end = 0;
    while (byteCount >= 2 * CHUNK_BYTES) {
      signal?.throwIfAborted();
      const first = end;
      for (const target = byteCount - CHUNK_BYTES; byteCount > target; end++)
        byteCount -= blocks[end]!.packed.length;
      const start = blocks[end - 1]!.blockIndex + 1n;
      if (records === undefined) {
        link = { ...NO_LINK, start };
        continue;
      }
      const bytes = chunkCodec.encode({ link, blocks: blocks.slice(first, end) });
      await records.update(CHUNK, String(link.chunkCount), () => bytes);
      link = { start, chunkCount: link.chunkCount + 1, digest: blake2b256("", bytes) };
      this.#storedCount = Math.max(this.#storedCount, link.chunkCount);
    }
    if (this.#blocks === blocks) {
      this.#blocks = blocks.slice(end);
      this.#link = link;
      this.#byteCount = byteCount;
    }
    for (; this.#storedCount > this.#link.chunkCount; this.#storedCount--) {
      signal?.throwIfAborted();
      await records?.update(CHUNK, String(this.#storedCount - 1), () => undefined);
    }
  }
}

/** Returns a function that yields the spends of these key images in a list of blocks. */
function createSearch(keyImages: readonly Uint8Array[]) {
  const wanted = new Set(keyImages.map((keyImage) => bytesToHex(keyImage)));
  const prefixes = new Set([...wanted].map((hex) => Number.parseInt(hex.slice(0, 8), 16)));
  return function* (blocks: readonly LoggedBlock[]): Generator<[string, Spending]> {
    for (const { blockIndex, signedAt, packed } of blocks) {
      const view = new DataView(packed.buffer, packed.byteOffset);
      for (let at = 0; at < packed.length; at += KEY_IMAGE_BYTES) {
        if (!prefixes.has(view.getUint32(at))) continue;
        const hex = bytesToHex(packed.subarray(at, at + KEY_IMAGE_BYTES));
        if (wanted.has(hex)) yield [hex, { spentIn: blockIndex, spentAt: signedAt }];
      }
    }
  };
}
