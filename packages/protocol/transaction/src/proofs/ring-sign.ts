import { Point, type RandomBytes, ringStepPublic, Scalar, systemRandom } from "@mobilecoin-ts/curve";
import { TransactionError } from "../error.ts";
import { keyImagePointOf } from "./key-image.ts";
import { commit } from "./pedersen.ts";
import { ringChallenge } from "./ring-challenge.ts";
import type { RingMember, RingMLSAG } from "./ring-mlsag.ts";
import { decodeRing, ringStepOperands } from "./ring-steps.ts";

export interface SignRingOptions {
  /** The message to sign. It can have any length, because block versions 0 and 1 sign more than a digest. */
  readonly message: Uint8Array;
  readonly ring: readonly RingMember[];
  /** The index of the ring member that is being spent. */
  readonly realIndex: number;
  /** The private key `x` such that `x·G` is the real member's target key. */
  readonly onetimePrivateKey: Scalar;
  /** The real member's value, as a u64 amount of `tokenId`. */
  readonly value: bigint;
  readonly tokenId: bigint;
  /** The blinding factor of the real member's commitment. */
  readonly inputBlinding: Scalar;
  /** The blinding factor of the pseudo-output, which commits to the same amount. */
  readonly outputBlinding: Scalar;
  readonly random?: RandomBytes;
}

/**
 * Creates a ring signature without revealing which member signed (02 section 2.11).
 *
 * The private key, the two nonces and the blinding factors are used only in constant-time operations. The steps for the
 * other members use only public values. The key is not checked against the real member, and a wrong key produces an
 * invalid signature.
 *
 * @throws TransactionError `InvalidCurvePoint`, `IndexOutOfBounds` or `ValueNotConserved`.
 */
export function signRing(options: SignRingOptions): RingMLSAG {
  const { message, ring, realIndex, onetimePrivateKey, inputBlinding, outputBlinding } = options;
  const random = options.random ?? systemRandom;
  const decoded = decodeRing(ring);
  const size = ring.length;
  if (!Number.isInteger(realIndex) || realIndex < 0 || realIndex >= size) {
    throw new TransactionError(
      "ring-signature",
      "IndexOutOfBounds",
      `the real index is out of range for a ring of ${size} members`,
      {
        data: { size },
      },
    );
  }

  const outputCommitment = commit(options.value, outputBlinding, options.tokenId);
  const blindingDifference = outputBlinding.subtract(inputBlinding);
  const commitmentDifference = outputCommitment.subtract(decoded.commitments[realIndex]!);
  if (!commitmentDifference.equals(Point.multiplyBase(blindingDifference))) {
    throw new TransactionError(
      "ring-signature",
      "ValueNotConserved",
      "the pseudo-output and the real ring member do not commit to the same amount with the given blinding factors",
    );
  }

  const hashedKey = decoded.hashedKeys[realIndex]!;
  const keyImagePoint = keyImagePointOf(onetimePrivateKey);
  const keyImage = keyImagePoint.encode();
  const challengeOf = ringChallenge(message, keyImage);

  // Draw the other members' responses before the nonces, so that seeded runs reproduce the reference's signatures.
  const responses: [Scalar, Scalar][] = [];
  for (let i = 0; i < size; i++) {
    responses.push(
      i === realIndex ? [Scalar.ZERO, Scalar.ZERO] : [Scalar.random(random), Scalar.random(random)],
    );
  }
  const alpha0 = Scalar.random(random);
  const alpha1 = Scalar.random(random);

  let challenge = challengeOf(
    Point.encodeBatch([Point.multiplyBase(alpha0), hashedKey.multiply(alpha0), Point.multiplyBase(alpha1)]),
  );
  let cZero = challenge;
  for (let step = 1; step < size; step++) {
    const i = (realIndex + step) % size;
    if (i === 0) cZero = challenge;
    const operands = ringStepOperands(decoded, i, challenge, responses[i]!, keyImagePoint, outputCommitment);
    challenge = challengeOf(ringStepPublic(...operands));
  }
  if (realIndex === 0) cZero = challenge;
  responses[realIndex] = [
    alpha0.subtract(challenge.multiply(onetimePrivateKey)),
    alpha1.subtract(challenge.multiply(blindingDifference)),
  ];

  return {
    cZero: cZero.toBytes(),
    responses: responses.flat().map((response) => response.toBytes()),
    keyImage,
  };
}
