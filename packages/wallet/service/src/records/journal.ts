import { concat, utf8 } from "@mobilecoin-ts/crypto";
import { readJson, type Shape } from "@mobilecoin-ts/documents";
import { TaskQueue } from "@mobilecoin-ts/runtime";
import { jsonLine } from "./shapes.ts";
import type { EngineRecords } from "./stored-value.ts";

/** The number of entries per record. Each append rewrites the last record. */
const ENTRIES_PER_RECORD = 256;
const LINE_FEED = 0x0a;

export interface JournalEntry<T> {
  /** The zero-based position in the journal. */
  readonly position: number;
  readonly value: T;
}

interface Batch {
  readonly lines: string[];
  /** Resolves to the position of each line once all of them are stored. */
  readonly stored: Promise<readonly number[]>;
}

/** An append-only list of numbered entries in the engine's store. Only one process may write to it at a time. */
export class Journal<T> {
  readonly #records: EngineRecords;
  readonly #kind: string;
  readonly #shape: Shape<T>;
  readonly #writes = new TaskQueue();
  #length: number;
  /** The entries that are queued for the next write. */
  #batch: Batch | undefined;

  private constructor(records: EngineRecords, kind: string, shape: Shape<T>, length: number) {
    this.#records = records;
    this.#kind = kind;
    this.#shape = shape;
    this.#length = length;
  }

  static async open<T>(records: EngineRecords, kind: string, shape: Shape<T>): Promise<Journal<T>> {
    const count = await countRecords(async (index) => (await records.get(kind, String(index))) !== undefined);
    const last = count === 0 ? undefined : await records.get(kind, String(count - 1));
    const length = Math.max(0, count - 1) * ENTRIES_PER_RECORD + countLines(last);
    return new Journal(records, kind, shape, length);
  }

  get length(): number {
    return this.#length;
  }

  /** Appends an entry, and returns its position once it is durable. Concurrent appends are written together. */
  async append(value: T): Promise<number> {
    const line = jsonLine(this.#shape.write(value));
    if (this.#batch === undefined) {
      const lines: string[] = [];
      const stored = this.#writes.run(() => {
        this.#batch = undefined;
        return this.#write(lines);
      });
      this.#batch = { lines, stored };
    }
    const { lines, stored } = this.#batch;
    const index = lines.push(line) - 1;
    const position = (await stored)[index];
    if (position === undefined) throw new RangeError("a journal entry was not stored");
    return position;
  }

  async #write(lines: readonly string[]): Promise<readonly number[]> {
    const positions: number[] = [];
    while (positions.length < lines.length) {
      const record = Math.floor(this.#length / ENTRIES_PER_RECORD);
      let written = 0;
      let first = 0;
      await this.#records.update(this.#kind, String(record), (current) => {
        // A write that reported a failure may still have been applied.
        const there = countLines(current);
        const added = lines.slice(positions.length, positions.length + ENTRIES_PER_RECORD - there);
        written = added.length;
        first = record * ENTRIES_PER_RECORD + there;
        return concat(current ?? new Uint8Array(0), utf8(added.map((line) => `${line}\n`).join("")));
      });
      for (let i = 0; i < written; i++) positions.push(first + i);
      this.#length = first + written;
    }
    return positions;
  }

  /** Returns up to `limit` entries in order, starting at a position. */
  async read(from: number, limit: number): Promise<readonly JournalEntry<T>[]> {
    const entries: JournalEntry<T>[] = [];
    for (let record = Math.floor(from / ENTRIES_PER_RECORD); entries.length < limit; record++) {
      const start = record * ENTRIES_PER_RECORD;
      if (start >= this.#length) break;
      const bytes = await this.#records.get(this.#kind, String(record));
      const lines = new TextDecoder().decode(bytes).split("\n").slice(0, -1);
      const first = Math.max(0, from - start);
      for (const [index, line] of lines.slice(first, first + limit - entries.length).entries()) {
        entries.push({ position: start + first + index, value: readJson(line, this.#shape) });
      }
    }
    return entries;
  }

  /**
   * Reads backwards from the end of the journal until an entry does not satisfy `isWanted`. Returns the entries after
   * that entry, oldest first.
   */
  async readBack(isWanted: (value: T) => boolean): Promise<readonly JournalEntry<T>[]> {
    const found: JournalEntry<T>[] = [];
    for (let record = Math.floor((this.#length - 1) / ENTRIES_PER_RECORD); record >= 0; record--) {
      const entries = await this.read(record * ENTRIES_PER_RECORD, ENTRIES_PER_RECORD);
      const unwanted = entries.findLastIndex(({ value }) => !isWanted(value));
      found.unshift(...entries.slice(unwanted + 1));
      if (unwanted !== -1) break;
    }
    return found;
  }
}

/** Returns the number of consecutive records from index 0, using exponential search. */
async function countRecords(exists: (index: number) => Promise<boolean>): Promise<number> {
  let absent = 0;
  let count = 0;
  while (await exists(absent)) {
    count = absent + 1;
    absent = 2 * absent + 1;
  }
  while (count < absent) {
    const middle = Math.floor((count + absent) / 2);
    if (await exists(middle)) count = middle + 1;
    else absent = middle;
  }
  return count;
}

function countLines(bytes: Uint8Array | undefined): number {
  return bytes?.reduce((count, byte) => count + (byte === LINE_FEED ? 1 : 0), 0) ?? 0;
}
