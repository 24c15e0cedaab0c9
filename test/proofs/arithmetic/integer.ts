/**
 * Unknown integers. Each is a linear combination of atoms, with an interval that contains it and a power of two that
 * divides it. An atom is an input, or the result of a step that is not linear. The combinations are exact, and the
 * intervals only ever overestimate, so everything that follows from them holds for every input.
 */
import { trailingZeros } from "../wasm/operations.ts";

export interface Range {
  readonly low: bigint;
  readonly high: bigint;
  /** The number of trailing bits that are known to be zero. */
  readonly zeros: number;
}

/** Evaluates integers modulo a prime (see congruence.ts). */
export interface Evaluator {
  readonly modulus: bigint;
  evaluate(x: Integer): bigint;
  /** Returns a random value that is the same for the same name and arguments. */
  apply(name: string, args: readonly bigint[]): bigint;
}

export type Definition =
  | { readonly kind: "input" }
  /** An argument that is used as an address. Code cannot inspect it, so a proof holds wherever it points. */
  | { readonly kind: "pointer"; readonly address: number }
  /** The division `dividend = quotient 2^shift + remainder`, which rounds down. */
  | { readonly kind: "quotient"; readonly dividend: Integer; readonly shift: number; remainder: Integer }
  | {
      readonly kind: "remainder";
      readonly dividend: Integer;
      readonly shift: number;
      readonly quotient: Integer;
    }
  /** `value` minus the double that is nearest to it. */
  | { readonly kind: "rounding"; readonly value: Integer }
  | { readonly kind: "product"; readonly left: Integer; readonly right: Integer }
  | { readonly kind: "choice"; readonly bit: Integer; readonly ifSet: Integer; readonly ifClear: Integer }
  /** A function of the operands, about which nothing is known except its residue. */
  | {
      readonly kind: "opaque";
      readonly name: string;
      readonly operands: readonly Integer[];
      readonly residue: (point: Evaluator) => bigint;
    };

export interface Atom extends Range {
  /** An atom's definition refers only to atoms with smaller ids, except that a quotient refers to its remainder. */
  readonly id: number;
  readonly definition: Definition;
}

interface Term {
  readonly atom: Atom;
  readonly factor: bigint;
}

export interface Integer extends Range {
  readonly offset: bigint;
  /** The terms, sorted by their atoms' ids. No factor is 0. */
  readonly terms: readonly Term[];
}

const NO_TERMS: readonly Term[] = [];
let atomCount = 0;

/** Returns the number of atoms that have been created. */
export const countAtoms = (): number => atomCount;

export const powerOfTwo = (exponent: number): bigint => 1n << BigInt(exponent);
export const min = (a: bigint, b: bigint): bigint => (a < b ? a : b);
export const max = (a: bigint, b: bigint): bigint => (a > b ? a : b);

export function constant(value: bigint): Integer {
  return { offset: value, terms: NO_TERMS, low: value, high: value, zeros: trailingZeros(value) };
}

export const ZERO = constant(0n);
export const ONE = constant(1n);
export const BIT: Range = { low: 0n, high: 1n, zeros: 0 };

export function createAtom({ low, high, zeros }: Range, definition: Definition = { kind: "input" }): Integer {
  return fromAtom({ id: atomCount++, low, high, zeros, definition });
}

export function fromAtom(atom: Atom): Integer {
  return { offset: 0n, terms: [{ atom, factor: 1n }], low: atom.low, high: atom.high, zeros: atom.zeros };
}

/** Returns the definition of `x` if it is exactly one atom. */
export function findDefinition({ offset, terms }: Integer): Definition | undefined {
  return offset === 0n && terms.length === 1 && terms[0]!.factor === 1n
    ? terms[0]!.atom.definition
    : undefined;
}

export function isConstant(x: Integer): boolean {
  return x.terms.length === 0;
}

export function isWithin(x: Range, { low, high, zeros }: Range): boolean {
  return x.low >= low && x.high <= high && x.zeros >= zeros;
}

/** Returns whether two integers are the same combination of atoms. */
export function isSame(x: Integer, y: Integer): boolean {
  const isSameTerm = ({ atom, factor }: Term, i: number) =>
    atom === y.terms[i]!.atom && factor === y.terms[i]!.factor;
  return x === y || (x.offset === y.offset && x.terms.length === y.terms.length && x.terms.every(isSameTerm));
}

/** Returns `total + factor * bound`. Most atoms are bits, whose bounds need no multiplication. */
function addProduct(total: bigint, factor: bigint, bound: bigint): bigint {
  if (bound === 0n) return total;
  return total + (bound === 1n ? factor : factor * bound);
}

/** Returns the sum of some terms, with the range that follows from their atoms. */
export function fromTerms(offset: bigint, terms: readonly Term[]): Integer {
  let [low, high, zeros] = [offset, offset, trailingZeros(offset)];
  for (const { atom, factor } of terms) {
    const isPositive = factor > 0n;
    low = addProduct(low, factor, isPositive ? atom.low : atom.high);
    high = addProduct(high, factor, isPositive ? atom.high : atom.low);
    const missing = zeros - atom.zeros;
    if (missing === Number.POSITIVE_INFINITY || (missing > 0 && BigInt.asUintN(missing, factor) !== 0n)) {
      zeros = atom.zeros + trailingZeros(factor);
    }
  }
  return { offset, terms, low, high, zeros };
}

/** Adds knowledge about the range of `x`. The caller must have shown that it is true. */
export function narrow(x: Integer, { low, high, zeros }: Range): Integer {
  const { offset, terms } = x;
  return { offset, terms, low: max(x.low, low), high: min(x.high, high), zeros: Math.max(x.zeros, zeros) };
}

export function add(x: Integer, y: Integer): Integer {
  if (y === ZERO) return x;
  const terms = isConstant(y) ? x.terms : isConstant(x) ? y.terms : mergeTerms(x.terms, y.terms);
  const offset = x.offset + y.offset;
  const sum = { offset, terms, low: x.low + y.low, high: x.high + y.high, zeros: Math.min(x.zeros, y.zeros) };
  // If an atom occurs in both operands, their errors may cancel.
  return terms.length < x.terms.length + y.terms.length ? narrow(fromTerms(offset, terms), sum) : sum;
}

function mergeTerms(a: readonly Term[], b: readonly Term[]): Term[] {
  const terms: Term[] = [];
  for (let i = 0, j = 0; i < a.length || j < b.length;) {
    const order = i === a.length ? 1 : j === b.length ? -1 : a[i]!.atom.id - b[j]!.atom.id;
    if (order !== 0) terms.push(order < 0 ? a[i++]! : b[j++]!);
    else {
      const { atom } = a[i]!;
      const factor = a[i++]!.factor + b[j++]!.factor;
      if (factor !== 0n) terms.push({ atom, factor });
    }
  }
  return terms;
}

export function scale(x: Integer, by: bigint): Integer {
  if (by === 0n || by === 1n) return by === 0n ? ZERO : x;
  const terms = x.terms.map(({ atom, factor }) => ({ atom, factor: factor * by }));
  const [low, high] = by > 0n ? [x.low * by, x.high * by] : [x.high * by, x.low * by];
  return { offset: x.offset * by, terms, low, high, zeros: x.zeros + trailingZeros(by) };
}

export const subtract = (x: Integer, y: Integer): Integer => add(x, scale(y, -1n));
export const addConstant = (x: Integer, value: bigint): Integer =>
  value === 0n ? x : add(x, constant(value));
export const sum = (parts: readonly Integer[]): Integer => parts.reduce(add, ZERO);

/** Replaces an atom with an integer that is equal to it. */
export function substitute(x: Integer, atom: Atom, value: Integer): Integer {
  const index = x.terms.findLastIndex((term) => term.atom === atom);
  if (index < 0) return x;
  return narrow(
    add(fromTerms(x.offset, x.terms.toSpliced(index, 1)), scale(value, x.terms[index]!.factor)),
    x,
  );
}

/** Returns `x 2^shift`. A quotient that is shifted back becomes its dividend minus its remainder, so that it can cancel. */
export function shiftLeft(x: Integer, shift: number): Integer {
  const result = scale(x, powerOfTwo(shift));
  const [term, other] = result.terms;
  const definition = term?.atom.definition;
  if (definition?.kind !== "quotient" || definition.shift !== shift || other !== undefined) return result;
  const multiple = scale(subtract(definition.dividend, definition.remainder), x.terms[0]!.factor);
  return narrow(addConstant(multiple, result.offset), result);
}

const products = new WeakMap<Integer, Map<Integer, Integer>>();

export function multiply(left: Integer, right: Integer): Integer {
  if (isConstant(left)) return scale(right, left.offset);
  if (isConstant(right)) return scale(left, right.offset);
  if (isWithin(right, BIT)) return choose(right, left, ZERO);
  if (isWithin(left, BIT)) return choose(left, right, ZERO);
  // The two halves of a fused product must share an atom.
  const known = products.get(left) ?? new Map<Integer, Integer>();
  let product = known.get(right);
  if (product === undefined) {
    const ends = [left.low * right.low, left.low * right.high, left.high * right.low, left.high * right.high];
    const range = { low: ends.reduce(min), high: ends.reduce(max), zeros: left.zeros + right.zeros };
    product = createAtom(range, { kind: "product", left, right });
    products.set(left, known.set(right, product));
  }
  return product;
}

/** Returns the smallest range that contains two others. */
function hull(a: Range, b: Range): Range {
  return { low: min(a.low, b.low), high: max(a.high, b.high), zeros: Math.min(a.zeros, b.zeros) };
}

/** Returns one of two values, depending on an integer that is 0 or 1. */
export function choose(bit: Integer, ifSet: Integer, ifClear: Integer): Integer {
  if (isConstant(bit)) return bit.offset === 1n ? ifSet : ifClear;
  const difference = subtract(ifSet, ifClear);
  if (isConstant(difference))
    return narrow(add(ifClear, scale(bit, difference.offset)), hull(ifSet, ifClear));
  return createAtom(hull(ifSet, ifClear), { kind: "choice", bit, ifSet, ifClear });
}

export interface Division {
  readonly quotient: Integer;
  readonly remainder: Integer;
}

const divisions = new WeakMap<readonly Term[], Map<string, Division>>();

/** Divides by `2^shift`, rounding down. Dividing the same value again returns the same atoms. */
export function divide(x: Integer, shift: number): Division {
  if (shift === 0) return { quotient: x, remainder: ZERO };
  const bits = BigInt(shift);
  const [low, high] = [x.low >> bits, x.high >> bits];
  if (low === high) return { quotient: constant(low), remainder: addConstant(x, -(low << bits)) };
  const whole = x.offset >> bits;
  const reduced = addConstant(x, -(whole << bits));
  const known = divisions.get(x.terms) ?? new Map<string, Division>();
  const key = `${shift} ${reduced.offset}`;
  const division = known.get(key) ?? createDivision(reduced, shift);
  divisions.set(x.terms, known.set(key, division));
  return { quotient: addConstant(division.quotient, whole), remainder: division.remainder };
}

function createDivision(dividend: Integer, shift: number): Division {
  const [bits, mask] = [BigInt(shift), powerOfTwo(shift) - 1n];
  const { offset, terms, low, high, zeros } = dividend;
  const range = { low: low >> bits, high: high >> bits, zeros: Math.max(0, zeros - shift) };
  const divisible = terms.filter(({ factor }) => (factor & mask) === 0n);
  if (divisible.length > 0) {
    // Multiples of the divisor go to the quotient unchanged. This takes words apart into the bits that they consist of.
    const lower = fromTerms(
      offset,
      terms.filter(({ factor }) => (factor & mask) !== 0n),
    );
    const rest = divide(narrow(lower, { ...lower, zeros: Math.min(zeros, shift) }), shift);
    const upper = fromTerms(
      0n,
      divisible.map(({ atom, factor }) => ({ atom, factor: factor >> bits })),
    );
    return { quotient: narrow(add(upper, rest.quotient), range), remainder: rest.remainder };
  }
  const [{ atom, factor }] = [terms[0]!];
  if (terms.length === 1 && isWithin(atom, BIT)) {
    const pick = (part: (value: bigint) => bigint) =>
      choose(fromAtom(atom), constant(part(offset + factor)), constant(part(offset)));
    return { quotient: pick((value) => value >> bits), remainder: pick((value) => value & mask) };
  }
  const definition: Definition = { kind: "quotient", dividend, shift, remainder: ZERO };
  const quotient = createAtom(range, definition);
  if (zeros < shift) {
    definition.remainder = createAtom(
      { low: 0n, high: mask, zeros },
      { kind: "remainder", dividend, shift, quotient },
    );
  }
  return { quotient, remainder: definition.remainder };
}

/** Returns `count` bits of `x`, starting at bit `start`. */
export function extractBits(x: Integer, start: number, count: number): Integer {
  return divide(divide(x, start).quotient, count).remainder;
}
