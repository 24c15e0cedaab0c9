import type { InputRules, TxIn, TxPrefix } from "@mobilecoin-ts/transaction";
import { ringSigningMessage } from "../../../../packages/protocol/transaction/src/tx/signing-digest.ts";
import { txInSignedDigest } from "../../../../packages/protocol/transaction/src/tx/tx.ts";
import { blockVersion } from "../../../../packages/protocol/transaction/src/tx-out/block-version.ts";
import {
  before,
  type Forgeries,
  type Forgery,
  forgeEach,
  hasRules,
  isMixed,
  isOrdinary,
  isPartialFill,
  since,
} from "../forgery.ts";
import { createUnrelatedPoint, flipBit } from "../openings.ts";
import { AMOUNT_FIELDS, OUTPUT_FIELDS } from "./output-fields.ts";

/** Returns a forgery whose ordinary rings sign a prefix with these changes. */
function signOtherPrefix(changes: (prefix: TxPrefix, position: number) => Partial<TxPrefix>): Forgery {
  return {
    error: "InvalidSignature",
    samples: 2,
    forge(draft) {
      draft.editSigned = (tx) => ({
        ...tx,
        prefix: { ...tx.prefix, ...changes(tx.prefix, draft.variant.position) },
      });
    },
  };
}

/** Returns a forgery whose presigned ring signs an input with these changes. */
function signOtherOffer(changes: (txIn: TxIn) => Partial<TxIn>): Forgery {
  return {
    error: "InvalidSignature",
    needs: [isPartialFill],
    samples: 1,
    forge(draft) {
      draft.input.chooseMessage = (_, txIn) => txInSignedDigest({ ...txIn, ...changes(txIn) })!;
    },
  };
}

const RULE_FIELDS: Readonly<Record<string, (rules: InputRules) => Partial<InputRules>>> = {
  "required outputs": ({ requiredOutputs }) => ({ requiredOutputs: requiredOutputs.slice(1) }),
  "tombstone limit": () => ({ maxTombstoneBlock: 1n }),
  "partial fill outputs": ({ partialFillChange }) => ({ partialFillOutputs: [partialFillChange!] }),
  "partial fill change": ({ partialFillChange, requiredOutputs }) => ({
    partialFillChange: { ...partialFillChange!, txOut: requiredOutputs[0]! },
  }),
  "amount secret": ({ partialFillChange }) => ({
    partialFillChange: { ...partialFillChange!, amountSharedSecret: new Uint8Array(32) },
  }),
  "minimum fill": () => ({ minPartialFillValue: 1000n }),
};

/** Signed digests (02 sections 2.9.1 and 2.10). Each transaction is valid, except that its signer approved a different one. */
export const DIGESTS: Forgeries = {
  "an unsigned change to the fee": signOtherPrefix(({ fee }) => ({ fee: fee + 1n })),
  "an unsigned change to the fee token": signOtherPrefix(({ feeTokenId }) => ({
    feeTokenId: feeTokenId ^ 1n,
  })),
  "an unsigned change to the tombstone block": signOtherPrefix(() => ({ tombstoneBlock: 1n })),
  "an unsigned change to the membership proofs": signOtherPrefix(({ inputs }, at) => ({
    inputs: inputs.with(at, { ...inputs[at]!, proofs: inputs[at]!.proofs.toReversed() }),
  })),
  ...forgeEach("an unsigned change to an output's %s", { ...OUTPUT_FIELDS, ...AMOUNT_FIELDS }, (edit) =>
    signOtherPrefix(({ outputs }, at) => ({ outputs: outputs.with(at, edit(outputs[at]!)) })),
  ),
  "an unsigned change to a pseudo-output": {
    error: "InvalidSignature",
    samples: 5,
    forge(draft) {
      draft.editSigned = (tx) => {
        const pseudoOutputCommitments = tx.signature.pseudoOutputCommitments.with(
          draft.variant.position,
          createUnrelatedPoint(),
        );
        return { ...tx, signature: { ...tx.signature, pseudoOutputCommitments } };
      };
    },
  },
  "an unsigned change to the single range proof": {
    error: "InvalidSignature",
    needs: [before(3)],
    forge(draft) {
      draft.editSigned = (tx) => ({
        ...tx,
        signature: { ...tx.signature, rangeProofBytes: flipBit(tx.signature.rangeProofBytes) },
      });
    },
  },
  "an unsigned change to a token's range proof": {
    error: "InvalidSignature",
    needs: [isMixed],
    forge(draft) {
      draft.editSigned = (tx) => {
        const rangeProofs = tx.signature.rangeProofs.map((proof, i) =>
          i === draft.variant.position ? flipBit(proof) : proof,
        );
        return { ...tx, signature: { ...tx.signature, rangeProofs } };
      };
    },
  },
  "a signature over an older block version's message": {
    error: "InvalidSignature",
    needs: [since(2), isOrdinary],
    forge(draft) {
      const older = blockVersion(draft.variant.version === 2 ? 1 : 2);
      draft.input.chooseMessage = ({ prefix, signature }) => ringSigningMessage(older, prefix, signature);
    },
  },
  "an offer that signs the transaction instead of its rules": {
    error: "InvalidSignature",
    needs: [hasRules],
    forge(draft) {
      draft.input.chooseMessage = ({ prefix, signature }) =>
        ringSigningMessage(blockVersion(draft.variant.version), prefix, signature);
    },
  },
  "an offer whose rules were removed": {
    error: "InvalidSignature",
    needs: [since(3), isOrdinary],
    samples: 1,
    forge(draft) {
      const inputRules = {
        requiredOutputs: [],
        maxTombstoneBlock: 0n,
        partialFillOutputs: [],
        partialFillChange: undefined,
        minPartialFillValue: 0n,
      };
      draft.input.chooseMessage = (_, txIn) => txInSignedDigest({ ...txIn, inputRules })!;
    },
  },
  "an unsigned change to an offer's ring": signOtherOffer(({ ring }) => ({ ring: ring.toReversed() })),
  ...forgeEach("an unsigned change to an offer's %s", RULE_FIELDS, (changes) =>
    signOtherOffer(({ inputRules }) => ({ inputRules: { ...inputRules!, ...changes(inputRules!) } })),
  ),
};
