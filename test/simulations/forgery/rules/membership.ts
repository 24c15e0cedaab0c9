import type { TxOutMembershipProof } from "@mobilecoin-ts/transaction";
import { copyWithValue, type Draft } from "../draft.ts";
import { type Forgeries, type Forgery, forgeEach, hasOneToken } from "../forgery.ts";
import { deriveScalar } from "../openings.ts";
import { encodeOutput } from "../signer.ts";
import { AMOUNT_FIELDS, OUTPUT_FIELDS } from "./output-fields.ts";

/** Spends a ring member that is worthless in the ledger. */
function inventInput({ input, member, slot }: Draft): void {
  input.realIndex = slot;
  member.inLedger = copyWithValue(member, 0n);
}

/** Spends an invented member, with a host that supplies the root of the invented ledger for every member. */
function inventLedger(draft: Draft): void {
  inventInput(draft);
  for (const member of draft.inputs.flatMap(({ ring }) => ring)) member.hasInventedProof = true;
  draft.editRootProofs = (proofs, invented) => proofs.map(() => invented);
}

/** Returns a forgery that changes a proof's indices. They are not hashed, so the proof still leads to the root. */
function changeIndices(error: string, edit: (proof: TxOutMembershipProof) => TxOutMembershipProof): Forgery {
  return {
    error,
    samples: 1,
    forge(draft) {
      draft.member.editProof = edit;
    },
  };
}

function moveRange(
  proof: TxOutMembershipProof,
  at: number,
  fromOffset: bigint,
  toOffset: bigint,
): TxOutMembershipProof {
  const { range, hash } = proof.elements.at(at)!;
  const moved = { from: range.from + fromOffset, to: range.to + toOffset };
  return { ...proof, elements: proof.elements.with(at, { range: moved, hash }) };
}

/** Membership proofs (02 sections 2.8 and 2.15). Some of these forgeries need a dishonest host as well. */
export const MEMBERSHIP: Forgeries = {
  "an invented input with another output's proof": {
    error: "IncorrectLeafHash",
    samples: 9,
    forge: inventInput,
  },
  "an invented input with a proof for another root": {
    error: "InvalidTxOutMembershipProof",
    fullSamples: 3,
    samples: 12,
    forge(draft) {
      inventInput(draft);
      draft.member.hasInventedProof = true;
    },
  },
  "an invented input that reuses another ring's member and proof": {
    error: "IncorrectLeafHash",
    needs: [hasOneToken],
    forge(draft) {
      const original = draft.nextInput.ring[3]!;
      draft.input.ring[3] = { ...original, privateKey: deriveScalar("copy"), provenAs: original };
      draft.input.realIndex = 3;
    },
  },
  ...forgeEach(
    "a ring member whose %s differs from the ledger",
    { ...OUTPUT_FIELDS, ...AMOUNT_FIELDS },
    (edit) => ({
      error: "IncorrectLeafHash",
      samples: 1,
      forge({ member, variant }) {
        member.inLedger = { ...member, fields: edit(encodeOutput(member, variant.version)) };
      },
    }),
  ),
  "a ring member without a membership proof": {
    error: "MissingTxOutMembershipProof",
    forge(draft) {
      draft.input.editProofs = (proofs) => proofs.slice(0, -1);
    },
  },
  "a surplus membership proof": {
    error: "MissingTxOutMembershipProof",
    forge(draft) {
      draft.input.editProofs = (proofs) => [...proofs, proofs[0]!];
    },
  },
  "a member beyond its proof's highest index": changeIndices("HighestIndexMismatch", (proof) => ({
    ...proof,
    highestIndex: proof.index - 1n,
  })),
  "a highest index beyond the root": changeIndices("HighestIndexMismatch", (proof) => ({
    ...proof,
    highestIndex: proof.elements.at(-1)!.range.to + 1n,
  })),
  "a leaf that starts before its index": changeIndices("MissingLeafHash", (proof) =>
    moveRange(proof, 0, -1n, 0n),
  ),
  "a leaf that ends after its index": changeIndices("MissingLeafHash", (proof) =>
    moveRange(proof, 0, 0n, 1n),
  ),
  "a gap between proof elements": changeIndices("UnexpectedMembershipElement", (proof) =>
    moveRange(proof, -1, 1n, 0n),
  ),
  "a reversed range in a membership proof": changeIndices("RangeError", (proof) => {
    const { from, to } = proof.elements.at(-1)!.range;
    return { ...moveRange(proof, -1, 0n, from - to - 1n), highestIndex: proof.index };
  }),
  "a root that does not cover index 0": changeIndices("RootNotCoveringZero", (proof) =>
    proof.elements.reduce((moved, _, at) => moveRange(moved, at, 1n, 1n), {
      ...proof,
      index: proof.index + 1n,
    }),
  ),
  "a ring member without a root proof": {
    error: "InvalidLedgerContext",
    samples: 1,
    forge(draft) {
      draft.editRootProofs = (proofs) => proofs.slice(0, -1);
    },
  },
  "a reversed range in a root proof": {
    error: "RangeError",
    enclaveError: "InvalidLedgerContext",
    forge(draft) {
      const reversed = { range: { from: 2n, to: 0n }, hash: new Uint8Array(32) };
      draft.editRootProofs = (proofs) =>
        proofs.map((proof, i) =>
          i === 16 * draft.variant.position ? { ...proof, elements: [...proof.elements, reversed] } : proof,
        );
    },
  },
  "root proofs from two ledgers": {
    error: "InvalidLocalMembershipProof",
    isEnclaveRule: true,
    forge(draft) {
      inventInput(draft);
      draft.member.hasInventedProof = true;
      draft.editRootProofs = (proofs, invented) =>
        proofs.with(11 * draft.variant.position + draft.slot, invented);
      draft.reusesRootProofs = true;
    },
  },
  "a transaction admitted against an invented ledger": {
    error: "block: InvalidTxOutMembershipProof",
    isEnclaveRule: true,
    samples: 1,
    forge: inventLedger,
  },
  "a block proven against an invented ledger": {
    error: "block: InvalidLocalMembershipRootElement",
    isEnclaveRule: true,
    samples: 1,
    forge(draft) {
      inventLedger(draft);
      draft.reusesRootProofs = true;
    },
  },
};
