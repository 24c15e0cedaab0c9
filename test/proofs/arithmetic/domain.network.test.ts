import * as fc from "fast-check";
import { describe, expect, it } from "vitest";
import { CurveKernel } from "../curve/kernel.ts";
import { Proof } from "../curve/proof.ts";
import { bytes } from "../curve/shapes.ts";
import { CURVE_VARIANTS } from "../kernels.ts";
import { ProofError } from "../proof-error.ts";
import { floatToBits, OPERATIONS, type Operation } from "../wasm/operations.ts";
import { type Byte, toBytes, toWord, type Word } from "../wasm/values.ts";
import { SymbolicDomain } from "./domain.ts";
import { type Atom, constant, createAtom, type Integer, isWithin, max, min } from "./integer.ts";
import type { Symbolic } from "./words.ts";

/** Gives every input a value, and checks each symbolic step against the operation on those values. */
class CheckedDomain extends SymbolicDomain {
  checks = 0;
  readonly #values = new Map<Atom, bigint>();
  #state: bigint;

  constructor(seed: number) {
    super();
    this.#state = BigInt(seed);
  }

  override compute(
    operation: Operation,
    a: Word<Symbolic>,
    b: Word<Symbolic>,
    c: Word<Symbolic>,
  ): Word<Symbolic> {
    const result = super.compute(operation, a, b, c);
    const width = operation.name === "truncate" ? 64 : operation.width;
    const expected = operation.evaluate(
      this.#toBits(a, width),
      this.#toBits(b, width),
      this.#toBits(c, width),
    );
    // The domain does not track the sign of a zero.
    const isZero = typeof result !== "bigint" && "real" in result && expected === floatToBits(-0);
    this.#check(operation.name, this.#toBits(result, operation.resultWidth), isZero ? 0n : expected);
    return result;
  }

  override assemble(parts: readonly Byte<Symbolic>[]): Word<Symbolic> {
    const result = super.assemble(parts);
    const known = parts.map((byte) =>
      typeof byte === "number" ? byte : toBytes<never>(this.#toBits(byte.word, 64), 8)[byte.start]!,
    );
    this.#check("assemble", this.#toBits(result, 8 * parts.length), toWord(this, known));
    return result;
  }

  #check(name: string, actual: bigint, expected: Word<Symbolic>): void {
    this.checks++;
    if (actual !== expected) throw new Error(`${name}: expected ${expected}, got ${actual}`);
  }

  #toBits(word: Word<Symbolic>, width: number): bigint {
    if (typeof word === "bigint") return word;
    if (!("real" in word)) return BigInt.asUintN(width, this.#evaluate(word));
    const value = this.#evaluate(word.real);
    if (BigInt(Number(value)) !== value) throw new Error(`${value} is not a double`);
    return floatToBits(Number(value));
  }

  #evaluate(x: Integer): bigint {
    let value = x.offset;
    for (const { atom, factor } of x.terms) {
      if (!this.#values.has(atom)) this.#values.set(atom, this.#define(atom));
      if (!isWithin(constant(this.#values.get(atom)!), atom))
        throw new Error(`a ${atom.definition.kind} is out of range`);
      value += factor * this.#values.get(atom)!;
    }
    if (!isWithin(constant(value), x))
      throw new Error(`${value} is not a multiple of 2^${x.zeros} from ${x.low} to ${x.high}`);
    return value;
  }

  #define({ definition, low, high, zeros }: Atom): bigint {
    switch (definition.kind) {
      case "quotient":
        return this.#evaluate(definition.dividend) >> BigInt(definition.shift);
      case "remainder":
        return BigInt.asUintN(definition.shift, this.#evaluate(definition.dividend));
      case "rounding":
        return this.#evaluate(definition.value) - BigInt(Number(this.#evaluate(definition.value)));
      case "product":
        return this.#evaluate(definition.left) * this.#evaluate(definition.right);
      case "choice":
        return this.#evaluate(this.#evaluate(definition.bit) === 1n ? definition.ifSet : definition.ifClear);
      case "opaque": {
        const [, name, width] = /(\D+)(\d+)/.exec(definition.name) ?? [];
        const { evaluate } = OPERATIONS.get(`i${width}.${name}`)!;
        const [first, ...others] = definition.operands.map((operand) => this.#toBits(operand, Number(width)));
        return (others.length === 0 ? [0n] : others).reduce((a, b) => evaluate(a, b, 0n), first!);
      }
      default: {
        // Half of the inputs are at an end of their range.
        this.#state = BigInt.asUintN(
          192,
          this.#state * 0x2545f4914f6cdd1d9e3779b97f4a7c15f39cc0605cedc835n + 1n,
        );
        const [first, last] = [-(-low >> BigInt(zeros)), high >> BigInt(zeros)];
        const choices = [first, last, first + ((this.#state >> 64n) % (last - first + 1n))];
        return choices[Math.min(2, Number(this.#state >> 190n))]! << BigInt(zeros);
      }
    }
  }
}

describe("symbolic steps agree with steps on known values", () => {
  it.each(CURVE_VARIANTS)("in the %s variant", (variant) => {
    const kernel = new CurveKernel(variant);
    for (let seed = 0; seed < 4; seed++) {
      const domain = new CheckedDomain(seed);
      const proof = new Proof(kernel, { domain });
      const [p, q, wide] = [kernel.shapes.point, kernel.shapes.point, bytes(512)].map(
        (shape) => proof.input(shape).at,
      );
      const [scalar, out] = [proof.input(bytes(255)).at, proof.allocate(kernel.shapes.point.size)];
      proof.machine.call("add", out, p!, q!);
      proof.machine.call("double", out, out);
      proof.machine.call("equals", out, p!);
      proof.machine.call("multiplyAdd", out, scalar, scalar, scalar);
      proof.machine.call("fromWide", out, wide!);
      proof.machine.call("getCoordinates", out, p!);
      proof.machine.call("setCoordinates", proof.allocate(kernel.shapes.point.size), out);
      expect(domain.checks).toBeGreaterThan(5_000);
    }
  });

  const NAMES =
    "add sub mul and or xor bitselect shl shr_s shr_u eqz eq ne lt_s lt_u gt_s le_u ge_s load8_s load16_u".split(
      " ",
    );
  const bound = fc.oneof(
    fc.bigInt(-9n, 9n),
    fc
      .integer({ min: 0, max: 64 })
      .chain((bits) => fc.bigInt(-1n, 1n).map((step) => (1n << BigInt(bits)) + step)),
  );
  const step = fc.record({
    name: fc.constantFrom(...NAMES),
    operands: fc.array(fc.nat(), { minLength: 3, maxLength: 3 }),
  });

  it("in random programs", async () => {
    let checks = 0;
    const program = fc.record({
      seed: fc.nat(),
      width: fc.constantFrom(32, 64),
      inputs: fc.array(fc.tuple(bound, bound), { minLength: 2, maxLength: 3 }),
      constants: fc.array(bound, { minLength: 2, maxLength: 4 }),
      steps: fc.array(step, { minLength: 30, maxLength: 30 }),
    });
    await fc.assert(
      fc.property(program, ({ seed, width, inputs, constants, steps }) => {
        const domain = new CheckedDomain(seed);
        const words: Word<Symbolic>[] = [
          ...inputs.map(([a, b]) => createAtom({ low: min(a, b), high: max(a, b), zeros: 0 })),
          ...constants.map((value) => BigInt.asUintN(width, value)),
        ];
        for (const { name, operands } of steps) {
          const operation = OPERATIONS.get(`i${width}.${name}`)!;
          const [a = 0n, b = 0n, c = 0n] = operands
            .slice(0, operation.arity)
            .map((index) => words[index % words.length]!);
          const loaded = () => toWord(domain, toBytes(a, width / 8), operands[1]! % 3, operation.width / 8);
          try {
            const first = name.startsWith("load") ? loaded() : a;
            if ([first, b, c].some((word) => typeof word !== "bigint"))
              words.push(domain.compute(operation, first, b, c));
          } catch (error) {
            // Rejecting a step is always sound.
            if (!(error instanceof ProofError)) throw error;
          }
        }
        checks += domain.checks;
      }),
      { numRuns: 3000 },
    );
    expect(checks).toBeGreaterThan(30_000);
  });
});
