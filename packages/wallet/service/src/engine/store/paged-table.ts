import { TaskQueue } from "@mobilecoin-ts/runtime";
import type { SealedStore } from "@mobilecoin-ts/sdk";
import { type Codec, f, message, WireError } from "@mobilecoin-ts/wire";
import { WalletServiceError } from "../error.ts";

/** The number of rows per page. Changing or adding a row writes one page. */
const PAGE_SIZE = 64;

/** The number of pages that are read concurrently. */
const READ_AHEAD = 32;

/** The page format version. It changes whenever the format changes in a way that older releases cannot read. */
const VERSION = 1;

interface Page<T> {
  readonly version: number;
  readonly rows: readonly { readonly row: T | undefined }[];
}

export type EngineRecords = Pick<SealedStore, "get" | "update">;

/**
 * An in-memory table of rows that are addressed by position. It is stored in pages, and only changed pages are written.
 * A change is durable once `flush` has resolved.
 */
export class PagedTable<T> {
  readonly #records: EngineRecords;
  readonly #kind: string;
  readonly #codec: Codec<Page<T>>;
  readonly #rows: (T | undefined)[] = [];
  readonly #changed = new Set<number>();
  readonly #writes = new TaskQueue();

  private constructor(records: EngineRecords, kind: string, row: Codec<T>) {
    this.#records = records;
    this.#kind = kind;
    this.#codec = message<Page<T>>("Page", {
      version: f.uint32(1),
      rows: f.repeated(2, message("Row", { row: f.message(1, row, { optional: true }) })),
    });
  }

  /** Loads a table. @throws WalletServiceError `StoreTooNew`, `StoreDamaged`, and the store's `SdkError`s. */
  static async open<T>(records: EngineRecords, kind: string, row: Codec<T>): Promise<PagedTable<T>> {
    const table = new PagedTable(records, kind, row);
    while (await table.#readNextPages());
    return table;
  }

  async #readNextPages(): Promise<boolean> {
    const first = this.#rows.length / PAGE_SIZE;
    const ids = Array.from({ length: READ_AHEAD }, (_, i) => String(first + i));
    const pages = await Promise.all(ids.map((id) => this.#records.get(this.#kind, id)));
    for (const bytes of pages) {
      if (bytes === undefined) return false;
      const rows = this.#read(bytes);
      for (const { row } of rows) this.#rows.push(row);
      if (rows.length < PAGE_SIZE) return false;
    }
    return true;
  }

  #read(bytes: Uint8Array): Page<T>["rows"] {
    try {
      const { version, rows } = this.#codec.decode(bytes);
      if (version === VERSION) return rows;
      throw new WalletServiceError(
        "StoreTooNew",
        `the store was written by a newer version of the service (found format ${version} for ${this.#kind}, expected ${VERSION}): upgrade the service; nothing was changed`,
      );
    } catch (cause) {
      if (!(cause instanceof WireError)) throw cause;
      throw new WalletServiceError("StoreDamaged", `cannot decode the stored records for ${this.#kind}`, {
        cause,
      });
    }
  }

  /** The number of rows, including removed ones. */
  get length(): number {
    return this.#rows.length;
  }

  /** The rows by position. Removed rows are undefined. */
  get rows(): readonly (T | undefined)[] {
    return this.#rows;
  }

  /** Appends a row and returns its position. */
  add(row: T): number {
    this.#rows.push(row);
    this.#changed.add(Math.floor((this.#rows.length - 1) / PAGE_SIZE));
    return this.#rows.length - 1;
  }

  /** Replaces or removes a row. The other rows keep their positions. */
  set(position: number, row: T | undefined): void {
    this.#rows[position] = row;
    this.#changed.add(Math.floor(position / PAGE_SIZE));
  }

  /**
   * Resolves once all changes so far are stored. @throws SdkError if the store fails. A later call then retries the
   * writes.
   */
  flush(): Promise<void> {
    return this.#writes.run(async () => {
      // Write the pages in order, so that a concurrent reader never sees a gap.
      for (const page of [...this.#changed].sort((a, b) => a - b)) {
        this.#changed.delete(page);
        const rows = this.#rows.slice(page * PAGE_SIZE, (page + 1) * PAGE_SIZE).map((row) => ({ row }));
        const bytes = this.#codec.encode({ version: VERSION, rows });
        try {
          await this.#records.update(this.#kind, String(page), () => bytes);
        } catch (error) {
          this.#changed.add(page);
          throw error;
        }
      }
    });
  }

  /** Deletes all stored pages of the table. */
  clear(): Promise<void> {
    return this.#writes.run(async () => {
      const pages = Math.ceil(this.#rows.length / PAGE_SIZE);
      this.#rows.length = 0;
      this.#changed.clear();
      for (let page = pages - 1; page >= 0; page--) {
        await this.#records.update(this.#kind, String(page), () => undefined);
      }
    });
  }
}
