import {
  bytesSlot,
  ENCODED_BYTES,
  forget,
  kernel,
  memory,
  POINT_BYTES,
  pointSlot,
  read,
  scalarSlot,
} from "./kernel.ts";
import { type Point, pointCoordinates, pointOfCoordinates } from "./point.ts";
import { type Scalar, scalarBytes } from "./scalar.ts";
import { checkIndex, checkRange, Storage } from "./storage.ts";

/**
 * A vector of points stored in kernel memory (160 bytes each with SIMD), which can be summed, multiplied and encoded
 * without creating a JavaScript object per point. `slice` returns a view of the same memory. Dispose of the vector when
 * you are done (with `using` or `dispose()`), which also invalidates its views.
 */
export class PointVector implements Disposable {
  readonly length: number;
  readonly #storage: Storage;
  readonly #start: number;

  private constructor(storage: Storage, start: number, length: number) {
    this.#storage = storage;
    this.#start = start;
    this.length = length;
  }

  static #empty(length: number): PointVector {
    return new PointVector(new Storage(length * POINT_BYTES), 0, length);
  }

  static from(points: readonly Point[]): PointVector {
    const vector = PointVector.#empty(points.length);
    const bytes = memory();
    for (const [i, point] of points.entries())
      bytes.set(pointCoordinates(point), vector.address + i * POINT_BYTES);
    return vector;
  }

  /**
   * Decodes 32-byte encodings, two at a time.
   * @returns The points, or the index of the first invalid encoding.
   */
  static tryDecode(encodings: readonly Uint8Array[]): PointVector | number {
    const vector = PointVector.#empty(encodings.length);
    for (let i = 0; i < encodings.length; i += 2) {
      const lanes = Math.min(2, encodings.length - i);
      for (let lane = 0; lane < lanes; lane++) {
        const encoding = encodings[i + lane]!;
        if (encoding.length === ENCODED_BYTES) memory().set(encoding, bytesSlot(lane));
        // Replace an encoding of the wrong length with one that fails to decode. An odd first byte is never valid.
        else memory().fill(1, bytesSlot(lane), bytesSlot(lane) + ENCODED_BYTES);
      }
      const at = vector.address + i * POINT_BYTES;
      const second = lanes === 2 ? at + POINT_BYTES : pointSlot(0);
      const valid = kernel.decodePair(at, second, bytesSlot(0), bytesSlot(lanes - 1));
      if ((valid & 1) === 0 || (valid & 2) === 0) {
        vector.dispose();
        return (valid & 1) === 0 ? i : i + 1;
      }
    }
    return vector;
  }

  /**
   * The address of the points in kernel memory. Internal to this package.
   * @throws CurveError DISPOSED
   */
  get address(): number {
    return this.#storage.address + this.#start * POINT_BYTES;
  }

  /** @throws CurveError INDEX_RANGE */
  get(index: number): Point {
    checkIndex(index, this.length);
    return pointOfCoordinates(read(this.address + index * POINT_BYTES, POINT_BYTES));
  }

  /** @throws CurveError INDEX_RANGE */
  set(index: number, point: Point): void {
    checkIndex(index, this.length);
    memory().set(pointCoordinates(point), this.address + index * POINT_BYTES);
  }

  /**
   * Returns a view of elements `start` to `end` − 1.
   * @throws CurveError INDEX_RANGE
   */
  slice(start: number, end: number = this.length): PointVector {
    checkRange(start, end, this.length);
    return new PointVector(this.#storage, this.#start + start, end - start);
  }

  toPoints(): Point[] {
    return Array.from({ length: this.length }, (_, i) => this.get(i));
  }

  /** Encodes all points, two at a time. */
  encode(): Uint8Array[] {
    const encodings: Uint8Array[] = [];
    for (let i = 0; i < this.length; i += 2) {
      const at = this.address + i * POINT_BYTES;
      const single = i + 1 === this.length;
      kernel.encodePair(bytesSlot(0), bytesSlot(1), at, single ? at : at + POINT_BYTES);
      encodings.push(read(bytesSlot(0), ENCODED_BYTES));
      if (!single) encodings.push(read(bytesSlot(1), ENCODED_BYTES));
    }
    forget();
    return encodings;
  }

  /**
   * Multiplies each point by `scalar` in constant time. Processes two at a time, 25% faster per point than
   * `Point.multiply`.
   */
  multiply(scalar: Scalar): PointVector {
    const products = PointVector.#empty(this.length);
    memory().set(scalarBytes(scalar), scalarSlot(0));
    const from = this.address;
    const to = products.address;
    let i = 0;
    for (; i + 1 < this.length; i += 2) {
      const at = i * POINT_BYTES;
      const next = at + POINT_BYTES;
      kernel.multiplyTwoSecret(to + at, to + next, scalarSlot(0), from + at, from + next);
    }
    if (i < this.length) kernel.multiplySecret(to + i * POINT_BYTES, scalarSlot(0), from + i * POINT_BYTES);
    forget();
    return products;
  }

  /** Zeroes and frees the vector's memory. */
  dispose(): void {
    this.#storage.dispose();
  }

  [Symbol.dispose](): void {
    this.dispose();
  }
}
