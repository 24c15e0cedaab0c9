import { concat } from "@mobilecoin-ts/crypto";
import * as fc from "fast-check";
import { expect, test } from "vitest";
import { packSpends, type SpentBlock } from "../testing/pack-spends.ts";
import { SpendBatcher } from "./spend-batcher.ts";

const anyBlock = fc.record({
  keyImages: fc.array(fc.uint8Array({ minLength: 32, maxLength: 32 }), { maxLength: 4 }),
  time: fc.oneof(fc.maxSafeNat(), fc.bigInt(0n, 2n ** 64n - 1n)),
  endsBatch: fc.boolean(),
});

test("each batch equals the result of `packSpends` for its blocks", async () => {
  const property = fc.property(fc.bigInt(0n, 2n ** 40n), fc.array(anyBlock), (start, blocks) => {
    const keyImages = concat(...blocks.flatMap((block) => block.keyImages));
    let total = 0;
    const ends = Uint32Array.from(blocks, (block) => {
      total += block.keyImages.length;
      return total;
    });
    const batcher = new SpendBatcher({ keyImages, ends }, start);
    let batch: SpentBlock[] = [];
    for (const [i, block] of blocks.entries()) {
      const index = start + BigInt(i);
      batch.push({ index, timestamp: BigInt(block.time), keyImages: block.keyImages });
      batcher.addBlock(block.time);
      const expected = packSpends(batch);
      expect([batcher.nextBlock, batcher.size]).toEqual([index + 1n, expected.keyImages.length / 32]);
      if (!block.endsBatch) continue;
      expect(batcher.take()).toEqual(expected);
      batch = [];
    }
  });
  await fc.assert(property, { seed: 133 });
});
