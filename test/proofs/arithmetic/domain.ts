/** The domain in which the machine computes with unknown integers and doubles. */
import { reject } from "../proof-error.ts";
import type { Operation } from "../wasm/operations.ts";
import type { Byte, Domain, Use, Word } from "../wasm/values.ts";
import { addReals, multiplyReals, round, toBitPattern, toReal } from "./floats.ts";
import {
  add,
  addConstant,
  choose,
  constant,
  divide,
  type Integer,
  isConstant,
  isSame,
  isWithin,
  multiply,
  powerOfTwo,
  scale,
  subtract,
  ZERO,
} from "./integer.ts";
import {
  and,
  findMaskBit,
  interpret,
  isLess,
  isZero,
  normalize,
  not,
  or,
  type Symbolic,
  shiftWordLeft,
  shiftWordRight,
  tryInterpret,
  xor,
} from "./words.ts";

type Operand = Word<Symbolic>;

const isReal = (word: Operand): word is { readonly real: Integer } =>
  typeof word !== "bigint" && "real" in word;

/** Returns an integer that is congruent to a word's bit pattern. */
export function toInteger(word: Operand, width: number): Integer {
  if (typeof word === "bigint") return constant(BigInt.asIntN(width, word));
  return "real" in word ? toBitPattern(word.real) : word;
}

/** Converts an integer to a word, which is known if the integer is a constant. */
export function fromInteger(x: Integer, width: number): Operand {
  return isConstant(x) ? BigInt.asUintN(width, x.offset) : x;
}

export class SymbolicDomain implements Domain<Symbolic> {
  compute(operation: Operation, a: Operand, b: Operand, c: Operand): Operand {
    const { name, width } = operation;
    switch (name) {
      case "f64.add":
        return round(addReals(toReal(a), toReal(b)));
      case "f64.sub":
        return round(subtract(toReal(a), toReal(b)));
      case "f64.mul":
        return round(multiplyReals(a, b));
      case "f64.madd":
        return round(add(multiplyReals(a, b), toReal(c)));
      case "f64.neg":
        return { real: scale(toReal(a), -1n) };
      case "convert":
        return round(interpret(toInteger(a, width), width, true));
      case "truncate":
        return fromInteger(truncate(toReal(a), width), width);
      case "bitselect":
        return selectBits(a, b, c, width);
    }
    const masked = maskReal(name, a, b) ?? maskReal(name, b, a);
    if (masked !== undefined) return masked;
    return fromInteger(
      this.#computeInteger(operation, toInteger(a, width), toInteger(b, width)),
      operation.resultWidth,
    );
  }

  #computeInteger({ name, width }: Operation, x: Integer, y: Integer): Integer {
    const isSigned = name.endsWith("_s");
    const value = (word: Integer) => interpret(word, width, isSigned);
    const shift = () =>
      isConstant(y) ? Number(y.offset & BigInt(width - 1)) : reject("cannot track a shift count");
    const compare = (left: Integer, right: Integer) => isLess(value(left), value(right));
    switch (name.replace(/_[su]$/, "")) {
      case "add":
        return add(x, y);
      case "sub":
        return subtract(x, y);
      case "mul":
        return multiply(normalize(x, width), normalize(y, width));
      case "and":
        return and(x, y, width);
      case "or":
        return this.or(x, y, width);
      case "xor":
        return xor(x, y, width);
      case "shl":
        return shiftWordLeft(x, shift(), width);
      case "shr":
        return shiftWordRight(x, shift(), width, isSigned);
      case "eqz":
        return isZero(x, width);
      case "eq":
        return isZero(subtract(x, y), width);
      case "ne":
        return not(isZero(subtract(x, y), width));
      case "lt":
        return compare(x, y);
      case "gt":
        return compare(y, x);
      case "le":
        return not(compare(y, x));
      case "ge":
        return not(compare(x, y));
      case "wrap":
        return x;
      case "extend":
        return value(x);
      case "load": {
        const start = isSigned ? powerOfTwo(width - 1) : 0n;
        return (
          tryInterpret(x, width, isSigned) ??
          addConstant(divide(addConstant(x, start), width).remainder, -start)
        );
      }
      default:
        return reject(`cannot track ${name} of an unknown value`);
    }
  }

  protected or(x: Integer, y: Integer, width: number): Integer {
    return or(x, y, width);
  }

  assemble(bytes: readonly Byte<Symbolic>[]): Operand {
    let result = ZERO;
    for (let at = 0, end = 1; at < bytes.length; at = end++) {
      const byte = bytes[at]!;
      let part: Integer;
      if (typeof byte === "number") part = constant(BigInt(byte));
      else {
        while (continues(byte, bytes[end], end - at)) end++;
        const [upper, width] = [
          divide(toInteger(byte.word, 8 * byte.size), 8 * byte.start).quotient,
          8 * (end - at),
        ];
        // The last part only needs to be congruent, which preserves the sign of a small number.
        const isShort = end === bytes.length && upper.high - upper.low < powerOfTwo(width);
        part = isShort ? upper : divide(upper, width).remainder;
      }
      result = add(scale(part, powerOfTwo(8 * at)), result);
    }
    return fromInteger(result, 8 * bytes.length);
  }

  resolve(word: Symbolic, use: Use): bigint {
    const { offset, terms } = toInteger(word, 32);
    const definition = terms.length === 1 && terms[0]!.factor === 1n ? terms[0]!.atom.definition : undefined;
    if (use === "an address" && definition?.kind === "pointer")
      return BigInt.asUintN(32, BigInt(definition.address) + offset);
    return reject(`an input reaches ${use}`);
  }
}

function continues(
  first: Exclude<Byte<Symbolic>, number>,
  next: Byte<Symbolic> | undefined,
  distance: number,
): boolean {
  return typeof next === "object" && next.word === first.word && next.start === first.start + distance;
}

function truncate(x: Integer, width: number): Integer {
  const limit = powerOfTwo(width - 1);
  return isWithin(x, { low: -limit, high: limit - 1n, zeros: 0 })
    ? x
    : reject("a conversion may trap or saturate");
}

function selectBits(ifSet: Operand, ifClear: Operand, mask: Operand, width: number): Operand {
  const bit =
    findMaskBit(toInteger(mask, width), width) ?? reject("a mask may be neither all ones nor all zeros");
  if (isConstant(bit)) return isSame(bit, ZERO) ? ifClear : ifSet;
  if (isReal(ifSet) || isReal(ifClear)) return { real: choose(bit, toReal(ifSet), toReal(ifClear)) };
  return fromInteger(choose(bit, toInteger(ifSet, width), toInteger(ifClear, width)), width);
}

/** Returns the result of a bitwise operation that keeps, clears or negates a double, or undefined for any other. */
function maskReal(name: string, word: Operand, mask: Operand): Operand | undefined {
  if (!isReal(word)) return undefined;
  if (name === "and" && mask === 0n) return 0n;
  if ((name === "and" && mask === powerOfTwo(64) - 1n) || (name === "xor" && mask === 0n)) return word;
  return name === "xor" && mask === powerOfTwo(63) ? { real: scale(word.real, -1n) } : undefined;
}
