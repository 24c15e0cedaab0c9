import { readFileSync } from "node:fs";
import { join } from "node:path";
import { zstdDecompressSync } from "node:zlib";
import { memoryStore } from "@mobilecoin-ts/sdk";
import { expect, test } from "vitest";
import { createLedger } from "../record-release/ledger-vectors.ts";
import {
  FIRST_LOGGED_BLOCK,
  NEXT_BLOCK,
  openCheckingWallet,
  SPEND_CHECKS_FILE,
  SPENDING_BLOCK,
  SPENT_SUBADDRESS,
  spendChecksSchema,
  UNSPENT_SUBADDRESS,
} from "../record-release/spend-checks.ts";
import { describeReleases } from "./released.ts";

describeReleases(
  "spend checks",
  (released) => {
    test("continue at the stored block, and release only the unspent output", async () => {
      const json = zstdDecompressSync(readFileSync(join(released, SPEND_CHECKS_FILE))).toString();
      const { blocks, records } = spendChecksSchema.parse(JSON.parse(json));
      const store = memoryStore();
      for (const [name, value] of Object.entries(records))
        await store.update(name, () => new Uint8Array(Buffer.from(value, "base64")));

      const reads: bigint[] = [];
      await using wallet = await openCheckingWallet(createLedger(blocks), store, (index) =>
        reads.push(index),
      );
      expect((await wallet.sync()).unspent).toEqual([]);
      expect(wallet.owned().spendChecks.findRange()).toEqual({ from: NEXT_BLOCK, to: FIRST_LOGGED_BLOCK });

      reads.length = 0;
      const { outputs } = await wallet.recover();
      expect(outputs.map(({ subaddressIndex, spentIn }) => [subaddressIndex, spentIn])).toEqual([
        [UNSPENT_SUBADDRESS, undefined],
        [SPENT_SUBADDRESS, SPENDING_BLOCK],
      ]);
      expect(reads[0]).toBe(NEXT_BLOCK);
    });
  },
  SPEND_CHECKS_FILE,
);
