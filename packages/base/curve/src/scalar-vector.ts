import { CurveError } from "./error.ts";
import { allocate, forget, kernel, memory, read, release, SCALAR_BYTES, scalarSlot } from "./kernel.ts";
import { type RandomBytes, systemRandom } from "./random.ts";
import { Scalar, scalarBytes, scalarOfBytes } from "./scalar.ts";
import { checkIndex, checkRange, Storage } from "./storage.ts";

/**
 * A vector of scalars stored in kernel memory. Arithmetic runs in constant time and returns a new vector. Only `set`,
 * `fill` and the `...InPlace` methods modify the vector. `slice` returns a view of the same memory. Dispose of the
 * vector when you are done (with `using` or `dispose()`), which zeroes its memory and invalidates its views.
 */
export class ScalarVector implements Disposable {
  readonly length: number;
  readonly #storage: Storage;
  readonly #start: number;

  private constructor(storage: Storage, start: number, length: number) {
    this.#storage = storage;
    this.#start = start;
    this.length = length;
  }

  static #empty(length: number): ScalarVector {
    return new ScalarVector(new Storage(length * SCALAR_BYTES), 0, length);
  }

  /**
   * Allocates a vector without initializing it. The caller must write every element before use. Internal to this
   * package.
   */
  static uninitialized(length: number): ScalarVector {
    return ScalarVector.#empty(length);
  }

  /** Creates a vector of `length` zeros. */
  static zeros(length: number): ScalarVector {
    const vector = ScalarVector.#empty(length);
    memory().fill(0, vector.address, vector.address + length * SCALAR_BYTES);
    return vector;
  }

  static from(scalars: readonly Scalar[]): ScalarVector {
    const vector = ScalarVector.#empty(scalars.length);
    const bytes = memory();
    for (const [i, scalar] of scalars.entries())
      bytes.set(scalarBytes(scalar), vector.address + i * SCALAR_BYTES);
    return vector;
  }

  /** Creates a vector of uniformly random scalars, drawing 64 bytes for each in order. */
  static random(length: number, random: RandomBytes = systemRandom): ScalarVector {
    const vector = ScalarVector.#empty(length);
    for (let i = 0; i < length; i++) vector.set(i, Scalar.random(random));
    return vector;
  }

  /** Creates the vector first, first · x, first · x², and so on. `first` defaults to 1. */
  static powers(x: Scalar, length: number, first: Scalar = Scalar.ONE): ScalarVector {
    const vector = ScalarVector.#empty(length);
    const bytes = memory();
    bytes.set(scalarBytes(x), scalarSlot(0));
    bytes.set(scalarBytes(first), scalarSlot(1));
    kernel.scalarsPowers(vector.address, scalarSlot(0), scalarSlot(1), length);
    forget();
    return vector;
  }

  /**
   * The address of the scalars in kernel memory. Internal to this package.
   * @throws CurveError DISPOSED
   */
  get address(): number {
    return this.#storage.address + this.#start * SCALAR_BYTES;
  }

  /** @throws CurveError INDEX_RANGE */
  get(index: number): Scalar {
    checkIndex(index, this.length);
    return scalarOfBytes(read(this.address + index * SCALAR_BYTES, SCALAR_BYTES));
  }

  /** @throws CurveError INDEX_RANGE */
  set(index: number, scalar: Scalar): void {
    checkIndex(index, this.length);
    memory().set(scalarBytes(scalar), this.address + index * SCALAR_BYTES);
  }

  /** Sets every element to `scalar`. */
  fill(scalar: Scalar): this {
    const bytes = memory();
    const start = this.address;
    const end = start + this.length * SCALAR_BYTES;
    if (this.length > 0) bytes.set(scalarBytes(scalar), start);
    // Each copy doubles the number of filled elements.
    for (let filled = SCALAR_BYTES; start + filled < end; filled *= 2)
      bytes.copyWithin(start + filled, start, Math.min(start + filled, end - filled));
    return this;
  }

  /**
   * Returns a view of elements `start` to `end` − 1.
   * @throws CurveError INDEX_RANGE
   */
  slice(start: number, end: number = this.length): ScalarVector {
    checkRange(start, end, this.length);
    return new ScalarVector(this.#storage, this.#start + start, end - start);
  }

  /** Returns a copy that has its own memory. */
  copy(): ScalarVector {
    const vector = ScalarVector.#empty(this.length);
    memory().copyWithin(vector.address, this.address, this.address + this.length * SCALAR_BYTES);
    return vector;
  }

  toScalars(): Scalar[] {
    return Array.from({ length: this.length }, (_, i) => this.get(i));
  }

  #pair(
    other: ScalarVector,
    out: ScalarVector,
    operation: (out: number, a: number, b: number, n: number, step: number) => void,
  ): ScalarVector {
    if (other.length !== this.length)
      throw new CurveError(
        "LENGTH_MISMATCH",
        `vector lengths differ: ${this.length} and ${other.length} scalars`,
      );
    operation(out.address, this.address, other.address, this.length, SCALAR_BYTES);
    return out;
  }

  #withOne(
    scalar: Scalar,
    out: ScalarVector,
    operation: (out: number, a: number, b: number, n: number, step: number) => void,
  ): ScalarVector {
    memory().set(scalarBytes(scalar), scalarSlot(0));
    operation(out.address, this.address, scalarSlot(0), this.length, 0);
    forget();
    return out;
  }

  /** Returns the element-wise sum. @throws CurveError LENGTH_MISMATCH */
  add(other: ScalarVector): ScalarVector {
    return this.#pair(other, ScalarVector.#empty(this.length), kernel.scalarsAdd);
  }

  /** Returns the element-wise difference. @throws CurveError LENGTH_MISMATCH */
  subtract(other: ScalarVector): ScalarVector {
    return this.#pair(other, ScalarVector.#empty(this.length), kernel.scalarsSubtract);
  }

  /** Returns the element-wise product. @throws CurveError LENGTH_MISMATCH */
  multiply(other: ScalarVector): ScalarVector {
    return this.#pair(other, ScalarVector.#empty(this.length), kernel.scalarsMultiply);
  }

  /** Adds `other` element-wise, in place. @throws CurveError LENGTH_MISMATCH */
  addInPlace(other: ScalarVector): this {
    this.#pair(other, this, kernel.scalarsAdd);
    return this;
  }

  /** Multiplies by `other` element-wise, in place. @throws CurveError LENGTH_MISMATCH */
  multiplyInPlace(other: ScalarVector): this {
    this.#pair(other, this, kernel.scalarsMultiply);
    return this;
  }

  /**
   * Adds to each element i the product of `first` and every `factors[t]` for which bit t of i is set.
   * @throws CurveError LENGTH_MISMATCH if the vector's length is not 2^factors.length.
   */
  addTensorInPlace(first: Scalar, factors: readonly Scalar[]): this {
    const vector = ScalarVector.from([first, ...factors]);
    try {
      return this.addTensorOfInPlace(vector);
    } finally {
      vector.dispose();
    }
  }

  /**
   * Works like `addTensorInPlace`, but takes one vector that holds `first` followed by the factors.
   * @throws CurveError LENGTH_MISMATCH
   */
  addTensorOfInPlace(factors: ScalarVector): this {
    const count = factors.length - 1;
    if (this.length !== 2 ** count)
      throw new CurveError("LENGTH_MISMATCH", `expected 2^${count} scalars, got ${this.length}`);
    const work = allocate(kernel.tensorWork(count));
    kernel.scalarsAddTensor(this.address, factors.address, count, work);
    release(work);
    return this;
  }

  /** Returns a new vector with each element multiplied by `scalar`. */
  scale(scalar: Scalar): ScalarVector {
    return this.#withOne(scalar, ScalarVector.#empty(this.length), kernel.scalarsMultiply);
  }

  /** Multiplies each element by `scalar`, in place. */
  scaleInPlace(scalar: Scalar): this {
    this.#withOne(scalar, this, kernel.scalarsMultiply);
    return this;
  }

  /** Returns a new vector with `scalar` added to each element. */
  addScalar(scalar: Scalar): ScalarVector {
    return this.#withOne(scalar, ScalarVector.#empty(this.length), kernel.scalarsAdd);
  }

  /** Returns a new vector with `scalar` subtracted from each element. */
  subtractScalar(scalar: Scalar): ScalarVector {
    return this.#withOne(scalar, ScalarVector.#empty(this.length), kernel.scalarsSubtract);
  }

  /** Returns the sum of the element-wise products. @throws CurveError LENGTH_MISMATCH */
  innerProduct(other: ScalarVector): Scalar {
    if (other.length !== this.length)
      throw new CurveError(
        "LENGTH_MISMATCH",
        `vector lengths differ: ${this.length} and ${other.length} scalars`,
      );
    kernel.scalarsInnerProduct(scalarSlot(0), this.address, other.address, this.length);
    const product = scalarOfBytes(read(scalarSlot(0), SCALAR_BYTES));
    forget();
    return product;
  }

  /** Returns the inverse of each element (0 maps to 0). Costs one inversion plus three multiplications per element. */
  invert(): ScalarVector {
    const vector = this.copy();
    const work = allocate((this.length + 2) * SCALAR_BYTES);
    kernel.batchInvert(vector.address, this.length, work);
    release(work);
    forget();
    return vector;
  }

  /** Returns a new vector with the elements in reverse order. */
  reverse(): ScalarVector {
    const vector = ScalarVector.#empty(this.length);
    const bytes = memory();
    const last = this.address + (this.length - 1) * SCALAR_BYTES;
    for (let i = 0; i < this.length; i++)
      bytes.copyWithin(
        vector.address + i * SCALAR_BYTES,
        last - i * SCALAR_BYTES,
        last - (i - 1) * SCALAR_BYTES,
      );
    return vector;
  }

  /** Zeroes and frees the vector's memory. */
  dispose(): void {
    this.#storage.dispose();
  }

  [Symbol.dispose](): void {
    this.dispose();
  }
}
