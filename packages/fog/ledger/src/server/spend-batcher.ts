import type { KeyImageRange } from "@mobilecoin-ts/fog-blocks/internal";
import { KEY_IMAGE_LENGTH, SPEND_LENGTH, type SpentBlocks } from "../calls/index.ts";

type PackedKeyImages = Pick<KeyImageRange, "keyImages" | "ends">;

/** Divides a range into batches of whole blocks for `addBlocks`. Batches share the range's memory. */
export class SpendBatcher {
  readonly #range: PackedKeyImages;
  readonly #startBlock: bigint;
  readonly #startIndex: number;
  readonly #spends: DataView;
  #addedBlocks = 0;
  #addedKeyImages = 0;
  #takenKeyImages = 0;

  constructor(range: PackedKeyImages, startBlock: bigint) {
    this.#range = range;
    this.#startBlock = startBlock;
    this.#startIndex = Number(startBlock);
    this.#spends = new DataView(new ArrayBuffer((range.keyImages.length / KEY_IMAGE_LENGTH) * SPEND_LENGTH));
  }

  /** The index of the block that `addBlock` adds next. */
  get nextBlock(): bigint {
    return this.#startBlock + BigInt(this.#addedBlocks);
  }

  /** The number of key images in the current batch. */
  get size(): number {
    return this.#addedKeyImages - this.#takenKeyImages;
  }

  /** Adds the range's next block to the current batch. `timestamp` is in Unix seconds. */
  addBlock(timestamp: number | bigint): void {
    const end = this.#range.ends[this.#addedBlocks]!;
    for (let i = this.#addedKeyImages; i < end; i++) {
      this.#write(i * SPEND_LENGTH, this.#startIndex + this.#addedBlocks);
      this.#write(i * SPEND_LENGTH + 8, timestamp);
    }
    this.#addedKeyImages = end;
    this.#addedBlocks++;
  }

  /** Returns the current batch, and starts a new one. */
  take(): Pick<SpentBlocks, "keyImages" | "spends"> {
    const start = this.#takenKeyImages;
    const end = this.#addedKeyImages;
    this.#takenKeyImages = end;
    return {
      keyImages: this.#range.keyImages.subarray(start * KEY_IMAGE_LENGTH, end * KEY_IMAGE_LENGTH),
      spends: new Uint8Array(this.#spends.buffer, start * SPEND_LENGTH, (end - start) * SPEND_LENGTH),
    };
  }

  #write(at: number, value: number | bigint): void {
    if (typeof value === "bigint") this.#spends.setBigUint64(at, value, true);
    else {
      this.#spends.setUint32(at, value, true);
      this.#spends.setUint32(at + 4, Math.floor(value / 2 ** 32), true);
    }
  }
}
