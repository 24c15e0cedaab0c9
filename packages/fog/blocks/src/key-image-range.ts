import type { BlockProvider, KeyImageRange } from "./block-provider.ts";

const KEY_IMAGE_LENGTH = 32;

/**
 * Returns the key images and times of `count` blocks from `start`, up to the first block that the ledger does not have.
 * It uses the provider's fastest method.
 *
 * @throws BlockProviderError
 */
export async function readKeyImageRange(
  provider: BlockProvider,
  start: bigint,
  count: number,
): Promise<KeyImageRange> {
  if (provider.keyImageRange !== undefined) return provider.keyImageRange(start, count);
  const indices = Array.from({ length: count }, (_, i) => start + BigInt(i));
  const { blocks, latestBlock } = await (provider.keyImages?.(indices) ?? provider.blocks(indices));

  const found: Uint8Array[] = [];
  const ends: number[] = [];
  const times: KeyImageRange["times"][number][] = [];
  for (const block of blocks) {
    if (block === undefined) break;
    for (const keyImage of block.keyImages) found.push(keyImage);
    ends.push(found.length);
    times.push(block.timestamp);
  }
  const keyImages = new Uint8Array(found.length * KEY_IMAGE_LENGTH);
  for (const [i, keyImage] of found.entries()) keyImages.set(keyImage, i * KEY_IMAGE_LENGTH);
  return { keyImages, ends: Uint32Array.from(ends), times, latestBlock };
}
