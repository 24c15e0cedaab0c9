import { mkdirSync, readFileSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { gunzipSync } from "node:zlib";
import type { BlockData } from "@mobilecoin-ts/ledger";
import { rebuilt, sampleChain } from "@mobilecoin-ts/ledger/testing";

/**
 * Writes `oldLedgerChain` to a directory as LMDB 0.9 stored it. The fixture includes multi-page trees and a value on
 * overflow pages.
 */
export function writeOldLedger(directory: string): void {
  mkdirSync(directory, { recursive: true });
  const file = readFileSync(new URL("./old-ledger.mdb.gz", import.meta.url));
  writeFileSync(join(directory, "data.mdb"), gunzipSync(file));
}

/** Returns the blocks in that fixture. The last block spends many key images. */
export function oldLedgerChain(): readonly BlockData[] {
  const chain = sampleChain({ blockCount: 3, outputsPerBlock: 24 });
  const last = chain.at(-1)!;
  const keyImages = Array.from({ length: 140 }, (_, i) => new Uint8Array(32).fill(i + 1));
  return [
    ...chain.slice(0, -1),
    { ...rebuilt(last, {}, { keyImages }), signature: undefined, metadata: undefined },
  ];
}
