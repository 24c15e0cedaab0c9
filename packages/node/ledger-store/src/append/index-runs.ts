/**
 * The sorted index entries of deferred blocks, in one file per range. The files are only a cache of the stored blocks, so they
 * are not flushed. A file is named after its first block, and its checksum also covers the id of its last block.
 */
import {
  closeSync,
  existsSync,
  mkdirSync,
  openSync,
  readdirSync,
  readFileSync,
  readSync,
  rmSync,
  writeFileSync,
} from "node:fs";
import { join } from "node:path";
import { crc32 } from "node:zlib";
import { storeError } from "../store-error.ts";
import type { BlockRows } from "./prepared-block.ts";

/** An entry has the position of its table in `INDEX_TABLES`, a 32-byte key, and the 8-byte stored value. */
export const ENTRY_BYTES = 41;
export const VALUE_OFFSET = 33;
/** Entries are ordered by this many bytes. The order only affects the speed of a load, so ties are left as they are. */
const ORDER_BYTES = 6;
/** A file starts with a 4-byte checksum and the 8-byte index of the block after the run. */
const HEADER_BYTES = 12;
/** The total size of the read buffers of a merge. */
const MERGE_BYTES = 32 * 1024 * 1024;

export interface BlockKeys {
  readonly block: { readonly index: bigint; readonly id: Uint8Array };
  readonly rows: Pick<BlockRows, "keyImages" | "hashes" | "publicKeys">;
  readonly txOutIndex: bigint;
}

export interface Run {
  readonly file: string;
  /** The index of the block after the run. */
  readonly end: bigint;
  readonly entryCount: number;
}

export class IndexRuns {
  readonly #directory: string;

  constructor(ledgerDirectory: string) {
    this.#directory = join(ledgerDirectory, "deferred");
  }

  /** Writes and returns the run of one or more consecutive blocks. */
  write(blocks: readonly BlockKeys[]): Run {
    const [first, last] = [blocks[0]!.block, blocks.at(-1)!.block];
    const entries = encodeEntries(blocks);
    const entryCount = entries.length / ENTRY_BYTES;
    const ranks = new Float64Array(entryCount).map((_, i) =>
      entries.readUIntBE(i * ENTRY_BYTES, ORDER_BYTES),
    );
    const order = new Uint32Array(entryCount).map((_, i) => i).sort((a, b) => ranks[a]! - ranks[b]!);
    const bytes = Buffer.alloc(HEADER_BYTES + entries.length);
    for (let i = 0; i < entryCount; i++)
      copyEntry(entries, order[i]! * ENTRY_BYTES, bytes, HEADER_BYTES + i * ENTRY_BYTES);
    bytes.writeBigUInt64BE(last.index + 1n, 4);
    bytes.writeUInt32BE(computeChecksum(bytes, first.index, last.id));
    const file = join(this.#directory, `${first.index}`);
    mkdirSync(this.#directory, { recursive: true });
    writeFileSync(file, bytes);
    return { file, end: last.index + 1n, entryCount };
  }

  /** Returns the first block of each file. */
  listStarts(): ReadonlySet<bigint> {
    const names = existsSync(this.#directory) ? readdirSync(this.#directory) : [];
    return new Set(names.filter((name) => /^\d+$/.test(name)).map(BigInt));
  }

  /** Returns the run that starts at a block, or undefined if it is missing, damaged or belongs to other blocks. */
  find(first: bigint, findBlockId: (index: bigint) => Uint8Array | undefined): Run | undefined {
    const file = join(this.#directory, `${first}`);
    const bytes = existsSync(file) ? readFileSync(file) : undefined;
    if (bytes === undefined || bytes.length < HEADER_BYTES) return undefined;
    const end = bytes.readBigUInt64BE(4);
    const id = end > first ? findBlockId(end - 1n) : undefined;
    if (id === undefined || bytes.readUInt32BE() !== computeChecksum(bytes, first, id)) return undefined;
    return { file, end, entryCount: (bytes.length - HEADER_BYTES) / ENTRY_BYTES };
  }

  removeAll(): void {
    rmSync(this.#directory, { recursive: true, force: true });
  }
}

function computeChecksum(file: Uint8Array, first: bigint, lastId: Uint8Array): number {
  return crc32(file.subarray(4), crc32(lastId, crc32(`${first}`)));
}

function encodeEntries(blocks: readonly BlockKeys[]): Buffer {
  const count = blocks.reduce((sum, { rows }) => sum + rows.keyImages.length + 2 * rows.hashes.length, 0);
  const entries = Buffer.alloc(count * ENTRY_BYTES);
  const view = new DataView(entries.buffer, entries.byteOffset);
  let offset = 0;
  const add = (table: number, key: Uint8Array, value: bigint, isLittleEndian = false): void => {
    entries[offset] = table;
    entries.set(key, offset + 1);
    view.setBigUint64(offset + VALUE_OFFSET, value, isLittleEndian);
    offset += ENTRY_BYTES;
  };
  for (const { block, rows, txOutIndex } of blocks) {
    for (const keyImage of rows.keyImages) add(0, keyImage, block.index, true);
    for (const [i, hash] of rows.hashes.entries()) {
      add(1, hash, txOutIndex + BigInt(i));
      add(2, rows.publicKeys[i]!, txOutIndex + BigInt(i));
    }
  }
  return entries;
}

/** Copies one entry. For so few bytes, a loop is faster than a native call. */
export function copyEntry(source: Uint8Array, from: number, target: Uint8Array, to: number): void {
  for (let i = 0; i < ENTRY_BYTES; i++) target[to + i] = source[from + i]!;
}

/** Yields the entries of all runs in order, `batchEntries` at a time. Each batch overwrites the previous one. */
export function* mergeRuns(runs: readonly Run[], batchEntries: number): Generator<Uint8Array> {
  const bufferEntries = Math.min(batchEntries, Math.ceil(MERGE_BYTES / ENTRY_BYTES / runs.length));
  // A sorted array is a valid heap.
  const heap = runs.map((run) => new RunReader(run, bufferEntries)).sort((a, b) => a.rank - b.rank);
  const batch = Buffer.alloc(batchEntries * ENTRY_BYTES);
  let length = 0;
  for (let top = heap[0]; top !== undefined && top.rank !== END_RANK; top = heap[0]) {
    top.moveEntry(batch, length);
    siftDown(heap, top);
    length = (length + ENTRY_BYTES) % batch.length;
    if (length === 0) yield batch;
  }
  if (length > 0) yield batch.subarray(0, length);
}

function siftDown(heap: RunReader[], top: RunReader): void {
  let position = 0;
  for (let child = 1; child < heap.length; child = 2 * position + 1) {
    if (child + 1 < heap.length && heap[child + 1]!.rank < heap[child]!.rank) child += 1;
    if (heap[child]!.rank >= top.rank) break;
    heap[position] = heap[child]!;
    position = child;
  }
  heap[position] = top;
}

const END_RANK = 2 ** (8 * ORDER_BYTES);

class RunReader {
  /** The sort key of the next entry, or `END_RANK` if there is none. */
  rank = END_RANK;
  readonly #run: Run;
  readonly #buffer: Buffer;
  #position = 0;

  constructor(run: Run, bufferEntries: number) {
    this.#run = run;
    this.#buffer = Buffer.alloc(Math.min(bufferEntries, run.entryCount) * ENTRY_BYTES);
    this.rank = this.#readRank();
  }

  moveEntry(target: Uint8Array, offset: number): void {
    copyEntry(this.#buffer, this.#position % this.#buffer.length, target, offset);
    this.#position += ENTRY_BYTES;
    this.rank = this.#readRank();
  }

  #readRank(): number {
    const left = this.#run.entryCount * ENTRY_BYTES - this.#position;
    if (left === 0) return END_RANK;
    const offset = this.#position % this.#buffer.length;
    if (offset === 0) this.#fill(Math.min(left, this.#buffer.length));
    return this.#buffer.readUIntBE(offset, ORDER_BYTES);
  }

  /** Opens the file for each read, because there can be more runs than the open-file limit allows. */
  #fill(length: number): void {
    const { file } = this.#run;
    const descriptor = openSync(file, "r");
    try {
      if (readSync(descriptor, this.#buffer, 0, length, HEADER_BYTES + this.#position) < length)
        throw storeError("IO", `${file} was truncated while it was in use; retry to rebuild it`);
    } finally {
      closeSync(descriptor);
    }
  }
}
