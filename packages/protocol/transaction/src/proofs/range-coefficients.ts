import { Scalar, ScalarSteps, type ScalarVector } from "@mobilecoin-ts/curve";

/** The scalar inputs to a proof's verification equation. */
export interface RangeScalars {
  /** The weight of this equation in a batched sum. */
  readonly weight: Scalar;
  /** The factor that combines the two halves of the equation. */
  readonly c: Scalar;
  readonly tX: Scalar;
  readonly tXBlinding: Scalar;
  readonly eBlinding: Scalar;
  readonly left: Scalar;
  readonly right: Scalar;
  readonly x: Scalar;
  readonly w: Scalar;
  readonly z: Scalar;
  readonly y: Scalar;
  readonly yInverse: Scalar;
  readonly u: readonly Scalar[];
  readonly uInverse: readonly Scalar[];
}

/**
 * The coefficients of a proof's verification equation. The vectors are views of `memory`, which the caller must dispose
 * of.
 */
export interface RangeCoefficients {
  readonly memory: ScalarVector;
  readonly valueBase: Scalar;
  readonly blindingBase: Scalar;
  /** The coefficients of A, S, T_1, T_2, each round's L, each round's R, and the commitments. */
  readonly points: ScalarVector;
  /**
   * The constant that is added to every `H` coefficient and subtracted from every `G` coefficient, on top of the
   * tensors.
   */
  readonly z: Scalar;
  /** The tensors over the generators (`bits` generators per party). There is one tensor for `G` and two for `H`. */
  readonly g: ScalarVector;
  readonly h: readonly [ScalarVector, ScalarVector];
}

// The slot indices of the inputs.
const ZERO = 0;
const ONE = 1;
const MINUS_ONE = 2;
const WEIGHT = 3;
const C = 4;
const T_X = 5;
const T_X_BLINDING = 6;
const E_BLINDING = 7;
const LEFT = 8;
const RIGHT = 9;
const X = 10;
const W = 11;
const Z = 12;
const Y = 13;
const Y_INVERSE = 14;
const U = 15;

const CONSTANTS = [Scalar.ZERO, Scalar.ONE, Scalar.fromBigInt(-1n)] as const;

type Range = readonly [start: number, end: number];

/** The program that computes the coefficients for one proof size, and the slot indices of its results. */
interface Equation {
  readonly steps: ScalarSteps;
  readonly valueBase: number;
  readonly blindingBase: number;
  readonly points: Range;
  readonly z: number;
  readonly g: Range;
  readonly h: readonly [Range, Range];
}

/** Builds the program for the verification equation (02 section 2.12). */
function equationOf(bits: number, parties: number): Equation {
  const log2Bits = Math.log2(bits);
  const rounds = log2Bits + Math.log2(parties);
  const steps = new ScalarSteps(U + 2 * rounds);
  const multiply = (a: number, b: number) => steps.multiplyAdd(a, b, ZERO);
  const add = (a: number, b: number) => steps.multiplyAdd(a, ONE, b);
  const subtract = (a: number, b: number) => steps.multiplyAdd(b, MINUS_ONE, a);
  const product = (factors: readonly number[]) => factors.reduce(multiply);
  /** Computes products in consecutive slots and returns the slot range. */
  const products = (pairs: readonly (readonly [number, number])[]): Range => {
    const start = steps.length;
    for (const [a, b] of pairs) multiply(a, b);
    return [start, steps.length];
  };
  /** Returns the slots of the first `count` repeated squares `s, s², s⁴, …`. */
  const repeatedSquares = (s: number, count: number) => {
    const out: number[] = [];
    for (let i = 0, power = s; i < count; i++) {
      if (i > 0) power = multiply(power, power);
      out.push(power);
    }
    return out;
  };

  const u = Array.from({ length: rounds }, (_, t) => U + t);
  const uInverse = u.map((slot) => slot + rounds);
  const minusWeight = multiply(WEIGHT, MINUS_ONE);
  const zPowers = [multiply(Z, Z)];
  for (let j = 1; j <= parties; j++) zPowers.push(multiply(zPowers[j - 1]!, Z));
  const zSquared = zPowers[0]!;
  const twoPowers = repeatedSquares(add(ONE, ONE), log2Bits + 1);

  // Each vector is a tensor product over the bits of its index. It is stored as the value at index 0, followed by one
  // factor per bit.
  const yInverses = repeatedSquares(Y_INVERSE, rounds);
  const twoAndZ = [...twoPowers.slice(0, log2Bits), ...repeatedSquares(Z, rounds - log2Bits)];
  const uSquared = u.map((s) => multiply(s, s));
  const uInverseSquared = uInverse.map((s) => multiply(s, s));
  const g = products([
    [product([minusWeight, LEFT]), product(uInverse)],
    ...uSquared.toReversed().map((s) => [s, ONE] as const),
  ]);
  const h = [
    products([
      [product([minusWeight, RIGHT]), product(u)],
      ...uInverseSquared.toReversed().map((s, t) => [s, yInverses[t]!] as const),
    ]),
    products([[WEIGHT, zSquared], ...twoAndZ.map((s, t) => [s, yInverses[t]!] as const)]),
  ] as const;

  const weightedC = multiply(WEIGHT, C);
  const weightedCX = multiply(weightedC, X);
  const points = products([
    [WEIGHT, ONE],
    [WEIGHT, X],
    [weightedCX, ONE],
    [weightedCX, X],
    ...uSquared.map((s) => [WEIGHT, s] as const),
    ...uInverseSquared.map((s) => [WEIGHT, s] as const),
    ...zPowers.slice(0, parties).map((s) => [weightedC, s] as const),
  ]);

  // Σ y^k over 2^t terms is Π (1 + y^(2^i)).
  const yPowerSum = repeatedSquares(Y, rounds).reduce(
    (sum, power) => steps.multiplyAdd(sum, power, sum),
    ONE,
  );
  const allOnes = subtract(twoPowers[log2Bits]!, ONE);
  const delta = subtract(
    multiply(subtract(Z, zSquared), yPowerSum),
    multiply(allOnes, zPowers.slice(1).reduce(add)),
  );
  const value = steps.multiplyAdd(W, subtract(T_X, multiply(LEFT, RIGHT)), multiply(C, subtract(delta, T_X)));
  return {
    steps,
    valueBase: multiply(WEIGHT, value),
    blindingBase: multiply(minusWeight, steps.multiplyAdd(C, T_X_BLINDING, E_BLINDING)),
    points,
    z: multiply(WEIGHT, Z),
    g,
    h,
  };
}

const equations = new Map<string, Equation>();

/** Computes the coefficients of the verification equation for a proof with `bits` bits per party. */
export function rangeCoefficients(bits: number, parties: number, scalars: RangeScalars): RangeCoefficients {
  const key = `${bits} ${parties}`;
  let equation = equations.get(key);
  if (equation === undefined) {
    equation = equationOf(bits, parties);
    equations.set(key, equation);
  }
  const { weight, c, tX, tXBlinding, eBlinding, left, right, x, w, z, y, yInverse, u, uInverse } = scalars;
  const memory = equation.steps.run([
    ...CONSTANTS,
    ...[weight, c, tX, tXBlinding, eBlinding, left, right, x, w, z, y, yInverse],
    ...u,
    ...uInverse,
  ]);
  return {
    memory,
    valueBase: memory.get(equation.valueBase),
    blindingBase: memory.get(equation.blindingBase),
    points: memory.slice(...equation.points),
    z: memory.get(equation.z),
    g: memory.slice(...equation.g),
    h: [memory.slice(...equation.h[0]), memory.slice(...equation.h[1])],
  };
}
