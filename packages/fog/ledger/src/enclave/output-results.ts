/**
 * Encodes outputs and their proofs so that every result has the same length and layout. Numbers are fixed-width varints,
 * and an absent field is replaced by an unknown one of equal length, which every protobuf parser skips.
 */
import { concat } from "@mobilecoin-ts/crypto";
import { MAX_REQUESTED_OUTPUTS, OUTPUT_CODES } from "@mobilecoin-ts/fog";
import { ShardError } from "@mobilecoin-ts/fog-shards/trusted";
import { MEMBERSHIP_HASH_LENGTH } from "@mobilecoin-ts/transaction";
import { f, message, WireError } from "@mobilecoin-ts/wire";
import {
  COMMITMENT,
  FOG_HINT,
  HAS_AMOUNT_V2,
  HAS_MEMO,
  HAS_TOKEN_ID,
  LAYOUT_AT,
  MEMO,
  PUBLIC_KEY,
  TARGET_KEY,
  TOKEN_ID,
  VALUE,
  viewField,
} from "../calls/output-record.ts";

// The protobuf wire types.
const FIXED_64 = 1;
const DELIMITED = 2;
const FIXED_32 = 5;

export const INDEX_LENGTH = 8;
const OUTPUT_LENGTH = 287;
const AMOUNT_LENGTH = 55;

/** Returns the tag of a length-delimited field. */
const tagOf = (field: number): number => (field << 3) | DELIMITED;
/** The highest field number with a one-byte tag. No message here uses it. */
const UNKNOWN = 15;

/** Writes consecutive bytes into zeroed memory. */
class Cursor {
  readonly bytes: Uint8Array;
  at = 0;

  constructor(bytes: Uint8Array) {
    this.bytes = bytes;
  }

  byte(value: number): void {
    this.bytes[this.at++] = value;
  }

  copy(bytes: Uint8Array): void {
    this.bytes.set(bytes, this.at);
    this.at += bytes.length;
  }

  /** Starts a length-delimited field of fewer than 128 bytes. */
  open(field: number, length: number): void {
    this.byte(tagOf(field));
    this.byte(length);
  }

  /** Starts a length-delimited field whose length takes two bytes. */
  openLong(field: number, length: number): void {
    this.open(field, length | 0x80);
    this.byte(length >> 7);
  }

  /** Writes a message whose only field is `bytes`. */
  wrap(field: number, bytes: Uint8Array): void {
    this.open(field, 2 + bytes.length);
    this.open(1, bytes.length);
    this.copy(bytes);
  }

  /** Writes a varint field in five bytes. */
  number(field: number, value: number): void {
    this.byte(field << 3);
    this.byte(value | 0x80);
    this.byte((value >> 7) | 0x80);
    this.byte((value >> 14) | 0x80);
    this.byte(value >> 21);
  }
}

/** Returns `set` if a one-bit flag is set in `flags`, and `clear` otherwise, without a branch. */
function chooseByFlag(flags: number, flag: number, set: number, clear: number): number {
  const mask = ~(((flags & flag) - 1) >> 31);
  return (set & mask) | (clear & ~mask);
}

/** Writes a record as a `TxOut` message of `OUTPUT_LENGTH` bytes. Its layout is secret, and selects only tags. */
function writeOutput(cursor: Cursor, record: Uint8Array): void {
  const layout = record[LAYOUT_AT]!;
  cursor.open(chooseByFlag(layout, HAS_AMOUNT_V2, 6, 1), AMOUNT_LENGTH);
  cursor.wrap(1, viewField(record, COMMITMENT));
  cursor.byte((2 << 3) | FIXED_64);
  cursor.copy(viewField(record, VALUE));
  cursor.open(chooseByFlag(layout, HAS_TOKEN_ID, 3, UNKNOWN), TOKEN_ID.length);
  cursor.copy(viewField(record, TOKEN_ID));
  cursor.wrap(2, viewField(record, TARGET_KEY));
  cursor.wrap(3, viewField(record, PUBLIC_KEY));
  cursor.wrap(4, viewField(record, FOG_HINT));
  // The Swift SDK rejects an empty memo.
  cursor.wrap(chooseByFlag(layout, HAS_MEMO, 5, UNKNOWN), viewField(record, MEMO));
}

const packedIndexes = f.repeatedBytesViews(1);

/** `GetOutputsRequest` with its indexes as bytes, packed or not. The regular codec would leak their magnitudes. */
const requestCodec = message<{ readonly parts: readonly Uint8Array[] }>("GetOutputsRequest", {
  parts: {
    ...packedIndexes,
    read(reader, tag, wireType, parts, state) {
      if (parts.length >= MAX_REQUESTED_OUTPUTS) throw invalidRequest();
      if (wireType !== FIXED_64) return packedIndexes.read(reader, tag, wireType, parts, state);
      const index = new Uint8Array(INDEX_LENGTH);
      reader.copyInto(reader.pos + INDEX_LENGTH, index, 0);
      return [...parts, index];
    },
  },
});

/** Returns the concatenated indexes of a `GetOutputsRequest`. @throws ShardError `InvalidQuery` */
export function readIndexes(request: Uint8Array): Uint8Array {
  try {
    const { parts } = requestCodec.decode(request);
    const indexes = concat(...parts);
    const isWhole = parts.every(({ length }) => length % INDEX_LENGTH === 0);
    if (isWhole && indexes.length <= MAX_REQUESTED_OUTPUTS * INDEX_LENGTH) return indexes;
  } catch (error) {
    // A decoding error could quote the request.
    if (!(error instanceof WireError)) throw error;
  }
  throw invalidRequest();
}

function invalidRequest(): ShardError {
  return new ShardError("InvalidQuery", `invalid request: expected at most ${MAX_REQUESTED_OUTPUTS} indexes`);
}

/** Returns whether a message starts with packed indexes, judging only by their length. No key image entry has such a length. */
export function isOutputsRequest([tag, length = 1]: Uint8Array): boolean {
  return tag === tagOf(1) && length % INDEX_LENGTH === 0;
}

/** A result whose fields are all secret. */
export interface SecretResult {
  /** The index as the client sent it. */
  readonly requested: Uint8Array;
  /** All ones if the output exists, and zero otherwise. */
  readonly exists: number;
  /** The output's index, or 0 if it does not exist. */
  readonly index: number;
  readonly record: Uint8Array;
  /** The leaf's hash, and then its sibling on each level. */
  readonly hashes: Uint8Array;
}

const NUMBER_LENGTH = 5;
const RANGE_LENGTH = 2 * NUMBER_LENGTH;
const ELEMENT_LENGTH = 2 + RANGE_LENGTH + 4 + MEMBERSHIP_HASH_LENGTH;

/** Writes the `results` field of a `GetOutputsResponse`, without a branch or an address that depends on a result. */
export class ResultWriter {
  readonly bytes: Uint8Array;
  readonly #highestIndex: number;
  readonly #height: number;
  readonly #proofLength: number;
  readonly #resultLength: number;
  readonly #cursor: Cursor;

  constructor(resultCount: number, txOutCount: number, height: number) {
    this.#highestIndex = Math.max(txOutCount - 1, 0);
    this.#height = height;
    this.#proofLength = 2 * NUMBER_LENGTH + (height + 1) * (2 + ELEMENT_LENGTH);
    this.#resultLength = 1 + INDEX_LENGTH + 5 + 3 + OUTPUT_LENGTH + 3 + this.#proofLength;
    this.bytes = new Uint8Array(resultCount * (3 + this.#resultLength));
    this.#cursor = new Cursor(this.bytes);
  }

  write({ requested, exists, index, record, hashes }: SecretResult): void {
    const choose = (present: number, absent: number) => (present & exists) | (absent & ~exists);
    this.#cursor.openLong(1, this.#resultLength);
    this.#cursor.byte((1 << 3) | FIXED_64);
    this.#cursor.copy(requested);
    this.#cursor.byte((2 << 3) | FIXED_32);
    this.#cursor.byte(choose(OUTPUT_CODES.exists, OUTPUT_CODES.doesNotExist));
    this.#cursor.at += 3;
    this.#cursor.openLong(choose(3, UNKNOWN), OUTPUT_LENGTH);
    writeOutput(this.#cursor, record);
    this.#cursor.openLong(choose(4, UNKNOWN), this.#proofLength);
    this.#cursor.number(1, index);
    this.#cursor.number(2, this.#highestIndex);
    this.#element(index, 0, hashes, 0);
    for (let level = 0; level < this.#height; level++)
      this.#element((index >> level) ^ 1, level, hashes, level + 1);
  }

  #element(position: number, level: number, hashes: Uint8Array, i: number): void {
    this.#cursor.open(3, ELEMENT_LENGTH);
    this.#cursor.open(1, RANGE_LENGTH);
    this.#cursor.number(1, position << level);
    this.#cursor.number(2, ((position + 1) << level) - 1);
    this.#cursor.wrap(2, hashes.subarray(i * MEMBERSHIP_HASH_LENGTH, (i + 1) * MEMBERSHIP_HASH_LENGTH));
  }
}
