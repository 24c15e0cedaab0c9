import { areEqual, type RandomPoint, reduce } from "../arithmetic/congruence.ts";
import { fromInteger, SymbolicDomain, toInteger } from "../arithmetic/domain.ts";
import { toReal } from "../arithmetic/floats.ts";
import {
  constant,
  createAtom,
  divide,
  type Evaluator,
  type Integer,
  isWithin,
  type Range,
} from "../arithmetic/integer.ts";
import { createBits, interpret, joinBits, type Symbolic } from "../arithmetic/words.ts";
import { reject } from "../proof-error.ts";
import { Machine } from "../wasm/machine.ts";
import { Memory } from "../wasm/memory.ts";
import { bitLength } from "../wasm/operations.ts";
import { toBytes, toWord, type Word } from "../wasm/values.ts";
import { type CurveKernel, requireKnown } from "./kernel.ts";
import { createGenerator, getCoordinates, Logarithms, type Stored } from "./logarithms.ts";
import { bytes, type Limb, range, type Shape } from "./shapes.ts";
import type { Coordinates } from "./specification.ts";

const MEMORY_BYTES = 2 ** 21;
/** The longest proof has about a million steps. Each symbolic step takes memory, so an endless loop must end early. */
const MAX_STEPS = 3_000_000;
/** The undefined bytes between allocations, which catch an access that runs over. */
const GAP = 64;

export const sizeOfLimb = ({ type }: Limb): number => (type === "u32" ? 4 : 8);

const formatRange = ({ low, high, zeros }: Range) => `a multiple of 2^${zeros} from ${low} to ${high}`;

/** An input of a claim. */
export interface Input {
  readonly at: number;
  readonly lanes: readonly Stored[];
}

/**
 * One symbolic run of a kernel. Working memory starts undefined, so a result cannot depend on earlier calls. The kernel may
 * write only its working memory and the memory that the claim has allocated for results.
 */
export class Proof {
  readonly kernel: CurveKernel;
  readonly machine: Machine<Symbolic>;
  readonly logarithms = new Logarithms();
  /** The static addresses that have been written. */
  readonly written: number[] = [];
  /** Set this if the code has a cache in static memory, whose first content the proof may read. */
  hasCache = false;
  /** Limits the memory used by replaced calls. Each counts as one step, but can create hundreds of atoms. */
  remainingAtoms = 2_000_000;
  readonly #writable = new Uint8Array(MEMORY_BYTES);
  readonly #isWritten: Uint8Array;
  #free: number;

  constructor(kernel: CurveKernel, { domain = new SymbolicDomain(), globals = kernel.globals } = {}) {
    this.kernel = kernel;
    this.#isWritten = new Uint8Array(kernel.heapStart);
    this.#free = kernel.heapStart + GAP;
    this.machine = new Machine(
      kernel.module,
      domain,
      new Memory((address) => kernel.readStatic(address)),
      globals,
    );
    this.machine.coverage = kernel.coverage;
    this.machine.remainingSteps = MAX_STEPS;
    this.machine.onAccess = (address, length, isWrite) => this.#checkAccess(address, length, isWrite);
  }

  #checkAccess(address: number, length: number, isWrite: boolean): void {
    const { kernel } = this;
    for (let at = address; at < address + length; at++) {
      if (at >= kernel.heapStart) {
        if (isWrite && this.#writable[at] !== 1)
          reject(`address ${at} is written, but is not part of a result`);
        continue;
      }
      if (isWrite && kernel.isArgumentBlock(at))
        reject(`address ${at} is written, but belongs to the caller`);
      if (isWrite && this.#isWritten[at] !== 1) {
        this.#isWritten[at] = 1;
        this.written.push(at);
      }
      if (kernel.isScratch(at)) continue;
      if (isWrite || !(this.hasCache || this.#isWritten[at] === 1)) kernel.recordUse(at, isWrite);
    }
  }

  /** Calls a function that returns a known number, such as a size or an address. */
  ask(name: string, ...args: number[]): number {
    return Number(requireKnown(this.machine.call(name, ...args)));
  }

  /** Returns the address of undefined memory that the kernel may not write. */
  reserve(size: number): number {
    const address = this.#free;
    this.#free += 16 * Math.ceil(size / 16) + GAP;
    return this.#free <= MEMORY_BYTES ? address : reject(`cannot allocate ${size} bytes`);
  }

  allowWrites(address: number, size: number): void {
    this.#writable.fill(1, address, address + size);
  }

  /** Returns the address of undefined memory for results. */
  allocate(size: number): number {
    const address = this.reserve(size);
    this.allowWrites(address, size);
    return address;
  }

  /** Stores objects whose limbs may have any value within their bounds. */
  input(shape: Shape, at = this.reserve(shape.size)): Input {
    const create = (limb: Limb) =>
      shape.kind === "bytes" ? joinBits(createBits(bitLength(limb.high))) : createAtom(limb);
    const lanes = shape.lanes.map((layout) => ({
      kind: shape.kind,
      layout,
      limbs: layout.map((limbs) => limbs.map(create)),
    }));
    for (const lane of lanes) this.place(lane, at);
    return { at, lanes };
  }

  /** Stores consecutive points, and returns the logarithm of each. */
  inputPoints(count: number): { at: number; addresses: number[]; logarithms: Integer[] } {
    const { point } = this.kernel.shapes;
    const at = this.reserve(count * point.size);
    const addresses = range(count).map((i) => at + i * point.size);
    const logarithms = addresses.map((address) => {
      const generator = createGenerator();
      this.logarithms.set(this.input(point, address).lanes[0]!, generator);
      return generator;
    });
    return { at, addresses, logarithms };
  }

  /** Stores consecutive 32-byte numbers, and returns the address of the first. */
  inputNumbers(values: readonly (Integer | bigint)[]): number {
    const at = this.reserve(32 * values.length);
    const layout = bytes(256).lanes[0]!;
    for (const [i, value] of values.entries()) {
      let rest = typeof value === "bigint" ? constant(value) : value;
      const words = range(4).map(() => {
        const { quotient, remainder } = divide(rest, 64);
        rest = quotient;
        return remainder;
      });
      this.place({ kind: "bytes", layout, limbs: [words] }, at + 32 * i);
    }
    return at;
  }

  /** Stores known integers of one size, and returns their address. */
  inputWords(size: number, values: readonly number[]): number {
    const at = this.reserve(size * values.length);
    this.machine.memory.write(
      at,
      values.flatMap((value) => toBytes<Symbolic>(BigInt(value), 8).slice(0, size)),
    );
    return at;
  }

  /** Writes an object to memory. With `isKernel`, the write is checked as if the kernel had made it. */
  place({ layout, limbs }: Stored, at: number, isKernel = false): void {
    for (const [i, coordinate] of layout.entries()) {
      for (const [j, limb] of coordinate.entries()) {
        const [value, size] = [limbs[i]![j]!, sizeOfLimb(limb)];
        const word: Word<Symbolic> = limb.type === "f64" ? { real: value } : fromInteger(value, 8 * size);
        if (isKernel) this.#checkAccess(at + limb.offset, size, true);
        this.machine.memory.write(at + limb.offset, toBytes(word, size));
      }
    }
  }

  /** Reads objects from memory. @throws ProofError if a limb may be out of bounds. */
  read(shape: Shape, at: number): Stored[] {
    const readLimb = (limb: Limb): Integer => {
      const size = sizeOfLimb(limb);
      const word = toWord(this.machine.domain, this.machine.load(at + limb.offset, size));
      let value: Integer;
      if (limb.type === "f64") value = toReal(word);
      // The words of a byte string may wrap, because the range of the whole number is checked instead.
      else if (shape.kind === "bytes") value = divide(toInteger(word, 64), 64).remainder;
      else value = interpret(toInteger(word, 8 * size), 8 * size, false);
      return isWithin(value, limb)
        ? value
        : reject(
            `${shape.kind} limb at offset ${limb.offset}: expected ${formatRange(limb)}, got ${formatRange(value)}`,
          );
    };
    return shape.lanes.map((layout) => ({
      kind: shape.kind,
      layout,
      limbs: layout.map((limbs) => limbs.map(readLimb)),
    }));
  }

  /** Checks the coordinates of the object at an address, at a random point. */
  requireCoordinates(point: RandomPoint, shape: Shape, at: number, expected: Coordinates): void {
    requireResidues(point, getCoordinates(this.read(shape, at)[0]!), expected);
  }

  /** Checks that 32 bytes consist of these four words, at a random point. Short integers are equal if they are congruent. */
  requireWords(point: RandomPoint, at: number, expected: readonly bigint[]): void {
    requireResidues(point, this.read(bytes(256), at)[0]!.limbs[0]!, expected);
  }

  /**
   * Checks that the point at an address is the expected combination of the inputs. By default, the factors must be equal as
   * integers, so the result also holds for Ed25519 keys outside the prime-order group.
   */
  requireLogarithm(at: number, expected: Integer, matches = areEqual): void {
    const logarithm = this.logarithms.find(this.read(this.kernel.shapes.point, at)[0]!);
    if (logarithm === undefined) reject("the result does not come from the point formulas");
    if (!matches(logarithm, expected)) reject("the result is a different multiple of the inputs");
  }
}

export function requireResidues(
  point: RandomPoint,
  actual: readonly Integer[],
  expected: readonly bigint[],
): void {
  for (const [i, value] of actual.entries()) {
    if (point.evaluate(value) !== reduce(expected[i]!, point.modulus))
      reject("the value differs from the specification");
  }
}

export function evaluateCoordinates(point: Evaluator, stored: Stored): bigint[] {
  return getCoordinates(stored).map((value) => point.evaluate(value));
}
