import * as fc from "fast-check";
import { describe, expect, it } from "vitest";
import { kernelForms } from "./testing/kernel-forms.ts";

// Tests field arithmetic with the largest possible limbs. The point formulas are polynomials, so they can be checked
// with any field elements as coordinates, even off the curve.

const P = 2n ** 255n - 19n;
const mod = (v: bigint): bigint => ((v % P) + P) % P;
const D = 37095705934669439343138083508754565189542113879843219016388785533085940283555n;

/** Returns the number that has the same limb at every position of a radix. */
function repeated(limb: bigint, bits: bigint, count: bigint): bigint {
  let value = 0n;
  for (let i = 0n; i < count; i++) value += limb << (bits * i);
  return value;
}

const extremes = [
  0n,
  1n,
  2n,
  19n,
  P - 1n,
  P - 2n,
  P - 19n,
  // The largest and smallest balanced 51-bit limbs, both uniform and alternating.
  repeated(2n ** 50n - 1n, 51n, 5n),
  repeated(2n ** 50n, 51n, 5n),
  -repeated(2n ** 50n, 51n, 5n),
  repeated(2n ** 50n, 102n, 3n),
  repeated(2n ** 50n - 1n, 102n, 3n),
  repeated(2n ** 50n, 102n, 2n) << 51n,
  2n ** 50n,
  2n ** 254n,
  // All-ones limbs in radix 2^25.5.
  repeated(2n ** 26n - 1n, 51n, 5n),
  repeated(2n ** 25n - 1n, 51n, 5n) << 26n,
  2n ** 254n - 1n,
].map(mod);

const element = fc.oneof(fc.constantFrom(...extremes), fc.bigInt({ min: 0n, max: P - 1n }));
const point = fc.tuple(element, element, element, element);
type Coordinates = readonly [x: bigint, y: bigint, t: bigint, z: bigint];

function extended(e: bigint, f: bigint, g: bigint, h: bigint): Coordinates {
  return [mod(e * f), mod(g * h), mod(e * h), mod(f * g)];
}

function doubled([x, y, , z]: Coordinates): Coordinates {
  const a = x * x;
  const b = y * y;
  const h = a + b;
  const g = a - b;
  return extended(h - (x + y) ** 2n, 2n * z * z + g, g, h);
}

function added([x1, y1, t1, z1]: Coordinates, [x2, y2, t2, z2]: Coordinates): Coordinates {
  const a = (y1 - x1) * (y2 - x2);
  const b = (y1 + x1) * (y2 + x2);
  const c = 2n * D * t1 * t2;
  const d = 2n * z1 * z2;
  return extended(b - a, d - c, d + c, b + a);
}

function negated([x, y, t, z]: Coordinates): Coordinates {
  return [mod(-x), y, mod(-t), z];
}

const IDENTITY: Coordinates = [0n, 1n, 0n, 1n];

function inverse(v: bigint): bigint {
  let result = 1n;
  for (let base = v, exponent = P - 2n; exponent > 0n; exponent >>= 1n, base = mod(base * base))
    if (exponent & 1n) result = mod(result * base);
  return result;
}

/**
 * Computes the bucket sum of points times digits from -8 to 8, in the kernel's order, which matters for off-curve
 * points.
 */
function bucketSum(points: readonly Coordinates[], digits: readonly number[]): Coordinates {
  const buckets = Array<Coordinates>(9).fill(IDENTITY);
  // Alternate between points from the first and second halves.
  const half = points.length >> 1;
  const order = points.map((_, i) => (i < 2 * half ? (i >> 1) + (i & 1) * half : i));
  for (const i of order) {
    const [x, y, t, z] = points[i]!;
    const size = Math.abs(digits[i]!);
    if (size === 0) continue;
    const byZ = inverse(z);
    const affine: Coordinates = [mod(x * byZ), mod(y * byZ), mod(t * byZ), 1n];
    buckets[size] = added(buckets[size]!, digits[i]! > 0 ? affine : negated(affine));
  }
  const running: [Coordinates, Coordinates] = [IDENTITY, IDENTITY];
  const total: [Coordinates, Coordinates] = [IDENTITY, IDENTITY];
  for (let size = 4; size > 0; size--) {
    for (const upper of [0, 1]) {
      running[upper] = added(running[upper]!, buckets[size + 4 * upper]!);
      total[upper] = added(total[upper]!, running[upper]!);
    }
  }
  return added(added(doubled(doubled(running[1])), total[0]), total[1]);
}

describe.each(kernelForms)("field arithmetic of the kernel %s", (_name, form) => {
  const kernel = form();
  const memory = new Uint8Array(kernel.memory.buffer);
  const at = kernel.heapBase();
  const p = at + 1024;
  const q = p + kernel.pointBytes();
  const out = q + kernel.pointBytes();

  function put(address: number, coordinates: Coordinates): void {
    for (const [i, value] of coordinates.entries())
      for (let j = 0; j < 32; j++) memory[at + 32 * i + j] = Number((value >> BigInt(8 * j)) & 255n);
    kernel.setCoordinates(address, at);
  }

  function get(address: number): Coordinates {
    kernel.getCoordinates(at, address);
    const value = (i: number): bigint => {
      let v = 0n;
      for (let j = 31; j >= 0; j--) v = (v << 8n) | BigInt(memory[at + 32 * i + j]!);
      return v;
    };
    return [value(0), value(1), value(2), value(3)];
  }

  it("doubles, adds, subtracts and negates", async () => {
    await fc.assert(
      fc.property(point, point, (first, second) => {
        put(p, first);
        put(q, second);
        expect(get(p)).toEqual(first);
        kernel.double(out, p);
        expect(get(out)).toEqual(doubled(first));
        kernel.add(out, p, q);
        expect(get(out)).toEqual(added(first, second));
        kernel.subtract(out, p, q);
        expect(get(out)).toEqual(added(first, negated(second)));
        kernel.negate(out, p);
        expect(get(out)).toEqual(negated(first));
        // Repeat on the results, whose limbs are not canonical.
        kernel.double(out, p);
        kernel.double(out, out);
        kernel.add(out, out, q);
        kernel.add(out, out, p);
        kernel.subtract(out, out, q);
        expect(get(out)).toEqual(
          added(added(added(doubled(doubled(first)), second), first), negated(second)),
        );
      }),
      { numRuns: 1000 },
    );
  });

  it("adds to buckets and sums them", async () => {
    const digit = fc.integer({ min: -7, max: 7 });
    const whole = point.filter(([, , , z]) => z !== 0n);
    await fc.assert(
      fc.property(fc.array(fc.tuple(whole, digit), { minLength: 1, maxLength: 5 }), (products) => {
        const n = products.length;
        const list = new Uint32Array(kernel.memory.buffer, at + 4096, 2 * n);
        for (const [i, [coordinates, d]] of products.entries()) {
          const address = at + 8192 + i * kernel.pointBytes();
          put(address, coordinates);
          const scalar = at + 6144 + 32 * i;
          memory.fill(0, scalar, scalar + 32);
          // A negative digit results from carrying 1 into the next window.
          memory[scalar] = d < 0 ? d + 16 : d;
          list.set([scalar, address], 2 * i);
        }
        kernel.pippenger(out, n, at + 4096, 4, at + 16_384);
        const points = products.map(([coordinates]) => coordinates);
        const low = bucketSum(
          points,
          products.map(([, d]) => d),
        );
        const high = bucketSum(
          points,
          products.map(([, d]) => (d < 0 ? 1 : 0)),
        );
        const sixteenfold = doubled(doubled(doubled(doubled(added(IDENTITY, high)))));
        const expected = added(sixteenfold, low);
        // The coordinates are equal up to a common factor.
        const found = get(out);
        for (const i of [0, 1, 2, 3])
          for (const j of [0, 1, 2, 3])
            expect(mod(found[i]! * expected[j]!)).toBe(mod(found[j]! * expected[i]!));
      }),
      { numRuns: 30 },
    );
  });
});
