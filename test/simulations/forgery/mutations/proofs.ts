import { accept, cover, editIn, type VerifierMutation } from "./define.ts";

const challenge = editIn("proofs/ring-challenge.ts");
const ring = editIn("proofs/ring-verify.ts");
const ringCt = editIn("tx/ring-ct-verify.ts");
const equation = editIn("proofs/range-equation.ts");
const coefficients = editIn("proofs/range-coefficients.ts");
const transcript = editIn("proofs/range-transcript.ts");
const range = editIn("proofs/range-verify.ts");
const parser = editIn("proofs/range-proof.ts");
const pedersen = editIn("proofs/pedersen.ts");

/** The checks in ring signatures, range proofs and the balance. */
export const PROOFS: readonly VerifierMutation[] = [
  accept(
    "ring-ownership",
    "a spend without the private key",
    challenge("...commitments", "...commitments.toSpliced(0, 1)"),
  ),
  accept(
    "ring-key-image",
    "an invented key image",
    challenge("...commitments", "...commitments.toSpliced(1, 1)"),
  ),
  accept(
    "ring-amount",
    "a pseudo-output worth more than its input",
    challenge("...commitments", "...commitments.toSpliced(2, 1)"),
  ),
  accept("ring-message", "an offer whose rules were removed", challenge("message, keyImage,", "keyImage,")),
  accept(
    "ring-image-binding",
    "ring challenges for another key image",
    challenge("message, keyImage,", "message,"),
  ),
  accept(
    "ring-closure",
    "the key of one ring member with the amount of another",
    ring("chain.challenge.equals(chain.cZero)", "true"),
  ),
  accept(
    "ring-invalid-member",
    "a ring member with an invalid target key",
    ring("!broken.includes(chain)", "true"),
  ),
  accept("ring-response-count", "surplus ring responses", ring("found !== expected")),
  accept(
    "key-image-encoding",
    "a second encoding of a key image",
    ring("[signature.keyImage,", "[signature.keyImage.with(31, signature.keyImage[31] & 127),"),
  ),
  accept(
    "key-image-unique",
    "an output spent by both an offer and its taker",
    ringCt("distinct.size !== ringSignatures.length"),
  ),
  accept(
    "presigned-ring",
    "an invented key image",
    ringCt(
      "if (cause !== undefined) results",
      "if (cause && !prepared.get(owner).signedDigests[input]) results",
    ),
  ),
  accept(
    "first-ring",
    "an invented key image in the only input",
    ringCt("if (cause !== undefined) results", "if (cause && input > 0) results"),
  ),
  accept(
    "last-ring",
    "an invented key image in the 16th input",
    ringCt("if (cause !== undefined) results", "if (cause && input < 15) results"),
  ),
  accept(
    "later-transaction-rings",
    "an invented key image",
    ringCt("if (cause !== undefined) results", "if (cause && owner === 0) results"),
  ),
  accept(
    "ring-count",
    "a surplus ring signature",
    ringCt("ringCount, signature.ringSignatures.length", "0, 0"),
  ),
  accept(
    "unsigned-input",
    "an input without a ring signature",
    ringCt("ringCount, signature.ringSignatures.length", "0, 0"),
    ringCt("return rings.map(", "return rings.slice(0, signature.ringSignatures.length).map("),
  ),
  accept(
    "pseudo-output-count",
    "a pseudo-output without an input",
    ringCt("ringCount, signature.pseudoOutputCommitments.length", "0, 0"),
    ringCt(
      "pseudoOutputTokenIds.length !== prefix.inputs.length",
      "pseudoOutputTokenIds.length !== signature.pseudoOutputCommitments.length",
    ),
  ),
  accept(
    "all-presigned",
    "a transaction that no ring signs",
    ringCt("signedDigests.every((digest) => digest !== undefined)"),
  ),
  accept(
    "range-polynomial",
    "a negative output",
    equation("weight, Scalar.random(random)", "weight, Scalar.ZERO"),
  ),
  accept(
    "range-upper-bound",
    "an output of 2^64",
    equation("weight, Scalar.random(random)", "weight, Scalar.ZERO"),
  ),
  accept(
    "range-pseudo-output",
    "a pseudo-output of 2^64",
    equation("weight, Scalar.random(random)", "weight, Scalar.ZERO"),
  ),
  accept(
    "range-bit-product",
    "a negative output with a bit that is neither 0 nor 1",
    equation("weight, Scalar.random(random)", "weight, Scalar.ZERO"),
  ),
  accept(
    "range-bit-difference",
    "a negative output with unrelated bit vectors",
    equation("weight, Scalar.random(random)", "weight, Scalar.ZERO"),
  ),
  accept(
    "range-declared-token",
    "an output that declares another token",
    equation("weight, Scalar.random(random)", "weight, Scalar.ZERO"),
  ),
  accept(
    "range-single-token",
    "a second token before block version 3",
    equation("weight, Scalar.random(random)", "weight, Scalar.ZERO"),
  ),
  accept(
    "range-inner-product",
    "a negative output with a false inner product",
    coefficients("...[weight, c,", "...[Scalar.ZERO, c,"),
    coefficients("multiply(WEIGHT, C)", "C"),
    coefficients("multiply(WEIGHT, value)", "multiply(C, subtract(delta, T_X))"),
    coefficients(
      "multiply(minusWeight, steps.multiplyAdd(C, T_X_BLINDING, E_BLINDING))",
      "product([MINUS_ONE, C, T_X_BLINDING])",
    ),
  ),
  accept(
    "range-product-value",
    "a negative output with a false inner product",
    transcript('this.#transcript.challengeScalar("w")', "tX.subtract(tX)"),
  ),
  accept(
    "range-equation-weight",
    "a range proof whose two equations have opposite errors",
    equation("weight, Scalar.random(random)", "weight, Scalar.ONE"),
  ),
  accept(
    "batch-without-weights",
    "two tokens with opposite inner-product errors",
    equation("statements.length === 1", "true"),
  ),
  accept(
    "batch-shared-weight",
    "two transactions with opposite inner-product errors",
    equation("Scalar.ONE : Scalar.random(random)", "Scalar.ONE : (total.weight ??= Scalar.random(random))"),
  ),
  accept(
    "batch-shared-factor",
    "two transactions with opposite polynomial errors",
    equation(
      "weight, Scalar.random(random)",
      "weight, weight.invert().multiply(total.c ??= Scalar.random(random))",
    ),
  ),
  accept("batch-first-half", "a negative output", range("statements.slice(0, middle)", "[]")),
  accept("batch-second-half", "a negative output", range("statements.slice(middle)", "[]")),
  accept(
    "range-other-tokens",
    "a negative output",
    ringCt(
      "owners.push(index);",
      "if (step.statement.tokenId !== statement.prefix.feeTokenId) continue; owners.push(index);",
    ),
  ),
  accept(
    "transcript-V",
    "a range proof with V chosen after its challenge",
    transcript('this.#transcript.append("V", commitment)', ""),
  ),
  accept(
    "transcript-A",
    "a range proof with A chosen after its challenge",
    transcript('this.#transcript.append("A", a)', ""),
  ),
  accept(
    "transcript-S",
    "a range proof with S chosen after its challenge",
    transcript('this.#transcript.append("S", s)', ""),
  ),
  accept(
    "transcript-T_1",
    "a range proof with T_1 chosen after its challenge",
    transcript('this.#transcript.append("T_1", t1)', ""),
  ),
  accept(
    "transcript-T_2",
    "a range proof with T_2 chosen after its challenge",
    transcript('this.#transcript.append("T_2", t2)', ""),
  ),
  accept(
    "transcript-L",
    "a range proof with L chosen after its challenge",
    transcript('this.#transcript.append("L", l)', ""),
  ),
  accept(
    "transcript-R",
    "a range proof with R chosen after its challenge",
    transcript('this.#transcript.append("R", r)', ""),
  ),
  accept(
    "transcript-t_x",
    "range challenges for another t_x",
    transcript('this.#transcript.append("t_x", tX.toBytes())', ""),
  ),
  accept(
    "transcript-t_x_blinding",
    "range challenges for another t_x_blinding",
    transcript('this.#transcript.append("t_x_blinding", tXBlinding.toBytes())', ""),
  ),
  accept(
    "transcript-e_blinding",
    "range challenges for another e_blinding",
    transcript('this.#transcript.append("e_blinding", eBlinding.toBytes())', ""),
  ),
  accept("transcript-bits", "range challenges for another n", transcript("BigInt(bits)", "0n")),
  accept(
    "transcript-length",
    "range challenges for another inner-product n",
    transcript("BigInt(length)", "0n"),
  ),
  accept(
    "range-rounds",
    "a negative output that the proof omits",
    equation(
      "const parties = commitments.length;",
      "const parties = 2 ** proof.rounds.length / bits; commitments = commitments.slice(0, parties);",
    ),
  ),
  accept(
    "range-identity",
    "a range proof with the identity as S",
    equation("proofPoints.some(isIdentityEncoding)"),
  ),
  accept(
    "range-invalid-point",
    "a range proof with an invalid point",
    parser("a: element(0)", "a: element(0).with(31, bytes[31] & 127)"),
  ),
  accept(
    "range-scalar-encoding",
    "a range proof with an unreduced t_x",
    parser("Scalar.fromBytes(", "Scalar.fromBytesModOrder("),
  ),
  accept(
    "range-byte-length",
    "a range proof with a surplus byte",
    parser("bytes.length % ELEMENT !== 0"),
    parser("bytes.length / ELEMENT", "Math.floor(bytes.length / ELEMENT)"),
  ),
  accept("range-element-count", "a range proof with a surplus element", parser("innerCount % 2 !== 0")),
  accept(
    "range-parse-failure",
    "an empty range proof",
    range("failures.push({ index, error });\n    }\n  }\n  for (const index", "}} for (const index"),
  ),
  cover(
    "commitment-encoding",
    "an output with an invalid commitment",
    "VerificationError",
    ringCt("if (point !== undefined) return point;", "return point ?? Point.IDENTITY;"),
  ),
  accept("range-proof-count", "a surplus range proof", ringCt("rangeProofs.length !== groups.length")),
  accept(
    "early-range-proofs",
    "per-token range proofs before block version 3",
    ringCt("rangeProofs.length > 0"),
  ),
  accept(
    "late-range-proof",
    "a single range proof from block version 3",
    ringCt("rangeProofBytes.length > 0"),
  ),
  accept("balance", "outputs worth more than the inputs", ringCt("!outputSum.equals(inputSum)")),
  accept(
    "balance-per-token",
    "a conversion between tokens",
    pedersen("encodeU64(tokenId,", "encodeU64(BigInt.asUintN(63, tokenId),"),
  ),
  accept(
    "balance-fee",
    "a fee that is not paid",
    ringCt("sum.add(point), fee)", "sum.add(point), Point.IDENTITY)"),
  ),
  accept(
    "balance-fee-width",
    "a fee that is only partly paid",
    ringCt("(prefix.fee,", "(BigInt.asUintN(63, prefix.fee),"),
  ),
  accept(
    "balance-fee-token",
    "a fee that is paid in another token",
    ringCt("prefix.fee, prefix.feeTokenId", "prefix.fee, 0n"),
  ),
  cover(
    "fee-token-unused",
    "a fee in a token that no input has",
    "ValueNotConserved",
    ringCt("error?.error ??", ""),
  ),
  accept(
    "early-fee-token",
    "a token other than MOB before block version 2",
    ringCt("prefix.feeTokenId !== 0n"),
  ),
  accept(
    "output-id-count",
    "a surplus output token id",
    ringCt("outputTokenIds.length !== prefix.outputs.length"),
  ),
  accept(
    "pseudo-output-id-count",
    "a surplus pseudo-output token id",
    ringCt("pseudoOutputTokenIds.length !== prefix.inputs.length"),
  ),
  accept("early-output-ids", "output token ids before block version 3", ringCt("outputTokenIds.length > 0")),
  accept(
    "early-pseudo-output-ids",
    "pseudo-output token ids before block version 3",
    ringCt("pseudoOutputTokenIds.length > 0"),
  ),
];
