import {
  Point,
  type RingStepOperands,
  ringStepPublic,
  Scalar,
  twoRingStepsPublic,
} from "@mobilecoin-ts/curve";
import { TransactionError } from "../error.ts";
import { rejectionOf } from "../rejection.ts";
import { ringChallenge } from "./ring-challenge.ts";
import type { RingMember, RingMLSAG } from "./ring-mlsag.ts";
import { decodeRing, ringStepOperands } from "./ring-steps.ts";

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
  readonly operandsOf: (member: number, challenge: Scalar) => RingStepOperands;
  member: number;
  challenge: Scalar;
}

/** Everything before the first step. */
function begin(at: number, options: VerifyRingOptions): Chain {
  const { message, ring, signature } = options;
  const decoded = decodeRing(ring);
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
    operandsOf: (i, challenge) => {
      const pair = [responses[2 * i]!, responses[2 * i + 1]!] as const;
      return ringStepOperands(decoded, i, challenge, pair, keyImage, outputCommitment);
    },
    member: 0,
    challenge: cZero,
  };
}

/** Takes one chain a step on, or two together. */
function advance(chains: readonly Chain[]): void {
  const [first, second] = chains.map((chain) => chain.operandsOf(chain.member, chain.challenge));
  const commitments = second === undefined ? [ringStepPublic(...first!)] : twoRingStepsPublic(first!, second);
  for (const [i, chain] of chains.entries()) {
    chain.challenge = chain.challengeOf(commitments[i]!);
    chain.member++;
  }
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
    if (running.length === 0) return results;
    advance(running);
    for (const { at, member, size, challenge, cZero } of running) {
      if (member === size && !challenge.equals(cZero)) {
        const text = "the challenges do not close the ring";
        results[at] = new TransactionError("ring-signature", "InvalidSignature", text);
      }
    }
    running = running.filter(({ member, size }) => member < size);
  }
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
