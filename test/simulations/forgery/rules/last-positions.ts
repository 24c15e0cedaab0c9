import { copyWithValue, type Draft, type Input, type Output } from "../draft.ts";
import { type Forgeries, type Forgery, hasOneToken, isOrdinary, since } from "../forgery.ts";

/** Returns a forgery that edits the last of 16 inputs. */
function editLastInput(error: string, edit: (last: Input, previous: Input) => void): Forgery {
  return {
    error,
    needs: [isOrdinary],
    samples: 1,
    forge(draft) {
      draft.grow(16, 3);
      edit(draft.inputs[15]!, draft.inputs[14]!);
    },
  };
}

/** Returns a forgery that edits the last of 16 outputs. */
function editLastOutput(error: string, edit: (last: Output, previous: Output) => void): Forgery {
  return {
    error,
    needs: [since(3), isOrdinary],
    samples: 1,
    forge(draft) {
      draft.grow(3, 16);
      edit(draft.outputs[15]!, draft.outputs[14]!);
    },
  };
}

/** Spends the first input on the fee, and assigns tokens 2 to 32 to the other inputs and outputs, which have no value. */
function useMostTokens(draft: Draft): void {
  draft.grow(16, 16);
  draft.setSpent(draft.inputs[0]!, { value: draft.fee });
  let tokenId = 2n;
  for (const input of draft.inputs.slice(1)) draft.setSpent(input, { value: 0n, tokenId: tokenId++ });
  for (const output of draft.outputs) output.amount = { ...output.amount, value: 0n, tokenId: tokenId++ };
}

/** Defects at the end of the longest lists, which a check misses if it stops early. */
export const LAST_POSITIONS: Forgeries = {
  "an invented last ring member in the 16th input": editLastInput(
    "InvalidTxOutMembershipProof",
    ({ ring }) => {
      const member = ring[10]!;
      member.inLedger = copyWithValue(member, 1n);
      member.hasInventedProof = true;
    },
  ),
  "a repeated key image in the 16th input": editLastInput("DuplicateKeyImage", (last, previous) => {
    last.ring[last.realIndex]!.privateKey = previous.ring[previous.realIndex]!.privateKey;
  }),
  "a ring of 10 in the 16th input": editLastInput("InsufficientRingSize", ({ ring }) => {
    ring.pop();
  }),
  "an unbalanced 16th output": editLastOutput("ValueNotConserved", ({ amount }) => {
    amount.value += 1n;
  }),
  "a repeated public key in the 16th output": editLastOutput("DuplicateOutputPublicKey", (last, previous) => {
    last.rank = previous.rank;
  }),
  "a 16th output without a memo": editLastOutput("MissingMemo", (last) => {
    last.fields = { eMemo: undefined };
  }),
  "a false range proof for the last of 32 tokens": {
    error: "VerificationError",
    enclaveError: "TokenNotYetConfigured",
    needs: [since(3), isOrdinary, hasOneToken],
    samples: 1,
    forge(draft) {
      useMostTokens(draft);
      draft.rangeCheats.set(32n, { polynomialError: 1n });
    },
  },
};
