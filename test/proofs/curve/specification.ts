/**
 * What the kernel must compute, as formulas on residues modulo p. The group law is from Hisil, Wong, Carter and Dawson,
 * "Twisted Edwards Curves Revisited" (2008), and the encodings are from RFC 9496 and RFC 8032.
 *
 * The formulas are compared with the kernel at a random point, at which a condition has an arbitrary residue instead of 0
 * or 1. Conditions are therefore combined with arithmetic, and never with a branch.
 */
import { power, reduce } from "../arithmetic/congruence.ts";
import { type Evaluator, powerOfTwo } from "../arithmetic/integer.ts";
import { applyToWords } from "../arithmetic/words.ts";
import { bitLength } from "../wasm/operations.ts";
import { range } from "./shapes.ts";

export const P = powerOfTwo(255) - 19n;
export const ORDER = powerOfTwo(252) + 27742317777372353535851937790883648493n;

const inverse = (x: bigint) => power(x, P - 2n, P);
const D = reduce(-121665n * inverse(121666n), P);
const SQRT_M1 = power(2n, (P - 1n) / 4n, P);
const SQRT_AD_MINUS_ONE = 25063068953384623474111414158702152701244531502492656460079210482610430750235n;
const INVSQRT_A_MINUS_D = 54469307008909316920995813868745141605393597292927456921205312896311721017578n;
const BASE_X = 15112221349535400772501151409588531511454012693041857206046113283949847762202n;
const BASE_Y = reduce(4n * inverse(5n), P);

export type Coordinates = readonly bigint[];

export const IDENTITY: Coordinates = [0n, 1n, 1n, 0n];
export const BASE: Coordinates = [BASE_X, BASE_Y, 1n, BASE_X * BASE_Y];

/** The exponent that inversions and square roots share. The kernel computes this power and the eleventh together. */
export const CHAIN = powerOfTwo(250) - 1n;

// The group law. See shapes.ts for the order of the coordinates.

const complete = (e: bigint, f: bigint, g: bigint, h: bigint): Coordinates => [e * f, g * h, f * g, e * h];

export function double([x = 0n, y = 0n, z = 0n]: Coordinates): Coordinates {
  return complete(2n * x * y, y * y - x * x - 2n * z * z, y * y - x * x, -x * x - y * y);
}

export function toCached([x = 0n, y = 0n, z = 0n, t = 0n]: Coordinates): Coordinates {
  return [y - x, y + x, 2n * z, 2n * D * t];
}

export function addCached([x = 0n, y = 0n, z = 0n, t = 0n]: Coordinates, cached: Coordinates): Coordinates {
  const [minus = 0n, plus = 0n, z2 = 0n, t2 = 0n] = cached;
  const [a, b, c, d] = [(y - x) * minus, (y + x) * plus, t * t2, z * z2];
  return complete(b - a, d - c, d + c, b + a);
}

export const add = (p: Coordinates, q: Coordinates): Coordinates => addCached(p, toCached(q));
export const negate = ([x = 0n, y = 0n, z = 0n, t = 0n]: Coordinates): Coordinates => [-x, y, z, -t];
export const negateCached = ([minus = 0n, plus = 0n, z = 0n, t = 0n]: Coordinates): Coordinates => [
  plus,
  minus,
  z,
  -t,
];

/** Returns other coordinates of the same point. */
export const rescale = (p: Coordinates, factor: bigint): Coordinates => p.map((value) => value * factor);

export const entryToCached = ([minus = 0n, plus = 0n, t = 0n]: Coordinates): Coordinates => [
  minus,
  plus,
  1n,
  t,
];
export const toBucket = ([x = 0n, y = 0n, z = 0n, t = 0n]: Coordinates): Coordinates => [y - x, y + x, z, t];

export function fromBucket([minus = 0n, plus = 0n, z = 0n, t = 0n]: Coordinates): Coordinates {
  const half = (P + 1n) / 2n;
  return [(plus - minus) * half, (plus + minus) * half, z, t];
}

// Powers, encodings and conditions.

/** Returns a power. A large one is an arbitrary function of its base, which keeps the degree of every formula low. */
export function raise(point: Evaluator, base: bigint, exponent: bigint): bigint {
  return exponent > powerOfTwo(100)
    ? point.apply(`power ${exponent}`, [base])
    : power(base, exponent, point.modulus);
}

/** Returns x^(p - 2), which is 1 / x, or 0 for 0. */
const invert = (point: Evaluator, x: bigint): bigint =>
  (raise(point, raise(point, x, CHAIN), 32n) * raise(point, x, 11n)) % P;

/** Returns the inverse of each value, given a function that inverts their product. */
export function invertBatch(
  values: readonly bigint[],
  modulus: bigint,
  invertOne: (x: bigint) => bigint,
): bigint[] {
  const multiply = (factors: readonly bigint[]) => factors.reduce((a, b) => (a * b) % modulus, 1n);
  const all = invertOne(multiply(values));
  return values.map((_, i) => (all * multiply(values.toSpliced(i, 1))) % modulus);
}

/** Inverts values that the kernel processes in alternating lanes. If their number is odd, the last one fills both lanes. */
export function invertInLanes(point: Evaluator, values: readonly bigint[]): bigint[] {
  const padded = values.length % 2 === 0 ? values : [...values, ...values.slice(-1)];
  const lanes = [0, 1].map((lane) =>
    invertBatch(
      padded.filter((_, i) => i % 2 === lane),
      P,
      (x) => invert(point, x),
    ),
  );
  return values.map((_, i) => lanes[i % 2]![i >> 1]!);
}

/** Returns the bits of the canonical representative of x. They are arbitrary functions of x that add up to x. */
export function toCanonicalBits(point: Evaluator, x: bigint): bigint[] {
  const bits = range(bitLength(point.modulus)).map((i) => (i === 0 ? 0n : point.apply(`bit ${i}`, [x])));
  return bits.with(0, reduce(x - joinResidues(bits), point.modulus));
}

const joinResidues = (bits: readonly bigint[]) =>
  bits.reduce((total, bit, i) => total + (bit << BigInt(i)), 0n);

/** Returns the four 64-bit words of a list of bits. */
function toWords(point: Evaluator, bits: readonly bigint[]): bigint[] {
  return range(4).map((i) => reduce(joinResidues(bits.slice(64 * i, 64 * i + 64)), point.modulus));
}

export const encode = (point: Evaluator, x: bigint): bigint[] => toWords(point, toCanonicalBits(point, x));
const areAllZero = (point: Evaluator, words: readonly bigint[]) =>
  point.apply("eqz64", [applyToWords(point, "or64", words)]);
const isNegative = (point: Evaluator, x: bigint) => toCanonicalBits(point, x)[0]!;
const isZero = (point: Evaluator, x: bigint) => areAllZero(point, encode(point, x));
const select = (condition: bigint, ifTrue: bigint, ifFalse: bigint) =>
  (ifFalse + condition * (ifTrue - ifFalse)) % P;
const or = (a: bigint, b: bigint) => a + b - a * b;
const negateIf = (condition: bigint, x: bigint) => select(condition, -x, x);
const absolute = (point: Evaluator, x: bigint) => negateIf(isNegative(point, x), x);

function areSameWords(point: Evaluator, a: readonly bigint[], b: readonly bigint[]): bigint {
  return areAllZero(
    point,
    a.map((word, i) => applyToWords(point, "xor64", [word, b[i]!])),
  );
}

/** RFC 9496 section 4.2. */
function squareRootOfRatio(point: Evaluator, u: bigint, v: bigint): { wasSquare: bigint; root: bigint } {
  const base = (u * v ** 7n) % P;
  // (p - 5) / 8 = 4 CHAIN + 1.
  const r = (u * v ** 3n * raise(point, base, CHAIN) ** 4n * base) % P;
  const check = v * r * r;
  const [isCorrect, isFlipped] = [isZero(point, check - u), isZero(point, check + u)];
  const root = select(or(isFlipped, isZero(point, check + u * SQRT_M1)), SQRT_M1 * r, r);
  return { wasSquare: or(isCorrect, isFlipped), root: absolute(point, root) };
}

/** An encoded field element. */
export interface Encoding {
  /** The residue of each of the 256 bits. */
  readonly bits: readonly bigint[];
}

const toField = ({ bits }: Encoding) => joinResidues(bits.slice(0, 255)) % P;

/** RFC 9496 section 4.3.1. */
export function decodeRistretto(
  point: Evaluator,
  encoding: Encoding,
): { isValid: bigint; coordinates: Coordinates } {
  const s = toField(encoding);
  const [u1, u2] = [(1n - s * s) % P, (1n + s * s) % P];
  const v = (-D * u1 * u1 - u2 * u2) % P;
  const { wasSquare, root } = squareRootOfRatio(point, 1n, (v * u2 * u2) % P);
  const x = absolute(point, 2n * s * root * u2);
  const y = (u1 * root * root * u2 * v) % P;
  const isCanonical = areSameWords(point, encode(point, s), toWords(point, encoding.bits));
  const failures = [encoding.bits[0]!, isNegative(point, x * y), isZero(point, y)];
  const isValid = failures.reduce((all, failure) => all * (1n - failure), isCanonical * wasSquare);
  return { isValid, coordinates: [x, y, 1n, x * y] };
}

/** RFC 9496 section 4.3.2. Returns the words of the encoding. */
export function encodeRistretto(point: Evaluator, [x0 = 0n, y0 = 0n, z = 0n, t = 0n]: Coordinates): bigint[] {
  const [u1, u2] = [((z + y0) * (z - y0)) % P, (x0 * y0) % P];
  const { root } = squareRootOfRatio(point, 1n, (u1 * u2 * u2) % P);
  const [den1, den2] = [root * u1, root * u2];
  const zInverse = (den1 * den2 * t) % P;
  const rotate = isNegative(point, t * zInverse);
  const x = select(rotate, y0 * SQRT_M1, x0);
  const y = negateIf(isNegative(point, x * zInverse), select(rotate, x0 * SQRT_M1, y0));
  return encode(point, absolute(point, select(rotate, den1 * INVSQRT_A_MINUS_D, den2) * (z - y)));
}

/** The function MAP of RFC 9496 section 4.3.4. */
export function mapToPoint(point: Evaluator, encoding: Encoding): Coordinates {
  const t = toField(encoding);
  const r = (SQRT_M1 * t * t) % P;
  const v = ((-1n - r * D) * (r + D)) % P;
  const { wasSquare, root } = squareRootOfRatio(point, ((r + 1n) * (1n - D * D)) % P, v);
  const s = select(wasSquare, root, -absolute(point, root * t));
  const n = select(wasSquare, -1n, r) * (r - 1n) * (D - 1n) ** 2n - v;
  const [w0, w1, w2, w3] = [2n * s * v, n * SQRT_AD_MINUS_ONE, 1n - s * s, 1n + s * s];
  return [w0 * w3, w2 * w1, w1 * w3, w0 * w2].map((value) => value % P);
}

/** RFC 9496 section 4.3.3. */
export function areEqual(
  point: Evaluator,
  [x1 = 0n, y1 = 0n]: Coordinates,
  [x2 = 0n, y2 = 0n]: Coordinates,
): bigint {
  const isSame = (a: bigint, b: bigint) => areSameWords(point, encode(point, a), encode(point, b));
  return or(isSame(x1 * y2, y1 * x2), isSame(y1 * y2, x1 * x2));
}

export const isIdentity = (point: Evaluator, [x = 0n, y = 0n]: Coordinates): bigint =>
  or(isZero(point, x), isZero(point, y));

/** Returns the encodings of the doubles of some points, as in `double_and_compress_batch` of curve25519-dalek. */
export function encodeDoubles(point: Evaluator, points: readonly Coordinates[]): bigint[][] {
  const parts = points.map(([x = 0n, y = 0n, z = 0n, t = 0n]) => {
    const [e, f, g, h] = [2n * x * y, z * z + D * t * t, y * y + x * x, z * z - D * t * t];
    return { e, f, g, h, product: (e * f * g * h) % P };
  });
  const inverses = invertInLanes(
    point,
    parts.map(({ product }) => select(isZero(point, product), 1n, product)),
  );
  return parts.map(({ e, f, g, h, product }, i) => {
    const inverted = select(isZero(point, product), 0n, inverses[i]!);
    const [zInverse, tInverse] = [(e * g * inverted) % P, (f * h * inverted) % P];
    const rotate = isNegative(point, e * g * zInverse);
    const [e1, h1] = [select(rotate, g, e), select(rotate, f * SQRT_M1, h)];
    const g1 = negateIf(isNegative(point, h1 * e1 * zInverse), select(rotate, -e, g));
    return encode(
      point,
      absolute(point, (h1 - g1) * g1 * tInverse * select(rotate, SQRT_M1, INVSQRT_A_MINUS_D)),
    );
  });
}

/** RFC 8032 section 5.1.2. */
export function encodeEdwards(point: Evaluator, [x = 0n, y = 0n, z = 0n]: Coordinates): bigint[] {
  const zInverse = invert(point, z);
  return toWords(point, [...toCanonicalBits(point, y * zInverse), isNegative(point, x * zInverse)]);
}

/** RFC 8032 section 5.1.3, except that it accepts y >= p, and a sign bit for x = 0, as the reference does. */
export function decodeEdwards(
  point: Evaluator,
  encoding: Encoding,
): { isValid: bigint; coordinates: Coordinates } {
  const y = toField(encoding);
  const { wasSquare, root } = squareRootOfRatio(point, (y * y - 1n) % P, (D * y * y + 1n) % P);
  const x = negateIf(encoding.bits[255]!, root);
  return { isValid: wasSquare, coordinates: [x, y, 1n, x * y] };
}
