import { CurveError } from "./error.ts";
import {
  allocate,
  bytesSlot,
  DOUBLED_WORK_BYTES,
  ENCODED_BYTES,
  forget,
  kernel,
  memory,
  POINT_BYTES,
  pointSlot,
  read,
  release,
  releasePublic,
  SCALAR_BYTES,
  scalarSlot,
  wideSlot,
} from "./kernel.ts";
import { type ProductList, sumPublic, sumSecret } from "./multiscalar.ts";
import { Scalar, scalarBytes } from "./scalar.ts";

const HALF = Scalar.fromBigInt(2n).invert();

let readCoordinates: (point: Point) => Uint8Array;
let wrap: (coordinates: Uint8Array) => Point;

/** Exposes the class's private members to this module. React Native's compiler does not support static blocks. */
function exposePrivate(coordinates: typeof readCoordinates, create: typeof wrap): typeof wrap {
  readCoordinates = coordinates;
  wrap = create;
  return create;
}

/** An immutable element of ristretto255 (RFC 9496). */
export class Point {
  /** The extended coordinates, in the kernel's representation. */
  readonly #coordinates: Uint8Array;

  private constructor(coordinates: Uint8Array) {
    this.#coordinates = coordinates;
  }

  /** The base point B. */
  static readonly BASE: Point = exposePrivate(
    (point) => point.#coordinates,
    (coordinates) => new Point(coordinates),
  )(read(kernel.basePoint(), POINT_BYTES));
  /** The identity element, which encodes as 32 zero bytes. */
  static readonly IDENTITY: Point = Point.#make((out) => kernel.setIdentity(out));

  static #make(write: (out: number) => void): Point {
    write(pointSlot(0));
    return new Point(read(pointSlot(0), POINT_BYTES));
  }

  static #makeSecret(write: (out: number) => void): Point {
    const point = Point.#make(write);
    forget();
    return point;
  }

  /**
   * Decodes a point from its canonical 32-byte encoding (RFC 9496 section 4.3.1).
   * @throws CurveError POINT_LENGTH, POINT_INVALID
   */
  static decode(bytes: Uint8Array): Point {
    if (bytes.length !== ENCODED_BYTES)
      throw new CurveError("POINT_LENGTH", `point must be ${ENCODED_BYTES} bytes, got ${bytes.length}`);
    const point = Point.tryDecode(bytes);
    if (point === undefined)
      throw new CurveError("POINT_INVALID", "bytes are not a canonical ristretto255 encoding");
    return point;
  }

  /** Decodes a point from its canonical 32-byte encoding. Returns undefined for any other input. */
  static tryDecode(bytes: Uint8Array): Point | undefined {
    if (bytes.length !== ENCODED_BYTES) return undefined;
    memory().set(bytes, bytesSlot(0));
    const valid = kernel.decodePair(pointSlot(0), pointSlot(1), bytesSlot(0), bytesSlot(0));
    return (valid & 1) === 1 ? new Point(read(pointSlot(0), POINT_BYTES)) : undefined;
  }

  /**
   * Decodes many points, two at a time, at half the per-point cost of `tryDecode`. Invalid encodings yield undefined.
   * The points share one buffer, which stays alive as long as any of them does.
   */
  static tryDecodeBatch(encodings: readonly Uint8Array[]): (Point | undefined)[] {
    const bytes = memory();
    // Allocating a buffer per point would add 10% to the cost of decoding.
    const decoded = new Uint8Array((encodings.length + 1) * POINT_BYTES);
    const pair = bytes.subarray(pointSlot(0), pointSlot(2));
    let valid = 0;
    return encodings.map((encoding, i) => {
      const at = i * POINT_BYTES;
      if (i % 2 === 0) {
        const second = encodings[i + 1];
        if (encoding.length === ENCODED_BYTES) bytes.set(encoding, bytesSlot(0));
        if (second?.length === ENCODED_BYTES) bytes.set(second, bytesSlot(1));
        valid = kernel.decodePair(pointSlot(0), pointSlot(1), bytesSlot(0), bytesSlot(1));
        decoded.set(pair, at);
      }
      const isPoint = encoding.length === ENCODED_BYTES && ((valid >> (i % 2)) & 1) === 1;
      return isPoint ? new Point(decoded.subarray(at, at + POINT_BYTES)) : undefined;
    });
  }

  /**
   * Maps 64 uniformly random bytes to a point with the one-way map of RFC 9496 section 4.3.4.
   * @throws CurveError UNIFORM_LENGTH
   */
  static fromUniformBytes(bytes: Uint8Array): Point {
    if (bytes.length !== 64)
      throw new CurveError("UNIFORM_LENGTH", `expected 64 uniform bytes, got ${bytes.length}`);
    memory().set(bytes, wideSlot);
    return Point.#makeSecret((out) => kernel.fromUniform(out, wideSlot));
  }

  /** Encodes many points, two at a time, at half the per-point cost of `encode`. */
  static encodeBatch(points: readonly Point[]): Uint8Array[] {
    const encodings: Uint8Array[] = [];
    const bytes = memory();
    for (let i = 0; i < points.length; i += 2) {
      const second = points[i + 1];
      bytes.set(points[i]!.#coordinates, pointSlot(0));
      if (second !== undefined) bytes.set(second.#coordinates, pointSlot(1));
      kernel.encodePair(
        bytesSlot(0),
        bytesSlot(1),
        pointSlot(0),
        second === undefined ? pointSlot(0) : pointSlot(1),
      );
      encodings.push(read(bytesSlot(0), ENCODED_BYTES));
      if (second !== undefined) encodings.push(read(bytesSlot(1), ENCODED_BYTES));
    }
    forget();
    return encodings;
  }

  /** Returns the canonical 32-byte encoding (RFC 9496 section 4.3.2). */
  encode(): Uint8Array {
    memory().set(this.#coordinates, pointSlot(0));
    kernel.encodePair(bytesSlot(0), bytesSlot(1), pointSlot(0), pointSlot(0));
    const encoding = read(bytesSlot(0), ENCODED_BYTES);
    forget();
    return encoding;
  }

  #combine(other: Point, operation: (out: number, p: number, q: number) => void): Point {
    const bytes = memory();
    bytes.set(this.#coordinates, pointSlot(1));
    bytes.set(other.#coordinates, pointSlot(2));
    operation(pointSlot(0), pointSlot(1), pointSlot(2));
    const result = new Point(read(pointSlot(0), POINT_BYTES));
    forget();
    return result;
  }

  add(other: Point): Point {
    return this.#combine(other, kernel.add);
  }

  subtract(other: Point): Point {
    return this.#combine(other, kernel.subtract);
  }

  negate(): Point {
    memory().set(this.#coordinates, pointSlot(1));
    return Point.#makeSecret((out) => kernel.negate(out, pointSlot(1)));
  }

  double(): Point {
    memory().set(this.#coordinates, pointSlot(1));
    return Point.#makeSecret((out) => kernel.double(out, pointSlot(1)));
  }

  equals(other: Point): boolean {
    const bytes = memory();
    bytes.set(this.#coordinates, pointSlot(1));
    bytes.set(other.#coordinates, pointSlot(2));
    const equal = kernel.equals(pointSlot(1), pointSlot(2)) === 1;
    forget();
    return equal;
  }

  isIdentity(): boolean {
    memory().set(this.#coordinates, pointSlot(1));
    const identity = kernel.isIdentity(pointSlot(1)) === 1;
    forget();
    return identity;
  }

  /** Returns scalar · this, in constant time. */
  multiply(scalar: Scalar): Point {
    const bytes = memory();
    bytes.set(scalarBytes(scalar), scalarSlot(0));
    bytes.set(this.#coordinates, pointSlot(1));
    kernel.multiplySecret(pointSlot(0), scalarSlot(0), pointSlot(1));
    const product = new Point(read(pointSlot(0), POINT_BYTES));
    forget();
    return product;
  }

  /**
   * Multiplies each point by `scalar` in constant time. Processes two points at a time, which is 25% faster per point
   * than `multiply`. Used for view key scanning.
   */
  static multiplyBatch(scalar: Scalar, points: readonly Point[]): Point[] {
    const bytes = memory();
    bytes.set(scalarBytes(scalar), scalarSlot(0));
    const products: Point[] = [];
    for (let i = 0; i < points.length; i += 2) {
      const second = points[i + 1];
      bytes.set(points[i]!.#coordinates, pointSlot(0));
      if (second === undefined) {
        kernel.multiplySecret(pointSlot(2), scalarSlot(0), pointSlot(0));
      } else {
        bytes.set(second.#coordinates, pointSlot(1));
        kernel.multiplyTwoSecret(pointSlot(2), pointSlot(3), scalarSlot(0), pointSlot(0), pointSlot(1));
      }
      products.push(new Point(read(pointSlot(2), POINT_BYTES)));
      if (second !== undefined) products.push(new Point(read(pointSlot(3), POINT_BYTES)));
    }
    forget();
    return products;
  }

  /**
   * Multiplies each point by `scalar` in constant time, like `multiplyBatch`, and returns the encodings. Encoding takes
   * one shared inversion instead of one square root per point.
   */
  static multiplyBatchEncoded(scalar: Scalar, points: readonly Point[]): Uint8Array[] {
    const n = points.length;
    // Multiply by half the scalar, because the encoding step doubles each point.
    const products = Point.multiplyBatch(scalar.multiply(HALF), points);
    const work = Math.ceil(n / 2) * DOUBLED_WORK_BYTES;
    const at = allocate(n * (POINT_BYTES + ENCODED_BYTES) + work);
    const encodedAt = at + n * POINT_BYTES;
    const bytes = memory();
    for (const [i, product] of products.entries()) bytes.set(product.#coordinates, at + i * POINT_BYTES);
    kernel.encodeDoubled(encodedAt, at, n, encodedAt + n * ENCODED_BYTES);
    const encodings = products.map((_, i) => read(encodedAt + i * ENCODED_BYTES, ENCODED_BYTES));
    release(at);
    forget();
    return encodings;
  }

  /** Returns scalar · this, in variable time. Use only with public scalars. */
  multiplyPublic(scalar: Scalar): Point {
    const bytes = memory();
    bytes.set(scalarBytes(scalar), scalarSlot(0));
    bytes.set(this.#coordinates, pointSlot(1));
    return Point.#make((out) => kernel.multiplyPublic(out, scalarSlot(0), pointSlot(1)));
  }

  /** Returns scalar · B in constant time, using a precomputed table. */
  static multiplyBase(scalar: Scalar): Point {
    memory().set(scalarBytes(scalar), scalarSlot(0));
    kernel.multiplyFixedSecret(pointSlot(0), scalarSlot(0), kernel.baseFixed());
    const product = new Point(read(pointSlot(0), POINT_BYTES));
    forget();
    return product;
  }

  /** Returns scalar · B, in variable time. */
  static multiplyBasePublic(scalar: Scalar): Point {
    memory().set(scalarBytes(scalar), scalarSlot(0));
    return Point.#make((out) => kernel.multiplyFixedPublic(out, scalarSlot(0), kernel.baseFixed()));
  }

  /** Returns a · A + b · B, where B is the base point, in variable time. */
  static doubleMultiplyBasePublic(a: Scalar, A: Point, b: Scalar): Point {
    const bytes = memory();
    bytes.set(scalarBytes(a), scalarSlot(0));
    bytes.set(scalarBytes(b), scalarSlot(1));
    bytes.set(A.#coordinates, pointSlot(1));
    return Point.#make((out) =>
      kernel.doubleMultiplyBasePublic(out, scalarSlot(0), pointSlot(1), scalarSlot(1)),
    );
  }

  /** Returns a · A + b · B, in variable time. */
  static doubleMultiplyPublic(a: Scalar, A: Point, b: Scalar, B: Point): Point {
    const bytes = memory();
    bytes.set(scalarBytes(a), scalarSlot(0));
    bytes.set(scalarBytes(b), scalarSlot(1));
    bytes.set(A.#coordinates, pointSlot(1));
    bytes.set(B.#coordinates, pointSlot(2));
    return Point.#make((out) =>
      kernel.doubleMultiplyPublic(out, scalarSlot(0), pointSlot(1), scalarSlot(1), pointSlot(2)),
    );
  }

  /**
   * Returns the sum of scalars[i] · points[i], in constant time.
   * @throws CurveError LENGTH_MISMATCH
   */
  static multiMultiply(scalars: readonly Scalar[], points: readonly Point[]): Point {
    return Point.#sum(scalars, points, true);
  }

  /**
   * Returns the sum of scalars[i] · points[i], in variable time. Uses Straus's interleaved windows for small inputs and
   * Pippenger's bucket method for large ones.
   * @throws CurveError LENGTH_MISMATCH
   */
  static multiMultiplyPublic(scalars: readonly Scalar[], points: readonly Point[]): Point {
    return Point.#sum(scalars, points, false);
  }

  static #sum(scalars: readonly Scalar[], points: readonly Point[], secret: boolean): Point {
    const n = points.length;
    if (scalars.length !== n)
      throw new CurveError("LENGTH_MISMATCH", `expected ${n} scalars (one per point), got ${scalars.length}`);
    if (n === 0) return Point.IDENTITY;
    const at = allocate(n * (POINT_BYTES + SCALAR_BYTES));
    const bytes = memory();
    const list: ProductList = [];
    for (let i = 0; i < n; i++) {
      const point = at + i * POINT_BYTES;
      const scalar = at + n * POINT_BYTES + i * SCALAR_BYTES;
      bytes.set(points[i]!.#coordinates, point);
      bytes.set(scalarBytes(scalars[i]!), scalar);
      list.push(scalar, point);
    }
    if (secret) sumSecret(pointSlot(0), list);
    else sumPublic(pointSlot(0), list);
    const sum = new Point(read(pointSlot(0), POINT_BYTES));
    if (secret) {
      release(at);
      forget();
    } else releasePublic(at);
    return sum;
  }
}

/**
 * Returns the point's internal coordinates without copying them. Internal to this package; do not modify the result.
 */
export function pointCoordinates(point: Point): Uint8Array {
  return readCoordinates(point);
}

/** Creates a point that takes ownership of coordinates read from the kernel. */
export function pointOfCoordinates(coordinates: Uint8Array): Point {
  return wrap(coordinates);
}
