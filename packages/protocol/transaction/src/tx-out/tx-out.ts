import { blake2b256, compareBytes, type Digestible, d, digest32 } from "@mobilecoin-ts/crypto";
import { type Codec, f, fixedBytes, message } from "@mobilecoin-ts/wire";
import { compressedRistrettoCodec } from "./key-codecs.ts";
import {
  type MaskedAmount,
  maskedAmountDigestible,
  maskedAmountEquals,
  maskedAmountOneof,
} from "./masked-amount.ts";

/** The length of an encrypted Fog hint, in bytes (02 section 2.2). */
export const ENCRYPTED_FOG_HINT_LENGTH = 84;

/** The length of an encrypted memo, in bytes (02 section 2.2). */
export const ENCRYPTED_MEMO_LENGTH = 66;

/** A transaction output (02 section 2.6). Keys are raw bytes as received; decoding never decompresses them. */
export interface TxOut {
  /** The masked amount. Undefined only in a malformed output whose oneof is not set. */
  readonly maskedAmount: MaskedAmount | undefined;
  /** The one-time public key `P = Hs(r·C)·G + D`, as a 32-byte compressed point. */
  readonly targetKey: Uint8Array;
  /** The transaction public key `R = r·D`, as a 32-byte compressed point. It is unique across the ledger. */
  readonly publicKey: Uint8Array;
  /** The 84-byte encrypted Fog hint. */
  readonly eFogHint: Uint8Array;
  /** The 66-byte encrypted memo. Required from block version 1 and forbidden at version 0. */
  readonly eMemo: Uint8Array | undefined;
}

/** The codec for an 84-byte Fog hint. A missing hint decodes to all zeros. */
export const encryptedFogHintCodec: Codec<Uint8Array> = fixedBytes(
  "EncryptedFogHint",
  ENCRYPTED_FOG_HINT_LENGTH,
);

/**
 * The codec for the ledger encoding of an output (02 section 2.6). A version 2 amount is written first, even though its
 * tag is 6.
 */
export const txOutCodec: Codec<TxOut> = message("TxOut", {
  maskedAmount: maskedAmountOneof(1, 6),
  targetKey: f.message(2, compressedRistrettoCodec),
  publicKey: f.message(3, compressedRistrettoCodec),
  eFogHint: f.message(4, encryptedFogHintCodec),
  eMemo: f.message(5, fixedBytes("EncryptedMemo", ENCRYPTED_MEMO_LENGTH), { optional: true }),
});

/** The fields of an output that scanning needs. */
export type ScannableTxOut = Pick<TxOut, "publicKey" | "targetKey" | "maskedAmount">;

/** A codec that decodes only the fields needed for scanning. It takes half as long as `txOutCodec`. */
export const scannableTxOutCodec: Codec<ScannableTxOut> = message("TxOut", {
  maskedAmount: maskedAmountOneof(1, 6),
  targetKey: f.message(2, compressedRistrettoCodec),
  publicKey: f.message(3, compressedRistrettoCodec),
});

/**
 * The digest layout of an output (02 section 2.9.1). The amount keeps the field name that it had before version 2 was
 * added.
 */
export const txOutDigestible: Digestible<TxOut> = d.struct<TxOut>("TxOut", [
  ["amount", d.option(maskedAmountDigestible), { key: "maskedAmount" }],
  ["target_key", d.ristretto],
  ["public_key", d.ristretto],
  ["e_fog_hint", d.bytesOf(ENCRYPTED_FOG_HINT_LENGTH)],
  ["e_memo", d.option(d.newtype("EncryptedMemo", d.bytesOf(ENCRYPTED_MEMO_LENGTH)))],
]);

export const TX_OUT_CONTEXT = "mobilecoin-txout";
export const LEAF_TAG = "mc_tx_out_merkle_leaf";

/** Returns the 32-byte hash of an output. */
export function txOutHash(txOut: TxOut): Uint8Array {
  return digest32(TX_OUT_CONTEXT, txOutDigestible, txOut);
}

/** Returns the 32-byte leaf hash of an output in the ledger's Merkle tree. */
export function txOutMerkleLeaf(txOut: TxOut): Uint8Array {
  return merkleLeafOfHash(txOutHash(txOut));
}

/** Returns the Merkle leaf hash for an output whose `txOutHash` is already known. */
export function merkleLeafOfHash(hash: Uint8Array): Uint8Array {
  return blake2b256(LEAF_TAG, hash);
}

/** Returns whether two outputs are byte-for-byte equal, including the masked amount version. */
export function txOutEquals(a: TxOut, b: TxOut): boolean {
  return maskedAmountEquals(a.maskedAmount, b.maskedAmount) && txOutEqualsIgnoringAmount(a, b);
}

/** Returns whether two outputs are equal apart from their amounts, either of which may be missing. */
export function txOutEqualsIgnoringAmount(a: TxOut, b: TxOut): boolean {
  return (
    sameBytes(a.targetKey, b.targetKey) &&
    sameBytes(a.publicKey, b.publicKey) &&
    sameBytes(a.eFogHint, b.eFogHint) &&
    (a.eMemo === undefined || b.eMemo === undefined ? a.eMemo === b.eMemo : sameBytes(a.eMemo, b.eMemo))
  );
}

/** Compares bytes in variable time, which is safe because outputs are public. */
function sameBytes(a: Uint8Array, b: Uint8Array): boolean {
  return compareBytes(a, b) === 0;
}
