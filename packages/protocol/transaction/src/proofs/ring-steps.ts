import { onetimeHashToPoint } from "@mobilecoin-ts/crypto";
import { Point, type RingStepOperands, type Scalar } from "@mobilecoin-ts/curve";
import { TransactionError } from "../error.ts";
import type { RingMember } from "./ring-mlsag.ts";

/** A ring with its points decompressed and its target keys hashed to the curve. */
export interface DecodedRing {
  readonly targetKeys: readonly Point[];
  readonly commitments: readonly Point[];
  readonly hashedKeys: readonly Point[];
}

/** Decompresses a ring's points. Throws for the first invalid point, in member order (02 section 2.11, step 1). */
export function decodeRing(ring: readonly RingMember[]): DecodedRing {
  const points = Point.tryDecodeBatch(ring.flatMap(({ targetKey, commitment }) => [targetKey, commitment]));
  const decoded = points.map((point, at) => {
    if (point !== undefined) return point;
    const index = at >> 1;
    const part = at % 2 === 0 ? "target key" : "commitment";
    throw new TransactionError(
      "ring-signature",
      "InvalidCurvePoint",
      `ring member ${index}: ${part} is not a valid point`,
      {
        data: { index },
      },
    );
  });
  return {
    targetKeys: decoded.filter((_, at) => at % 2 === 0),
    commitments: decoded.filter((_, at) => at % 2 === 1),
    hashedKeys: ring.map((member) => onetimeHashToPoint(member.targetKey)),
  };
}

/**
 * Returns the operands from which `ringStepPublic` computes `L0 = r0·G + c·P_i`, `R0 = r0·Hp(P_i) + c·I` and `L1 = r1·G
 * + c·(C' − C_i)` for ring member `i`. Every operand is public or will be published in the signature.
 */
export function ringStepOperands(
  ring: DecodedRing,
  index: number,
  challenge: Scalar,
  responses: readonly [Scalar, Scalar],
  keyImage: Point,
  outputCommitment: Point,
): RingStepOperands {
  const [r0, r1] = responses;
  const difference = outputCommitment.subtract(ring.commitments[index]!);
  return [challenge, r0, r1, ring.targetKeys[index]!, ring.hashedKeys[index]!, keyImage, difference];
}
