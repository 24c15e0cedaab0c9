import { readJson, type Shape } from "@mobilecoin-ts/documents";
import type { AuditEntries } from "../engine/engine.ts";
import { jsonLine } from "./shapes.ts";

const ENTRIES_PER_READ = 256;

export interface JournalEntry<T> {
  /** The zero-based position in the journal. */
  readonly position: number;
  readonly value: T;
}

/** Stores values of one schema as the engine's audit entries. */
export class Journal<T> {
  readonly #entries: AuditEntries;
  readonly #shape: Shape<T>;

  constructor(entries: AuditEntries, shape: Shape<T>) {
    this.#entries = entries;
    this.#shape = shape;
  }

  get length(): number {
    return this.#entries.length;
  }

  /** Appends an entry, and returns its position once it is durable. */
  append(value: T): Promise<number> {
    return this.#entries.append(jsonLine(this.#shape.write(value)));
  }

  /** Returns up to `limit` entries in order, starting at a position. */
  async read(from: number, limit: number): Promise<readonly JournalEntry<T>[]> {
    const lines = await this.#entries.read(from, limit);
    return lines.map((line, i) => ({ position: from + i, value: readJson(line, this.#shape) }));
  }

  /** Returns the entries that follow the last one that does not satisfy `isWanted`, oldest first. */
  async readBack(isWanted: (value: T) => boolean): Promise<readonly JournalEntry<T>[]> {
    const found: JournalEntry<T>[] = [];
    for (let end = this.length; end > 0; end -= ENTRIES_PER_READ) {
      const entries = await this.read(Math.max(0, end - ENTRIES_PER_READ), Math.min(end, ENTRIES_PER_READ));
      const unwanted = entries.findLastIndex(({ value }) => !isWanted(value));
      found.unshift(...entries.slice(unwanted + 1));
      if (unwanted !== -1) break;
    }
    return found;
  }
}
