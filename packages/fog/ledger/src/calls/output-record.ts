/** The fixed-size form in which a host sends an output to the enclave, and in which the enclave stores it. */
import { u64le } from "@mobilecoin-ts/crypto";
import { ShardError } from "@mobilecoin-ts/fog-shards/trusted";
import {
  ENCRYPTED_FOG_HINT_LENGTH,
  ENCRYPTED_MEMO_LENGTH,
  type TxOut,
  txOutCodec,
} from "@mobilecoin-ts/transaction";

export interface RecordField {
  readonly start: number;
  readonly length: number;
}

export const COMMITMENT: RecordField = { start: 0, length: 32 };
/** The masked value, in little-endian order. */
export const VALUE: RecordField = { start: 32, length: 8 };
export const TOKEN_ID: RecordField = { start: 40, length: 8 };
export const TARGET_KEY: RecordField = { start: 48, length: 32 };
export const PUBLIC_KEY: RecordField = { start: 80, length: 32 };
export const FOG_HINT: RecordField = { start: 112, length: ENCRYPTED_FOG_HINT_LENGTH };
export const MEMO: RecordField = { start: 196, length: ENCRYPTED_MEMO_LENGTH };

/** The position of the byte that has the flags below. The byte after it, and every absent field, are zero. */
export const LAYOUT_AT = 262;
export const HAS_AMOUNT_V2 = 1;
export const HAS_TOKEN_ID = 2;
export const HAS_MEMO = 4;
export const LAYOUT_COUNT = 8;

export const OUTPUT_RECORD_LENGTH = 264;

// The protobuf tags in the ledger's encoding of an output.
const AMOUNT_V1_TAG = 0x0a;
const AMOUNT_V2_TAG = 0x32;
const FIRST_FIELD_TAG = 0x0a;
const VALUE_TAG = 0x11;
const TOKEN_ID_TAG = 0x1a;
const TARGET_KEY_TAG = 0x12;
const PUBLIC_KEY_TAG = 0x1a;
const FOG_HINT_TAG = 0x22;
const MEMO_TAG = 0x2a;

/** The bytes before a field that is wrapped in a message: two tags and two lengths. */
const WRAPPING = 4;
const AMOUNT_LENGTH = WRAPPING + COMMITMENT.length + 1 + VALUE.length;
const LENGTH_WITH_TOKEN_ID = AMOUNT_LENGTH + 2 + TOKEN_ID.length;

/**
 * Writes all bytes of the record at offset `at`, from the first `length` bytes of an encoded output.
 *
 * @throws WireError if the output cannot be decoded; ShardError `InvalidState` if no ledger can contain it
 */
export function packOutput(encoded: Uint8Array, length: number, records: Uint8Array, at: number): void {
  if (packUsualEncoding(encoded, length, records, at)) return;
  packDecodedOutput(txOutCodec.decode(encoded.subarray(0, length)), records, at);
}

/** Returns false, without writing anything, unless the encoding is the one that the codec produces. */
function packUsualEncoding(encoded: Uint8Array, length: number, records: Uint8Array, at: number): boolean {
  const isV2 = encoded[0] === AMOUNT_V2_TAG;
  const hasTokenId = encoded[1] === LENGTH_WITH_TOKEN_ID;
  const commitment = 2 + WRAPPING;
  const value = commitment + COMMITMENT.length + 1;
  const tokenId = value + VALUE.length + 2;
  const targetKey = 2 + (hasTokenId ? LENGTH_WITH_TOKEN_ID : AMOUNT_LENGTH) + WRAPPING;
  const publicKey = targetKey + TARGET_KEY.length + WRAPPING;
  const fogHint = publicKey + PUBLIC_KEY.length + WRAPPING;
  const memo = fogHint + FOG_HINT.length + WRAPPING;
  const hasMemo = length === memo + MEMO.length;

  if (!isV2 && encoded[0] !== AMOUNT_V1_TAG) return false;
  if (!hasTokenId && encoded[1] !== AMOUNT_LENGTH) return false;
  if (!hasMemo && length !== fogHint + FOG_HINT.length) return false;
  if (!isWrapped(encoded, commitment, FIRST_FIELD_TAG, COMMITMENT)) return false;
  if (encoded[value - 1] !== VALUE_TAG) return false;
  if (hasTokenId && !hasHeader(encoded, tokenId - 2, TOKEN_ID_TAG, TOKEN_ID.length)) return false;
  if (!isWrapped(encoded, targetKey, TARGET_KEY_TAG, TARGET_KEY)) return false;
  if (!isWrapped(encoded, publicKey, PUBLIC_KEY_TAG, PUBLIC_KEY)) return false;
  if (!isWrapped(encoded, fogHint, FOG_HINT_TAG, FOG_HINT)) return false;
  if (hasMemo && !isWrapped(encoded, memo, MEMO_TAG, MEMO)) return false;

  startRecord(records, at, isV2, hasTokenId, hasMemo);
  copyField(encoded, commitment, records, at, COMMITMENT);
  copyField(encoded, value, records, at, VALUE);
  if (hasTokenId) copyField(encoded, tokenId, records, at, TOKEN_ID);
  copyField(encoded, targetKey, records, at, TARGET_KEY);
  copyField(encoded, publicKey, records, at, PUBLIC_KEY);
  copyField(encoded, fogHint, records, at, FOG_HINT);
  if (hasMemo) copyField(encoded, memo, records, at, MEMO);
  return true;
}

function hasHeader(encoded: Uint8Array, at: number, tag: number, length: number): boolean {
  return encoded[at] === tag && encoded[at + 1] === length;
}

/** Returns whether the bytes at `start` are the only field of a message with the given tag. */
function isWrapped(encoded: Uint8Array, start: number, tag: number, { length }: RecordField): boolean {
  return (
    hasHeader(encoded, start - WRAPPING, tag, 2 + length) &&
    hasHeader(encoded, start - 2, FIRST_FIELD_TAG, length)
  );
}

/** Copies byte by byte, which is faster for these lengths than creating a view for `set`. */
function copyField(source: Uint8Array, from: number, records: Uint8Array, at: number, field: RecordField) {
  const to = at + field.start;
  for (let i = 0; i < field.length; i += 2) {
    records[to + i] = source[from + i]!;
    records[to + i + 1] = source[from + i + 1]!;
  }
}

/** Clears a record, and writes its layout. */
function startRecord(records: Uint8Array, at: number, isV2: boolean, hasTokenId: boolean, hasMemo: boolean) {
  records.fill(0, at, at + OUTPUT_RECORD_LENGTH);
  records[at + LAYOUT_AT] =
    (isV2 ? HAS_AMOUNT_V2 : 0) | (hasTokenId ? HAS_TOKEN_ID : 0) | (hasMemo ? HAS_MEMO : 0);
}

function packDecodedOutput(txOut: TxOut, records: Uint8Array, at: number): void {
  const { maskedAmount, targetKey, publicKey, eFogHint, eMemo } = txOut;
  const hasTokenId = maskedAmount?.maskedTokenId.length === TOKEN_ID.length;
  if (maskedAmount === undefined || (!hasTokenId && maskedAmount.maskedTokenId.length > 0)) {
    throw new ShardError(
      "InvalidState",
      "an output has no amount or a malformed token id, so the ledger is invalid",
    );
  }
  startRecord(records, at, maskedAmount.version === 2, hasTokenId, eMemo !== undefined);
  records.set(maskedAmount.commitment, at + COMMITMENT.start);
  records.set(u64le(maskedAmount.maskedValue), at + VALUE.start);
  records.set(maskedAmount.maskedTokenId, at + TOKEN_ID.start);
  records.set(targetKey, at + TARGET_KEY.start);
  records.set(publicKey, at + PUBLIC_KEY.start);
  records.set(eFogHint, at + FOG_HINT.start);
  if (eMemo !== undefined) records.set(eMemo, at + MEMO.start);
}

/** Returns a view of one field of a record. */
export function viewField(record: Uint8Array, { start, length }: RecordField): Uint8Array {
  return record.subarray(start, start + length);
}

/**
 * Returns the number of records. Every output has exactly one valid record, so a host cannot hide bytes in a record that its
 * hash does not cover.
 *
 * @throws ShardError `InvalidState` if a record is incomplete, has an unknown flag, or has bytes in an absent field
 */
export function countValidRecords(records: Uint8Array): number {
  if (records.length % OUTPUT_RECORD_LENGTH !== 0) {
    throw new ShardError(
      "InvalidState",
      `expected output records of ${OUTPUT_RECORD_LENGTH} bytes each, got ${records.length} bytes in total`,
    );
  }
  for (let at = 0; at < records.length; at += OUTPUT_RECORD_LENGTH) {
    if (!isValidRecord(records, at))
      throw new ShardError("InvalidState", `output record ${at / OUTPUT_RECORD_LENGTH} is malformed`);
  }
  return records.length / OUTPUT_RECORD_LENGTH;
}

function isValidRecord(records: Uint8Array, at: number): boolean {
  const layout = records[at + LAYOUT_AT]!;
  if (layout >= LAYOUT_COUNT || records[at + LAYOUT_AT + 1] !== 0) return false;
  if ((layout & HAS_TOKEN_ID) === 0 && !isZero(records, at, TOKEN_ID)) return false;
  return (layout & HAS_MEMO) !== 0 || isZero(records, at, MEMO);
}

function isZero(records: Uint8Array, at: number, { start, length }: RecordField): boolean {
  let bits = 0;
  for (let i = 0; i < length; i++) bits |= records[at + start + i]!;
  return bits === 0;
}
