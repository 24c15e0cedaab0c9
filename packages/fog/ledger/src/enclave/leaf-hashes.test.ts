import { concat } from "@mobilecoin-ts/crypto";
import { txOutMerkleLeaf } from "@mobilecoin-ts/transaction";
import * as fc from "fast-check";
import { expect, test } from "vitest";
import { randomTxOuts } from "../testing/random-tx-outs.ts";
import { packTxOuts } from "../testing/sample-tx-outs.ts";
import { LeafHasher } from "./leaf-hashes.ts";

test("hashes records of every layout as the schema hashes their outputs", async () => {
  const hasher = new LeafHasher();
  await fc.assert(
    fc.property(fc.array(randomTxOuts), (txOuts) => {
      // A call's payload can start at any offset.
      const records = concat(Uint8Array.of(1), packTxOuts(txOuts)).subarray(1);
      expect(hasher.hash(records)).toEqual(concat(...txOuts.map(txOutMerkleLeaf)));
    }),
    { seed: 1, numRuns: 60 },
  );
});
