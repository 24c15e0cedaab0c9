/**
 * Checks that two integers are congruent modulo a prime. Products, quotients and choices are polynomials in the other
 * atoms, which are treated as independent variables. If the difference is the zero polynomial, it vanishes for every input.
 */
import { randomBytes } from "node:crypto";
import { reject } from "../proof-error.ts";
import { type Atom, type Evaluator, type Integer, subtract } from "./integer.ts";

export function reduce(x: bigint, modulus: bigint): bigint {
  const remainder = x % modulus;
  return remainder < 0n ? remainder + modulus : remainder;
}

export function power(base: bigint, exponent: bigint, modulus: bigint): bigint {
  let result = 1n;
  for (const bit of exponent.toString(2)) result = (result * result * (bit === "1" ? base : 1n)) % modulus;
  return reduce(result, modulus);
}

const inverses = new Map<string, bigint>();

function invertPowerOfTwo(shift: number, modulus: bigint): bigint {
  const key = `${shift} ${modulus}`;
  if (!inverses.has(key)) inverses.set(key, power((modulus + 1n) / 2n, BigInt(shift), modulus));
  return inverses.get(key)!;
}

/** Returns the integers that an atom's residue is computed from. */
function listOperands({ definition }: Atom): readonly Integer[] {
  switch (definition.kind) {
    case "quotient":
      return [definition.dividend, definition.remainder];
    case "product":
      return [definition.left, definition.right];
    case "choice":
      return [definition.bit, definition.ifSet, definition.ifClear];
    case "opaque":
      return definition.operands;
    default:
      return [];
  }
}

/** Returns the atoms that `x` depends on, oldest first. The search stops at the excluded ones. */
export function listAtoms(x: Integer, isExcluded: (atom: Atom) => boolean = () => false): Atom[] {
  const atoms = new Set<Atom>();
  const visit = ({ terms }: Integer) => {
    for (const { atom } of terms) if (!isExcluded(atom)) atoms.add(atom);
  };
  visit(x);
  for (const atom of atoms) listOperands(atom).forEach(visit);
  return [...atoms].sort((a, b) => a.id - b.id);
}

const SAMPLE_BYTES = 48;

/**
 * Assigns a random residue to every variable. A nonzero polynomial of degree d vanishes there with a probability of at
 * most d divided by the modulus (Schwartz and Zippel).
 */
export class RandomPoint implements Evaluator {
  readonly modulus: bigint;
  readonly #atoms = new Map<Atom, bigint>();
  readonly #applications = new Map<string, bigint>();
  #randomHex = "";

  constructor(modulus: bigint) {
    this.modulus = modulus;
  }

  evaluate(x: Integer): bigint {
    if (x.terms.some(({ atom }) => !this.#atoms.has(atom))) {
      for (const atom of listAtoms(x, (other) => this.#atoms.has(other))) {
        if (!this.#atoms.has(atom)) this.#atoms.set(atom, reduce(this.#evaluateAtom(atom), this.modulus));
      }
    }
    let value = x.offset;
    for (const { atom, factor } of x.terms) value += factor * this.#atoms.get(atom)!;
    return reduce(value, this.modulus);
  }

  apply(name: string, args: readonly bigint[]): bigint {
    const key = `${name} ${args.map((value) => reduce(value, this.modulus).toString(16))}`;
    if (!this.#applications.has(key)) this.#applications.set(key, this.#sample());
    return this.#applications.get(key)!;
  }

  #sample(): bigint {
    // Each call of the generator has a high fixed cost.
    this.#randomHex ||= randomBytes(64 * SAMPLE_BYTES).toString("hex");
    const digits = this.#randomHex.slice(0, 2 * SAMPLE_BYTES);
    this.#randomHex = this.#randomHex.slice(digits.length);
    return BigInt(`0x${digits}`) % this.modulus;
  }

  #evaluateAtom({ definition }: Atom): bigint {
    switch (definition.kind) {
      case "quotient": {
        const multiple = this.evaluate(definition.dividend) - this.evaluate(definition.remainder);
        return multiple * invertPowerOfTwo(definition.shift, this.modulus);
      }
      case "product":
        return this.evaluate(definition.left) * this.evaluate(definition.right);
      case "choice": {
        const bit = this.evaluate(definition.bit);
        return bit * this.evaluate(definition.ifSet) + (1n - bit) * this.evaluate(definition.ifClear);
      }
      case "opaque":
        return definition.residue(this);
      default:
        return this.#sample();
    }
  }
}

/** A linear polynomial. The constant is stored under `undefined`. */
type Linear = Map<Atom | undefined, bigint>;

function addLinear(to: Linear, atom: Atom | undefined, factor: bigint, modulus: bigint): void {
  const total = ((to.get(atom) ?? 0n) + factor) % modulus;
  if (total === 0n) to.delete(atom);
  else to.set(atom, total);
}

/** Eliminates every quotient, newest first. */
function expandQuotients(x: Integer, modulus: bigint): Linear {
  const linear: Linear = new Map();
  const include = ({ offset, terms }: Integer, by: bigint) => {
    addLinear(linear, undefined, offset * by, modulus);
    for (const { atom, factor } of terms) addLinear(linear, atom, factor * by, modulus);
  };
  include(x, 1n);
  for (const atom of listAtoms(x, ({ definition }) => definition.kind !== "quotient").reverse()) {
    const { definition } = atom;
    const factor = linear.get(atom);
    if (factor === undefined || definition.kind !== "quotient") continue;
    linear.delete(atom);
    const by = (factor * invertPowerOfTwo(definition.shift, modulus)) % modulus;
    include(definition.dividend, by);
    include(definition.remainder, -by);
  }
  return linear;
}

/** Compares the coefficients of two polynomials. It expands one level of products, and treats deeper ones as variables. */
export function isExactlyCongruent(x: Integer, y: Integer, modulus: bigint): boolean {
  // Each monomial is stored under its older variable, and then under its newer one.
  const polynomial = new Map<Atom | undefined, Linear>();
  const addMonomial = (a: Atom | undefined, b: Atom | undefined, factor: bigint) => {
    const [older, newer] = (a?.id ?? -1) <= (b?.id ?? -1) ? [a, b] : [b, a];
    if (!polynomial.has(older)) polynomial.set(older, new Map());
    addLinear(polynomial.get(older)!, newer, factor, modulus);
  };
  for (const [atom, factor] of expandQuotients(subtract(x, y), modulus)) {
    if (atom?.definition.kind !== "product") addMonomial(undefined, atom, factor);
    else {
      const right = expandQuotients(atom.definition.right, modulus);
      for (const [a, i] of expandQuotients(atom.definition.left, modulus)) {
        for (const [b, j] of right) addMonomial(a, b, factor * i * j);
      }
    }
  }
  return [...polynomial.values()].every(({ size }) => size === 0);
}

export function requireCongruent(x: Integer, y: Integer, modulus: bigint): void {
  if (!isExactlyCongruent(x, y, modulus)) reject("the value differs from the specification");
}

/** A prime that is larger than any product of a scalar and a logarithm. */
const LARGE_PRIME = 2n ** 607n - 1n;

/** Returns whether two integers are equal, by showing that their difference is a multiple of a prime that exceeds it. */
export function areEqual(x: Integer, y: Integer): boolean {
  const { low, high } = subtract(x, y);
  return -LARGE_PRIME < low && high < LARGE_PRIME && isExactlyCongruent(x, y, LARGE_PRIME);
}
