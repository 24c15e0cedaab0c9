import { KEY_IMAGE_LENGTH, SPEND_LENGTH } from "../calls/index.ts";

/** The key images spent in one block. */
export interface SpentBlock {
  readonly index: bigint;
  /** The block's timestamp in Unix seconds, or `NO_TIMESTAMP`. */
  readonly timestamp: bigint;
  readonly keyImages: readonly Uint8Array[];
}

/** Returns the concatenated key images of `blocks`, and the concatenated block index and timestamp of each. */
export function packSpends(blocks: readonly SpentBlock[]): {
  readonly keyImages: Uint8Array;
  readonly spends: Uint8Array;
} {
  const count = blocks.reduce((sum, block) => sum + block.keyImages.length, 0);
  const keyImages = new Uint8Array(count * KEY_IMAGE_LENGTH);
  const spends = new DataView(new ArrayBuffer(count * SPEND_LENGTH));
  let i = 0;
  for (const block of blocks) {
    for (const keyImage of block.keyImages) {
      keyImages.set(keyImage, i * KEY_IMAGE_LENGTH);
      spends.setBigUint64(i * SPEND_LENGTH, block.index, true);
      spends.setBigUint64(i * SPEND_LENGTH + 8, block.timestamp, true);
      i++;
    }
  }
  return { keyImages, spends: new Uint8Array(spends.buffer) };
}
