/** Exact proofs that each recoding turns every scalar into digits that are in range and add up to it. */
import { areEqual, listAtoms } from "../arithmetic/congruence.ts";
import { fromInteger, SymbolicDomain, toInteger } from "../arithmetic/domain.ts";
import {
  type Atom,
  addConstant,
  BIT,
  constant,
  divide,
  type Integer,
  isSame,
  isWithin,
  powerOfTwo,
  scale,
  substitute,
  subtract,
  sum,
  ZERO,
} from "../arithmetic/integer.ts";
import { createBits, interpret, joinBits, type Symbolic } from "../arithmetic/words.ts";
import { reject } from "../proof-error.ts";
import type { Frame } from "../wasm/context.ts";
import { isLive } from "../wasm/module.ts";
import { trailingZeros } from "../wasm/operations.ts";
import { asWord, toWord } from "../wasm/values.ts";
import { type Claim, SIMD_VARIANTS } from "./claim.ts";
import { type CurveKernel, requireKnown } from "./kernel.ts";
import { getCoordinate } from "./logarithms.ts";
import { Proof } from "./proof.ts";
import { bytes, range } from "./shapes.ts";

const SCALAR_BITS = 253;

function readDigit({ machine }: Proof, at: number, size: number): Integer {
  return interpret(
    toInteger(toWord(machine.domain, machine.memory.read(at, size)), 8 * size),
    8 * size,
    true,
  );
}

function proveWindows(kernel: CurveKernel, width: number, scalar: Integer): void {
  const proof = new Proof(kernel);
  const [count, stride, half] = [Math.ceil(SCALAR_BITS / width), 6, powerOfTwo(width - 1)];
  const out = proof.reserve(count * stride);
  for (const i of range(count)) proof.allowWrites(out + i * stride, 2);
  proof.machine.call("digits/windows", out, proof.inputNumbers([scalar]), width, stride);
  const digits = range(count).map((i) => readDigit(proof, out + i * stride, 2));
  if (!digits.every((digit) => isWithin(digit, { low: 1n - half, high: half, zeros: 0 })))
    reject("a digit may be out of range");
  const total = sum(digits.map((digit, i) => scale(digit, powerOfTwo(i * width))));
  if (!areEqual(total, scalar)) reject("the digits may not add up to the scalar");
}

/** Interrupts a run that needs to know an input bit. */
class BitNeeded {
  readonly bit: Atom;

  constructor(bit: Atom) {
    this.bit = bit;
  }
}

class BranchingDomain extends SymbolicDomain {
  override resolve(word: Symbolic): never {
    const bit = listAtoms(toInteger(word, 32)).find(
      (atom) => atom.definition.kind === "input" && isWithin(atom, BIT),
    );
    throw new BitNeeded(bit ?? reject("a branch depends on something other than the scalar"));
  }
}

/** A recoding that skips a varying number of bits. The digit of scalar k for 2^i is the byte at `out + i stride + k`. */
interface SlidingRecoding {
  readonly name: string;
  readonly scalarCount: number;
  readonly stride: number;
  readonly listArguments: (out: number, scalars: number) => number[];
  readonly isValidDigit: (digit: Integer) => boolean;
}

/** A call that has reached the start of its loop, and what its remaining digits must add up to. */
interface LoopState {
  readonly frame: Frame<Symbolic>;
  readonly rests: readonly Integer[];
}

/** Returns the position of the lowest scalar bit that has not been recoded yet. */
function findPosition({ rests }: LoopState): number {
  const positions = rests.map(({ terms, offset }) => trailingZeros(terms[0]?.factor ?? offset));
  return Math.min(...positions);
}

/** Replaces each remainder by its dividend minus its quotient, so that only bits and carries are left. */
function expandRemainders(x: Integer): Integer {
  for (const { atom } of x.terms) {
    const { definition } = atom;
    if (definition.kind !== "remainder") continue;
    return expandRemainders(
      substitute(
        x,
        atom,
        subtract(definition.dividend, scale(definition.quotient, powerOfTwo(definition.shift))),
      ),
    );
  }
  return x;
}

/**
 * Proves a sliding recoding by induction. From each state at the start of the loop, it follows every path to the next one.
 * All paths to a state must agree on what the remaining digits add up to, and that must be 0 when the function returns.
 */
function proveSlidingRecoding(kernel: CurveKernel, recoding: SlidingRecoding): void {
  const { scalarCount, stride } = recoding;
  const proof = new Proof(kernel, { domain: new BranchingDomain() });
  const { machine } = proof;
  const [scalarsAt, out] = [proof.reserve(32 * scalarCount), proof.allocate(256 * stride)];
  const scalars = range(scalarCount).map(
    (k) => proof.input(bytes(SCALAR_BITS), scalarsAt + 32 * k).lanes[0]!,
  );
  const callee = machine.find(recoding.name);
  const code = callee.code ?? [];
  const checkAccess = machine.onAccess;
  let written: number[] = [];
  machine.onAccess = (address, length, isWrite) => {
    checkAccess(address, length, isWrite);
    if (isWrite) written.push(...range(length).map((i) => address + i - out));
    else if (address < scalarsAt || address >= scalarsAt + 32 * scalarCount)
      reject("the recoding reads more than its scalars");
  };
  const states = new Map<string, LoopState>();
  const liveLocals = new Map<number, number[]>();

  /** Records a state, after splitting on each unknown carry in it. */
  function reach({ frame, rests }: LoopState): void {
    const live =
      liveLocals.get(frame.next) ?? range(frame.locals.length).filter((i) => isLive(code, frame.next, i));
    liveLocals.set(frame.next, live);
    const carry = live.flatMap((i) => toInteger(asWord(frame.locals[i]), 32).terms)[0]?.atom;
    if (carry !== undefined) {
      if (carry.high - carry.low > 1n) reject("the loop carries more than a bit");
      for (const value of [carry.low, carry.high]) {
        const assume = (x: Integer) => substitute(x, carry, constant(value));
        const locals = frame.locals.map((local, i) =>
          live.includes(i) ? fromInteger(assume(toInteger(asWord(local), 32)), 32) : 0n,
        );
        reach({ frame: { ...frame, locals }, rests: rests.map(assume) });
      }
      return;
    }
    const key = `${frame.next} ${live.map((i) => frame.locals[i])} ${frame.stack.map(requireKnown)}`;
    const earlier = states.get(key) ?? { frame, rests };
    states.set(key, earlier);
    if (!rests.every((rest, k) => isSame(rest, earlier.rests[k]!)))
      reject("the digits may not add up to the scalar");
  }

  /**
   * Runs one iteration, for each value of the bits that its branches depend on. In `inputs` and `remaining`, the bits that
   * have been assumed so far are replaced with their values.
   */
  function iterate(state: LoopState, inputs = scalars, remaining = state.rests): void {
    for (const [k, input] of inputs.entries()) proof.place(input, scalarsAt + 32 * k);
    const { locals, stack, blocks } = state.frame;
    const frame = { ...state.frame, locals: [...locals], stack: [...stack], blocks: [...blocks] };
    written = [];
    let hasReturned: boolean;
    try {
      hasReturned = machine.resume(frame, true);
    } catch (error) {
      if (!(error instanceof BitNeeded)) throw error;
      for (const value of [0n, 1n]) {
        const assume = (x: Integer) => substitute(x, error.bit, constant(value));
        const assumed = inputs.map((input) => ({
          ...input,
          limbs: input.limbs.map((words) => words.map(assume)),
        }));
        iterate(state, assumed, remaining.map(assume));
      }
      return;
    }
    const rests = [...remaining];
    const positions: number[] = [];
    for (const offset of new Set(written)) {
      const [position, k, digit] = [
        Math.floor(offset / stride),
        offset % stride,
        readDigit(proof, out + offset, 1),
      ];
      if (state.frame.next === 0 && isSame(digit, ZERO)) continue;
      if (k >= scalarCount || !recoding.isValidDigit(digit)) reject("a digit may be invalid");
      rests[k] = subtract(rests[k]!, scale(expandRemainders(digit), powerOfTwo(position)));
      positions.push(position);
    }
    const next = { frame, rests };
    // Positions only increase, so no digit is overwritten.
    if (positions.some((position) => position < findPosition(state) || position >= findPosition(next)))
      reject("a digit is out of order");
    if (!hasReturned) reach(next);
    else if (!rests.every((rest) => isSame(rest, ZERO))) reject("the digits may not add up to the scalar");
  }

  const args = recoding.listArguments(out, scalarsAt).map(BigInt);
  reach({ frame: machine.enter(callee, args), rests: scalars.map((scalar) => getCoordinate(scalar)) });
  // The map grows while it is being iterated.
  for (const state of states.values()) iterate(state);
}

export const DIGIT_CLAIMS: readonly Claim[] = [
  {
    subject: "digits/windows",
    statement: "recodes every canonical scalar, for each width from 4 to 13",
    prove(kernel) {
      // A canonical scalar is below 2^252, or exceeds it by less than 2^125.
      const scalars = [joinBits(createBits(252)), addConstant(joinBits(createBits(125)), powerOfTwo(252))];
      for (const width of range(10)) for (const scalar of scalars) proveWindows(kernel, width + 4, scalar);
    },
  },
  ...[5, 7, 8].map(
    (width): Claim => ({
      subject: "digits/nonAdjacent",
      statement: `recodes every scalar of 253 bits as odd digits of width ${width}`,
      prove(kernel) {
        const [limit, stride] = [powerOfTwo(width - 1) - 1n, width === 5 ? 8 : 1];
        proveSlidingRecoding(kernel, {
          name: "digits/nonAdjacent",
          scalarCount: 1,
          stride,
          listArguments: (out, scalar) => [out, scalar, width, stride],
          isValidDigit: (digit) =>
            isWithin(digit, { low: -limit, high: limit, zeros: 0 }) &&
            isSame(divide(digit, 1).remainder, constant(1n)),
        });
      },
    }),
  ),
  ...[5, 6].map(
    (width): Claim => ({
      subject: "joint-windows/jointWindows",
      statement: `recodes every two scalars of 253 bits as digits of width ${width}`,
      variants: SIMD_VARIANTS,
      prove(kernel) {
        const half = powerOfTwo(width - 1);
        proveSlidingRecoding(kernel, {
          name: "joint-windows/jointWindows",
          scalarCount: 2,
          stride: 2,
          listArguments: (out, scalars) => [out, scalars, scalars + 32, width],
          isValidDigit: (digit) => isWithin(digit, { low: 1n - half, high: half, zeros: 0 }),
        });
      },
    }),
  ),
];
