import { concat } from "@mobilecoin-ts/crypto";
import { amountSharedSecret } from "../../../../packages/protocol/transaction/src/tx-out/masked-amount.ts";
import { copyWithValue, createOffer, type Draft, deriveSecrets, type Output } from "../draft.ts";
import {
  before,
  type Forgeries,
  type Forgery,
  forgeEach,
  hasRules,
  isPartialFill,
  isWholeFill,
} from "../forgery.ts";
import { createUnrelatedPoint } from "../openings.ts";
import { encodeOutput } from "../signer.ts";
import { AMOUNT_FIELDS, OUTPUT_FIELDS } from "./output-fields.ts";

/**
 * Makes the three original outputs pay for exactly half of a partial fill offer. Returns the offer's copy of the output at
 * the variant's position.
 */
export function fillHalf({ offer, variant }: Draft): Output {
  offer.partial = offer.required.map((output) => copyWithValue(output, 2n * output.amount.value));
  offer.required = [];
  return offer.partial[variant.position]!;
}

/** Returns the forgeries that apply to both kinds of revealed output. `select` returns the offer's copy of the output. */
function forgeRevealed(name: string, missingError: string, select: (draft: Draft) => Output): Forgeries {
  const create = (error: string, edit: (offered: Output, paid: Output) => void, samples = 1): Forgery => ({
    error,
    needs: [isPartialFill],
    samples,
    forge(draft) {
      const offered = select(draft);
      edit(offered, draft.outputs.find(({ id }) => id === offered.id)!);
    },
  });
  return {
    ...forgeEach(`${name} with another %s`, OUTPUT_FIELDS, (edit) =>
      create(missingError, (offered) => {
        offered.fields = edit(encodeOutput(offered, 3));
      }),
    ),
    [`${name} in another token`]: create(
      "FractionalOutputTokenIdMismatch",
      (offered) => {
        offered.amount.tokenId ^= 1n;
      },
      3,
    ),
    [`${name} that commits to less than it reveals`]: create("InconsistentCommitment", (offered, paid) => {
      offered.amount.value += 2n;
      paid.maskedFields = { maskedValue: (paid.amount.value + 1n) ^ deriveSecrets(paid.id).valueMask };
    }),
    [`${name} offered with a false commitment`]: create("InconsistentCommitment", (offered) => {
      offered.maskedFields = { commitment: createUnrelatedPoint() };
    }),
    [`${name} with a version 1 amount`]: create("AmountVersionTooOldForAmountSharedSecret", (_, paid) => {
      paid.maskedFields = { version: 1 };
    }),
    [`${name} offered without an amount`]: create("UnknownMaskedAmountVersion", (offered) => {
      offered.fields = { maskedAmount: undefined };
    }),
    [`${name} offered with a long masked token id`]: create("InvalidMaskedTokenId", (offered) => {
      const { maskedTokenId } = encodeOutput(offered, 3).maskedAmount!;
      offered.maskedFields = { maskedTokenId: concat(maskedTokenId, new Uint8Array(1)) };
    }),
    [`${name} with a long amount secret`]: create("InvalidAmountSharedSecret", (offered) => {
      const secret = amountSharedSecret(deriveSecrets(offered.id).sharedSecret);
      offered.revealedFields = { amountSharedSecret: concat(secret, new Uint8Array(1)) };
    }),
  };
}

/** Input rules and partial fills (02 section 2.16). */
export const OFFERS: Forgeries = {
  "input rules before block version 3": {
    error: "InputRulesNotAllowed",
    needs: [before(3)],
    forge(draft) {
      draft.input.offer = createOffer();
    },
  },
  "an expired offer": {
    error: "MaxTombstoneBlockExceeded",
    needs: [hasRules],
    forge(draft) {
      draft.offer.maxTombstone = draft.tombstone - 1n;
    },
  },
  "an expired offer beside a valid one": {
    error: "MaxTombstoneBlockExceeded",
    needs: [hasRules],
    forge(draft) {
      draft.nextInput.offer = createOffer();
      draft.offer.maxTombstone = draft.tombstone - 1n;
    },
  },
  "an underpaid required output": {
    error: "MissingRequiredOutput",
    fullSamples: 3,
    needs: [hasRules],
    forge(draft) {
      draft.offer.required[draft.variant.position] = copyWithValue(
        draft.output,
        draft.output.amount.value + 1n,
      );
    },
  },
  ...forgeEach("a required output with another %s", { ...OUTPUT_FIELDS, ...AMOUNT_FIELDS }, (edit) => ({
    error: "MissingRequiredOutput",
    needs: [hasRules],
    samples: 1,
    forge({ offer, output, variant }) {
      offer.required[variant.position] = { ...output, fields: edit(encodeOutput(output, variant.version)) };
    },
  })),
  "partial fill outputs without change": {
    error: "PartialFillOutputsNotExpected",
    needs: [isWholeFill],
    samples: 1,
    forge(draft) {
      draft.offer.partial = [draft.output];
    },
  },
  "a minimum fill without change": {
    error: "MinPartialFillValueNotExpected",
    needs: [isWholeFill],
    samples: 1,
    forge(draft) {
      draft.offer.minimumFill = 1n;
    },
  },
  "a minimum fill above the offered amount": {
    error: "MinPartialFillValueExceedsPartialFillChange",
    needs: [isPartialFill],
    samples: 1,
    forge(draft) {
      draft.offer.minimumFill = draft.offer.change!.amount.value + 1n;
    },
  },
  "a partial fill of an empty offer": {
    error: "ZeroPartialFillChange",
    needs: [isWholeFill],
    samples: 1,
    forge(draft) {
      draft.offer.change = draft.addOutput(0n);
    },
  },
  "a fill below the minimum": {
    error: "FractionalChangeOutputAmountExceedsLimit",
    needs: [isPartialFill],
    forge(draft) {
      draft.offer.minimumFill += 1n;
    },
  },
  "a negative fill": {
    error: "FractionalChangeOutputAmountExceedsLimit",
    needs: [isPartialFill],
    samples: 1,
    forge(draft) {
      draft.offer.minimumFill = 0n;
      draft.offer.change!.amount.value = 499n;
    },
  },
  "a fill that is underpaid by half a unit": {
    error: "FractionalOutputAmountDoesNotRespectFillFraction",
    needs: [isPartialFill],
    forge(draft) {
      fillHalf(draft).amount.value += 1n;
    },
  },
  "a complete fill at half the price": {
    error: "FractionalOutputAmountDoesNotRespectFillFraction",
    needs: [isWholeFill],
    samples: 1,
    forge(draft) {
      fillHalf(draft);
      draft.offer.change = copyWithValue(draft.addOutput(0n), 1000n);
    },
  },
  "a partial fill output of zero": {
    error: "FractionalOutputAmountDoesNotRespectFillFraction",
    needs: [isPartialFill],
    samples: 1,
    forge(draft) {
      fillHalf(draft).amount.value = 0n;
    },
  },
  ...forgeRevealed("a partial fill output", "MissingFractionalOutput", fillHalf),
  ...forgeRevealed("partial fill change", "MissingFractionalChangeOutput", ({ offer }) => offer.change!),
};
