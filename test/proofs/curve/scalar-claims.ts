/** Arithmetic modulo the group order. The reductions are proved exactly, and the loops over them at a random point. */
import { requireCanonical } from "../arithmetic/canonical.ts";
import { isExactlyCongruent, RandomPoint } from "../arithmetic/congruence.ts";
import { SymbolicDomain } from "../arithmetic/domain.ts";
import {
  add,
  createAtom,
  type Integer,
  isConstant,
  isSame,
  multiply,
  powerOfTwo,
  ZERO,
} from "../arithmetic/integer.ts";
import { createBits, findOperands, joinBits } from "../arithmetic/words.ts";
import { type Claim, SIMD_VARIANTS } from "./claim.ts";
import { useContracts } from "./contract.ts";
import { scalarContracts } from "./contracts.ts";
import type { CurveKernel } from "./kernel.ts";
import { getCoordinate } from "./logarithms.ts";
import { Proof } from "./proof.ts";
import { bytes, range } from "./shapes.ts";
import { encode, invertBatch, ORDER, raise } from "./specification.ts";

const SCALAR = bytes(255);

function requireReduced(proof: Proof, at: number, expected: Integer): void {
  const result = getCoordinate(proof.read(bytes(256), at)[0]!);
  requireCanonical(result, ORDER, (x) => isExactlyCongruent(x, expected, ORDER));
}

/** A proof about vectors of scalars, in which single operations are replaced by their contracts. */
class VectorProof extends Proof {
  readonly point = new RandomPoint(ORDER);

  constructor(kernel: CurveKernel, domain = new SymbolicDomain()) {
    super(kernel, { domain });
    useContracts(this, scalarContracts(kernel));
  }

  /** Stores unknown scalars, and returns their address and their residues. */
  vector(length: number, at = this.reserve(32 * length)): { at: number; values: bigint[] } {
    const values = range(length).map((i) =>
      this.point.evaluate(getCoordinate(this.input(SCALAR, at + 32 * i).lanes[0]!)),
    );
    return { at, values };
  }

  requireVector(at: number, expected: readonly bigint[]): void {
    for (const [i, value] of expected.entries())
      this.requireWords(this.point, at + 32 * i, encode(this.point, value));
  }
}

const LENGTHS = [0, 1, 2, 3];

/** Returns a claim about a function of the form `(out, ...vectors, length, ...steps)`. A step of 0 repeats one scalar. */
function elementwise(subject: string, vectorCount: number, formula: (...values: bigint[]) => bigint): Claim {
  const prove = (kernel: CurveKernel, length: number, steps: readonly number[], isInPlace: boolean) => {
    const proof = new VectorProof(kernel);
    const out = proof.allocate(32 * length);
    const first = proof.vector(length, isInPlace ? out : undefined);
    const others = steps.map((step) => proof.vector(step === 0 ? 1 : length));
    proof.machine.call(subject, out, first.at, ...others.map(({ at }) => at), length, ...steps);
    proof.requireVector(
      out,
      first.values.map((value, i) => formula(value, ...others.map(({ values }) => values[i] ?? values[0]!))),
    );
  };
  return {
    subject,
    statement: "computes each element of vectors of up to 3 scalars",
    prove(kernel) {
      for (const choice of range(2 ** vectorCount)) {
        const steps = range(vectorCount - 1).map((i) => 32 * ((choice >> (i + 1)) & 1));
        for (const length of LENGTHS) prove(kernel, length, steps, choice % 2 === 1);
      }
    },
  };
}

/** Assumes that each listed scalar is not zero, where the kernel tests that with the sign of `x | -x`. */
class NonzeroDomain extends SymbolicDomain {
  readonly scalars: (readonly Integer[])[] = [];

  protected override or(x: Integer, y: Integer, width: number): Integer {
    const parts = findOperands(x, "or64") ?? findOperands(y, "or64") ?? [];
    const isListed = this.scalars.some((words) =>
      words.every((word) => parts.some((part) => isSame(part, word))),
    );
    if (!isListed || width !== 64 || !isSame(add(x, y), ZERO)) return super.or(x, y, width);
    return createAtom({ low: powerOfTwo(63), high: powerOfTwo(64) - 1n, zeros: 0 });
  }
}

function proveBatchInversion(kernel: CurveKernel, areZero: readonly boolean[]): void {
  const domain = new NonzeroDomain();
  const proof = new VectorProof(kernel, domain);
  const { point } = proof;
  const scalars = areZero.map((isZero) => (isZero ? ZERO : joinBits(createBits(255))));
  const at = proof.inputNumbers(scalars);
  proof.allowWrites(at, 32 * scalars.length);
  domain.scalars.push(
    ...scalars.flatMap((scalar, i) => (isConstant(scalar) ? [] : proof.read(SCALAR, at + 32 * i)[0]!.limbs)),
  );
  proof.machine.call("batchInvert", at, scalars.length, proof.allocate(32 * (scalars.length + 2)));
  const values = scalars.map((scalar, i) => (areZero[i] ? 1n : point.evaluate(scalar)));
  for (const [i, inverse] of invertBatch(values, ORDER, (x) => raise(point, x, ORDER - 2n)).entries()) {
    proof.requireWords(point, at + 32 * i, areZero[i] ? [0n, 0n, 0n, 0n] : encode(point, inverse));
  }
}

export const SCALAR_CLAIMS: readonly Claim[] = [
  {
    subject: "multiplyAdd",
    statement: "returns the canonical value of a b + c, for any numbers of 255 bits",
    prove(kernel) {
      const proof = new Proof(kernel);
      const inputs = range(3).map(() => proof.input(SCALAR));
      const out = proof.allocate(32);
      proof.machine.call("multiplyAdd", out, ...inputs.map(({ at }) => at));
      const [a, b, c] = inputs.map(({ lanes }) => getCoordinate(lanes[0]!));
      requireReduced(proof, out, add(multiply(a!, b!), c!));
    },
  },
  {
    subject: "scalar/square",
    statement: "returns the canonical square of any number of 255 bits",
    variants: SIMD_VARIANTS,
    prove(kernel) {
      const proof = new Proof(kernel);
      const { at, lanes } = proof.input(SCALAR, kernel.scratch.scalarPowers + 16 * 32);
      proof.machine.call("scalar/square");
      const value = getCoordinate(lanes[0]!);
      requireReduced(proof, at, multiply(value, value));
    },
  },
  {
    subject: "fromWide",
    statement: "returns the canonical value of any number of 512 bits",
    prove(kernel) {
      const proof = new Proof(kernel);
      const { at, lanes } = proof.input(bytes(512));
      const out = proof.allocate(32);
      proof.machine.call("fromWide", out, at);
      requireReduced(proof, out, getCoordinate(lanes[0]!));
    },
  },
  {
    subject: "invert",
    statement: "raises its input to the power of the order minus 2",
    prove(kernel) {
      const proof = new VectorProof(kernel);
      const [{ at, values }, out] = [proof.vector(1), proof.allocate(32)];
      proof.machine.call("invert", out, at);
      proof.requireVector(out, [raise(proof.point, values[0]!, ORDER - 2n)]);
    },
  },
  {
    subject: "batchInvert",
    statement: "inverts up to 3 scalars, and leaves zeros unchanged",
    prove(kernel) {
      for (const length of LENGTHS) {
        for (const zeros of range(2 ** length))
          proveBatchInversion(
            kernel,
            range(length).map((i) => (zeros >> i) % 2 === 1),
          );
      }
    },
  },
  elementwise("scalarsAdd", 2, (a, b) => a + b),
  elementwise("scalarsSubtract", 2, (a, b) => a - b),
  elementwise("scalarsMultiply", 2, (a, b) => a * b),
  elementwise("scalarsMultiplyAdd", 3, (a, b, c) => a * b + c),
  {
    subject: "scalarsInnerProduct",
    statement: "sums the products of vectors of up to 3 scalars",
    prove(kernel) {
      for (const length of LENGTHS) {
        const proof = new VectorProof(kernel);
        const [a, b, out] = [proof.vector(length), proof.vector(length), proof.allocate(32)];
        proof.machine.call("scalarsInnerProduct", out, a.at, b.at, length);
        if (length === 0) proof.requireWords(proof.point, out, [0n, 0n, 0n, 0n]);
        else
          proof.requireVector(out, [a.values.reduce((total, value, i) => total + value * b.values[i]!, 0n)]);
      }
    },
  },
  {
    subject: "scalarsPowers",
    statement: "computes up to 4 powers",
    prove(kernel) {
      for (const length of range(5)) {
        const proof = new VectorProof(kernel);
        const [x, first, out] = [proof.vector(1), proof.vector(1), proof.allocate(32 * length)];
        proof.machine.call("scalarsPowers", out, x.at, first.at, length);
        if (length === 0) continue;
        const copied = proof.read(SCALAR, first.at)[0]!.limbs[0]!;
        proof.requireWords(
          proof.point,
          out,
          copied.map((word) => proof.point.evaluate(word)),
        );
        proof.requireVector(
          out + 32,
          range(length - 1).map((i) => first.values[0]! * x.values[0]! ** BigInt(i + 1)),
        );
      }
    },
  },
  {
    subject: "scalarsSteps",
    statement: "runs a sample program of 3 steps",
    prove(kernel) {
      const proof = new VectorProof(kernel);
      // The last scalars have indices of more than one byte.
      const count = 300;
      const at = proof.allocate(32 * (count + 3));
      const [a = 0n, b = 0n, c = 0n] = proof.vector(3, at).values;
      const steps = proof.inputWords(2, [0, 1, 2, count, 2, 1, 0, count + 1, count]);
      proof.machine.call("scalarsSteps", at, count, steps, 3);
      const d = a * b + c;
      proof.requireVector(at + 32 * count, [d, d * c + b, a * (d * c + b) + d]);
    },
  },
  {
    subject: "scalarsAddTensor",
    statement: "adds the products of up to 4 factors, within the memory that tensorWork requests",
    prove(kernel) {
      for (const count of range(5)) {
        const proof = new VectorProof(kernel);
        const sums = proof.vector(2 ** count, proof.allocate(32 * 2 ** count));
        const {
          at,
          values: [first = 0n, ...factors],
        } = proof.vector(count + 1);
        proof.machine.call(
          "scalarsAddTensor",
          sums.at,
          at,
          count,
          proof.allocate(proof.ask("tensorWork", count)),
        );
        const product = (index: number) =>
          factors.reduce((all, factor, bit) => ((index >> bit) % 2 === 1 ? all * factor : all), first);
        proof.requireVector(
          sums.at,
          sums.values.map((value, i) => value + product(i)),
        );
      }
    },
  },
];
