import { createOffer } from "../draft.ts";
import { type Forgeries, hasOneToken, hasRules, isOrdinary, since } from "../forgery.ts";
import { commitTo, createUnrelatedPoint, deriveScalar, setHighBit } from "../openings.ts";
import { encodeOutput } from "../signer.ts";

/** Ring signatures and key images (02 sections 2.11 and 2.14). */
export const RINGS: Forgeries = {
  "a spend without the private key": {
    error: "InvalidSignature",
    samples: 5,
    forge(draft) {
      draft.input.signingKey = deriveScalar("thief");
    },
  },
  "an invented key image": {
    error: "InvalidSignature",
    fullSamples: 3,
    samples: 18,
    forge(draft) {
      draft.input.imageKey = deriveScalar("second spend");
    },
  },
  "an invented key image in the only input": {
    error: "InvalidSignature",
    needs: [isOrdinary, hasOneToken],
    samples: 1,
    forge(draft) {
      draft.shrink();
      draft.input.imageKey = deriveScalar("second spend");
    },
  },
  "an invented key image in the 16th input": {
    error: "InvalidSignature",
    samples: 1,
    forge(draft) {
      draft.grow(16, 3);
      draft.inputs[15]!.imageKey = deriveScalar("second spend");
    },
  },
  "the identity as a key image": {
    error: "InvalidSignature",
    forge(draft) {
      draft.input.imageKey = 0n;
    },
  },
  "a second encoding of a key image": {
    error: "InvalidKeyImage",
    forge(draft) {
      draft.input.encodeImage = setHighBit;
    },
  },
  "ring challenges for another key image": {
    error: "InvalidSignature",
    samples: 1,
    forge(draft) {
      draft.input.hashedImage = createUnrelatedPoint();
    },
  },
  "a pseudo-output worth more than its input": {
    error: "InvalidSignature",
    samples: 5,
    forge(draft) {
      for (const { amount } of draft.input.ring) amount.value -= 1n;
    },
  },
  "a pseudo-output in another token than its input": {
    error: "InvalidSignature",
    needs: [since(2)],
    forge(draft) {
      for (const { amount } of draft.input.ring) amount.tokenId ^= 1n;
    },
  },
  "the key of one ring member with the amount of another": {
    error: "InvalidSignature",
    samples: 1,
    forge(draft) {
      const real = draft.input.ring[draft.input.realIndex]!;
      draft.member.amount = real.amount;
      real.amount = { ...real.amount, value: 1n };
    },
  },
  "two inputs with one key image": {
    error: "DuplicateKeyImage",
    samples: 5,
    forge(draft) {
      const { input, nextInput } = draft;
      input.ring[input.realIndex]!.privateKey = nextInput.ring[nextInput.realIndex]!.privateKey;
    },
  },
  "an output spent by both an offer and its taker": {
    error: "DuplicateKeyImage",
    needs: [hasRules, hasOneToken],
    forge(draft) {
      draft.input.ring[3] = draft.nextInput.ring[3]!;
      draft.input.realIndex = 3;
      draft.nextInput.realIndex = 3;
    },
  },
  "a ring member with an invalid target key": {
    error: "InvalidCurvePoint",
    forge(draft) {
      draft.member.fields = {
        targetKey: setHighBit(encodeOutput(draft.member, draft.variant.version).targetKey),
      };
    },
  },
  "a ring member with an invalid commitment": {
    error: "InvalidCurvePoint",
    forge(draft) {
      draft.member.maskedFields = { commitment: setHighBit(commitTo(draft.member.amount).bytes) };
    },
  },
  "surplus ring responses": {
    error: "LengthMismatch",
    forge(draft) {
      draft.input.editResponses = (responses) => [...responses, ...responses.slice(0, 2)];
    },
  },
  "a surplus ring signature": {
    error: "LengthMismatch",
    forge(draft) {
      draft.editRingSignatures = (rings) => [...rings, { ...rings[0]!, keyImage: createUnrelatedPoint() }];
    },
  },
  "an input without a ring signature": {
    error: "LengthMismatch",
    forge(draft) {
      draft.editRingSignatures = (rings) => rings.slice(0, -1);
    },
  },
  "a transaction that no ring signs": {
    error: "AllRingsPresigned",
    needs: [since(3)],
    forge(draft) {
      for (const input of draft.inputs) input.offer ??= createOffer();
    },
  },
};
