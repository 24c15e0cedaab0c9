/** The contracts of the functions that loops and long formulas call. */
import {
  add,
  type Integer,
  isSame,
  multiply,
  powerOfTwo,
  scale,
  subtract,
  ZERO,
} from "../arithmetic/integer.ts";
import { reject } from "../proof-error.ts";
import type { Contract, Operand, Signature } from "./contract.ts";
import type { CurveKernel } from "./kernel.ts";
import { NO_POWER } from "./logarithms.ts";
import { bytes, range, type Shape } from "./shapes.ts";
import * as spec from "./specification.ts";

type Unary = (p: spec.Coordinates) => spec.Coordinates;
type Binary = (p: spec.Coordinates, q: spec.Coordinates) => spec.Coordinates;

const at = (argument: number, shape: Shape, offset = 0): Operand => ({ argument, shape, offset });

/** Describes a function whose result is `factor` times its input, as a group element. */
function unary(output: Operand, input: Operand, formula: Unary, factor: bigint): Signature {
  return {
    inputs: [input],
    outputs: [output],
    formula: ([p]) => [formula(p!)],
    logarithms: ([p]) => [scale(p!, factor)],
  };
}

/** Describes a function whose result is the sum or the difference of its inputs, as group elements. */
function binary(output: Operand, inputs: Operand[], formula: Binary, combine = add): Signature {
  return {
    inputs,
    outputs: [output],
    formula: ([p, q]) => [formula(p!, q!)],
    logarithms: ([p, q]) => [combine(p!, q!)],
  };
}

/** @param usesBothLanes The variant without SIMD skips the second lane when it decodes or encodes a single point. */
export function fieldContracts({ variant, shapes, scratch }: CurveKernel, usesBothLanes = true): Contract[] {
  const isPlain = variant === "plain";
  const operand = isPlain ? shapes.lane(0) : shapes.pair();
  const square = (count: number): Signature => ({
    inputs: [at(1, operand)],
    outputs: [at(0, operand)],
    formula: ([a], point) => [[spec.raise(point, a![0]!, powerOfTwo(count))]],
    logarithms: ([a]) => [scale(a!, powerOfTwo(count))],
  });
  const products: Contract[] = [
    {
      name: isPlain ? "field-plain/multiplyElement" : `field-${variant}/multiply`,
      describe: () => binary(at(0, operand), [at(1, operand), at(2, operand)], ([a], [b]) => [a! * b!]),
    },
    { name: "field-integer/square", describe: () => square(1) },
    { name: "field-fused/squareTimes", describe: (_out, _a, count) => square(count) },
    { name: "field-plain/squareElementTimes", describe: (_out, _a, count) => square(count) },
  ];
  const chained = usesBothLanes || !isPlain ? shapes.pair() : shapes.lane(0);
  return [
    ...products,
    {
      name: "field/powerChain",
      uses: products,
      describe: () => ({
        inputs: [at(0, chained)],
        outputs: [0, 1].map((i) => ({ offset: scratch.powers + i * shapes.pairSize, shape: chained })),
        formula: [spec.CHAIN, 11n],
      }),
    },
    {
      name: `field-${variant}/laneToBytes`,
      describe: (_out, _pair, lane) => ({
        inputs: [at(1, shapes.lane(lane))],
        outputs: [at(0, bytes(256))],
        formula: (inputs) => inputs,
      }),
    },
  ];
}

/** Scalars may have up to 255 bits, and results are canonical. */
export function scalarContracts({ variant, scratch }: CurveKernel): Contract[] {
  const [input, output, modulus] = [bytes(255), bytes(256), spec.ORDER];
  const running = scratch.scalarPowers + 16 * 32;
  const products: Contract[] = [
    {
      name: variant === "plain" ? "scalar-plain/multiplyAdd" : "scalar/multiplyAdd",
      modulus,
      describe: () => ({
        inputs: [at(1, input), at(2, input), at(3, input)],
        outputs: [at(0, output)],
        formula: ([a, b, c]) => [[a![0]! * b![0]! + c![0]!]],
        logarithms: ([a, b, c]) => (c === NO_POWER ? [add(a!, b!)] : []),
      }),
    },
    {
      name: "scalar/square",
      modulus,
      describe: () =>
        unary({ offset: running, shape: output }, { offset: running, shape: input }, ([a]) => [a! * a!], 2n),
    },
  ];
  const describe = () => ({ inputs: [at(1, input)], outputs: [at(0, output)], formula: [spec.ORDER - 2n] });
  return [...products, { name: "invert", modulus, uses: products, describe }];
}

/** The formulas for one point at a time. */
export function pointContracts({ variant, shapes }: CurveKernel): Contract[] {
  const { point, cached, addend } = shapes;
  const file = variant === "plain" ? "point-plain" : "point";
  const subtractCached: Binary = (p, q) => spec.addCached(p, spec.negateCached(q));
  const operands = [at(1, point), at(2, addend)];
  return [
    { name: `${file}/double`, describe: () => unary(at(0, point), at(1, point), spec.double, 2n) },
    { name: `${file}/toCached`, describe: () => unary(at(0, cached), at(1, point), spec.toCached, 1n) },
    { name: `${file}/addCached`, describe: () => binary(at(0, point), operands, spec.addCached) },
    {
      name: `${file}/subtractCached`,
      describe: () => binary(at(0, point), operands, subtractCached, subtract),
    },
    {
      name: `${file}/selectCached`,
      digitArgument: 2,
      describe: (_out, _table, digit) => ({
        inputs: range(8).map((i) => at(1, cached, i * cached.size)),
        outputs: [at(0, addend)],
        formula(table) {
          const entry =
            digit === 0
              ? spec.toCached(spec.IDENTITY)
              : (table[Math.abs(digit) - 1] ?? reject("a digit is out of range"));
          return [digit < 0 ? spec.negateCached(entry) : entry];
        },
        logarithms: (table, anyDigit) => (areMultiples(table) ? [multiply(anyDigit, table[0]!)] : []),
      }),
    },
  ];
}

const areMultiples = (table: readonly Integer[]) =>
  table.every((entry, i) => isSame(entry, scale(table[0]!, BigInt(i + 1))));

/** The formulas that hold one point in each lane. */
export function twoPointContracts({ shapes }: CurveKernel): Contract[] {
  const { twoPoints, twoPointsWithoutT, twoCached, twoAddends, twoEntries } = shapes;
  const result = (withT: number) => at(0, withT === 0 ? twoPointsWithoutT : twoPoints);
  return [
    {
      name: "point-pair/cacheTwo",
      describe: () => unary(at(0, twoCached), at(1, twoPoints), spec.toCached, 1n),
    },
    {
      name: "point-pair/doubleTwo",
      describe: (_p, withT) =>
        unary(result(withT), at(0, twoPointsWithoutT), (p) => spec.rescale(spec.double(p), -1n), 2n),
    },
    {
      name: "point-pair/addTwo",
      describe(_p, _q, areEntries, sign, withT) {
        const formula: Binary = (p, q) => {
          const cached = areEntries === 0 ? q : spec.entryToCached(q);
          return spec.addCached(p, sign === 0 ? cached : spec.negateCached(cached));
        };
        const inputs = [at(0, twoPoints), at(1, areEntries === 0 ? twoAddends : twoEntries)];
        return binary(result(withT), inputs, formula, sign === 0 ? add : subtract);
      },
    },
  ];
}

/** The formulas of the bucket method. */
export function bucketContracts(kernel: CurveKernel): Contract[] {
  const { point, entry, twoEntries, twoBuckets, twoCachedBuckets, pairSize } = kernel.shapes;
  const running = { offset: kernel.scratch.points + 8 * pairSize, shape: twoCachedBuckets };
  const addToBucket: Binary = (p, q) => spec.toBucket(spec.addCached(spec.fromBucket(p), q));
  const buckets = at(0, twoBuckets);
  const inLane = (lane: number): Shape => ({ ...twoBuckets, lanes: [twoBuckets.lanes[lane]!] });
  return [
    {
      name: "entries/makeEntries",
      uses: fieldContracts(kernel),
      describe: (_out, _points, count) => ({
        inputs: range(count).map((i) => at(1, point, i * point.size)),
        outputs: range(count).map((i) => at(0, entry, i * entry.size)),
        work: { argument: 3, size: Math.ceil(count / 2) * pairSize },
        formula(points, random) {
          const cached = points.map(spec.toCached);
          const inverses = spec.invertInLanes(
            random,
            cached.map(([, , z]) => z!),
          );
          return cached.map((coordinates, i) => spec.rescale(coordinates.toSpliced(2, 1), inverses[i]!));
        },
        logarithms: (points) => points,
      }),
    },
    {
      name: "buckets/setIdentity",
      describe: () => ({
        inputs: [],
        outputs: [buckets],
        formula: () => [spec.toBucket(spec.IDENTITY)],
        logarithms: () => [ZERO],
      }),
    },
    {
      name: "buckets/addEntries",
      describe: () =>
        binary(buckets, [buckets, at(1, twoEntries)], (p, q) => addToBucket(p, spec.entryToCached(q))),
    },
    {
      name: "buckets/cache",
      describe: () => unary(running, buckets, (p) => spec.toCached(spec.fromBucket(p)), 1n),
    },
    { name: "buckets/addCached", describe: () => binary(buckets, [buckets, running], addToBucket) },
    {
      name: "buckets/toPoints",
      describe: () => ({
        inputs: [at(2, inLane(0)), at(2, inLane(1))],
        outputs: [at(0, point), at(1, point)],
        formula: (lanes) => lanes.map((p) => spec.rescale(spec.fromBucket(p), 2n)),
        logarithms: (lanes) => lanes,
      }),
    },
  ];
}
