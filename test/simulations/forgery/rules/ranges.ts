import { concat } from "@mobilecoin-ts/crypto";
import { ORDER } from "@mobilecoin-ts/curve";
import { sum } from "../../../../packages/protocol/transaction/src/proofs/public-scalars.ts";
import type { Draft } from "../draft.ts";
import {
  before,
  type Forgeries,
  type Forgery,
  forgeEach,
  hasOneToken,
  isMixed,
  isOrdinary,
  since,
} from "../forgery.ts";
import { commitTo, setHighBit } from "../openings.ts";
import { forgeRangeProof, type RangeCheat } from "../range-prover.ts";
import { balanceOpenings } from "../signer.ts";

/** Creates money by making one output negative and adding the difference to a new one. */
function makeNegative(draft: Draft): void {
  const created = 10n ** 18n;
  draft.addOutput(draft.output.amount.value + created);
  draft.output.amount.value = -created;
}

function applyCheat(cheat: RangeCheat) {
  return (draft: Draft): void => {
    draft.rangeCheats.set(draft.output.amount.tokenId, cheat);
  };
}

function proveBadly(cheat: RangeCheat): Forgery {
  return { error: "VerificationError", samples: 1, forge: applyCheat(cheat) };
}

function hideNegative(cheat: RangeCheat): Forgery {
  return {
    error: "VerificationError",
    samples: 1,
    forge(draft) {
      makeNegative(draft);
      applyCheat(cheat)(draft);
    },
  };
}

function encodeBadly(edit: (proof: Uint8Array) => Uint8Array): Forgery {
  return {
    error: "FormatError",
    samples: 1,
    forge(draft) {
      draft.editRangeProof = edit;
    },
  };
}

/** Adds the group order to a scalar in a proof. A negative index counts from the end. */
function addOrder(proof: Uint8Array, element: number): Uint8Array {
  const result = proof.slice();
  const scalar = result.subarray(32 * element).subarray(0, 32);
  const value = scalar.reduceRight((total, byte) => (total << 8n) + BigInt(byte), 0n) + ORDER;
  scalar.set(scalar.map((_, i) => Number((value >> BigInt(8 * i)) & 255n)));
  return result;
}

/** Proves honest amounts, then moves three outputs out of range without changing their sum or their weighted sum. */
function chooseCommitmentsLate(draft: Draft): void {
  const { proof, weights } = forgeRangeProof(draft.feeTokenId, balanceOpenings(draft), {});
  // The outputs follow three pseudo-outputs, and the padding repeats the last output.
  const outputWeights = [weights[3]!, weights[4]!, sum(weights.slice(5))];
  for (const [i, { amount }] of draft.outputs.entries()) {
    amount.value += outputWeights[(i + 1) % 3]! - outputWeights[(i + 2) % 3]!;
  }
  draft.editRangeProof = () => proof;
}

const EQUATIONS = { polynomial: "polynomialError", "inner-product": "productError" } as const;

/** Range proofs (02 sections 2.12 and 2.14). */
export const RANGES: Forgeries = {
  "a negative output": { error: "VerificationError", fullSamples: 3, samples: 12, forge: makeNegative },
  "a negative output at the end of the largest proof": {
    error: "VerificationError",
    needs: [hasOneToken, ({ position }) => position === 2],
    samples: 1,
    forge(draft) {
      draft.grow(16, 15);
      makeNegative(draft);
    },
  },
  "an output of 2^64": {
    error: "VerificationError",
    samples: 1,
    forge(draft) {
      draft.addInput((1n << 64n) - draft.output.amount.value, draft.output.amount.tokenId);
      draft.output.amount.value = 1n << 64n;
    },
  },
  "a pseudo-output of 2^64": {
    error: "VerificationError",
    forge(draft) {
      draft.addOutput((1n << 64n) - draft.input.pseudoOutput.value);
      draft.setSpent(draft.input, { value: 1n << 64n });
    },
  },
  "a negative output with a false inner product": { ...hideNegative({ falseProduct: true }), samples: 3 },
  "a negative output with a bit that is neither 0 nor 1": hideNegative({ violate: "a_L·a_R = 0" }),
  "a negative output with unrelated bit vectors": hideNegative({ violate: "a_R = a_L − 1" }),
  "a negative output that the proof omits": hideNegative({ count: 1 }),
  "a range proof with A chosen after its challenge": hideNegative({ late: "A", falseProduct: true }),
  "a range proof with S chosen after its challenge": hideNegative({ late: "S", falseProduct: true }),
  "a range proof with T_1 chosen after its challenge": hideNegative({ late: "T_1" }),
  "a range proof with T_2 chosen after its challenge": hideNegative({ late: "T_2" }),
  "a range proof with L chosen after its challenge": hideNegative({ late: "L", falseProduct: true }),
  "a range proof with R chosen after its challenge": hideNegative({ late: "R", falseProduct: true }),
  "a range proof with V chosen after its challenge": {
    error: "VerificationError",
    needs: [hasOneToken, isOrdinary],
    samples: 1,
    forge: chooseCommitmentsLate,
  },
  "range challenges for another n": proveBadly({ misreport: "n" }),
  "range challenges for another t_x": proveBadly({ misreport: "t_x" }),
  "range challenges for another t_x_blinding": proveBadly({ misreport: "t_x_blinding" }),
  "range challenges for another e_blinding": proveBadly({ misreport: "e_blinding" }),
  "range challenges for another inner-product n": proveBadly({ misreport: "inner-product n" }),
  "a range proof with the identity as S": proveBadly({ identity: "S" }),
  "a range proof with the identity as T_1": proveBadly({ identity: "T_1" }),
  "a range proof with the identity as T_2": proveBadly({ identity: "T_2" }),
  "a range proof whose two equations have opposite errors": proveBadly({
    polynomialError: 1n,
    productError: -1n,
  }),
  ...forgeEach("two transactions with opposite %s errors", EQUATIONS, (field) => ({
    ...proveBadly({ [field]: 1n }),
    samples: 2,
    forgeSecond: applyCheat({ [field]: -1n }),
  })),
  ...forgeEach("two tokens with opposite %s errors", EQUATIONS, (field) => ({
    error: "VerificationError",
    needs: [isMixed],
    forge(draft) {
      draft.rangeCheats.set(draft.output.amount.tokenId, { [field]: 1n });
      draft.rangeCheats.set(draft.nextOutput.amount.tokenId, { [field]: -1n });
    },
  })),
  ...forgeEach(
    "a range proof with an unreduced %s",
    { t_x: 4, t_x_blinding: 5, e_blinding: 6, a: -2, b: -1 },
    (element) => encodeBadly((proof) => addOrder(proof, element)),
  ),
  "a range proof with a surplus byte": encodeBadly((proof) => concat(proof, new Uint8Array(1))),
  "a range proof with a surplus element": encodeBadly((proof) =>
    concat(proof.subarray(0, -64), new Uint8Array(32), proof.subarray(-64)),
  ),
  "an empty range proof": { ...encodeBadly(() => new Uint8Array(0)), fullSamples: 3, samples: 5 },
  "a range proof with an invalid point": {
    error: "VerificationError",
    samples: 1,
    forge(draft) {
      draft.editRangeProof = setHighBit;
    },
  },
  "an output with an invalid commitment": {
    error: "InvalidCurvePoint",
    forge(draft) {
      draft.output.maskedFields = { commitment: setHighBit(commitTo(draft.output.amount).bytes) };
    },
  },
  "a token without a range proof": {
    error: "MissingRangeProofs",
    needs: [since(3)],
    forge(draft) {
      draft.editSignature = ({ rangeProofs }) => ({ rangeProofs: rangeProofs.slice(0, -1) });
    },
  },
  "a surplus range proof": {
    error: "MissingRangeProofs",
    needs: [since(3)],
    forge(draft) {
      draft.editSignature = ({ rangeProofs }) => ({ rangeProofs: [...rangeProofs, rangeProofs[0]!] });
    },
  },
  "per-token range proofs before block version 3": {
    error: "TooManyRangeProofs",
    needs: [before(3)],
    forge(draft) {
      draft.editSignature = ({ rangeProofBytes }) => ({ rangeProofs: [rangeProofBytes] });
    },
  },
  "a single range proof from block version 3": {
    error: "UnexpectedRangeProof",
    needs: [since(3)],
    forge(draft) {
      draft.editSignature = ({ rangeProofs }) => ({ rangeProofBytes: rangeProofs[0]! });
    },
  },
};
