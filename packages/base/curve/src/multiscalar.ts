import { allocate, kernel, memory, POINT_BYTES, release, releasePublic } from "./kernel.ts";

/** The largest number of points for which Straus's method is faster than Pippenger's. */
const STRAUS_LIMIT = 120;

const ODD_MULTIPLES_BYTES = 8 * POINT_BYTES;

/** The kernel addresses of products, alternating between a scalar and its point (or static table). */
export type ProductList = number[];

/** The minimum number of points at which a static table's buckets cost less than the doublings that they save. */
export const STATIC_FROM = 28;

/** Returns the window width that needs the fewest field multiplications for n points. */
function bucketBits(n: number): number {
  let best = 4;
  let least = Number.POSITIVE_INFINITY;
  for (let bits = 4; bits <= 13; bits++) {
    // Each window takes seven multiplications per two points, and eighteen per two buckets.
    const cost = Math.ceil(253 / bits) * (3.5 * n + 9 * 2 ** (bits - 1));
    if (cost < least) {
      least = cost;
      best = bits;
    }
  }
  return best;
}

function writeList(address: number, list: ProductList): void {
  new Uint32Array(memory().buffer, address, list.length).set(list);
}

function withWork(list: ProductList, workBytes: number, run: (list: number, work: number) => void): void {
  const addresses = allocate(4 * list.length);
  const work = allocate(workBytes);
  writeList(addresses, list);
  run(addresses, work);
  releasePublic(work);
  releasePublic(addresses);
}

/** Writes the sum of the products to `out`, in variable time. */
export function sumPublic(out: number, list: ProductList): void {
  const n = list.length / 2;
  if (n <= STRAUS_LIMIT) {
    withWork(list, n * (ODD_MULTIPLES_BYTES + 256) + 2048, (addresses, work) =>
      kernel.straus(out, n, addresses, work),
    );
  } else {
    const bits = bucketBits(n);
    withWork(list, kernel.pippengerWork(n, bits), (addresses, work) =>
      kernel.pippenger(out, n, addresses, bits, work),
    );
  }
}

/** Writes the sum of the products to `out` using static tables, in variable time. */
export function sumStatic(out: number, list: ProductList): void {
  const n = list.length / 2;
  withWork(list, kernel.shiftedSumWork(), (addresses, work) => kernel.shiftedSum(out, n, addresses, work));
}

/** Writes the sum of the products to `out`, in constant time. */
export function sumSecret(out: number, points: ProductList): void {
  const n = points.length / 2;
  const list = allocate(4 * points.length);
  const work = allocate(n * (64 + ODD_MULTIPLES_BYTES));
  writeList(list, points);
  kernel.multiSecret(out, n, list, work);
  release(work);
  release(list);
}
