import { type Digestible, d, digest32 } from "@mobilecoin-ts/crypto";
import { type Codec, type DecodeLimits, f, message } from "@mobilecoin-ts/wire";
import { type RingMLSAG, ringMLSAGDigestible } from "../proofs/ring-mlsag.ts";
import { ringMLSAGCodec } from "../proofs/ring-mlsag-codec.ts";
import { compressedRistrettoCodec } from "../tx-out/key-codecs.ts";
import { type TxOut, txOutCodec, txOutDigestible } from "../tx-out/tx-out.ts";
import { type InputRules, inputRulesCodec, inputRulesDigestible } from "./input-rules.ts";
import { membershipProofCodec, packedProofCodec } from "./membership-codec.ts";
import { membershipProofDigestible, type TxOutMembershipProof } from "./membership-proof.ts";

/** A transaction input. It spends one of the outputs in its ring without revealing which (02 section 2.9). */
export interface TxIn {
  /** The ring members, in strictly ascending order of public key. A valid transaction has 11 per input. */
  readonly ring: readonly TxOut[];
  /** One membership proof per ring member, in ring order. */
  readonly proofs: readonly TxOutMembershipProof[];
  /**
   * The rules of a presigned input, or undefined for an ordinary input. Rules with only default values still count as
   * present.
   */
  readonly inputRules: InputRules | undefined;
}

/** The contents of a transaction, excluding its signature. */
export interface TxPrefix {
  readonly inputs: readonly TxIn[];
  readonly outputs: readonly TxOut[];
  /** The fee, in the smallest unit of the fee token. */
  readonly fee: bigint;
  readonly feeTokenId: bigint;
  /** The first block index at which the transaction is no longer valid. */
  readonly tombstoneBlock: bigint;
}

/** The signatures and proofs of a transaction. The block version determines which fields are used (02 section 2.9). */
export interface SignatureRctBulletproofs {
  /** One ring signature per input. */
  readonly ringSignatures: readonly RingMLSAG[];
  /** One 32-byte compressed commitment per input, to the amount of its real ring member. */
  readonly pseudoOutputCommitments: readonly Uint8Array[];
  /** The single range proof used by block versions 0 to 2. Empty in later versions. */
  readonly rangeProofBytes: Uint8Array;
  /** One range proof per token, sorted by token id. Empty before block version 3. */
  readonly rangeProofs: readonly Uint8Array[];
  /** The token id of each pseudo-output. Empty before block version 3. */
  readonly pseudoOutputTokenIds: readonly bigint[];
  /** The token id of each output. Empty before block version 3. */
  readonly outputTokenIds: readonly bigint[];
}

export interface Tx {
  readonly prefix: TxPrefix;
  readonly signature: SignatureRctBulletproofs;
  /** The 32-byte digest of the sender's fee map, or empty to skip the node's comparison. */
  readonly feeMapDigest: Uint8Array;
}

const txInDigestible: Digestible<TxIn> = d.struct<TxIn>("TxIn", [
  ["ring", d.list(txOutDigestible)],
  ["proofs", d.list(membershipProofDigestible)],
  ["input_rules", d.option(inputRulesDigestible)],
]);

const txPrefixDigestible: Digestible<TxPrefix> = d.struct<TxPrefix>("TxPrefix", [
  ["inputs", d.list(txInDigestible)],
  ["outputs", d.list(txOutDigestible)],
  ["fee", d.u64],
  ["tombstone_block", d.u64],
  // This field was added along with token ids. Omitting 0 preserves the hashes of older transactions.
  ["fee_token_id", d.u64, { omitWhen: 0n }],
]);

const signatureDigestible: Digestible<SignatureRctBulletproofs> = d.struct<SignatureRctBulletproofs>(
  "SignatureRctBulletproofs",
  [
    ["ring_signatures", d.list(ringMLSAGDigestible)],
    ["pseudo_output_commitments", d.list(d.ristretto)],
    ["range_proof_bytes", d.bytes, { neverOmit: true }],
    ["range_proofs", d.list(d.bytes)],
    ["pseudo_output_token_ids", d.list(d.u64)],
    ["output_token_ids", d.list(d.u64)],
  ],
);

export const txDigestible: Digestible<Tx> = d.struct<Tx>("Tx", [
  ["prefix", txPrefixDigestible],
  ["signature", signatureDigestible],
  ["fee_map_digest", d.bytes],
]);

function declareTxIn(proofCodec: Codec<TxOutMembershipProof>): Codec<TxIn> {
  return message<TxIn>("TxIn", {
    ring: f.repeated(1, txOutCodec),
    proofs: f.repeated(2, proofCodec),
    inputRules: f.message(3, inputRulesCodec, { optional: true }),
  });
}

function declarePrefix(inputCodec: Codec<TxIn>): Codec<TxPrefix> {
  return message<TxPrefix>("TxPrefix", {
    inputs: f.repeated(1, inputCodec),
    outputs: f.repeated(2, txOutCodec),
    fee: f.uint64(3),
    tombstoneBlock: f.uint64(4),
    feeTokenId: f.fixed64(5),
  });
}

export const txInCodec: Codec<TxIn> = declareTxIn(membershipProofCodec);

export const txPrefixCodec: Codec<TxPrefix> = declarePrefix(txInCodec);

const signatureCodec: Codec<SignatureRctBulletproofs> = message<SignatureRctBulletproofs>(
  "SignatureRctBulletproofs",
  {
    ringSignatures: f.repeated(1, ringMLSAGCodec),
    pseudoOutputCommitments: f.repeated(2, compressedRistrettoCodec),
    rangeProofBytes: f.bytes(3),
    rangeProofs: f.repeatedBytes(4),
    pseudoOutputTokenIds: f.packedFixed64(5),
    outputTokenIds: f.packedFixed64(6),
  },
);

function declareTx(prefixCodec: Codec<TxPrefix>): Codec<Tx> {
  return message<Tx>("Tx", {
    prefix: f.message(1, prefixCodec),
    signature: f.message(2, signatureCodec),
    feeMapDigest: f.bytes(3),
  });
}

/** The codec for the ledger encoding of a transaction, which wallets and enclaves exchange. */
export const txCodec: Codec<Tx> = declareTx(txPrefixCodec);

const packedTxCodec = declareTx(declarePrefix(declareTxIn(packedProofCodec)));

/**
 * Decodes the same encodings as `txCodec`, but stores each membership proof in a single array, which makes decoding,
 * hashing and validation cheaper. A proof's `elements` is a getter, so do not copy the proof with a spread.
 *
 * @throws WireError
 */
export function decodePackedTx(bytes: Uint8Array, limits?: Partial<DecodeLimits>): Tx {
  return packedTxCodec.decode(bytes, limits);
}

/** Returns the 32-byte hash that identifies a transaction. */
export function txHash(tx: Tx): Uint8Array {
  return digest32("mobilecoin-tx", txDigestible, tx);
}

/** Returns the 32-byte hash of a prefix, which is the "message" in a transaction's signatures. */
export function txPrefixHash(prefix: TxPrefix): Uint8Array {
  return digest32("mobilecoin-tx-prefix", txPrefixDigestible, prefix);
}

/**
 * Returns the digest that an input with rules signs in place of the transaction, or undefined if it has no rules (02
 * section 2.9.1). The digest excludes the membership proofs, which are regenerated when the input is used.
 */
export function txInSignedDigest(txIn: TxIn): Uint8Array | undefined {
  return txIn.inputRules === undefined
    ? undefined
    : digest32("mc-input-rules-digest", txInDigestible, { ...txIn, proofs: [] });
}
