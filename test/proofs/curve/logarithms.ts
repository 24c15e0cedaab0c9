/**
 * Tracks which multiple of the inputs each point in memory is, and which power of the input each number is. Once a formula
 * is proved to be the group law, a whole multiplication is then a matter of adding logarithms.
 *
 * A logarithm belongs to the limbs that one call has produced. It follows them through any copy or shuffle, and it is lost
 * if code mixes limbs of different objects or changes one.
 */
import { isExactlyCongruent, reduce } from "../arithmetic/congruence.ts";
import {
  type Atom,
  addConstant,
  createAtom,
  type Integer,
  isConstant,
  isSame,
  scale,
  sum,
  ZERO,
} from "../arithmetic/integer.ts";
import type { Limb, Shape } from "./shapes.ts";
import { BASE, type Coordinates, IDENTITY, ORDER, P, toCached } from "./specification.ts";

/** An object in memory. */
export interface Stored {
  readonly kind: Shape["kind"];
  readonly layout: readonly (readonly Limb[])[];
  /** The limbs of each coordinate. */
  readonly limbs: readonly (readonly Integer[])[];
}

/** Returns the value of one of an object's coordinates. */
export function getCoordinate({ layout, limbs }: Stored, index = 0): Integer {
  return sum(
    layout[index]!.map(({ weight, bias }, i) => scale(addConstant(limbs[index]![i]!, -bias), weight)),
  );
}

export const getCoordinates = (stored: Stored): Integer[] =>
  stored.limbs.map((_, i) => getCoordinate(stored, i));

/** Returns the logarithm of a new point that is unrelated to any other. */
export const createGenerator = (): Integer => createAtom({ low: 0n, high: ORDER - 1n, zeros: 0 });

export const BASE_LOGARITHM = createGenerator();
/** Marks the scalar 0, which is not a power of anything. */
export const NO_POWER = createGenerator();

function describeConstant(kind: Shape["kind"], coordinates: Coordinates): string {
  return `${kind} ${coordinates.map((value) => reduce(value, P))}`;
}

export class Logarithms {
  /** The objects by the first atom of their first two coordinates. */
  readonly #variables = new WeakMap<Atom, { stored: Stored; logarithm: Integer }>();
  readonly #constants = new Map([
    [describeConstant("point", IDENTITY), ZERO],
    [describeConstant("point", IDENTITY.slice(0, 3)), ZERO],
    [describeConstant("cached", toCached(IDENTITY)), ZERO],
    [describeConstant("point", BASE), BASE_LOGARITHM],
    [describeConstant("bytes", [1n]), ZERO],
    [describeConstant("bytes", [0n]), NO_POWER],
  ]);

  set(stored: Stored, logarithm: Integer): void {
    const key = toConstantKey(stored);
    if (key !== undefined) this.#constants.set(key, logarithm);
    else
      for (const [first] of stored.limbs.slice(0, 2))
        this.#variables.set(first!.terms[0]!.atom, { stored, logarithm });
  }

  find(stored: Stored): Integer | undefined {
    const key = toConstantKey(stored);
    if (key !== undefined) return this.#constants.get(key);
    const atom = stored.limbs[0]![0]!.terms[0]?.atom;
    const known = atom && this.#variables.get(atom);
    if (known?.stored.kind !== stored.kind) return undefined;
    const matches = (index: number, other: number) =>
      known.stored.limbs[other]?.every((limb, i) => isSame(limb, stored.limbs[index]![i]!)) ?? false;
    if (stored.limbs.every((_, i) => matches(i, i))) return known.logarithm;
    if (stored.kind !== "cached" && stored.kind !== "entry") return undefined;
    // Negation swaps the first two coordinates, and negates the last.
    const last = stored.limbs.length - 1;
    const isNegated =
      stored.limbs.slice(0, last).every((_, i) => matches(i, i < 2 ? 1 - i : i)) &&
      isExactlyCongruent(getCoordinate(stored, last), scale(getCoordinate(known.stored, last), -1n), P);
    return isNegated ? scale(known.logarithm, -1n) : undefined;
  }
}

function toConstantKey(stored: Stored): string | undefined {
  if (!stored.limbs.every((limbs) => limbs.every(isConstant))) return undefined;
  const values = getCoordinates(stored).map(({ offset }) => offset);
  // A scalar is not reduced modulo p, so only small ones can be looked up.
  return stored.kind === "bytes" && values[0]! >= P ? "" : describeConstant(stored.kind, values);
}
