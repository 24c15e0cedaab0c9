import { ed25519, ristretto255, ristretto255_hasher } from "@noble/curves/ed25519.js";
import * as fc from "fast-check";
import { afterAll, beforeAll, describe, expect, it } from "vitest";
import type * as Curve from "./index.ts";
import { curveWith, kernelForms, restoreForms } from "./testing/kernel-forms.ts";

// Checks every operation in the package against @noble/curves, with every kernel variant.

const OraclePoint = ristretto255.Point;
const ORDER = OraclePoint.Fn.ORDER;

function bigintOf(bytes: Uint8Array): bigint {
  let value = 0n;
  for (let i = bytes.length - 1; i >= 0; i--) value = (value << 8n) | BigInt(bytes[i]!);
  return value;
}

function bytesOf(value: bigint): Uint8Array {
  return Uint8Array.from({ length: 32 }, (_, i) => Number((value >> BigInt(8 * i)) & 255n));
}

const wide = fc.uint8Array({ minLength: 64, maxLength: 64 });
const edgeScalars = [
  0n,
  1n,
  2n,
  7n,
  8n,
  9n,
  15n,
  16n,
  ORDER - 1n,
  ORDER - 2n,
  (ORDER - 1n) / 2n,
  (ORDER + 1n) / 2n,
  2n ** 252n,
  2n ** 252n - 1n,
  2n ** 251n,
  2n ** 125n,
  2n ** 28n - 1n,
  0x8888888888888888888888888888888888888888888888888888888888888888n % ORDER,
];
const scalarValue = fc.oneof(
  { weight: 1, arbitrary: fc.constantFrom(...edgeScalars) },
  { weight: 3, arbitrary: wide.map((bytes) => bigintOf(bytes) % ORDER) },
);

describe.each(kernelForms)("the kernel %s", (_name, form) => {
  let curve: typeof Curve;

  beforeAll(async () => {
    curve = await curveWith(form);
  });

  afterAll(restoreForms);

  // The test runs are divided among the variants, which share all code above the field layer.
  const check = <Ts extends [unknown, ...unknown[]]>(
    runs: number,
    arbitraries: { [K in keyof Ts]: fc.Arbitrary<Ts[K]> },
    run: (...values: Ts) => void,
  ): Promise<void> =>
    fc.assert(
      fc.property(fc.tuple<Ts>(...arbitraries), (values) => {
        run(...values);
      }),
      { numRuns: runs / 2 },
    );

  /** The same point in this package and in the oracle. */
  const both = (bytes: Uint8Array) => {
    const theirs = ristretto255_hasher.deriveToCurve!(bytes) as InstanceType<typeof OraclePoint>;
    return { mine: curve.Point.fromUniformBytes(bytes), theirs };
  };

  it("adds, subtracts, multiplies, negates and inverts scalars", async () => {
    await check(300, [scalarValue, scalarValue, scalarValue], (a, b, c) => {
      const { Scalar } = curve;
      const x = Scalar.fromBigInt(a);
      const y = Scalar.fromBigInt(b);
      const z = Scalar.fromBigInt(c);
      const mod = (v: bigint): bigint => ((v % ORDER) + ORDER) % ORDER;
      expect(x.toBigInt()).toBe(a);
      expect(x.add(y).toBigInt()).toBe(mod(a + b));
      expect(x.subtract(y).toBigInt()).toBe(mod(a - b));
      expect(x.multiply(y).toBigInt()).toBe(mod(a * b));
      expect(x.multiplyAdd(y, z).toBigInt()).toBe(mod(a * b + c));
      expect(x.negate().toBigInt()).toBe(mod(-a));
      expect(x.equals(y)).toBe(a === b);
      expect(x.isZero()).toBe(a === 0n);
      expect(x.invert().multiply(x).toBigInt()).toBe(a === 0n ? 0n : 1n);
      expect(Scalar.fromBytes(bytesOf(a)).toBytes()).toEqual(bytesOf(a));
      expect(Scalar.batchInvert([x, y, z]).map((s) => s.toBigInt())).toEqual(
        [x, y, z].map((s) => s.invert().toBigInt()),
      );
    });
  });

  it("reduces 32-byte and 64-byte scalars, and rejects non-canonical ones", async () => {
    const { Scalar } = curve;
    const edges = [
      new Uint8Array(64),
      new Uint8Array(64).fill(255),
      Uint8Array.from([...bytesOf(ORDER), ...new Uint8Array(32)]),
      Uint8Array.from([...bytesOf(ORDER - 1n), ...new Uint8Array(32)]),
      Uint8Array.from([...new Uint8Array(32), ...new Uint8Array(32).fill(255)]),
    ];
    await check(500, [fc.oneof(fc.constantFrom(...edges), wide)], (bytes) => {
      expect(Scalar.fromBytesWide(bytes).toBigInt()).toBe(bigintOf(bytes) % ORDER);
      const half = bytes.slice(0, 32);
      expect(Scalar.fromBytesModOrder(half).toBigInt()).toBe(bigintOf(half) % ORDER);
      if (bigintOf(half) < ORDER) expect(Scalar.fromBytes(half).toBigInt()).toBe(bigintOf(half));
      else expect(() => Scalar.fromBytes(half)).toThrow("not below");
    });
    for (const value of [ORDER, ORDER + 1n, 2n ** 253n, 2n ** 256n - 1n])
      expect(() => Scalar.fromBytes(bytesOf(value))).toThrow(
        expect.objectContaining({ code: "SCALAR_NOT_CANONICAL" }),
      );
    for (const length of [0, 31, 33])
      expect(() => Scalar.fromBytes(new Uint8Array(length))).toThrow(
        expect.objectContaining({ code: "SCALAR_LENGTH" }),
      );
    expect(Scalar.fromBigInt(-1n).toBigInt()).toBe(ORDER - 1n);
    expect(Scalar.fromBigInt(ORDER + 5n).toBigInt()).toBe(5n);
  });

  it("maps to points, encodes them and applies group operations", async () => {
    await check(60, [wide, wide], (first, second) => {
      const { Point } = curve;
      const p = both(first);
      const q = both(second);
      const encoding = p.mine.encode();
      expect(encoding).toEqual(p.theirs.toBytes());
      expect(Point.decode(encoding).equals(p.mine)).toBe(true);
      expect(Point.decode(encoding).encode()).toEqual(encoding);
      expect(p.mine.add(q.mine).encode()).toEqual(p.theirs.add(q.theirs).toBytes());
      expect(p.mine.subtract(q.mine).encode()).toEqual(p.theirs.subtract(q.theirs).toBytes());
      expect(p.mine.double().encode()).toEqual(p.theirs.double().toBytes());
      expect(p.mine.negate().encode()).toEqual(p.theirs.negate().toBytes());
      expect(p.mine.add(p.mine.negate()).isIdentity()).toBe(true);
      expect(p.mine.add(p.mine).equals(p.mine.double())).toBe(true);
      expect(p.mine.add(Point.IDENTITY).equals(p.mine)).toBe(true);
      expect(p.mine.equals(q.mine)).toBe(false);
      expect(Point.encodeBatch([p.mine, q.mine, Point.IDENTITY])).toEqual([
        encoding,
        q.mine.encode(),
        new Uint8Array(32),
      ]);
    });
  });

  it("multiplies points with every method", async () => {
    await check(40, [wide, scalarValue, scalarValue], (bytes, a, b) => {
      const { FixedBase, Point, PointVector, Scalar } = curve;
      const { mine, theirs } = both(bytes);
      const x = Scalar.fromBigInt(a);
      const y = Scalar.fromBigInt(b);
      const product = theirs.multiplyUnsafe(a).toBytes();
      expect(mine.multiply(x).encode()).toEqual(product);
      expect(mine.multiplyPublic(x).encode()).toEqual(product);
      const fixed = new FixedBase(mine);
      expect(fixed.multiply(x).encode()).toEqual(product);
      expect(fixed.multiplyPublic(x).encode()).toEqual(product);
      // Two at a time, and one left over.
      const double = theirs.double().multiplyUnsafe(a).toBytes();
      using vector = PointVector.from([mine, mine.double(), Point.IDENTITY, mine.double(), mine]);
      using products = vector.multiply(x);
      expect(products.encode()).toEqual([product, double, new Uint8Array(32), double, product]);
      expect(Point.encodeBatch(Point.multiplyBatch(x, vector.toPoints()))).toEqual(products.encode());
      expect(Point.multiplyBatch(x, [])).toEqual([]);
      expect(Point.multiplyBatchEncoded(x, vector.toPoints())).toEqual(products.encode());
      expect(Point.multiplyBatchEncoded(x, [mine])).toEqual([product]);
      expect(Point.multiplyBatchEncoded(x, [])).toEqual([]);
      const baseProduct = OraclePoint.BASE.multiplyUnsafe(b).toBytes();
      expect(Point.multiplyBase(y).encode()).toEqual(baseProduct);
      expect(Point.multiplyBasePublic(y).encode()).toEqual(baseProduct);
      const sum = theirs.multiplyUnsafe(a).add(OraclePoint.BASE.multiplyUnsafe(b)).toBytes();
      expect(Point.doubleMultiplyBasePublic(x, mine, y).encode()).toEqual(sum);
      expect(Point.doubleMultiplyPublic(x, mine, y, Point.BASE).encode()).toEqual(sum);
      expect(Point.multiMultiply([x, y], [mine, Point.BASE]).encode()).toEqual(sum);
      expect(Point.multiMultiplyPublic([x, y], [mine, Point.BASE]).encode()).toEqual(sum);
    });
  });

  it("computes a ring step's three sums, both alone and paired with another ring", async () => {
    const kinds = ["random", "identity", "opposite", "cancelling"] as const;
    const member = fc.tuple(wide, scalarValue, scalarValue, scalarValue, fc.constantFrom(...kinds));
    type Member = typeof member extends fc.Arbitrary<infer T> ? T : never;
    const build = ([bytes, a, b, c, kind]: Member) => {
      const { Point, Scalar } = curve;
      const x = Scalar.fromBigInt(a);
      const r0 = kind === "cancelling" ? x : Scalar.fromBigInt(b);
      const r1 = Scalar.fromBigInt(c);
      const hashed = Point.fromUniformBytes(bytes);
      const key = hashed.double().add(Point.BASE);
      const images = {
        random: key.negate(),
        identity: Point.IDENTITY,
        opposite: hashed.negate(),
        cancelling: hashed.negate(),
      };
      const image = images[kind];
      const difference = kind === "random" ? hashed.add(key) : Point.IDENTITY;
      const sums = [
        Point.multiplyBase(r0).add(key.multiply(x)).encode(),
        hashed.multiply(r0).add(image.multiply(x)).encode(),
        Point.multiplyBase(r1).add(difference.multiply(x)).encode(),
      ];
      const encoded = {
        ...{ c: x, r0, r1, key: key.encode(), keyHash: bytes, keyImage: image },
        ...{ outputCommitment: key, commitment: key.subtract(difference).encode() },
      };
      return { operands: [x, r0, r1, key, hashed, image, difference] as const, encoded, sums };
    };
    const compare = (first: Member, second: Member): void => {
      const { ringStepPublic, encodedRingStepsPublic: steps } = curve;
      const a = build(first);
      const b = build(second);
      // Cached key image tables are reused for later members of the same ring, but not for other rings.
      for (let again = 0; again < 2; again++) {
        expect(ringStepPublic(...a.operands)).toEqual(a.sums);
        expect(steps(a.encoded, b.encoded)).toEqual([a.sums, b.sums]);
      }
      expect(steps(a.encoded, a.encoded)).toEqual([a.sums, a.sums]);
      expect(steps(b.encoded, a.encoded)).toEqual([b.sums, a.sums]);
      expect(steps(b.encoded)).toEqual([b.sums]);
      // An invalid point in one ring does not affect the other.
      const odd = new Uint8Array(32).fill(1);
      expect(steps({ ...a.encoded, key: odd }, b.encoded)).toEqual([undefined, b.sums]);
      expect(steps(a.encoded, { ...b.encoded, commitment: odd })).toEqual([a.sums, undefined]);
      expect(steps({ ...a.encoded, key: new Uint8Array(33) })).toEqual([undefined]);
    };
    await check(20, [member, member], compare);
    const bytes = new Uint8Array(64).fill(7);
    compare([bytes, 0n, 0n, 0n, "random"], [bytes, ORDER - 1n, ORDER - 1n, 1n, "opposite"]);
    compare([bytes, 5n, 0n, 0n, "cancelling"], [bytes, 0n, 1n, 0n, "identity"]);
  });

  it("handles the identity correctly", () => {
    const { Point, Scalar } = curve;
    const s = Scalar.random();
    expect(Point.IDENTITY.encode()).toEqual(new Uint8Array(32));
    expect(Point.decode(new Uint8Array(32)).isIdentity()).toBe(true);
    expect(Point.IDENTITY.multiply(s).isIdentity()).toBe(true);
    expect(Point.IDENTITY.multiplyPublic(s).isIdentity()).toBe(true);
    expect(Point.BASE.multiply(Scalar.ZERO).isIdentity()).toBe(true);
    expect(Point.BASE.multiplyPublic(Scalar.ZERO).isIdentity()).toBe(true);
    expect(Point.multiplyBase(Scalar.ZERO).isIdentity()).toBe(true);
    expect(Point.IDENTITY.double().isIdentity()).toBe(true);
    expect(Point.BASE.isIdentity()).toBe(false);
  });

  it("treats points that differ by torsion as equal, with the same encoding", async () => {
    // Write the coordinates of B + T directly into the kernel, for each T in the even part of the eight-torsion.
    const { kernel, memory, POINT_BYTES, read } = await import("./kernel.ts");
    const { pointCoordinates, pointOfCoordinates } = await import("./point.ts");
    const torsion = ed25519.Point.fromHex("26e8958fc2b227b045c3f489f2ef98f0d5dfac05d3c63339b13802886d53fc05");
    const field = ed25519.Point.Fp;
    for (let i = 0n; i < 8n; i += 2n) {
      const t = torsion.multiplyUnsafe(i);
      const sum = ed25519.Point.BASE.multiply(7n).add(t).toAffine();
      const at = kernel.heapBase();
      // Use the kernel's own coordinate decoder to fill the lanes.
      memory().set(bytesOf(sum.x), at);
      memory().set(bytesOf(sum.y), at + 32);
      memory().set(bytesOf(field.mul(sum.x, sum.y)), at + 64);
      memory().set(bytesOf(1n), at + 96);
      kernel.setCoordinates(at + 128, at);
      const point = pointOfCoordinates(read(at + 128, POINT_BYTES));
      const expected = curve.Point.multiplyBase(curve.Scalar.fromBigInt(7n));
      expect(pointCoordinates(point)).not.toEqual(pointCoordinates(expected));
      expect(point.equals(expected)).toBe(true);
      expect(point.encode()).toEqual(expected.encode());
      const identity = t.toAffine();
      memory().set(bytesOf(identity.x), at);
      memory().set(bytesOf(identity.y), at + 32);
      memory().set(bytesOf(field.mul(identity.x, identity.y)), at + 64);
      kernel.setCoordinates(at + 128, at);
      const neutral = pointOfCoordinates(read(at + 128, POINT_BYTES));
      expect(neutral.isIdentity()).toBe(true);
      expect(neutral.encode()).toEqual(new Uint8Array(32));
      expect(neutral.equals(curve.Point.IDENTITY)).toBe(true);
    }
  });

  it("decodes exactly what the oracle decodes", async () => {
    const { Point } = curve;
    const near = fc.tuple(wide, fc.nat({ max: 255 })).map(([bytes, bit]) => {
      const encoding = both(bytes).mine.encode();
      encoding[bit >> 3]! ^= 1 << (bit & 7);
      return encoding;
    });
    const candidates = fc.oneof(near, fc.uint8Array({ minLength: 32, maxLength: 32 }));
    await check(200, [candidates, candidates], (first, second) => {
      const expected = [first, second].map((bytes) => {
        try {
          return OraclePoint.fromBytes(bytes).toBytes();
        } catch {
          return undefined;
        }
      });
      expect(Point.tryDecodeBatch([first, second]).map((p) => p?.encode())).toEqual(expected);
      expect(Point.tryDecode(first)?.encode()).toEqual(expected[0]);
    });
    for (const length of [0, 31, 33, 64]) {
      expect(Point.tryDecode(new Uint8Array(length))).toBeUndefined();
      expect(() => Point.decode(new Uint8Array(length))).toThrow(
        expect.objectContaining({ code: "POINT_LENGTH" }),
      );
      expect(Point.tryDecodeBatch([new Uint8Array(length), Point.BASE.encode()])[1]).toBeDefined();
    }
    expect(() => Point.fromUniformBytes(new Uint8Array(63))).toThrow(
      expect.objectContaining({ code: "UNIFORM_LENGTH" }),
    );
  });
});
