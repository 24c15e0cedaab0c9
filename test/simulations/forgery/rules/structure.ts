import { sum } from "../../../../packages/protocol/transaction/src/proofs/public-scalars.ts";
import { BLOCK_INDEX, createMember, type Draft, type Output } from "../draft.ts";
import {
  before,
  type Forgeries,
  forgeEach,
  hasOneToken,
  hasRules,
  isOrdinary,
  isPartialFill,
  since,
} from "../forgery.ts";

/** Swaps the first, middle or last pair of neighbors. */
function swapNeighbors(list: unknown[], { variant }: Draft): void {
  const at = Math.floor(((list.length - 2) * variant.position) / 2);
  list.splice(at, 2, list[at + 1], list[at]);
}

/** Gives every output a new public key, apart from `kept`. */
function renewOutputs({ outputs }: Draft, kept?: Output): void {
  for (const output of outputs) if (output !== kept) output.rank += 1;
}

/** Makes every input spend a different ring member, apart from `kept`. */
function renewInputs({ inputs }: Draft, kept?: Draft["input"]): void {
  for (const input of inputs) if (input !== kept) input.realIndex = 3;
}

/** Counts, ordering, uniqueness, tombstones and output formats (02 section 2.15). */
export const STRUCTURE: Forgeries = {
  "a transaction without inputs": {
    error: "NoInputs",
    enclaveError: "InvalidLocalMembershipProof",
    samples: 1,
    forge(draft) {
      draft.inputs = [];
    },
  },
  "a transaction without outputs": {
    error: "NoOutputs",
    needs: [isOrdinary, hasOneToken],
    samples: 1,
    forge(draft) {
      draft.fee += sum(draft.outputs.map(({ amount }) => amount.value));
      draft.outputs = [];
    },
  },
  "17 inputs": {
    error: "TooManyInputs",
    samples: 1,
    forge(draft) {
      draft.grow(17, 3);
    },
  },
  "17 outputs": {
    error: "TooManyOutputs",
    samples: 1,
    forge(draft) {
      draft.grow(3, 17);
    },
  },
  "a ring of 10": {
    error: "InsufficientRingSize",
    forge(draft) {
      draft.input.ring.pop();
      draft.input.realIndex = 3;
    },
  },
  "a ring of 12": {
    error: "ExcessiveRingSize",
    forge(draft) {
      draft.input.ring.push(createMember(draft.variant.position, 11, draft.input.pseudoOutput));
    },
  },
  "a decoy in two ordinary rings": {
    error: "DuplicateRingElements",
    needs: [isOrdinary],
    samples: 5,
    forge(draft) {
      const slot = Math.max(1, draft.slot);
      draft.input.ring[slot] = draft.nextInput.ring[slot]!;
    },
  },
  "a decoy in two ordinary rings beside an offer": {
    error: "DuplicateRingElements",
    needs: [hasRules],
    forge(draft) {
      const [first, second] = draft.inputs.filter((input) => input !== draft.input);
      first!.ring[3] = second!.ring[3]!;
    },
  },
  "a decoy twice in one ring": {
    error: "DuplicateRingElements",
    forge(draft) {
      draft.input.ring[Math.abs(draft.slot - 1)] = draft.member;
    },
  },
  "two ring members with one public key": {
    error: "UnsortedRingElements",
    forge(draft) {
      draft.input.ring[Math.abs(draft.slot - 1)]!.rank = draft.member.rank;
    },
  },
  "an unsorted ring": {
    error: "UnsortedRingElements",
    samples: 5,
    forge(draft) {
      // Reordering the start of every ring keeps the inputs sorted.
      for (const { ring } of draft.variant.position === 0 ? draft.inputs : [draft.input])
        swapNeighbors(ring, draft);
    },
  },
  "unsorted inputs": {
    error: "UnsortedInputs",
    forge(draft) {
      swapNeighbors(draft.inputs, draft);
    },
  },
  "two rings that start with one public key": {
    error: "UnsortedInputs",
    forge(draft) {
      draft.inputs[1]!.ring[0]!.rank = draft.inputs[draft.variant.position === 0 ? 0 : 2]!.ring[0]!.rank;
    },
  },
  "unsorted outputs from block version 3": {
    error: "UnsortedOutputs",
    needs: [since(3)],
    forge(draft) {
      swapNeighbors(draft.outputs, draft);
    },
  },
  "two outputs with one public key": {
    error: "DuplicateOutputPublicKey",
    samples: 5,
    forge(draft) {
      draft.output.rank = draft.nextOutput.rank;
    },
  },
  "an expired transaction": {
    error: "TombstoneBlockExceeded",
    fullSamples: 3,
    forge(draft) {
      draft.tombstone = BLOCK_INDEX;
    },
  },
  "a tombstone block of zero": {
    error: "TombstoneBlockExceeded",
    samples: 1,
    forge(draft) {
      draft.tombstone = 0n;
    },
  },
  "a tombstone block too far ahead": {
    error: "TombstoneBlockTooFar",
    forge(draft) {
      draft.tombstone = BLOCK_INDEX + 20_161n;
    },
  },
  "an output without a memo from block version 1": {
    error: "MissingMemo",
    needs: [since(1)],
    samples: 4,
    forge(draft) {
      draft.output.fields = { eMemo: undefined };
    },
  },
  "a memo at block version 0": {
    error: "MemosNotAllowed",
    needs: [before(1)],
    forge(draft) {
      draft.output.fields = { eMemo: new Uint8Array(66) };
    },
  },
  "an output without a masked token id from block version 2": {
    error: "MissingMaskedTokenId",
    needs: [since(2)],
    forge(draft) {
      draft.output.maskedFields = { maskedTokenId: new Uint8Array(0) };
    },
  },
  ...forgeEach("a masked token id that is too %s", { short: 7, long: 9 }, (length) => ({
    error: "MissingMaskedTokenId",
    needs: [since(2)],
    samples: 1,
    forge(draft) {
      draft.output.maskedFields = { maskedTokenId: new Uint8Array(length) };
    },
  })),
  "a masked token id before block version 2": {
    error: "MaskedTokenIdNotAllowed",
    needs: [before(2)],
    forge(draft) {
      draft.output.maskedFields = { maskedTokenId: new Uint8Array(8) };
    },
  },
  "an output without an amount": {
    error: "UnknownMaskedAmountVersion",
    forge(draft) {
      draft.output.fields = { maskedAmount: undefined };
    },
  },
  "a ring member without an amount": {
    error: "UnknownMaskedAmountVersion",
    forge(draft) {
      draft.member.fields = { maskedAmount: undefined };
    },
  },
  "a transaction that expires before its block is formed": {
    error: "block: TombstoneBlockExceeded",
    isEnclaveRule: true,
    samples: 1,
    forge(draft) {
      draft.formedAt = draft.tombstone;
    },
  },
  "one key image in two transactions of a block": {
    error: "block: FormBlock",
    isEnclaveRule: true,
    needs: [(variant) => !isPartialFill(variant)],
    forge: renewOutputs,
    forgeSecond: (draft) => renewInputs(draft, draft.input),
  },
  "one output key in two transactions of a block": {
    error: "block: FormBlock",
    isEnclaveRule: true,
    needs: [(variant) => !isPartialFill(variant)],
    forge: renewInputs,
    forgeSecond: (draft) => renewOutputs(draft, draft.output),
  },
};
