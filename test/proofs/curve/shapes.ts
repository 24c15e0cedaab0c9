/** How each variant of the kernel stores numbers and points, and the bounds that its operations rely on. */
import { powerOfTwo, type Range } from "../arithmetic/integer.ts";
import type { CurveVariant } from "../kernels.ts";

export interface Limb extends Range {
  readonly offset: number;
  readonly type: "u32" | "u64" | "f64";
  /** The limb contributes `(value - bias) weight` to its number. */
  readonly weight: bigint;
  readonly bias: bigint;
}

/** The layout of one or two objects, each of which consists of some numbers. */
export interface Shape {
  /** The meaning of the numbers. Objects of one kind have their coordinates in the same order. */
  readonly kind: "element" | "bytes" | "point" | "cached" | "entry" | "bucket";
  readonly size: number;
  /** The limbs of each coordinate of each object. */
  readonly lanes: readonly (readonly (readonly Limb[])[])[];
}

interface FieldLayout {
  readonly pairSize: number;
  /** The limbs of one unit, at their offsets in an element that is stored on its own. */
  readonly limbs: readonly Limb[];
  /** Returns the offset of a limb in a pair of elements. */
  readonly locate: (limb: number, lane: number) => number;
  /** The units of Y - X and Y + X in a cached point and in a bucket, and of a negated element. */
  readonly units: {
    readonly cached: readonly [number, number];
    readonly bucket: readonly [number, number];
    readonly negated: number;
  };
}

export const range = (count: number): number[] => Array.from({ length: count }, (_, i) => i);

const FUSED_UNIT = powerOfTwo(50) + powerOfTwo(16);
const plainScale = (limb: number) => Math.ceil(21.25 * limb);

const LAYOUTS: Readonly<Record<CurveVariant, FieldLayout>> = {
  fused: {
    pairSize: 80,
    limbs: range(5).map((i) => ({
      offset: 8 * i,
      type: "f64",
      weight: powerOfTwo(51 * i),
      bias: 0n,
      low: -FUSED_UNIT,
      high: FUSED_UNIT,
      zeros: 0,
    })),
    locate: (limb, lane) => 16 * limb + 8 * lane,
    units: { cached: [1, 1], bucket: [1, 1], negated: 1 },
  },
  integer: {
    pairSize: 80,
    limbs: range(10).map((i) => {
      const high = (powerOfTwo(26 - (i % 2)) * 1004n) / 1000n;
      return {
        offset: 4 * i,
        type: "u32",
        weight: powerOfTwo(Math.ceil(25.5 * i)),
        bias: 0n,
        low: 0n,
        high,
        zeros: 0,
      };
    }),
    locate: (limb, lane) => 8 * limb + 4 * lane,
    units: { cached: [1, 1], bucket: [3, 2], negated: 2 },
  },
  plain: {
    pairSize: 192,
    limbs: range(12).map((i) => {
      const high = (powerOfTwo(plainScale(i + 1) - 1) * 1001n) / 1000n;
      return { offset: 8 * i, type: "f64", weight: 1n, bias: 0n, low: -high, high, zeros: plainScale(i) };
    }),
    locate: (limb, lane) => 8 * limb + 96 * lane,
    units: { cached: [2, 2], bucket: [1, 1], negated: 1 },
  },
};

/** An uncarried product in the fused variant: each column is within 2^59 of 2^60. */
const COLUMN = { type: "u64", bias: powerOfTwo(50), low: powerOfTwo(59), high: 3n * powerOfTwo(59) } as const;

/** Returns the shape of a little-endian number with this many bits, stored in a multiple of 32 bytes. */
export function bytes(bits: number): Shape {
  const size = 32 * Math.ceil(bits / 256);
  const limbs = range(size / 8).map((i): Limb => {
    const high = powerOfTwo(Math.max(0, Math.min(64, bits - 64 * i))) - 1n;
    return { offset: 8 * i, type: "u64", weight: powerOfTwo(64 * i), bias: 0n, low: 0n, high, zeros: 0 };
  });
  return { kind: "bytes", size, lanes: [[limbs]] };
}

export type Shapes = ReturnType<typeof createShapes>;

/**
 * Returns a variant's shapes. The coordinates are (X, Y, Z, T) for a point, (Y - X, Y + X, 2Z, 2dT) for a cached point,
 * ((y - x) / 2, (y + x) / 2, dxy) for an entry, and (Y - X, Y + X, Z, T) for a bucket.
 */
export function createShapes(variant: CurveVariant) {
  const { pairSize, limbs, locate, units } = LAYOUTS[variant];
  const inPair = (pair: number, lane: number, size = 1): Limb[] => {
    const grow = (bound: bigint) => (bound * BigInt(Math.round(100 * size))) / 100n;
    return limbs.map((limb, i) => ({
      ...limb,
      offset: pair * pairSize + locate(i, lane),
      low: grow(limb.low),
      high: grow(limb.high),
    }));
  };
  const inColumns = (pair: number, lane: number) =>
    inPair(pair, lane).map((limb) => (variant === "fused" ? { ...limb, ...COLUMN } : limb));
  const alone = (element: number) =>
    limbs.map((limb) => ({ ...limb, offset: (element * pairSize) / 2 + limb.offset }));
  const single = (kind: Shape["kind"], size: number, coordinates: Limb[][]): Shape => ({
    kind,
    size,
    lanes: [coordinates],
  });
  const double = (kind: Shape["kind"], pairs: number, coordinates: (lane: number) => Limb[][]): Shape => ({
    kind,
    size: pairs * pairSize,
    lanes: [0, 1].map(coordinates),
  });
  const cached = (t: number) =>
    single("cached", 2 * pairSize, [
      inPair(0, 0, units.cached[0]),
      inPair(0, 1, units.cached[1]),
      inPair(1, 1),
      inPair(1, 0, t),
    ]);
  const twoCached = ([minus, plus]: readonly [number, number], t: number) =>
    double("cached", 4, (lane) => [
      inPair(0, lane, minus),
      inPair(1, lane, plus),
      inPair(3, lane),
      inPair(2, lane, t),
    ]);
  const twoPoints = (count: number) =>
    double("point", 4, (lane) => range(count).map((pair) => inPair(pair, lane)));
  return {
    pairSize,
    pair: (size = 1) => double("element", 1, (lane) => [inPair(0, lane, size)]),
    lane: (lane: number, size = 1) =>
      single("element", lane === 0 && variant === "plain" ? pairSize / 2 : pairSize, [inPair(0, lane, size)]),
    point: single("point", 2 * pairSize, [inPair(0, 0), inPair(0, 1), inPair(1, 1), inPair(1, 0)]),
    cached: cached(1),
    /** A cached point that may have been negated without a carry. */
    addend: cached(units.negated),
    twoPoints: twoPoints(4),
    twoPointsWithoutT: twoPoints(3),
    twoCached: twoCached([1, 1], 1),
    twoAddends: twoCached([1, 1], units.negated),
    entry: single("entry", 1.5 * pairSize, range(3).map(alone)),
    twoEntries: double("entry", 3, (lane) => [
      inPair(0, lane),
      inPair(1, lane),
      inPair(2, lane, units.negated),
    ]),
    twoBuckets: double("bucket", 4, (lane) => [
      inPair(0, lane, units.bucket[0]),
      inPair(1, lane, units.bucket[1]),
      inColumns(3, lane),
      inPair(2, lane),
    ]),
    twoCachedBuckets: twoCached(units.bucket, 1),
  };
}
