/**
 * Unknown doubles. Every one holds an integer, and every operation is either exact or rounds to a fixed power of two.
 * Anything else rejects the claim, so a proved function never computes a fraction, a subnormal, an infinity or a NaN.
 */
import { reject } from "../proof-error.ts";
import { bitLength, bitsToFloat, toFraction } from "../wasm/operations.ts";
import {
  add,
  addConstant,
  BIT,
  choose,
  constant,
  createAtom,
  divide,
  findDefinition,
  fromAtom,
  type Integer,
  isWithin,
  max,
  multiply,
  narrow,
  powerOfTwo,
  scale,
  subtract,
} from "./integer.ts";
import { interpret, type Symbolic } from "./words.ts";

const MANTISSA = 52;
const BIAS = 1023;

/** Returns the value of a word that is used as a double. */
export function toReal(word: bigint | Symbolic): Integer {
  if (typeof word === "bigint") {
    const value = bitsToFloat(word);
    return Number.isInteger(value)
      ? constant(BigInt(value))
      : reject(`expected an integer, got the double ${value}`);
  }
  if ("real" in word) return word.real;
  const [term, other] = word.terms;
  if (term !== undefined && other === undefined && isWithin(term.atom, BIT)) {
    // A bit has selected one of two known doubles.
    const decode = (pattern: bigint) => toReal(BigInt.asUintN(64, pattern));
    return choose(fromAtom(term.atom), decode(word.offset + term.factor), decode(word.offset));
  }
  const bits = interpret(word, 64, false);
  const exponent = Number(bits.low >> BigInt(MANTISSA));
  if (
    bits.high >> BigInt(MANTISSA) !== BigInt(exponent) ||
    exponent < BIAS + MANTISSA ||
    exponent > 2 * BIAS
  ) {
    reject("an integer is used as a double, but its exponent varies or is out of range");
  }
  const significand = addConstant(bits, -(BigInt(exponent - 1) << BigInt(MANTISSA)));
  return scale(significand, powerOfTwo(exponent - BIAS - MANTISSA));
}

/** Returns e such that `2^e <= x <= 2^(e + 1)`, if the doubles in that range are all integers. */
function findExponent(x: Integer): number | undefined {
  const exponent = x.low > 0n ? bitLength(x.low) - 1 : 0;
  return exponent >= MANTISSA && x.high <= powerOfTwo(exponent + 1) ? exponent : undefined;
}

/** Returns the bit pattern of a double. It is linear in the value if the exponent is fixed, and otherwise arbitrary. */
export function toBitPattern(real: Integer): Integer {
  const exponent = findExponent(real);
  if (exponent === undefined) return createAtom({ low: 0n, high: powerOfTwo(64) - 1n, zeros: 0 });
  const significand = divide(
    narrow(real, { ...real, zeros: exponent - MANTISSA }),
    exponent - MANTISSA,
  ).quotient;
  return addConstant(significand, BigInt(exponent + BIAS - 1) << BigInt(MANTISSA));
}

/** Returns the double that is nearest to `value`. */
export function round(value: Integer): Symbolic {
  const magnitude = max(-value.low, value.high);
  if (magnitude >> BigInt(BIAS) > 0n) reject("a double may overflow");
  if (magnitude === 0n || magnitude <= powerOfTwo(MANTISSA + 1 + value.zeros)) return { real: value };
  const zeros = (findExponent(value) ?? reject("a floating-point result may be inexact")) - MANTISSA;
  const [bits, half] = [BigInt(zeros), powerOfTwo(zeros - 1)];
  const error = createAtom({ low: -half, high: half, zeros: value.zeros }, { kind: "rounding", value });
  const low = -((half - value.low) >> bits) << bits;
  const high = ((value.high + half) >> bits) << bits;
  return { real: narrow(subtract(value, error), { low, high, zeros }) };
}

/** Returns the exact sum of two doubles. */
export function addReals(x: Integer, y: Integer): Integer {
  for (const [value, other] of [
    [x, y],
    [y, x],
  ] as const) {
    // `a + (b - a) bit` is a or b, which intervals alone do not show.
    const choice = findDefinition(other);
    if (choice?.kind !== "choice") continue;
    const ifSet = add(value, choice.ifSet);
    const cancels = ifSet.terms.length < value.terms.length + choice.ifSet.terms.length;
    if (cancels) return choose(choice.bit, ifSet, add(value, choice.ifClear));
  }
  return add(x, y);
}

/** Returns the exact product of two doubles. A constant may be a fraction if the product is not. */
export function multiplyReals(a: bigint | Symbolic, b: bigint | Symbolic): Integer {
  if (typeof a === "bigint" && typeof b !== "bigint") return multiplyReals(b, a);
  if (typeof b !== "bigint") return multiply(toReal(a), toReal(b));
  const { integer, shift } = toFraction(bitsToFloat(b));
  const x = toReal(a);
  return x.zeros >= shift ? scale(divide(x, shift).quotient, integer) : reject("a product may be a fraction");
}
