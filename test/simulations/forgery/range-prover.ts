/**
 * A range prover that accepts false statements (02 section 2.12). A proof has two equations: the polynomial equation ties
 * `t_x` to the commitments, and the inner-product argument ties it to the bits. If a value is out of range, the two need
 * different values of `t_x`, so the prover chooses which equation fails.
 *
 * It shares the verifier's transcript on purpose: if a binding is removed there, the attack on that binding succeeds.
 */
import { Point, Scalar } from "@mobilecoin-ts/curve";
import { networkRangeParameters, serializeRangeProof } from "@mobilecoin-ts/transaction/proofs";
import {
  type GeneratorLetter,
  generatorProducts,
  vectorGenerators,
} from "../../../packages/protocol/transaction/src/proofs/bulletproof-generators.ts";
import {
  type GeneratorSource,
  proveInnerProduct,
} from "../../../packages/protocol/transaction/src/proofs/inner-product.ts";
import {
  successivePowers,
  sum,
  toScalar,
} from "../../../packages/protocol/transaction/src/proofs/public-scalars.ts";
import { RangeTranscript } from "../../../packages/protocol/transaction/src/proofs/range-transcript.ts";
import { commitTo, deriveScalar, memoize, multiplyBase, type Opening } from "./openings.ts";

/** Deviations from the protocol. By default, the prover uses each value's low 64 bits, and only the polynomial equation can fail. */
export interface RangeCheat {
  /** Satisfies the polynomial equation, so that only the inner-product argument fails. */
  readonly falseProduct?: boolean;
  /** Replaces this point once the challenges are known, so that both equations hold for those challenges. */
  readonly late?: "A" | "S" | "T_1" | "T_2" | "L" | "R";
  /** Puts the whole excess into one "bit", which violates only this constraint. */
  readonly violate?: "a_L·a_R = 0" | "a_R = a_L − 1";
  /** Hashes a different value for this transcript entry. */
  readonly misreport?: "n" | "t_x" | "t_x_blinding" | "e_blinding" | "inner-product n";
  /** Omits the blinding of this point, which makes it the identity. */
  readonly identity?: "S" | "T_1" | "T_2";
  /** Makes the polynomial equation fail by this multiple of the base point. */
  readonly polynomialError?: bigint;
  /** Makes the inner-product argument fail by this multiple of the base point. */
  readonly productError?: bigint;
  /** Proves only this many of the commitments. */
  readonly count?: number;
}

class ProverTranscript extends RangeTranscript {
  lastChallenge = Scalar.ONE;
  lengthError = 0;

  override innerProduct(length: number): void {
    super.innerProduct(length + this.lengthError);
  }

  override round(l: Uint8Array, r: Uint8Array): Scalar {
    this.lastChallenge = super.round(l, r);
    return this.lastChallenge;
  }
}

function listGenerators(letter: GeneratorLetter, parties: number): GeneratorSource {
  return {
    points: vectorGenerators(letter, parties).slice(0, 64 * parties),
    products: (start, scalars) => generatorProducts(letter, parties, start, scalars),
  };
}

function splitIntoBits(value: bigint, { violate }: RangeCheat): { left: bigint; right: bigint }[] {
  const excess = value - BigInt.asUintN(64, value);
  return Array.from({ length: 64 }, (_, i) => {
    const bit = (value >> BigInt(i)) & 1n;
    if (i > 0 || excess === 0n || violate === undefined) return { left: bit, right: bit - 1n };
    return { left: bit + excess, right: violate === "a_L·a_R = 0" ? bit + excess - 1n : 0n };
  });
}

function addMultiple(total: Point, point: Point, factor: bigint): Point {
  if (factor === 0n) return total;
  if (factor === -1n) return total.subtract(point);
  return total.add(factor === 1n ? point : point.multiplyPublic(toScalar(factor)));
}

/** Returns a proof, and the weight of each padded commitment in its polynomial equation. The vectors `s_L` and `s_R` are zero. */
export const forgeRangeProof = memoize((tokenId: bigint, openings: readonly Opening[], cheat: RangeCheat) => {
  const padded = openings.slice(0, cheat.count);
  while (!Number.isInteger(Math.log2(padded.length))) padded.push(padded.at(-1)!);
  const { label, valueBase } = networkRangeParameters(tokenId);
  const [g, h] = [listGenerators("G", padded.length), listGenerators("H", padded.length)];
  const getNonce = (name: string) => (cheat.identity === name ? 0n : deriveScalar(name));
  const transcript = new ProverTranscript(
    label,
    cheat.misreport === "n" ? 32 : 64,
    padded.map((opening) => commitTo(opening).bytes),
  );
  if (cheat.misreport === "inner-product n") transcript.lengthError = 1;

  const bits = padded.flatMap(({ value }) => splitIntoBits(value, cheat));
  const a = bits
    .reduce(
      (total, { left, right }, k) => addMultiple(addMultiple(total, g.points[k]!, left), h.points[k]!, right),
      multiplyBase(getNonce("A")),
    )
    .encode();
  const s = multiplyBase(getNonce("S")).encode();
  const t1 = multiplyBase(getNonce("T_1")).encode();
  const t2 = multiplyBase(getNonce("T_2")).encode();
  const challenges = transcript.bitCommitments(a, s);
  const z = challenges.z.toBigInt();
  const x = transcript.polynomialCommitments(t1, t2).toBigInt();

  const listPowers = (base: Scalar) => [1n, ...successivePowers(base.toBigInt(), bits.length - 1)];
  const yPowers = listPowers(challenges.y);
  const weights = successivePowers(z, padded.length + 1).slice(1);
  const left = bits.map((bit) => bit.left - z);
  const right = bits.map((bit, k) => yPowers[k]! * (bit.right + z) + (weights[k >> 6]! << BigInt(k % 64)));
  const excess = sum(padded.map(({ value }, j) => weights[j]! * (value - BigInt.asUintN(64, value))));
  const blinding = sum(padded.map((opening, j) => weights[j]! * opening.blinding));
  const tX = toScalar(sum(left.map((l, k) => l * right[k]!)) + (cheat.falseProduct ? excess : 0n));
  const tXBlinding = toScalar(
    blinding + getNonce("T_1") * x + getNonce("T_2") * x * x + (cheat.polynomialError ?? 0n),
  );
  const eBlinding = toScalar(getNonce("A") + getNonce("S") * x + (cheat.productError ?? 0n));
  const report = (name: RangeCheat["misreport"], value: Scalar) =>
    cheat.misreport === name ? Scalar.ONE : value;
  const w = transcript.evaluation(
    report("t_x", tX),
    report("t_x_blinding", tXBlinding),
    report("e_blinding", eBlinding),
  );
  const argument = proveInnerProduct(
    transcript,
    valueBase.multiplyPublic(w),
    g,
    h,
    listPowers(challenges.y.invert()),
    left,
    right,
  );

  const error = toScalar(cheat.falseProduct ? w.toBigInt() * excess : excess);
  const absorbError = (name: RangeCheat["late"], point: Uint8Array, coefficient: bigint) => {
    if (cheat.late !== name) return point;
    const correction = valueBase.multiplyPublic(error.multiply(toScalar(coefficient).invert()));
    return Point.decode(point).subtract(correction).encode();
  };
  const [u, last] = [transcript.lastChallenge, argument.rounds.at(-1)!];
  const proof = serializeRangeProof({
    ...argument,
    a: absorbError("A", a, 1n),
    s: absorbError("S", s, x),
    t1: absorbError("T_1", t1, x),
    t2: absorbError("T_2", t2, x * x),
    tX,
    tXBlinding,
    eBlinding,
    rounds: argument.rounds.with(-1, {
      l: absorbError("L", last.l, u.toBigInt() ** 2n),
      r: absorbError("R", last.r, u.invert().toBigInt() ** 2n),
    }),
  });
  return { proof, weights };
});
