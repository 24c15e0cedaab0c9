import { expect, test } from "vitest";
import { createLedger } from "../record-release/ledger-vectors.ts";
import {
  FIRST_LOGGED_BLOCK,
  NEXT_BLOCK,
  openCheckingWallet,
  SPEND_CHECKS_FILE,
  SPENDING_BLOCK,
  SPENT_SUBADDRESS,
  UNSPENT_SUBADDRESS,
} from "../record-release/spend-checks.ts";
import { loadStore, storeOnChainSchema } from "../record-release/store-records.ts";
import { describeReleases, readCompressedJson } from "./released.ts";

describeReleases(
  "spend checks",
  (released) => {
    test("continue at the stored block, and release only the unspent output", async () => {
      const { blocks, records } = storeOnChainSchema.parse(readCompressedJson(released, SPEND_CHECKS_FILE));
      const store = await loadStore(records);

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
