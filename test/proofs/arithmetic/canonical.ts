/**
 * Proves that a result is fully reduced. Intervals cannot show this, because a final subtraction depends on the value that
 * it reduces. The proof therefore splits on the carries that decide it, and in each case uses what the carry reveals.
 */
import { reject } from "../proof-error.ts";
import {
  type Atom,
  add,
  constant,
  fromAtom,
  fromTerms,
  type Integer,
  isConstant,
  narrow,
  powerOfTwo,
  scale,
  substitute,
  subtract,
} from "./integer.ts";

/** A reduction depends on at most this many carries, each of which has at most this many values. */
const MAX_SPLITS = 4;
const MAX_VALUES = 4n;
/** The number of steps that are undone in search of a bound. A reduction has fewer. */
const MAX_REWRITES = 100;

interface Case {
  readonly carries: ReadonlyMap<Atom, bigint>;
  /** Integers whose intervals hold only in this case. */
  readonly facts: readonly Integer[];
}

function applyCarries(x: Integer, { carries }: Case): Integer {
  return [...carries].reduce((result, [atom, value]) => substitute(result, atom, constant(value)), x);
}

/** Returns an atom's value in terms of older atoms, or undefined if it has none or it depends on an open carry. */
function undo(atom: Atom, assumed: Case): Integer | undefined {
  const { definition } = atom;
  const value = assumed.carries.get(atom);
  if (value !== undefined) return constant(value);
  if (definition.kind === "remainder") {
    return subtract(definition.dividend, scale(definition.quotient, powerOfTwo(definition.shift)));
  }
  if (definition.kind !== "choice") return undefined;
  const bit = applyCarries(definition.bit, assumed);
  if (!isConstant(bit)) return undefined;
  return bit.offset === 1n ? definition.ifSet : definition.ifClear;
}

/** Returns `x` with the narrowest interval that the facts give, after each step back through its computation. */
function bound(x: Integer, assumed: Case): Integer {
  for (let step = 0; step < MAX_REWRITES; step++) {
    for (const fact of assumed.facts) {
      const newest = fact.terms.at(-1);
      const factor = x.terms.find(({ atom }) => atom === newest?.atom)?.factor;
      if (newest === undefined || factor === undefined || factor % newest.factor !== 0n) continue;
      const part = scale(fact, factor / newest.factor);
      const { offset, terms } = subtract(x, part);
      const rest = fromTerms(offset, terms);
      x = narrow(x, { low: rest.low + part.low, high: rest.high + part.high, zeros: 0 });
    }
    const next = x.terms.findLast(({ atom }) => undo(atom, assumed) !== undefined);
    if (next === undefined) break;
    x = substitute(x, next.atom, undo(next.atom, assumed)!);
  }
  return x;
}

const isCarry = ({ definition }: Atom) => definition.kind === "quotient" && !isConstant(definition.remainder);

/**
 * Returns what follows if a quotient has the given value. A chain of carries is one long division, because
 * `floor((y + floor(n / 2^j)) / 2^k) = floor((y 2^j + n) / 2^(j + k))`, so the value also bounds the whole number.
 */
function deriveFacts(carry: Atom, value: bigint): Integer[] {
  const facts: Integer[] = [];
  let [numerator, shift] = [fromAtom(carry), 0];
  for (let link: Atom | undefined = carry; link?.definition.kind === "quotient";) {
    const { dividend, shift: step } = link.definition;
    numerator = add(scale(subtract(numerator, fromAtom(link)), powerOfTwo(step)), dividend);
    shift += step;
    const low = value << BigInt(shift);
    facts.push(narrow(numerator, { low, high: low + powerOfTwo(shift) - 1n, zeros: 0 }));
    link = numerator.terms.findLast(({ atom, factor }) => factor === 1n && isCarry(atom))?.atom;
  }
  // The steps in between add nothing to the first and the last.
  return facts.length > 2 ? [facts[0]!, facts.at(-1)!] : facts;
}

/** Undoes the newest steps of `x` until it reaches a carry that does not cancel, and returns both. */
function findOpenCarry(x: Integer, assumed: Case): { rewritten: Integer; carry: Atom } {
  for (;;) {
    const atom = x.terms.at(-1)?.atom ?? reject("the result is not the canonical value");
    const value = undo(atom, assumed);
    if (value !== undefined) x = substitute(x, atom, value);
    else {
      const carry =
        atom.definition.kind === "choice"
          ? applyCarries(atom.definition.bit, assumed).terms.at(-1)!.atom
          : atom;
      const isSmall = carry.definition.kind === "quotient" && carry.high - carry.low < MAX_VALUES;
      return isSmall ? { rewritten: x, carry } : reject("the result may not be the canonical value");
    }
  }
}

/**
 * Proves that `0 <= result < modulus`, and that the result has the expected residue.
 *
 * @param isExpected Returns whether an integer is congruent to the specification.
 * @throws ProofError
 */
export function requireCanonical(
  result: Integer,
  modulus: bigint,
  isExpected: (x: Integer) => boolean,
): void {
  function prove(x: Integer, assumed: Case): void {
    const isImpossible = (fact: Integer) => {
      const { low, high } = bound(fact, assumed);
      return low > high;
    };
    if (assumed.facts.some(isImpossible)) return;
    const { low, high } = bound(result, assumed);
    if (low >= 0n && high < modulus && isExpected(applyCarries(x, assumed))) return;
    if (assumed.carries.size === MAX_SPLITS) reject("the result may not be the canonical value");
    const { rewritten, carry } = findOpenCarry(x, assumed);
    for (let value = carry.low; value <= carry.high; value++) {
      const carries = new Map(assumed.carries).set(carry, value);
      prove(rewritten, { carries, facts: [...assumed.facts, ...deriveFacts(carry, value)] });
    }
  }
  prove(result, { carries: new Map(), facts: [] });
}
