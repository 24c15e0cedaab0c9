import { Scalar } from "@mobilecoin-ts/curve";
import type * as Api from "@mobilecoin-ts/wire/gen/external_pb";
import type { RingMLSAG } from "../proofs/ring-mlsag.ts";
import type { MaskedAmount } from "../tx-out/masked-amount.ts";
import { ENCRYPTED_FOG_HINT_LENGTH, ENCRYPTED_MEMO_LENGTH, type TxOut } from "../tx-out/tx-out.ts";
import {
  type ApiBytes,
  apiArray,
  apiOptional,
  apiPublicKeys,
  apiWrapped,
  conversionError,
} from "./api-fields.ts";
import type { InputRules, RevealedTxOut } from "./input-rules.ts";
import {
  MEMBERSHIP_HASH_LENGTH,
  type TxOutMembershipElement,
  type TxOutMembershipProof,
} from "./membership-proof.ts";
import type { SignatureRctBulletproofs, Tx, TxIn, TxPrefix } from "./tx.ts";

/**
 * Converts API messages to records, with stricter checks than the ledger encoding has (02 section 2.22). A message that
 * a service receives must be complete, its fields must have the right lengths, and its keys must be valid points.
 * Missing numbers, lists and the prefix take their default values.
 *
 * To send a record, decode its ledger encoding with the generated schema. The same bytes are a valid API message.
 */

const NO_BYTES = new Uint8Array(0);

const each = <A, B>(list: readonly A[], field: string, convert: (element: A, field: string) => B): B[] =>
  list.map((element, i) => convert(element, `${field}[${i}]`));

/** Converts a ring signature scalar. Any 32-byte value is accepted and reduced. */
function scalar(message: ApiBytes | undefined, field: string): Uint8Array {
  return Scalar.fromBytesModOrder(apiWrapped(message, 32, field)).toBytes();
}

/**
 * Converts an API message to a `TxOut`. The commitment is not checked to be a valid point.
 *
 * @throws TransactionError in area `conversion`: `ObjectMissing` if there is no amount, `ArrayCastError` if a field has
 * the wrong length, or `KeyCastError` if a key is missing or invalid.
 */
export function txOutFromApi(message: Api.TxOut, field = "tx_out"): TxOut {
  const amount = maskedAmount(message.maskedAmount, field);
  const [targetKey, publicKey] = apiPublicKeys(
    [
      [message.targetKey, `${field}.target_key`],
      [message.publicKey, `${field}.public_key`],
    ],
    "KeyCastError",
  );
  return {
    maskedAmount: amount,
    targetKey,
    publicKey,
    eFogHint: apiWrapped(message.eFogHint, ENCRYPTED_FOG_HINT_LENGTH, `${field}.e_fog_hint`),
    eMemo: apiOptional(message.eMemo, ENCRYPTED_MEMO_LENGTH, `${field}.e_memo`),
  };
}

function maskedAmount(amount: Api.TxOut["maskedAmount"], field: string): MaskedAmount {
  if (amount.case === undefined)
    throw conversionError("ObjectMissing", `${field}.masked_amount`, "is missing");
  const version = amount.case === "maskedAmountV1" ? 1 : 2;
  const { commitment, maskedValue, maskedTokenId } = amount.value;
  return {
    version,
    commitment: apiWrapped(commitment, 32, `${field}.masked_amount.commitment`),
    maskedValue,
    // Transaction validation checks the length.
    maskedTokenId,
  };
}

/**
 * Converts an API message to a `TxOutMembershipProof`.
 *
 * @throws TransactionError in area `conversion`: `Other` if a range ends before it starts, or `ArrayCastError`.
 */
export function membershipProofFromApi(
  message: Api.TxOutMembershipProof,
  field = "proof",
): TxOutMembershipProof {
  return {
    index: message.index,
    highestIndex: message.highestIndex,
    elements: each(message.elements, `${field}.elements`, membershipElementFromApi),
  };
}

/**
 * Converts an API message to a `TxOutMembershipElement`.
 *
 * @throws TransactionError in area `conversion`: `Other` if the range ends before it starts, or `ArrayCastError`.
 */
export function membershipElementFromApi(
  message: Api.TxOutMembershipElement,
  field = "element",
): TxOutMembershipElement {
  const { from, to } = message.range ?? { from: 0n, to: 0n };
  if (from > to) throw conversionError("Other", `${field}.range`, "ends before it starts");
  return { range: { from, to }, hash: apiWrapped(message.hash, MEMBERSHIP_HASH_LENGTH, `${field}.hash`) };
}

function revealedTxOut(message: Api.RevealedTxOut, field: string): RevealedTxOut {
  if (message.txOut === undefined) throw conversionError("ObjectMissing", `${field}.tx_out`, "is missing");
  return {
    txOut: txOutFromApi(message.txOut, `${field}.tx_out`),
    amountSharedSecret: apiArray(message.amountSharedSecret, 32, `${field}.amount_shared_secret`),
  };
}

function inputRules(message: Api.InputRules, field: string): InputRules {
  const { partialFillChange } = message;
  return {
    requiredOutputs: each(message.requiredOutputs, `${field}.required_outputs`, txOutFromApi),
    maxTombstoneBlock: message.maxTombstoneBlock,
    partialFillOutputs: each(message.partialFillOutputs, `${field}.partial_fill_outputs`, revealedTxOut),
    partialFillChange: partialFillChange && revealedTxOut(partialFillChange, `${field}.partial_fill_change`),
    minPartialFillValue: message.minPartialFillValue,
  };
}

/**
 * Converts an API message to a `TxIn`. Throws a TransactionError in area `conversion` for an invalid output, proof or
 * rule.
 */
export function txInFromApi(message: Api.TxIn, field = "tx_in"): TxIn {
  return {
    ring: each(message.ring, `${field}.ring`, txOutFromApi),
    proofs: each(message.proofs, `${field}.proofs`, membershipProofFromApi),
    inputRules: message.inputRules && inputRules(message.inputRules, `${field}.input_rules`),
  };
}

/**
 * Converts an API message to a `TxPrefix`. Throws a TransactionError in area `conversion` for an invalid input or
 * output.
 */
export function txPrefixFromApi(message: Api.TxPrefix | undefined, field = "prefix"): TxPrefix {
  return {
    inputs: each(message?.inputs ?? [], `${field}.inputs`, txInFromApi),
    outputs: each(message?.outputs ?? [], `${field}.outputs`, txOutFromApi),
    fee: message?.fee ?? 0n,
    feeTokenId: message?.feeTokenId ?? 0n,
    tombstoneBlock: message?.tombstoneBlock ?? 0n,
  };
}

/**
 * Converts an API message to a `RingMLSAG`. Throws `ArrayCastError` (area `conversion`) if a field has the wrong
 * length.
 */
export function ringMLSAGFromApi(message: Api.RingMLSAG, field = "mlsag"): RingMLSAG {
  return {
    cZero: scalar(message.cZero, `${field}.c_zero`),
    responses: each(message.responses, `${field}.responses`, scalar),
    keyImage: apiWrapped(message.keyImage, 32, `${field}.key_image`),
  };
}

function signature(
  message: Api.SignatureRctBulletproofs | undefined,
  field: string,
): SignatureRctBulletproofs {
  return {
    ringSignatures: each(message?.ringSignatures ?? [], `${field}.ring_signatures`, ringMLSAGFromApi),
    pseudoOutputCommitments: each(
      message?.pseudoOutputCommitments ?? [],
      `${field}.pseudo_output_commitments`,
      (commitment, at) => apiWrapped(commitment, 32, at),
    ),
    rangeProofBytes: message?.rangeProofBytes ?? NO_BYTES,
    rangeProofs: message?.rangeProofs ?? [],
    pseudoOutputTokenIds: message?.pseudoOutputTokenIds ?? [],
    outputTokenIds: message?.outputTokenIds ?? [],
  };
}

/**
 * Converts an API message to a `Tx`.
 *
 * @throws TransactionError in area `conversion`: `ObjectMissing`, `ArrayCastError`, `KeyCastError` or `Other`.
 * `data.field` is the path of the first invalid field.
 */
export function txFromApi(message: Api.Tx): Tx {
  return {
    prefix: txPrefixFromApi(message.prefix),
    signature: signature(message.signature, "signature"),
    feeMapDigest: message.feeMapDigest,
  };
}
