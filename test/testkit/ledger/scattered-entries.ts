import type { TableName } from "../../../packages/node/ledger-store/src/tables.ts";
import type { BulkTables } from "./bulk-tables.ts";

const KEY_LENGTH = 32;
const ENTRIES_PER_WRITE = 200_000;
/** The maximum number of leading key bits that select a bucket. */
const MAX_BUCKET_BITS = 24;

/**
 * A buffer for table entries with uniformly distributed keys, such as hashes. Writing them in arrival order would dirty
 * one page per entry, so they are collected and written in key order.
 */
export class ScatteredEntries {
  readonly #keys: Uint8Array;
  readonly #view: DataView;
  #count = 0;

  constructor(maxCount: number) {
    this.#keys = new Uint8Array(maxCount * KEY_LENGTH);
    this.#view = new DataView(this.#keys.buffer);
  }

  /** Adds concatenated 32-byte keys. */
  add(keys: Uint8Array): void {
    this.#keys.set(keys, this.#count * KEY_LENGTH);
    this.#count += keys.length / KEY_LENGTH;
  }

  /** Writes all entries to `table`. `valueAt` returns an entry's value, given its zero-based insertion position. */
  writeTo(tables: BulkTables, table: TableName, valueAt: (position: number) => Uint8Array): void {
    const sorted = this.#sorted();
    // The first pass writes three quarters of the entries in descending order, which leaves pages half empty, and the
    // second inserts the rest. Pages end up as full as with random inserts. Completely full pages would all split
    // during the next appends.
    for (const isSecondPass of [false, true]) {
      for (let to = sorted.length; to > 0; to -= ENTRIES_PER_WRITE) {
        tables.write(() => {
          for (let at = to - 1; at >= Math.max(0, to - ENTRIES_PER_WRITE); at--) {
            if ((at % 4 === 3) !== isSecondPass) continue;
            const i = sorted[at]!;
            tables.put(table, this.#keys.subarray(i * KEY_LENGTH, (i + 1) * KEY_LENGTH), valueAt(i));
          }
        });
      }
    }
  }

  /** Returns the positions in ascending key order, using a bucket sort followed by an insertion sort. */
  #sorted(): Uint32Array {
    const view = this.#view;
    // Aim for about one key per bucket.
    const bits = Math.min(Math.ceil(Math.log2(this.#count + 2)), MAX_BUCKET_BITS);
    const bucketOf = (i: number): number => view.getUint32(i * KEY_LENGTH) >>> (32 - bits);
    const starts = new Uint32Array(2 ** bits + 1);
    for (let i = 0; i < this.#count; i++) starts[bucketOf(i) + 1]! += 1;
    for (let bucket = 1; bucket < starts.length; bucket++) starts[bucket]! += starts[bucket - 1]!;
    const sorted = new Uint32Array(this.#count);
    for (let i = 0; i < this.#count; i++) sorted[starts[bucketOf(i)]!++] = i;
    for (let at = 1; at < sorted.length; at++) {
      const i = sorted[at]!;
      let to = at;
      for (; to > 0 && this.#isBefore(i, sorted[to - 1]!); to--) sorted[to] = sorted[to - 1]!;
      sorted[to] = i;
    }
    return sorted;
  }

  #isBefore(a: number, b: number): boolean {
    const difference = this.#view.getUint32(a * KEY_LENGTH) - this.#view.getUint32(b * KEY_LENGTH);
    if (difference !== 0) return difference < 0;
    return this.#view.getUint32(a * KEY_LENGTH + 4) < this.#view.getUint32(b * KEY_LENGTH + 4);
  }
}
