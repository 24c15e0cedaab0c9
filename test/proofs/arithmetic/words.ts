/**
 * Unknown integer words. A word of width w is represented by any integer that is congruent to it modulo 2^w, so sums may
 * wrap freely. An operation that needs the word's actual value must show that it does not wrap.
 */
import { reject } from "../proof-error.ts";
import { bitLength, trailingZeros } from "../wasm/operations.ts";
import {
  add,
  addConstant,
  BIT,
  choose,
  createAtom,
  divide,
  type Evaluator,
  extractBits,
  findDefinition,
  type Integer,
  isConstant,
  isSame,
  isWithin,
  max,
  ONE,
  powerOfTwo,
  type Range,
  scale,
  shiftLeft,
  subtract,
  sum,
  ZERO,
} from "./integer.ts";

/** An unknown word: an integer, or a double that holds one. */
export type Symbolic = Integer | { readonly real: Integer };

const MASK: Range = { low: -1n, high: 0n, zeros: 0 };
/** Bitwise operations on words in this range are computed bit by bit. */
const SMALL: Range = { low: 0n, high: 255n, zeros: 0 };
/** Integers in this range are equal if they are congruent modulo p or ℓ. */
const SHORT: Range = { low: -powerOfTwo(128), high: powerOfTwo(128), zeros: 0 };

/** Returns a word's signed or unsigned value, or undefined if the word may wrap. */
export function tryInterpret(x: Integer, width: number, isSigned: boolean): Integer | undefined {
  const [bits, start] = [BigInt(width), isSigned ? -powerOfTwo(width - 1) : 0n];
  const wraps = (x.low - start) >> bits;
  return wraps === (x.high - start) >> bits ? addConstant(x, -(wraps << bits)) : undefined;
}

export function interpret(x: Integer, width: number, isSigned: boolean): Integer {
  return tryInterpret(x, width, isSigned) ?? reject(`a ${width}-bit value may overflow`);
}

/** Returns a congruent integer that is close to 0. */
export function normalize(x: Integer, width: number): Integer {
  return tryInterpret(x, width, true) ?? tryInterpret(x, width, false) ?? x;
}

/** Returns 1 if x < y, and otherwise 0. */
export function isLess(x: Integer, y: Integer): Integer {
  const difference = subtract(x, y);
  const magnitude = max(-difference.low - 1n, difference.high);
  return scale(divide(difference, Math.max(1, bitLength(magnitude))).quotient, -1n);
}

export const not = (bit: Integer): Integer => subtract(ONE, bit);

/** Returns the residue of a function of words that does not depend on their order. */
export function applyToWords(point: Evaluator, name: string, residues: readonly bigint[]): bigint {
  return point.apply(
    name,
    residues.toSorted((a, b) => (a < b ? -1 : 1)),
  );
}

function createOpaque(name: string, operands: readonly Integer[], high: bigint): Integer {
  if (!operands.every((x) => isWithin(x, SHORT))) reject(`the operands of ${name} are too large to track`);
  const residue = (point: Evaluator) =>
    applyToWords(
      point,
      name,
      operands.map((x) => point.evaluate(x)),
    );
  return createAtom({ low: 0n, high, zeros: 0 }, { kind: "opaque", name, operands, residue });
}

/** Returns the operands of `x` if it is the result of the named operation. */
export function findOperands(x: Integer, name: string): readonly Integer[] | undefined {
  const definition = findDefinition(x);
  return definition?.kind === "opaque" && definition.name === name ? definition.operands : undefined;
}

/** Returns 1 if a word is 0, and otherwise 0. */
export function isZero(x: Integer, width: number): Integer {
  const value = tryInterpret(x, width, false);
  if (value !== undefined && value.low > 0n) return ZERO;
  if (value === undefined || !isWithin(value, SMALL)) return createOpaque(`eqz${width}`, [x], 1n);
  const bits = Array.from({ length: bitLength(value.high) }, (_, i) => extractBits(value, i, 1));
  return bits.reduce((areClear, bit) => choose(bit, ZERO, areClear), ONE);
}

function combineBits(
  x: Integer,
  y: Integer,
  combine: (a: Integer, b: Integer) => Integer,
): Integer | undefined {
  if (!isWithin(x, SMALL) || !isWithin(y, SMALL)) return undefined;
  const combineBit = (i: number) => scale(combine(extractBits(x, i, 1), extractBits(y, i, 1)), powerOfTwo(i));
  return sum(Array.from({ length: bitLength(max(x.high, y.high)) }, (_, i) => combineBit(i)));
}

/** Returns the bit that a mask of all ones or all zeros stands for, or undefined for other words. */
export function findMaskBit(mask: Integer, width: number): Integer | undefined {
  const value = tryInterpret(mask, width, true);
  return value !== undefined && isWithin(value, MASK) ? scale(value, -1n) : undefined;
}

export function and(x: Integer, y: Integer, width: number): Integer {
  for (const [value, mask] of [
    [x, y],
    [y, x],
  ] as const) {
    const bit = findMaskBit(mask, width);
    if (bit !== undefined) return choose(bit, value, ZERO);
  }
  if (isConstant(x) && !isConstant(y)) return and(y, x, width);
  if (!isConstant(y)) return combineBits(x, y, (a, b) => choose(a, b, ZERO)) ?? reject("cannot track an AND");
  // Extract each run of ones in the constant.
  let result = ZERO;
  for (let rest = BigInt.asUintN(width, y.offset); rest !== 0n; rest &= rest + (rest & -rest)) {
    const start = trailingZeros(rest);
    result = add(
      result,
      scale(extractBits(x, start, trailingZeros(~(rest >> BigInt(start)))), powerOfTwo(start)),
    );
  }
  return result;
}

export function or(x: Integer, y: Integer, width: number): Integer {
  for (const [lower, upper] of [
    [x, y],
    [y, x],
  ] as const) {
    const value = tryInterpret(lower, width, false);
    if (value !== undefined && value.high < powerOfTwo(Math.min(upper.zeros, width)))
      return add(upper, value);
  }
  const name = `or${width}`;
  const flatten = (word: Integer) => findOperands(word, name) ?? [word];
  return (
    combineBits(x, y, (a, b) => choose(a, ONE, b)) ??
    createOpaque(name, [...flatten(x), ...flatten(y)], powerOfTwo(width) - 1n)
  );
}

export function xor(x: Integer, y: Integer, width: number): Integer {
  const name = `xor${width}`;
  for (const [value, other] of [
    [x, y],
    [y, x],
  ] as const) {
    if (isSame(other, ZERO)) return value;
    if (isConstant(other) && BigInt.asIntN(width, other.offset) === -1n)
      return addConstant(scale(value, -1n), -1n);
    // `a ^ ((a ^ b) & mask)` selects a or b.
    const choice = findDefinition(other);
    if (choice?.kind !== "choice" || !isSame(choice.ifClear, ZERO)) continue;
    const pair = findOperands(choice.ifSet, name) ?? [];
    const index = pair.findIndex((operand) => isSame(operand, value));
    if (index >= 0) return choose(choice.bit, pair[1 - index]!, value);
  }
  return (
    combineBits(x, y, (a, b) => choose(a, not(b), b)) ?? createOpaque(name, [x, y], powerOfTwo(width) - 1n)
  );
}

export function shiftWordLeft(x: Integer, shift: number, width: number): Integer {
  const losesBits = x.high - x.low >= powerOfTwo(width - shift);
  return shiftLeft(losesBits ? divide(x, width - shift).remainder : x, shift);
}

export function shiftWordRight(x: Integer, shift: number, width: number, isSigned: boolean): Integer {
  if (isSigned || shift !== width - 1) return divide(interpret(x, width, isSigned), shift).quotient;
  const signed = tryInterpret(x, width, true);
  return signed === undefined
    ? divide(interpret(x, width, false), shift).quotient
    : scale(divide(signed, shift).quotient, -1n);
}

/** Returns new, independent bits. */
export function createBits(count: number): Integer[] {
  return Array.from({ length: count }, () => createAtom(BIT));
}

export function joinBits(bits: readonly Integer[]): Integer {
  return sum(bits.map((bit, i) => scale(bit, powerOfTwo(i))));
}
