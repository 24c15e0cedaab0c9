import { randomBytes } from "node:crypto";
import { appendFileSync, mkdtempSync, rmSync } from "node:fs";
import { readFile } from "node:fs/promises";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { type Block, type ChainHistory, LedgerError, type Repetition } from "@mobilecoin-ts/ledger";

/**
 * The error codes that records refer to. A record consists of an index into this list, the key image or public key, and
 * the block index (u64, little-endian).
 */
const CODES = ["KeyImageAlreadySpent", "DuplicateOutputPublicKey"] as const;
const KEY_END = 1 + 32;
const RECORD_LENGTH = KEY_END + 8;

/**
 * The number of partitions. With a billion records, each partition holds a million, and checking it uses about 150 MB
 * of memory.
 */
const PARTS = 1024;

export interface SpilledHistoryOptions {
  /**
   * The directory in which a temporary subdirectory is created on the first write. Defaults to the system's temporary
   * directory.
   */
  readonly folder?: string;
  /**
   * The number of records buffered per partition. The default buffers 17 MB in total, so short chains never touch the
   * disk.
   */
  readonly waitingRecords?: number;
  readonly signal?: AbortSignal;
}

/**
 * A chain history for `verifyChain` that handles chains of any length in little memory. Key images and output keys are
 * written to temporary files as 41-byte records, partitioned so that equal keys go to the same file. At the end, each
 * file is scanned for duplicates.
 */
export class SpilledHistory implements ChainHistory, Disposable {
  readonly #options: SpilledHistoryOptions;
  /**
   * Random factors for the partitioning hash, so that a crafted chain cannot put all of its records in one partition.
   */
  readonly #factors = new Int32Array(Uint8Array.from(randomBytes(4 * 32)).buffer);
  readonly #parts = new Map<number, { readonly waiting: Buffer; length: number; hasFile: boolean }>();
  #directory: string | undefined;

  constructor(options: SpilledHistoryOptions = {}) {
    this.#options = options;
  }

  /** @throws LedgerError area `store`: `IO` */
  isSpentBefore(keyImage: Uint8Array, block: Block): false {
    this.#add("KeyImageAlreadySpent", keyImage, block);
    return false;
  }

  /** @throws LedgerError area `store`: `IO` */
  isOutputBefore(publicKey: Uint8Array, block: Block): false {
    this.#add("DuplicateOutputPublicKey", publicKey, block);
    return false;
  }

  /** @throws the signal's reason */
  async firstRepetition(): Promise<Repetition | undefined> {
    let first: Repetition | undefined;
    for (const [number, { waiting, length, hasFile }] of this.#parts) {
      this.#options.signal?.throwIfAborted();
      const written = hasFile ? [await readFile(this.#fileOf(number))] : [];
      const found = firstRepetitionIn(Buffer.concat([...written, waiting.subarray(0, length)]));
      if (found !== undefined && (first === undefined || comesBefore(found, first))) first = found;
    }
    return first;
  }

  /** Deletes the temporary files. */
  [Symbol.dispose](): void {
    if (this.#directory !== undefined) rmSync(this.#directory, { recursive: true, force: true });
  }

  #add(code: Repetition["code"], key: Uint8Array, { index }: Block): void {
    const hash = key.reduce((sum, byte, i) => (sum + Math.imul(byte, this.#factors[i]!)) | 0, 0);
    const number = Math.floor(((hash >>> 0) / 2 ** 32) * PARTS);
    let part = this.#parts.get(number);
    if (part === undefined) {
      part = {
        waiting: Buffer.alloc((this.#options.waitingRecords ?? 400) * RECORD_LENGTH),
        length: 0,
        hasFile: false,
      };
      this.#parts.set(number, part);
    }
    const { waiting, length } = part;
    waiting[length] = CODES.indexOf(code);
    waiting.set(key, length + 1);
    waiting.writeBigUInt64LE(index, length + KEY_END);
    if (length + RECORD_LENGTH < waiting.length) {
      part.length += RECORD_LENGTH;
      return;
    }
    this.#write(number, waiting);
    part.length = 0;
    part.hasFile = true;
  }

  #write(number: number, records: Buffer): void {
    try {
      appendFileSync(this.#fileOf(number), records);
    } catch (cause) {
      const directory = this.#options.folder ?? tmpdir();
      const reason = `cannot write to ${directory}, where verification needs 82 bytes per output; free up space, or set TMPDIR to a different directory`;
      // After a partial write, the rest of the partition would be misread as different records.
      this.#parts.clear();
      throw new LedgerError("store", "IO", reason, { cause, data: { folder: directory } });
    }
  }

  #fileOf(number: number): string {
    this.#directory ??= mkdtempSync(join(this.#options.folder ?? tmpdir(), "mobilecoin-verify-"));
    return join(this.#directory, `${number}`);
  }
}

/** Returns the first duplicate in `records`, which must be in insertion order. */
function firstRepetitionIn(records: Buffer): Repetition | undefined {
  const seen = new Set<string>();
  for (let at = 0; at < records.length; at += RECORD_LENGTH) {
    const key = records.toString("latin1", at, at + KEY_END);
    if (seen.has(key)) return { code: CODES[records[at]!]!, index: records.readBigUInt64LE(at + KEY_END) };
    seen.add(key);
  }
  return undefined;
}

/** Orders duplicates by block. Within a block, key images are checked first. */
function comesBefore(a: Repetition, b: Repetition): boolean {
  return a.index === b.index ? a.code === "KeyImageAlreadySpent" : a.index < b.index;
}
