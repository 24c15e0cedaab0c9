import type { TxOut } from "@mobilecoin-ts/transaction";
import * as about from "../../shared/values/descriptions.ts";
import {
  decimal,
  described,
  hex,
  integer,
  listOf,
  model,
  named,
  nullable,
} from "../../shared/values/results.ts";
import * as take from "../values/parameters.ts";

/** The protocol's types in mobilecoind's JSON format: keys are hex, and integers are strings. */

const NO_BYTES = new Uint8Array(0);

const maskedAmountModel = named("ProtocolMaskedAmount", {
  commitment: described(hex, about.commitment),
  maskedValue: described(decimal, about.maskedValue),
  maskedTokenId: described(hex, about.maskedTokenId),
  version: described(integer, "The encryption scheme of the amount: 1 or 2."),
});

export const txOutFields = {
  maskedAmount: described(nullable(maskedAmountModel), about.maskedAmount),
  targetKey: described(hex, "The output's 32-byte one-time public key, in hex."),
  publicKey: described(hex, about.outputPublicKey),
  eFogHint: described(hex, "The encrypted hint for the recipient's Fog service, in hex."),
  eMemo: described(hex, "The encrypted memo in hex, or an empty string for an output without one."),
};

export const viewOfTxOut = (txOut: TxOut) => ({ ...txOut, eMemo: txOut.eMemo ?? NO_BYTES });

export const txOutModel = model("ProtocolTxOut", txOutFields, viewOfTxOut);

/** An output that a caller specifies. Only its public key is read. */
export const txOutParameter = take.object({ publicKey: take.bytes32 }, txOutModel.schema);

export const membershipElementModel = named("MembershipElement", {
  range: described(
    named("Range", {
      from: described(decimal, "The first position, inclusive."),
      to: described(decimal, "The last position, inclusive."),
    }),
    "The positions of the outputs under this node of the Merkle tree.",
  ),
  hash: described(hex, "The node's 32-byte hash, in hex."),
});

export const membershipProofModel = named("MembershipProof", {
  index: described(decimal, about.txoIndex),
  highestIndex: described(decimal, "The position of the ledger's last output when the proof was created."),
  elements: described(
    listOf(membershipElementModel),
    "The Merkle tree nodes from which the root is computed.",
  ),
});

const inputRulesModel = named("InputRules", {
  requiredOutputs: described(
    listOf(txOutModel),
    "The outputs that a transaction must contain to spend this input.",
  ),
  maxTombstoneBlock: described(
    integer,
    "The highest tombstone block that the transaction may have, or 0 for no limit.",
  ),
});

const txInModel = named("ProtocolTxIn", {
  ring: described(listOf(txOutModel), "The output that is spent, hidden among others."),
  proofs: described(
    listOf(membershipProofModel),
    "One membership proof for each member of `ring`, in the same order.",
  ),
  inputRules: described(
    nullable(inputRulesModel),
    "The conditions of a swap offer, or null for an ordinary input.",
  ),
});

const txPrefixModel = named("ProtocolTxPrefix", {
  inputs: described(listOf(txInModel), "One ring for each output that the transaction spends."),
  outputs: described(listOf(txOutModel), "The outputs that the transaction creates, including change."),
  fee: described(decimal, "The network fee, in smallest units."),
  tombstoneBlock: described(decimal, about.tombstoneBlock),
});

const ringSignatureModel = named("RingSignature", {
  cZero: described(hex, "The initial challenge of the MLSAG signature, in hex."),
  responses: described(listOf(hex), "Two scalars for each ring member, in hex."),
  keyImage: described(hex, about.keyImage),
});

const signatureModel = named("ProtocolSignature", {
  ringSignatures: described(listOf(ringSignatureModel), "One signature for each input, in the same order."),
  pseudoOutputCommitments: described(listOf(hex), "One new commitment to each input's amount, in hex."),
  rangeProofBytes: described(
    hex,
    "The single range proof of a transaction before block version 3, in hex. It is empty in later versions.",
  ),
  rangeProofs: described(
    listOf(hex),
    "One range proof for each token, in hex. The list is empty before block version 3.",
  ),
  pseudoOutputTokenIds: described(
    listOf(decimal),
    "The token of each input. The list is empty before block version 3.",
  ),
  outputTokenIds: described(
    listOf(decimal),
    "The token of each output. The list is empty before block version 3.",
  ),
});

export const txModel = named("ProtocolTx", {
  prefix: described(txPrefixModel, "The inputs, outputs and terms that are signed."),
  signature: described(
    signatureModel,
    "The proofs that the inputs are authorized and that the amounts balance.",
  ),
});
