/**
 * Hashes outputs straight from their records. All outputs of one layout have the same transcript apart from their fields'
 * contents, so the ordinary schema runs once per layout, and each output only overwrites those contents.
 */
import { readU64le } from "@mobilecoin-ts/crypto";
import { digestTemplate } from "@mobilecoin-ts/crypto/internal/bulk-hashing";
import { MEMBERSHIP_HASH_LENGTH, type TxOut } from "@mobilecoin-ts/transaction";
import { createTxOutTemplate, writeLeafHash } from "@mobilecoin-ts/transaction/internal/bulk-hashing";
import {
  COMMITMENT,
  FOG_HINT,
  HAS_AMOUNT_V2,
  HAS_MEMO,
  HAS_TOKEN_ID,
  LAYOUT_AT,
  LAYOUT_COUNT,
  MEMO,
  OUTPUT_RECORD_LENGTH,
  PUBLIC_KEY,
  TARGET_KEY,
  TOKEN_ID,
  VALUE,
  viewField,
} from "../calls/output-record.ts";

const FIELDS = [COMMITMENT, VALUE, TOKEN_ID, TARGET_KEY, PUBLIC_KEY, FOG_HINT, MEMO];
const WORD = 4;

interface Template {
  readonly bytes: Uint8Array;
  readonly view: DataView;
  /** For each word to copy, its offset in a record and then its offset in `bytes`. */
  readonly moves: Int32Array;
}

function unpack(record: Uint8Array, layout: number): TxOut {
  return {
    maskedAmount: {
      version: (layout & HAS_AMOUNT_V2) === 0 ? 1 : 2,
      commitment: viewField(record, COMMITMENT),
      maskedValue: readU64le(viewField(record, VALUE)),
      maskedTokenId: (layout & HAS_TOKEN_ID) === 0 ? new Uint8Array(0) : viewField(record, TOKEN_ID),
    },
    targetKey: viewField(record, TARGET_KEY),
    publicKey: viewField(record, PUBLIC_KEY),
    eFogHint: viewField(record, FOG_HINT),
    eMemo: (layout & HAS_MEMO) === 0 ? undefined : viewField(record, MEMO),
  };
}

/** Finds each field in a layout's transcript by changing its first byte. An absent field changes nothing. */
function createTemplate(layout: number): Template {
  const blank = new Uint8Array(OUTPUT_RECORD_LENGTH);
  const bytes = createTxOutTemplate(unpack(blank, layout));
  const moves: number[] = [];
  for (const { start, length } of FIELDS) {
    const marked = createTxOutTemplate(unpack(blank.with(start, 1), layout));
    const offset = marked.findIndex((byte, i) => byte !== bytes[i]);
    if (offset < 0) continue;
    for (let i = 0; i < length; i += WORD) {
      // A memo's last two words overlap.
      const word = Math.min(i, length - WORD);
      moves.push(start + word, offset + word);
    }
  }
  return { bytes, view: new DataView(bytes.buffer), moves: Int32Array.from(moves) };
}

export class LeafHasher {
  readonly #templates = Array.from({ length: LAYOUT_COUNT }, (_, layout) => createTemplate(layout));

  /** Returns the concatenated leaf hashes of valid records. */
  hash(records: Uint8Array): Uint8Array {
    const count = records.length / OUTPUT_RECORD_LENGTH;
    const source = new DataView(records.buffer, records.byteOffset, records.length);
    const leaves = new Uint8Array(count * MEMBERSHIP_HASH_LENGTH);
    const target = new DataView(leaves.buffer);
    for (let i = 0; i < count; i++) {
      const at = i * OUTPUT_RECORD_LENGTH;
      const { bytes, view, moves } = this.#templates[records[at + LAYOUT_AT]!]!;
      for (let move = 0; move < moves.length; move += 2)
        view.setInt32(moves[move + 1]!, source.getInt32(at + moves[move]!, true), true);

      const leaf = i * MEMBERSHIP_HASH_LENGTH;
      leaves.set(digestTemplate(bytes), leaf);
      writeLeafHash(target, leaf, target, leaf);
    }
    return leaves;
  }
}
