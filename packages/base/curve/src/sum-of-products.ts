import { CurveError } from "./error.ts";
import {
  allocate,
  forget,
  kernel,
  memory,
  POINT_BYTES,
  pointSlot,
  read,
  release,
  SCALAR_BYTES,
  STATIC_TABLE_BYTES,
} from "./kernel.ts";
import { type ProductList, STATIC_FROM, sumPublic, sumSecret, sumStatic } from "./multiscalar.ts";
import { Point, pointOfCoordinates } from "./point.ts";
import { PointVector } from "./point-vector.ts";
import type { Scalar } from "./scalar.ts";
import { ScalarVector } from "./scalar-vector.ts";
import { StaticTable } from "./static-table.ts";

/** Equal-length lists of scalars and points. Each scalar multiplies the point at the same index. */
export interface Product {
  readonly scalars: ScalarVector | readonly Scalar[];
  readonly points: PointVector | StaticTable | readonly Point[];
}

function run(products: readonly Product[], secret: boolean): Point {
  const owned: { dispose(): void }[] = [];
  const list: ProductList = [];
  const statics: ProductList = [];
  const staticCount = products.reduce(
    (sum, { points }) => sum + (points instanceof StaticTable ? points.length : 0),
    0,
  );
  const useTables = !secret && staticCount >= STATIC_FROM;
  try {
    for (const { scalars, points } of products) {
      if (scalars.length !== points.length)
        throw new CurveError(
          "LENGTH_MISMATCH",
          `expected ${points.length} scalars (one per point), got ${scalars.length}`,
        );
      let scalarsAt: ScalarVector;
      if (scalars instanceof ScalarVector) scalarsAt = scalars;
      else {
        scalarsAt = ScalarVector.from(scalars);
        owned.push(scalarsAt);
      }
      let pointsAt: PointVector | StaticTable;
      if (points instanceof PointVector || points instanceof StaticTable) pointsAt = points;
      else {
        pointsAt = PointVector.from(points);
        owned.push(pointsAt);
      }
      const table = pointsAt instanceof StaticTable ? pointsAt : undefined;
      const withTable = table !== undefined && useTables;
      const target = withTable ? statics : list;
      const start = withTable ? table.address : (table?.points ?? pointsAt).address;
      const step = withTable ? STATIC_TABLE_BYTES : POINT_BYTES;
      const scalarsStart = scalarsAt.address;
      for (let i = 0; i < points.length; i++) target.push(scalarsStart + i * SCALAR_BYTES, start + i * step);
    }
    if (list.length + statics.length === 0) return Point.IDENTITY;
    if (secret) sumSecret(pointSlot(0), list);
    else {
      if (list.length > 0) sumPublic(pointSlot(0), list);
      else kernel.setIdentity(pointSlot(0));
      if (statics.length > 0) {
        sumStatic(pointSlot(1), statics);
        kernel.add(pointSlot(0), pointSlot(0), pointSlot(1));
      }
    }
    return pointOfCoordinates(read(pointSlot(0), POINT_BYTES));
  } finally {
    for (const vector of owned) vector.dispose();
    if (secret) forget();
  }
}

/**
 * Returns the sum of all products, in variable time. Points from a `StaticTable` use its precomputed multiples if there
 * are enough of them. The remaining points use Straus's method, or Pippenger's if there are more than 120.
 * @throws CurveError LENGTH_MISMATCH, DISPOSED
 */
export function sumOfProductsPublic(products: readonly Product[]): Point {
  return run(products, false);
}

/**
 * Returns the sum of all products, in constant time. Use this for secret scalars.
 * @throws CurveError LENGTH_MISMATCH, DISPOSED
 */
export function sumOfProducts(products: readonly Product[]): Point {
  return run(products, true);
}

/**
 * Returns the sum over i of `ones[i]` if `bits[i]` is 1, or `zeros[i]` if it is 0. This commits to secret bits with one
 * addition per bit, in constant time.
 * @param bits One byte per point, either 0 or 1.
 * @throws CurveError LENGTH_MISMATCH, DISPOSED
 */
export function selectedSum(bits: Uint8Array, zeros: PointVector, ones: PointVector): Point {
  const n = bits.length;
  if (zeros.length !== n || ones.length !== n)
    throw new CurveError(
      "LENGTH_MISMATCH",
      `expected ${n} points in each vector (one per bit), got ${zeros.length} and ${ones.length}`,
    );
  const at = allocate(n);
  memory().set(bits, at);
  kernel.selectedSum(pointSlot(0), n, at, zeros.address, ones.address);
  const sum = pointOfCoordinates(read(pointSlot(0), POINT_BYTES));
  release(at);
  forget();
  return sum;
}
