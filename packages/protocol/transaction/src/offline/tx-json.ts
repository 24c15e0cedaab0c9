import type { PublicAddress } from "@mobilecoin-ts/account";
import { Scalar } from "@mobilecoin-ts/curve";
import {
  byteArray,
  externallyTagged,
  list,
  mapped,
  optional,
  type Shape,
  struct,
  text,
  u32,
  u64,
  type Variant,
  wrapped,
} from "@mobilecoin-ts/documents";
import type { TxOutSummaryUnblindingData } from "../builder/unblinding-data.ts";
import type { RingMLSAG } from "../proofs/ring-mlsag.ts";
import type {
  InputRing,
  InputSecret,
  OnetimeKeyDeriveData,
  OutputSecret,
  PresignedInputRing,
  SignableInputRing,
} from "../tx/input-ring.ts";
import type { InputRules, RevealedTxOut } from "../tx/input-rules.ts";
import type { TxOutMembershipElement, TxOutMembershipProof } from "../tx/membership-proof.ts";
import type { ReducedTxOut } from "../tx/reduced-tx-out.ts";
import type { SignatureRctBulletproofs, Tx, TxIn, TxPrefix } from "../tx/tx.ts";
import type { Amount, UnmaskedAmount } from "../tx-out/amount.ts";
import type { MaskedAmount } from "../tx-out/masked-amount.ts";
import { ENCRYPTED_FOG_HINT_LENGTH, ENCRYPTED_MEMO_LENGTH, type TxOut } from "../tx-out/tx-out.ts";
import { scalarShape } from "./signer-schemas.ts";

/**
 * The transaction schemas for the offline signer's JSON files (02 section 2.20). Bytes are written as lists of numbers,
 * sometimes wrapped in a single-field object. Scalars must be canonical.
 */

/** Defines one variant of a union. The variant is serialized as its content. */
function variant<T extends { readonly kind: string }, Kind extends T["kind"], Content>(
  name: string,
  kind: Kind,
  content: Shape<Content>,
  wrap: (content: Content) => T,
  unwrap: (value: Extract<T, { readonly kind: Kind }>) => Content,
): Variant<T> {
  const holds = (value: T): value is Extract<T, { readonly kind: Kind }> => value.kind === kind;
  return {
    name,
    read: (payload) => wrap(content.read(payload)),
    write: (value) => (holds(value) ? content.write(unwrap(value)) : undefined),
  };
}

const keyJson = byteArray(32);
const pointJson = wrapped("point", keyJson);
const curveScalarJson = wrapped("scalar", scalarShape);
/** The schema for a signature scalar, which must be canonical but is stored as bytes. */
const curveScalarBytesJson = mapped(
  curveScalarJson,
  (scalar) => scalar.toBytes(),
  (bytes) => Scalar.fromBytesModOrder(bytes),
);

const amountJson: Shape<Amount> = struct<Amount>({
  value: ["value", u64],
  tokenId: ["token_id", u64],
});

const unmaskedAmountJson: Shape<UnmaskedAmount> = struct<UnmaskedAmount>({
  value: ["value", u64],
  tokenId: ["token_id", u64],
  blinding: ["blinding", curveScalarJson],
});

const maskedAmountJson = struct<Omit<MaskedAmount, "version">>({
  commitment: ["commitment", pointJson],
  maskedValue: ["masked_value", u64],
  maskedTokenId: ["masked_token_id", byteArray()],
});

function maskedAmountOfVersion(name: string, version: 1 | 2): Variant<MaskedAmount> {
  return {
    name,
    read: (payload) => ({ version, ...maskedAmountJson.read(payload) }),
    write: (masked) => (masked.version === version ? maskedAmountJson.write(masked) : undefined),
  };
}

const txOutJson: Shape<TxOut> = struct<TxOut>({
  maskedAmount: [
    "masked_amount",
    optional(
      externallyTagged<MaskedAmount>([maskedAmountOfVersion("V1", 1), maskedAmountOfVersion("V2", 2)]),
    ),
  ],
  targetKey: ["target_key", keyJson],
  publicKey: ["public_key", keyJson],
  eFogHint: ["e_fog_hint", wrapped("bytes", byteArray(ENCRYPTED_FOG_HINT_LENGTH))],
  eMemo: ["e_memo", optional(byteArray(ENCRYPTED_MEMO_LENGTH))],
});

const membershipElementJson: Shape<TxOutMembershipElement> = struct<TxOutMembershipElement>({
  range: ["range", struct<TxOutMembershipElement["range"]>({ from: ["from", u64], to: ["to", u64] })],
  hash: ["hash", keyJson],
});

const membershipProofJson: Shape<TxOutMembershipProof> = struct<TxOutMembershipProof>({
  index: ["index", u64],
  highestIndex: ["highest_index", u64],
  elements: ["elements", list(membershipElementJson)],
});

const revealedTxOutJson: Shape<RevealedTxOut> = struct<RevealedTxOut>({
  txOut: ["tx_out", txOutJson],
  amountSharedSecret: ["amount_shared_secret", byteArray()],
});

const inputRulesJson: Shape<InputRules> = struct<InputRules>({
  requiredOutputs: ["required_outputs", list(txOutJson)],
  maxTombstoneBlock: ["max_tombstone_block", u64],
  partialFillOutputs: ["partial_fill_outputs", list(revealedTxOutJson)],
  partialFillChange: ["partial_fill_change", optional(revealedTxOutJson)],
  minPartialFillValue: ["min_partial_fill_value", u64],
});

const txInJson: Shape<TxIn> = struct<TxIn>({
  ring: ["ring", list(txOutJson)],
  proofs: ["proofs", list(membershipProofJson)],
  inputRules: ["input_rules", optional(inputRulesJson)],
});

export const txPrefixJson: Shape<TxPrefix> = struct<TxPrefix>({
  inputs: ["inputs", list(txInJson)],
  outputs: ["outputs", list(txOutJson)],
  fee: ["fee", u64],
  tombstoneBlock: ["tombstone_block", u64],
  feeTokenId: ["fee_token_id", u64],
});

const ringMLSAGJson: Shape<RingMLSAG> = struct<RingMLSAG>({
  cZero: ["c_zero", curveScalarBytesJson],
  responses: ["responses", list(curveScalarBytesJson)],
  keyImage: ["key_image", pointJson],
});

const signatureJson: Shape<SignatureRctBulletproofs> = struct<SignatureRctBulletproofs>({
  ringSignatures: ["ring_signatures", list(ringMLSAGJson)],
  pseudoOutputCommitments: ["pseudo_output_commitments", list(pointJson)],
  rangeProofBytes: ["range_proof_bytes", byteArray()],
  rangeProofs: ["range_proofs", list(byteArray())],
  pseudoOutputTokenIds: ["pseudo_output_token_ids", list(u64)],
  outputTokenIds: ["output_token_ids", list(u64)],
});

export const txJson: Shape<Tx> = struct<Tx>({
  prefix: ["prefix", txPrefixJson],
  signature: ["signature", signatureJson],
  feeMapDigest: ["fee_map_digest", byteArray()],
});

const reducedTxOutJson: Shape<ReducedTxOut> = struct<ReducedTxOut>({
  publicKey: ["public_key", keyJson],
  targetKey: ["target_key", keyJson],
  commitment: ["commitment", pointJson],
});

const onetimeKeyDeriveDataJson: Shape<OnetimeKeyDeriveData> = externallyTagged<OnetimeKeyDeriveData>([
  variant<OnetimeKeyDeriveData, "subaddressIndex", bigint>(
    "SubaddressIndex",
    "subaddressIndex",
    u64,
    (index) => ({ kind: "subaddressIndex", index }),
    ({ index }) => index,
  ),
  variant<OnetimeKeyDeriveData, "onetimeKey", Scalar>(
    "OneTimeKey",
    "onetimeKey",
    scalarShape,
    (privateKey) => ({ kind: "onetimeKey", privateKey }),
    ({ privateKey }) => privateKey,
  ),
]);

const inputSecretJson: Shape<InputSecret> = struct<InputSecret>({
  onetimeKeyDeriveData: ["onetime_key_derive_data", onetimeKeyDeriveDataJson],
  amount: ["amount", amountJson],
  blinding: ["blinding", scalarShape],
});

const signableRingJson: Shape<SignableInputRing> = struct<SignableInputRing>({
  members: ["members", list(reducedTxOutJson)],
  realInputIndex: ["real_input_index", u32],
  inputSecret: ["input_secret", inputSecretJson],
});

export const outputSecretJson: Shape<OutputSecret> = struct<OutputSecret>({
  amount: ["amount", amountJson],
  blinding: ["blinding", scalarShape],
});

const presignedRingJson: Shape<PresignedInputRing> = struct<PresignedInputRing>({
  mlsag: ["mlsag", ringMLSAGJson],
  pseudoOutputSecret: ["pseudo_output_secret", outputSecretJson],
});

export const inputRingJson: Shape<InputRing> = externallyTagged<InputRing>([
  variant<InputRing, "signable", SignableInputRing>(
    "Signable",
    "signable",
    signableRingJson,
    (ring) => ({ kind: "signable", ring }),
    ({ ring }) => ring,
  ),
  variant<InputRing, "presigned", PresignedInputRing>(
    "Presigned",
    "presigned",
    presignedRingJson,
    (ring) => ({ kind: "presigned", ring }),
    ({ ring }) => ring,
  ),
]);

const publicAddressJson: Shape<PublicAddress> = struct<PublicAddress>({
  viewPublicKey: ["view_public_key", keyJson],
  spendPublicKey: ["spend_public_key", keyJson],
  fogReportUrl: ["fog_report_url", text],
  fogReportId: ["fog_report_id", text],
  fogAuthoritySig: ["fog_authority_sig", byteArray()],
});

export const unblindingDataJson: Shape<TxOutSummaryUnblindingData> = struct<TxOutSummaryUnblindingData>({
  unmaskedAmount: ["unmasked_amount", unmaskedAmountJson],
  address: ["address", optional(publicAddressJson)],
  txPrivateKey: ["tx_private_key", optional(scalarShape)],
});
