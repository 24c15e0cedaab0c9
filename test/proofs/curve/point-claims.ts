/** The point formulas and the encodings. Bounds are proved exactly, and values at a random point. */
import { RandomPoint } from "../arithmetic/congruence.ts";
import { toInteger } from "../arithmetic/domain.ts";
import { createBits, interpret, joinBits, type Symbolic } from "../arithmetic/words.ts";
import type { Word } from "../wasm/values.ts";
import type { Claim } from "./claim.ts";
import { useContracts } from "./contract.ts";
import { fieldContracts, pointContracts } from "./contracts.ts";
import type { CurveKernel } from "./kernel.ts";
import { evaluateCoordinates, Proof, requireResidues } from "./proof.ts";
import { range } from "./shapes.ts";
import * as spec from "./specification.ts";

/** A proof about an encoding, in which multiplications and point formulas are replaced by their contracts. */
class CodecProof extends Proof {
  readonly point = new RandomPoint(spec.P);

  constructor(kernel: CurveKernel, usesBothLanes = true) {
    super(kernel);
    useContracts(this, [...fieldContracts(kernel, usesBothLanes), ...pointContracts(kernel)]);
    if (usesBothLanes) return;
    // Without SIMD, the idle lane of a single decoding or encoding computes on the elements that earlier calls left behind.
    const { scratch, shapes } = kernel;
    for (const i of range(20)) this.input(shapes.pair(), scratch.powers + i * shapes.pairSize);
  }

  points(count: number): { at: number; values: spec.Coordinates[] } {
    const { point } = this.kernel.shapes;
    const at = this.reserve(count * point.size);
    return {
      at,
      values: range(count).map((i) =>
        evaluateCoordinates(this.point, this.input(point, at + i * point.size).lanes[0]!),
      ),
    };
  }

  encodings(count: number): { at: number; values: spec.Encoding[] } {
    const numbers = range(count).map(() => createBits(256));
    const values = numbers.map((bits) => ({ bits: bits.map((bit) => this.point.evaluate(bit)) }));
    return { at: this.inputNumbers(numbers.map(joinBits)), values };
  }

  allocatePoint(): number {
    return this.allocate(this.kernel.shapes.point.size);
  }

  requirePoint(at: number, expected: spec.Coordinates): void {
    this.requireCoordinates(this.point, this.kernel.shapes.point, at, expected);
  }

  requireResult(result: Word<Symbolic>, expected: bigint): void {
    requireResidues(this.point, [interpret(toInteger(result, 32), 32, false)], [expected]);
  }
}

/** Returns a claim about a function of the form `(out, ...points)`, in which any of the arguments may be equal. */
function formula(
  subject: string,
  count: number,
  expected: (...points: spec.Coordinates[]) => spec.Coordinates,
): Claim {
  return {
    subject,
    statement: "computes its formula, also in place",
    prove(kernel) {
      const { point } = kernel.shapes;
      // Each list selects one of three buffers for the result and for each input.
      const layouts = [
        [[0]],
        [
          [0, 1],
          [0, 0],
        ],
        [
          [0, 1, 2],
          [0, 0, 1],
          [0, 1, 0],
          [0, 1, 1],
          [0, 0, 0],
        ],
      ][count]!;
      for (const layout of layouts) {
        const [proof, random] = [new Proof(kernel), new RandomPoint(spec.P)];
        const buffers = range(3).map((i) =>
          proof.input(point, i === 0 ? proof.allocate(point.size) : undefined),
        );
        const [out, ...inputs] = layout.map((i) => buffers[i]!);
        proof.machine.call(subject, out!.at, ...inputs.map(({ at }) => at));
        proof.requireCoordinates(
          random,
          point,
          out!.at,
          expected(...inputs.map(({ lanes }) => evaluateCoordinates(random, lanes[0]!))),
        );
      }
    },
  };
}

export const POINT_CLAIMS: readonly Claim[] = [
  formula("setIdentity", 0, () => spec.IDENTITY),
  formula("negate", 1, spec.negate),
  formula("double", 1, spec.double),
  formula("add", 2, spec.add),
  formula("subtract", 2, (p, q) => spec.add(p, spec.negate(q))),
  {
    subject: "basePoint",
    statement: "returns the base point",
    prove(kernel) {
      const proof = new CodecProof(kernel);
      proof.requirePoint(proof.ask("basePoint"), spec.BASE);
    },
  },
  {
    subject: "equals",
    statement: "follows RFC 9496",
    prove(kernel) {
      const proof = new CodecProof(kernel);
      const [p, q] = [proof.points(1), proof.points(1)];
      proof.requireResult(
        proof.machine.call("equals", p.at, q.at),
        spec.areEqual(proof.point, p.values[0]!, q.values[0]!),
      );
    },
  },
  {
    subject: "isIdentity",
    statement: "tests whether X or Y is 0",
    prove(kernel) {
      const proof = new CodecProof(kernel);
      const { at, values } = proof.points(1);
      proof.requireResult(proof.machine.call("isIdentity", at), spec.isIdentity(proof.point, values[0]!));
    },
  },
  {
    subject: "decodePair",
    statement: "follows RFC 9496 for any bytes, for one point and for two",
    prove(kernel) {
      for (const count of [1, 2]) {
        const proof = new CodecProof(kernel, count === 2);
        const { at, values } = proof.encodings(count);
        const outputs = [proof.allocatePoint(), proof.allocatePoint()];
        const lanes = proof.machine.call("decodePair", ...outputs, at, at + 32 * (count - 1));
        const expected = values.map((encoding) => spec.decodeRistretto(proof.point, encoding));
        proof.requireResult(lanes, expected[0]!.isValid + 2n * expected.at(-1)!.isValid);
        for (const [i, { coordinates }] of expected.entries()) proof.requirePoint(outputs[i]!, coordinates);
      }
    },
  },
  {
    subject: "encodePair",
    statement: "follows RFC 9496, for one point and for two",
    prove(kernel) {
      for (const count of [1, 2]) {
        const proof = new CodecProof(kernel, count === 2);
        const { at, values } = proof.points(count);
        const outputs = [proof.allocate(32), proof.allocate(32)];
        proof.machine.call("encodePair", ...outputs, at, at + kernel.shapes.point.size * (count - 1));
        for (const [i, p] of values.entries())
          proof.requireWords(proof.point, outputs[i]!, spec.encodeRistretto(proof.point, p));
      }
    },
  },
  {
    subject: "fromUniform",
    statement: "follows RFC 9496 for any bytes",
    prove(kernel) {
      const proof = new CodecProof(kernel);
      const [{ at, values }, out] = [proof.encodings(2), proof.allocatePoint()];
      proof.machine.call("fromUniform", out, at);
      const [p, q] = values.map((encoding) => spec.mapToPoint(proof.point, encoding));
      proof.requirePoint(out, spec.add(p!, q!));
    },
  },
  {
    subject: "encodeDoubled",
    statement: "encodes the doubles of up to 6 points",
    prove(kernel) {
      for (const count of [1, 2, 3, 6]) {
        const proof = new CodecProof(kernel);
        const [{ at, values }, out] = [proof.points(count), proof.allocate(32 * count)];
        proof.machine.call(
          "encodeDoubled",
          out,
          at,
          count,
          proof.allocate(7 * kernel.shapes.pairSize * Math.ceil(count / 2)),
        );
        for (const [i, words] of spec.encodeDoubles(proof.point, values).entries())
          proof.requireWords(proof.point, out + 32 * i, words);
      }
    },
  },
  {
    subject: "decodeEdwards",
    statement: "follows RFC 8032, with the reference's leniency, for any bytes",
    prove(kernel) {
      const proof = new CodecProof(kernel);
      const [{ at, values }, out] = [proof.encodings(1), proof.allocatePoint()];
      const { isValid, coordinates } = spec.decodeEdwards(proof.point, values[0]!);
      proof.requireResult(proof.machine.call("decodeEdwards", out, at), isValid);
      proof.requirePoint(out, coordinates);
    },
  },
  {
    subject: "encodeEdwards",
    statement: "follows RFC 8032",
    prove(kernel) {
      const proof = new CodecProof(kernel);
      const [{ at, values }, out] = [proof.points(1), proof.allocate(32)];
      proof.machine.call("encodeEdwards", out, at);
      proof.requireWords(proof.point, out, spec.encodeEdwards(proof.point, values[0]!));
    },
  },
];
