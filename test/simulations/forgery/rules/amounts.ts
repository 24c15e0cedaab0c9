import { FEES } from "../draft.ts";
import { before, type Forgeries, isMixed, since } from "../forgery.ts";

const UNCONFIGURED_TOKEN = 1n << 32n;

/** Balance, tokens and fees (02 sections 2.14, 2.15 and 2.17). */
export const AMOUNTS: Forgeries = {
  "outputs worth more than the inputs": {
    error: "ValueNotConserved",
    fullSamples: 3,
    samples: 6,
    forge(draft) {
      draft.output.amount.value += 1n;
    },
  },
  "outputs worth less than the inputs": {
    error: "ValueNotConserved",
    samples: 1,
    forge(draft) {
      draft.output.amount.value -= 1n;
    },
  },
  "unbalanced blinding factors": {
    error: "ValueNotConserved",
    samples: 1,
    forge(draft) {
      draft.blindingError = 1n;
    },
  },
  "two transactions that balance only together": {
    error: "ValueNotConserved",
    samples: 1,
    forgeSecond(draft) {
      draft.output.amount.value -= 1n;
    },
    forge(draft) {
      draft.output.amount.value += 1n;
    },
  },
  "a conversion between tokens": {
    error: "ValueNotConserved",
    needs: [isMixed],
    forge(draft) {
      draft.output.amount.value += 1n;
      draft.nextOutput.amount.value -= 1n;
    },
  },
  "a pseudo-output without an input": {
    error: "LengthMismatch",
    samples: 2,
    forge(draft) {
      const { tokenId } = draft.output.amount;
      draft.surplusPseudoOutputs.push({ value: 1n, tokenId, blinding: 0n });
      draft.output.amount.value += 1n;
    },
  },
  "a fee that is not paid": {
    error: "ValueNotConserved",
    samples: 2,
    forge(draft) {
      draft.feeSource.amount.value += draft.fee;
    },
  },
  "a fee that is only partly paid": {
    error: "ValueNotConserved",
    samples: 15,
    forge(draft) {
      draft.fee += [1n, 1n << 32n, 1n << 63n][draft.variant.position]!;
    },
  },
  "a fee that is paid in another token": {
    error: "ValueNotConserved",
    needs: [isMixed],
    forge(draft) {
      draft.setFee(FEES.get(0n)!);
      draft.feeTokenId = draft.feeTokenId === 1n ? (1n << 63n) + 1n : 1n;
    },
  },
  "a fee in a token that no input has": {
    error: "NoCommitmentsForTokenId",
    needs: [since(3), ({ tokens }) => tokens === "MOB"],
    forge(draft) {
      draft.feeTokenId = 1n;
    },
  },
  "a fee below the minimum": {
    error: "TxFeeError",
    fullSamples: 3,
    forge(draft) {
      draft.setFee(draft.fee - 1n);
    },
  },
  "a fee of zero": {
    error: "TxFeeError",
    samples: 1,
    forge(draft) {
      draft.setFee(0n);
    },
  },
  "a token other than MOB before block version 2": {
    error: "TokenIdNotAllowed",
    needs: [before(2)],
    forge(draft) {
      draft.replaceToken(0n, 1n);
    },
  },
  "a second token before block version 3": {
    error: "VerificationError",
    needs: [before(3), ({ position }) => position > 0],
    samples: 2,
    forge(draft) {
      draft.output.amount.tokenId ^= 1n;
      draft.setSpent(draft.input, { tokenId: draft.output.amount.tokenId });
    },
  },
  "an output that declares another token": {
    error: "VerificationError",
    needs: [isMixed],
    samples: 1,
    forge(draft) {
      draft.output.amount.declaredTokenId = draft.nextOutput.amount.tokenId;
    },
  },
  "a pseudo-output that declares another token": {
    error: "VerificationError",
    needs: [isMixed],
    samples: 1,
    forge(draft) {
      draft.input.pseudoOutput.declaredTokenId = draft.nextOutput.amount.tokenId;
    },
  },
  "a surplus output token id": {
    error: "MissingOutputTokenIds",
    needs: [since(3)],
    forge(draft) {
      draft.editSignature = ({ outputTokenIds }) => ({ outputTokenIds: [...outputTokenIds, 0n] });
    },
  },
  "a surplus pseudo-output token id": {
    error: "MissingPseudoOutputTokenIds",
    needs: [since(3)],
    forge(draft) {
      draft.editSignature = ({ pseudoOutputTokenIds }) => ({
        pseudoOutputTokenIds: [...pseudoOutputTokenIds, 0n],
      });
    },
  },
  "a missing output token id": {
    error: "MissingOutputTokenIds",
    needs: [since(3)],
    samples: 1,
    forge(draft) {
      draft.editSignature = ({ outputTokenIds }) => ({ outputTokenIds: outputTokenIds.slice(0, -1) });
    },
  },
  "a missing pseudo-output token id": {
    error: "MissingPseudoOutputTokenIds",
    needs: [since(3)],
    samples: 1,
    forge(draft) {
      draft.editSignature = ({ pseudoOutputTokenIds }) => ({
        pseudoOutputTokenIds: pseudoOutputTokenIds.slice(0, -1),
      });
    },
  },
  "output token ids before block version 3": {
    error: "OutputTokenIdsNotAllowed",
    needs: [before(3)],
    forge(draft) {
      draft.editSignature = () => ({ outputTokenIds: draft.outputs.map(() => draft.feeTokenId) });
    },
  },
  "pseudo-output token ids before block version 3": {
    error: "PseudoOutputTokenIdsNotAllowed",
    needs: [before(3)],
    forge(draft) {
      draft.editSignature = () => ({ pseudoOutputTokenIds: draft.inputs.map(() => draft.feeTokenId) });
    },
  },
  "a fee in an unconfigured token": {
    error: "TokenNotYetConfigured",
    needs: [since(2)],
    isEnclaveRule: true,
    forge(draft) {
      draft.replaceToken(draft.feeTokenId, UNCONFIGURED_TOKEN);
    },
  },
  "an output in an unconfigured token": {
    error: "TokenNotYetConfigured",
    needs: [since(4), isMixed],
    isEnclaveRule: true,
    forge(draft) {
      draft.replaceToken(draft.output.amount.tokenId, UNCONFIGURED_TOKEN);
    },
  },
  "the digest of another fee map": {
    error: "FeeMapDigestMismatch",
    isEnclaveRule: true,
    samples: 1,
    forge(draft) {
      draft.feeMapDigest = new Uint8Array(32);
    },
  },
};
