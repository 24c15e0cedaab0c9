import { allocate, kernel, releasePublic, STATIC_TABLE_BYTES } from "./kernel.ts";
import type { Point } from "./point.ts";
import { PointVector } from "./point-vector.ts";
import { checkRange, Storage } from "./storage.ts";

/**
 * A precomputed table for fixed generators, with 23 multiples (2.7 KiB) per point. With it, a public sum of products
 * costs 23 additions per point and no doublings. `slice` returns a view.
 */
export class StaticTable implements Disposable {
  readonly length: number;
  /** The generators. */
  readonly points: PointVector;
  readonly #storage: Storage;
  readonly #start: number;

  private constructor(points: PointVector, storage: Storage, start: number) {
    this.points = points;
    this.length = points.length;
    this.#storage = storage;
    this.#start = start;
  }

  static from(points: readonly Point[]): StaticTable {
    const vector = PointVector.from(points);
    const storage = new Storage(points.length * STATIC_TABLE_BYTES);
    const work = allocate(kernel.shiftedTableWork());
    kernel.makeShiftedTables(storage.address, vector.address, points.length, work);
    releasePublic(work);
    return new StaticTable(vector, storage, 0);
  }

  /**
   * The address of the tables in kernel memory. Internal to this package.
   * @throws CurveError DISPOSED
   */
  get address(): number {
    return this.#storage.address + this.#start * STATIC_TABLE_BYTES;
  }

  /**
   * Returns a view of generators `start` to `end` − 1.
   * @throws CurveError INDEX_RANGE
   */
  slice(start: number, end: number = this.length): StaticTable {
    checkRange(start, end, this.length);
    return new StaticTable(this.points.slice(start, end), this.#storage, this.#start + start);
  }

  /** Frees the table's memory. */
  dispose(): void {
    this.points.dispose();
    this.#storage.dispose();
  }

  [Symbol.dispose](): void {
    this.dispose();
  }
}
