import { bytesToHex } from "@mobilecoin-ts/crypto";
import type { BlockContents } from "@mobilecoin-ts/ledger";
import type { RepeatedKey } from "./report.ts";

/** Maps each key image and output public key to the index of the first block that contains it. */
export type SeenKeys = Map<string, string>;

/** Returns the keys that appear twice in the block or are already in `seen`, and adds the new keys to `seen`. */
export function repeatedKeys(contents: BlockContents, blockIndex: bigint, seen: SeenKeys): RepeatedKey[] {
  const keys = [
    ...contents.keyImages.map((key, i) => ({ field: `keyImages[${i}]`, key: `image ${bytesToHex(key)}` })),
    ...contents.outputs.map(({ publicKey }, i) => ({
      field: `outputs[${i}].publicKey`,
      key: `output ${bytesToHex(publicKey)}`,
    })),
  ];
  return keys.flatMap(({ field, key }) => {
    const before = seen.get(key);
    if (before !== undefined) return [{ field, blockIndex: before }];
    seen.set(key, `${blockIndex}`);
    return [];
  });
}
