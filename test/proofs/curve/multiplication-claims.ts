/**
 * Scalar and multiscalar multiplication. Each point formula is replaced by its contract, so the claims check that every call
 * gets operands within its bounds, and that the result is the right multiple of the inputs.
 *
 * Constant-time loops run on unknown scalars. The others branch on digits, so they run on fixed scalars and unknown points.
 */
import { createHash } from "node:crypto";
import { isExactlyCongruent } from "../arithmetic/congruence.ts";
import {
  add,
  constant,
  type Integer,
  multiply,
  powerOfTwo,
  scale,
  sum,
  ZERO,
} from "../arithmetic/integer.ts";
import { createBits, joinBits } from "../arithmetic/words.ts";
import { reject } from "../proof-error.ts";
import { type Claim, SIMD_VARIANTS } from "./claim.ts";
import { useContracts } from "./contract.ts";
import { bucketContracts, pointContracts, twoPointContracts } from "./contracts.ts";
import { type CurveKernel, requireKnown } from "./kernel.ts";
import { BASE_LOGARITHM, createGenerator } from "./logarithms.ts";
import { Proof } from "./proof.ts";
import { range } from "./shapes.ts";
import { ORDER } from "./specification.ts";

const FIXED_TABLE_POINTS = 512;

class GroupProof extends Proof {
  readonly pointSize = this.kernel.shapes.point.size;

  constructor(kernel: CurveKernel) {
    super(kernel);
    useContracts(this, [...pointContracts(kernel), ...twoPointContracts(kernel), ...bucketContracts(kernel)]);
  }

  /** Calls a function whose first argument is its result, and checks that result. */
  requireSum(
    name: string,
    args: readonly number[],
    scalars: readonly Integer[],
    points: readonly Integer[],
  ): void {
    const out = this.allocate(this.pointSize);
    this.machine.call(name, out, ...args);
    this.requireLogarithm(out, sum(scalars.map((scalar, i) => multiply(scalar, points[i]!))));
  }

  /** Stores the scalars, and returns the address of a list that pairs each with an address. */
  inputList(scalars: readonly Integer[], addresses: readonly number[]): number {
    const pairs = addresses.flatMap((address, i) => [this.inputNumbers([scalars[i]!]), address]);
    return this.inputWords(4, pairs);
  }
}

const anyScalar = (): Integer => joinBits(createBits(253));

function sampleScalar(seed: number): Integer {
  return constant(BigInt(`0x${createHash("sha512").update(`${seed}`).digest("hex")}`) % ORDER);
}

/**
 * A scalar that uses the last entry of each table. It has the largest digit of each non-adjacent form, with both signs, and the
 * largest window of 11 bits, also after `ringSteps` has halved it.
 */
const LARGEST_DIGITS = [1024n, 2048n, 15n, 17n, 63n, 65n, 127n, 129n].reduce(
  (total, digit, i) => total + (digit << BigInt(22 * (i + 1))),
  0n,
);

/** Scalars with no digits, with a single one, with the highest one, with the largest ones, and with typical ones. */
const SAMPLES = [...[0n, 1n, ORDER - 1n, LARGEST_DIGITS].map(constant), sampleScalar(0)];

/** Returns `count` of the samples, starting with the one at `first`. */
const takeSamples = (count: number, first: number) =>
  range(count).map((i) => SAMPLES[(first + 2 * i) % SAMPLES.length]!);

const SAMPLE_PAIRS = [[ZERO, ZERO], ...SAMPLES.map((_, first) => takeSamples(2, first))];
const LARGEST = constant(LARGEST_DIGITS);

/** Scalars that, between them, have each radix-16 digit at each position. */
const DIGIT_PATTERNS = [
  ...range(16).map((shift) =>
    range(63).reduce(
      (total, i) => total + (BigInt(((i + shift) % 16) - 8) << BigInt(4 * i)),
      powerOfTwo(252),
    ),
  ),
  // The highest digit is 1 above, and 0 and 2 here.
  1n,
  powerOfTwo(253) - 1n,
].map(constant);

function proveOnePoint(kernel: CurveKernel, name: string, scalars: readonly Integer[]): void {
  const proof = new GroupProof(kernel);
  const { at, logarithms } = proof.inputPoints(1);
  for (const scalar of scalars)
    proof.requireSum(name, [proof.inputNumbers([scalar]), at], [scalar], logarithms);
}

function proveFixedPoint(kernel: CurveKernel, name: string, scalars: readonly Integer[]): void {
  const proof = new GroupProof(kernel);
  const [{ at, logarithms }, table] = [
    proof.inputPoints(1),
    proof.allocate(FIXED_TABLE_POINTS * proof.pointSize),
  ];
  proof.machine.call("makeFixedTable", table, at);
  for (const scalar of scalars)
    proof.requireSum(name, [proof.inputNumbers([scalar]), table], [scalar], logarithms);
}

function proveTwoPoints(kernel: CurveKernel, scalars: readonly Integer[]): void {
  const proof = new GroupProof(kernel);
  const { addresses, logarithms } = proof.inputPoints(2);
  for (const scalar of scalars) {
    const outputs = addresses.map(() => proof.allocate(proof.pointSize));
    proof.machine.call("multiplyTwoSecret", ...outputs, proof.inputNumbers([scalar]), ...addresses);
    for (const [i, out] of outputs.entries()) proof.requireLogarithm(out, multiply(scalar, logarithms[i]!));
  }
}

/** Proves a function of the form `(out, count, list, ...rest)`. */
function proveList(
  kernel: CurveKernel,
  name: string,
  scalars: readonly Integer[],
  listRest: (proof: GroupProof) => number[],
): void {
  const proof = new GroupProof(kernel);
  // Neither the points nor the scalars are adjacent in memory.
  const points = scalars.map(() => proof.inputPoints(1));
  const [addresses, logarithms] = [points.map(({ at }) => at), points.flatMap((point) => point.logarithms)];
  proof.requireSum(
    name,
    [scalars.length, proof.inputList(scalars, addresses), ...listRest(proof)],
    scalars,
    logarithms,
  );
}

/** The key images of consecutive calls. Each is repeated, and is replaced on its own in each position. */
const IMAGE_SEQUENCE = [[1], [0], [0], [2], [1, 0], [0, 0], [0, 0], [2, 0], [2, 2]];

const isHalf = (half: Integer, whole: Integer) => isExactlyCongruent(scale(half, 2n), whole, ORDER);

function proveRingSteps(kernel: CurveKernel): void {
  const proof = new GroupProof(kernel);
  const { machine, pointSize } = proof;
  proof.hasCache = true;
  let expected: Integer[] = [];
  // The results are encoded by `encodeDoubled`, which has its own claim.
  machine.replacements.set(machine.find("encodeDoubled"), ([out, points, count, work]) => {
    const workBytes = 7 * kernel.shapes.pairSize * Math.ceil(expected.length / 2);
    machine.onAccess(Number(requireKnown(work)), workBytes, true);
    machine.memory.fill(Number(requireKnown(work)), workBytes, undefined);
    if (Number(requireKnown(out)) !== encodings || Number(requireKnown(count)) !== expected.length)
      reject("the wrong points are encoded");
    for (const [i, logarithm] of expected.splice(0).entries()) {
      proof.requireLogarithm(Number(requireKnown(points)) + i * pointSize, logarithm, isHalf);
    }
    return [];
  });
  // The kernel compares the bytes of key images to reuse their tables, so they must be known. Contracts do not use their values.
  const known = new Proof(kernel);
  const doubled = known.allocate(pointSize);
  known.machine.call("double", doubled, known.ask("basePoint"));
  // The second and third images differ from the first only in its first or its last limb.
  const images = range(3).map(() => proof.reserve(pointSize));
  const imageLogarithms = images.map((image, i) => {
    machine.memory.write(image, known.machine.memory.read(doubled, pointSize));
    if (i > 0) machine.memory.fill(i === 1 ? image : image + pointSize - 8, 8, 0);
    const generator = createGenerator();
    proof.logarithms.set(proof.read(kernel.shapes.point, image)[0]!, generator);
    return generator;
  });
  const encodings = proof.reserve(6 * 32);
  for (const [call, imageIndices] of IMAGE_SEQUENCE.entries()) {
    const scalars = takeSamples(3 * imageIndices.length, call + 2);
    const { at, addresses, logarithms } = proof.inputPoints(4 * imageIndices.length);
    expected = imageIndices.flatMap((index, member) => {
      machine.memory.write(addresses[4 * member + 2]!, machine.memory.read(images[index]!, pointSize));
      const [c, r0, r1] = scalars.slice(3 * member);
      const [p, h, , d] = logarithms.slice(4 * member);
      const combine = (r: Integer, first: Integer, second: Integer) =>
        add(multiply(r, first), multiply(c!, second));
      return [
        combine(r0!, BASE_LOGARITHM, p!),
        combine(r0!, h!, imageLogarithms[index]!),
        combine(r1!, BASE_LOGARITHM, d!),
      ];
    });
    machine.call("ringSteps", encodings, proof.inputNumbers(scalars), at, imageIndices.length);
    if (expected.length > 0) reject("the results are not encoded");
  }
}

const ANY = "for every scalar of 253 bits";
const FIXED = "for fixed scalars";

export const MULTIPLICATION_CLAIMS: readonly Claim[] = [
  {
    subject: "multiplySecret",
    statement: `multiplies, ${ANY}`,
    prove: (kernel) => proveOnePoint(kernel, "multiplySecret", [anyScalar()]),
  },
  {
    subject: "multiplyPublic",
    statement: `multiplies, ${FIXED}`,
    prove: (kernel) => proveOnePoint(kernel, "multiplyPublic", SAMPLES),
  },
  {
    subject: "multiplyFixedSecret",
    statement: `multiplies with a table from makeFixedTable, ${ANY}`,
    prove: (kernel) => proveFixedPoint(kernel, "multiplyFixedSecret", [anyScalar()]),
  },
  {
    subject: "multiplyFixedPublic",
    statement: "multiplies with a table from makeFixedTable, for each digit at each position",
    prove: (kernel) => proveFixedPoint(kernel, "multiplyFixedPublic", DIGIT_PATTERNS),
  },
  {
    subject: "baseFixed",
    statement: `returns the base point's table, ${ANY}`,
    prove(kernel) {
      const proof = new GroupProof(kernel);
      const { at, logarithms } = proof.inputPoints(1);
      const largest = proof.inputNumbers([LARGEST]);
      const useOddMultiples = () =>
        proof.requireSum(
          "doubleMultiplyBasePublic",
          [largest, at, largest],
          [LARGEST, LARGEST],
          [...logarithms, BASE_LOGARITHM],
        );
      // Building this table must not damage the base point's other table.
      useOddMultiples();
      const [table, scalar] = [proof.ask("baseFixed"), anyScalar()];
      useOddMultiples();
      if (proof.ask("baseFixed") !== table) reject("the second call returns another table");
      proof.requireSum(
        "multiplyFixedSecret",
        [proof.inputNumbers([scalar]), table],
        [scalar],
        [BASE_LOGARITHM],
      );
    },
  },
  {
    subject: "multiplyTwoSecret",
    statement: "multiplies two points, for each digit at each position",
    variants: SIMD_VARIANTS,
    prove: (kernel) => proveTwoPoints(kernel, DIGIT_PATTERNS),
  },
  {
    subject: "multiplyTwoSecret",
    statement: `multiplies two points, ${ANY}`,
    variants: ["plain"],
    prove: (kernel) => proveTwoPoints(kernel, [anyScalar()]),
  },
  {
    subject: "multiSecret",
    statement: `sums up to 3 products, ${ANY}`,
    prove(kernel) {
      for (const count of [0, 1, 3]) {
        proveList(kernel, "multiSecret", range(count).map(anyScalar), (proof) => [
          proof.allocate(count * (64 + 8 * proof.pointSize)),
        ]);
      }
    },
  },
  {
    subject: "selectedSum",
    statement: "sums 3 points, for every choice",
    prove(kernel) {
      for (const choice of range(8)) {
        const proof = new GroupProof(kernel);
        const [zeros, ones, bits] = [
          proof.inputPoints(3),
          proof.inputPoints(3),
          range(3).map((i) => (choice >> i) % 2),
        ];
        const points = bits.map((bit, i) => (bit === 1 ? ones : zeros).logarithms[i]!);
        proof.requireSum(
          "selectedSum",
          [3, proof.inputWords(1, bits), zeros.at, ones.at],
          points.map(() => constant(1n)),
          points,
        );
      }
    },
  },
  {
    subject: "doubleMultiplyPublic",
    statement: `sums two products, ${FIXED}`,
    prove(kernel) {
      const proof = new GroupProof(kernel);
      const { addresses, logarithms } = proof.inputPoints(2);
      for (const scalars of SAMPLE_PAIRS) {
        const args = scalars.flatMap((scalar, i) => [proof.inputNumbers([scalar]), addresses[i]!]);
        proof.requireSum("doubleMultiplyPublic", args, scalars, logarithms);
      }
    },
  },
  {
    subject: "doubleMultiplyBasePublic",
    statement: `sums two products, ${FIXED}`,
    prove(kernel) {
      const proof = new GroupProof(kernel);
      const { at, logarithms } = proof.inputPoints(1);
      for (const scalars of SAMPLE_PAIRS) {
        const a = proof.inputNumbers(scalars);
        proof.requireSum("doubleMultiplyBasePublic", [a, at, a + 32], scalars, [
          ...logarithms,
          BASE_LOGARITHM,
        ]);
      }
    },
  },
  {
    subject: "straus",
    statement: `sums 1 and 9 products, ${FIXED}`,
    prove(kernel) {
      for (const count of [1, 9]) {
        proveList(kernel, "straus", takeSamples(count, 2), (proof) => [
          proof.allocate(count * (256 + 8 * proof.pointSize) + 2048),
        ]);
      }
    },
  },
  {
    subject: "pippenger",
    statement: `sums 4 and 5 products, within the memory that pippengerWork requests, ${FIXED}`,
    prove(kernel) {
      for (const [count, width] of [
        [4, 4],
        [5, 5],
      ] as const) {
        proveList(kernel, "pippenger", takeSamples(count, 2), (proof) => [
          width,
          proof.allocate(proof.ask("pippengerWork", count, width)),
        ]);
      }
    },
  },
  {
    subject: "shiftedSum",
    statement: `sums 3 products with tables from makeShiftedTables, within the memory that they request, ${FIXED}`,
    prove(kernel) {
      const proof = new GroupProof(kernel);
      const [{ at, logarithms }, size, scalars] = [
        proof.inputPoints(3),
        proof.ask("shiftedTableBytes"),
        SAMPLES.slice(2),
      ];
      const tables = proof.allocate(3 * size);
      proof.machine.call("makeShiftedTables", tables, at, 3, proof.allocate(proof.ask("shiftedTableWork")));
      const list = proof.inputList(
        scalars,
        range(3).map((i) => tables + i * size),
      );
      proof.requireSum(
        "shiftedSum",
        [3, list, proof.allocate(proof.ask("shiftedSumWork"))],
        scalars,
        logarithms,
      );
    },
  },
  {
    subject: "ringSteps",
    statement: `computes the sums of one member and of two, ${FIXED} and key images`,
    prove: proveRingSteps,
  },
];
