import { readBlockCount } from "./count-keys.ts";
import { storeError } from "./store-error.ts";
import { keyImageListCodec } from "./stored-records.ts";
import type { LedgerTables } from "./tables.ts";
import type { TxOutStore } from "./tx-out-store.ts";
import { copyUsualKeyImages, KEY_IMAGE_LENGTH, readUsualSignedAt } from "./usual-encodings.ts";

/** The key images of consecutive blocks. */
export interface PackedKeyImages {
  /** The concatenated key images, 32 bytes each. */
  readonly keyImages: Uint8Array;
  /** For each block, the number of key images in it and in the blocks before it. */
  readonly ends: Uint32Array;
}

/** A format in which every output has the same length. */
export interface TxOutFormat {
  readonly recordLength: number;
  /** Writes the record for the first `length` bytes of `encoded`. It must not keep `encoded` or read a database. */
  pack(encoded: Uint8Array, length: number, records: Uint8Array, at: number): void;
}

/** The outputs of consecutive whole blocks. */
export interface PackedTxOuts {
  readonly records: Uint8Array;
  /** The index after the last block. */
  readonly endBlock: number;
}

/** The initial space per block. Most blocks spend one or two key images. */
const EXPECTED_BYTES_PER_BLOCK = 4 * KEY_IMAGE_LENGTH;

/**
 * Reads ranges of blocks into packed buffers, for servers that load the whole ledger. A range [`start`, `end`) is cut off at
 * the visible block count, so the rows of deferred blocks are never read.
 */
export class RangeReader {
  readonly #tables: LedgerTables;
  readonly #txOuts: TxOutStore;

  constructor(tables: LedgerTables, txOuts: TxOutStore) {
    this.#tables = tables;
    this.#txOuts = txOuts;
  }

  /** Returns the key images of a range. @throws the errors of `LedgerStore.keyImagesOfBlock`. */
  readKeyImages(start: number, end: number): PackedKeyImages {
    const ends = new Uint32Array(this.#limit(start, end) - start);
    let packed = new Uint8Array(ends.length * EXPECTED_BYTES_PER_BLOCK);
    let at = 0;
    const reserve = (length: number): void => {
      if (at + length <= packed.length) return;
      const larger = new Uint8Array(2 * (at + length));
      larger.set(packed);
      packed = larger;
    };

    this.#tables.scanUnfiltered("keyImagesByBlock", start, start + ends.length, (row, length, index) => {
      if (row === undefined) throw notFound("block", index);
      reserve(length);
      const next = copyUsualKeyImages(row, length, packed, at);
      if (next !== undefined) at = next;
      else {
        const { keyImages } = keyImageListCodec.decode(new Uint8Array(row.buffer, row.byteOffset, length));
        reserve(keyImages.length * KEY_IMAGE_LENGTH);
        for (const keyImage of keyImages) {
          packed.set(keyImage, at);
          at += KEY_IMAGE_LENGTH;
        }
      }
      ends[index - start] = at / KEY_IMAGE_LENGTH;
    });
    return { keyImages: packed.subarray(0, at), ends };
  }

  /** Returns `end - start` signing times in Unix seconds, with 0 for each block that needs `LedgerStore.blockSignedAt`. */
  readUsualTimes(start: number, end: number): Float64Array {
    const times = new Float64Array(end - start);
    this.#tables.scanUnfiltered("blockSignatures", start, this.#limit(start, end), (row, length, index) => {
      if (row !== undefined) times[index - start] = readUsualSignedAt(row, 0, length);
    });
    return times;
  }

  /**
   * Returns the outputs of a range. It stops early after the block with which it has at least `targetCount` outputs.
   *
   * @throws LedgerError `NotFound` if a row is missing, or `Corrupt`; the errors of `format`.
   */
  readTxOuts(start: number, end: number, targetCount: number, format: TxOutFormat): PackedTxOuts {
    const limit = this.#limit(start, end);
    if (limit === start) return { records: new Uint8Array(0), endBlock: start };
    const first = this.#countTxOutsBefore(start);
    const endBlock = this.#findEndBlock(start + 1, limit, first + targetCount);
    const count = this.#countTxOutsBefore(endBlock) - first;
    if (count < 0 || first + count > this.#txOuts.count()) {
      const reason = `the ledger is corrupt: blocks ${start} to ${endBlock - 1} have an invalid range of outputs`;
      throw storeError("Corrupt", reason, { index: BigInt(start) });
    }

    const { recordLength, pack } = format;
    const records = new Uint8Array(count * recordLength);
    this.#tables.scanUnfiltered("txOutByIndex", first, first + count, (row, length, index) => {
      if (row === undefined) throw notFound("TxOut", index);
      pack(row, length, records, (index - first) * recordLength);
    });
    return { records, endBlock };
  }

  /** Returns the first block index from `min` that has at least `txOutCount` outputs before it, but at most `max`. */
  #findEndBlock(min: number, max: number, txOutCount: number): number {
    let low = min;
    let high = max;
    while (low < high) {
      const middle = Math.floor((low + high) / 2);
      if (this.#countTxOutsBefore(middle) < txOutCount) low = middle + 1;
      else high = middle;
    }
    return low;
  }

  #countTxOutsBefore(blockIndex: number): number {
    return Number(this.#txOuts.countBefore(BigInt(blockIndex)));
  }

  /** Returns the end of a range's visible part, which is `start` if that part is empty. */
  #limit(start: number, end: number): number {
    return Math.max(start, Math.min(end, Number(readBlockCount(this.#tables))));
  }
}

function notFound(subject: "block" | "TxOut", index: number): Error {
  return storeError("NotFound", `${subject} ${index} not found`, { index: BigInt(index) });
}
