import {
  allocate,
  FIXED_TABLE_BYTES,
  forget,
  kernel,
  memory,
  POINT_BYTES,
  pointSlot,
  read,
  release,
  scalarSlot,
} from "./kernel.ts";
import { type Point, pointCoordinates, pointOfCoordinates } from "./point.ts";
import { type Scalar, scalarBytes } from "./scalar.ts";

const finalizer = new FinalizationRegistry<number>(release);

/**
 * A point with a precomputed table of multiples, which makes multiplication about three times faster. The table uses 80
 * KiB of kernel memory, which is freed when the object is garbage collected.
 */
export class FixedBase {
  readonly point: Point;
  readonly #table: number;

  constructor(point: Point) {
    this.point = point;
    this.#table = allocate(FIXED_TABLE_BYTES);
    memory().set(pointCoordinates(point), pointSlot(0));
    kernel.makeFixedTable(this.#table, pointSlot(0));
    finalizer.register(this, this.#table);
  }

  /** Returns scalar · point, in constant time. */
  multiply(scalar: Scalar): Point {
    memory().set(scalarBytes(scalar), scalarSlot(0));
    kernel.multiplyFixedSecret(pointSlot(0), scalarSlot(0), this.#table);
    const product = pointOfCoordinates(read(pointSlot(0), POINT_BYTES));
    forget();
    return product;
  }

  /** Returns scalar · point, in variable time. */
  multiplyPublic(scalar: Scalar): Point {
    memory().set(scalarBytes(scalar), scalarSlot(0));
    kernel.multiplyFixedPublic(pointSlot(0), scalarSlot(0), this.#table);
    return pointOfCoordinates(read(pointSlot(0), POINT_BYTES));
  }
}
