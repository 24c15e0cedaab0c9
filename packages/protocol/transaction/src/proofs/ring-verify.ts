import { onetimeHashToUniform } from "@mobilecoin-ts/crypto";
import { type EncodedRingStep, encodedRingStepsPublic, Point, Scalar } from "@mobilecoin-ts/curve";
import { TransactionError } from "../error.ts";
import { rejectionOf } from "../rejection.ts";
import { ringChallenge } from "./ring-challenge.ts";
import type { RingMember, RingMLSAG } from "./ring-mlsag.ts";
import { decodeRing } from "./ring-steps.ts";

export interface VerifyRingOptions {
  readonly message: Uint8Array;
  readonly ring: readonly RingMember[];
  /** The pseudo-output commitment, compressed. */
  readonly outputCommitment: Uint8Array;
  readonly signature: RingMLSAG;
}

/** A ring whose signature is being verified, member by member. */
interface Chain {
  /** Where in the list of rings it is. */
  readonly at: number;
  readonly size: number;
  readonly cZero: Scalar;
  readonly challengeOf: (commitments: readonly Uint8Array[]) => Scalar;
  readonly stepOf: (member: number, challenge: Scalar) => EncodedRingStep;
  member: number;
  challenge: Scalar;
}

/** Everything before the first step. */
function begin(at: number, options: VerifyRingOptions): Chain {
  const { message, ring, signature } = options;
  const expected = 2 * ring.length;
  const found = signature.responses.length;
  // Without responses, an empty ring would have nothing to verify; the reference aborts.
  if (found !== expected || ring.length === 0) {
    throw new TransactionError(
      "ring-signature",
      "LengthMismatch",
      `${found} responses instead of ${expected}`,
      {
        data: { expected, found },
      },
    );
  }
  const [keyImage, outputCommitment] = Point.tryDecodeBatch([signature.keyImage, options.outputCommitment]);
  if (keyImage === undefined) {
    throw new TransactionError("ring-signature", "InvalidKeyImage", "the key image is no point");
  }
  if (outputCommitment === undefined) {
    throw new TransactionError(
      "ring-signature",
      "InvalidCurvePoint",
      "the pseudo-output commitment is no point",
    );
  }

  const responses = signature.responses.map(Scalar.fromBytesModOrder);
  const cZero = Scalar.fromBytesModOrder(signature.cZero);
  return {
    at,
    size: ring.length,
    cZero,
    challengeOf: ringChallenge(message, signature.keyImage),
    stepOf: (i, c) => {
      const { targetKey: key, commitment } = ring[i]!;
      const keyHash = onetimeHashToUniform(key);
      return {
        c,
        r0: responses[2 * i]!,
        r1: responses[2 * i + 1]!,
        key,
        commitment,
        keyHash,
        keyImage,
        outputCommitment,
      };
    },
    member: 0,
    challenge: cZero,
  };
}

/** Takes one chain a step on, or two together. Returns those that came upon a member that is no point. */
function advance(chains: readonly Chain[]): Chain[] {
  const steps = chains.map((chain) => chain.stepOf(chain.member, chain.challenge));
  const commitments = encodedRingStepsPublic(steps[0]!, steps[1]);
  const broken: Chain[] = [];
  for (const [i, chain] of chains.entries()) {
    const own = commitments[i];
    if (own === undefined) broken.push(chain);
    else chain.challenge = chain.challengeOf(own);
    chain.member++;
  }
  return broken;
}

/**
 * Verifies ring signatures (02 section 2.11), two at a time, which costs less than one after the other. As lenient as the
 * reference: scalars of a signature may be unreduced, the identity is accepted for every point.
 *
 * @returns for each ring why its signature does not hold, or undefined where it does: `InvalidCurvePoint` (a ring member),
 * `LengthMismatch` (for an empty ring always), `InvalidKeyImage`, `InvalidCurvePoint` (the pseudo-output), `InvalidSignature`.
 */
export function verifyRings(rings: readonly VerifyRingOptions[]): (TransactionError | undefined)[] {
  const results: (TransactionError | undefined)[] = [];
  let running: Chain[] = [];
  for (;;) {
    while (running.length < 2 && results.length < rings.length) {
      const at = results.length;
      results[at] = rejectionOf(() => {
        running.push(begin(at, rings[at]!));
      });
    }
    if (running.length === 0) break;
    const broken = advance(running);
    const ended = running.filter((chain) => chain.member === chain.size || broken.includes(chain));
    for (const chain of ended) {
      if (!broken.includes(chain) && chain.challenge.equals(chain.cZero)) continue;
      const text = "the challenges do not close the ring";
      results[chain.at] = new TransactionError("ring-signature", "InvalidSignature", text);
    }
    running = running.filter((chain) => !ended.includes(chain));
  }
  // Members are decoded as they come; but one that is no point is told before all else.
  return results.map(
    (rejection, at) => rejection && (rejectionOf(() => decodeRing(rings[at]!.ring)) ?? rejection),
  );
}

/**
 * Verifies one ring signature as `verifyRings` does; returns where it holds.
 *
 * @throws TransactionError what `verifyRings` has for it.
 */
export function verifyRing(options: VerifyRingOptions): void {
  const [rejection] = verifyRings([options]);
  if (rejection !== undefined) throw rejection;
}
