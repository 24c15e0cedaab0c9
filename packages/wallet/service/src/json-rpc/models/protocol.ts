import type {
  InputRules,
  MaskedAmount,
  RingMLSAG,
  SignatureRctBulletproofs,
  Tx,
  TxIn,
  TxOut,
  TxOutMembershipElement,
  TxOutMembershipProof,
  TxPrefix,
} from "@mobilecoin-ts/transaction";
import * as take from "../values/parameters.ts";
import { decimal, hex, integer, listOf, model, nullable } from "../values/results.ts";

/** The protocol's types in mobilecoind's JSON format: keys are hex, and integers are strings. */

const NO_BYTES = new Uint8Array(0);

const maskedAmountModel = model(
  "ProtocolMaskedAmount",
  { commitment: hex, maskedValue: decimal, maskedTokenId: hex, version: integer },
  (amount: MaskedAmount) => amount,
);

export const txOutFields = {
  maskedAmount: nullable(maskedAmountModel),
  targetKey: hex,
  publicKey: hex,
  eFogHint: hex,
  eMemo: hex,
};

export const viewOfTxOut = (txOut: TxOut) => ({ ...txOut, eMemo: txOut.eMemo ?? NO_BYTES });

export const txOutModel = model("ProtocolTxOut", txOutFields, viewOfTxOut);

/** An output that a caller specifies. Only its public key is read. */
export const txOutParameter = take.object({ publicKey: take.bytes32 }, txOutModel.schema);

export const membershipElementModel = model(
  "MembershipElement",
  {
    range: model("Range", { from: decimal, to: decimal }, (range: TxOutMembershipElement["range"]) => range),
    hash: hex,
  },
  (element: TxOutMembershipElement) => element,
);

export const membershipProofModel = model(
  "MembershipProof",
  { index: decimal, highestIndex: decimal, elements: listOf(membershipElementModel) },
  (proof: TxOutMembershipProof) => proof,
);

const inputRulesModel = model(
  "InputRules",
  { requiredOutputs: listOf(txOutModel), maxTombstoneBlock: integer },
  (rules: InputRules) => rules,
);

const txInModel = model(
  "ProtocolTxIn",
  { ring: listOf(txOutModel), proofs: listOf(membershipProofModel), inputRules: nullable(inputRulesModel) },
  (txIn: TxIn) => txIn,
);

const txPrefixModel = model(
  "ProtocolTxPrefix",
  { inputs: listOf(txInModel), outputs: listOf(txOutModel), fee: decimal, tombstoneBlock: decimal },
  (prefix: TxPrefix) => prefix,
);

const ringSignatureModel = model(
  "RingSignature",
  { cZero: hex, responses: listOf(hex), keyImage: hex },
  (signature: RingMLSAG) => signature,
);

const signatureModel = model(
  "ProtocolSignature",
  {
    ringSignatures: listOf(ringSignatureModel),
    pseudoOutputCommitments: listOf(hex),
    rangeProofBytes: hex,
    rangeProofs: listOf(hex),
    pseudoOutputTokenIds: listOf(decimal),
    outputTokenIds: listOf(decimal),
  },
  (signature: SignatureRctBulletproofs) => signature,
);

export const txModel = model(
  "ProtocolTx",
  { prefix: txPrefixModel, signature: signatureModel },
  (tx: Tx) => tx,
);
