import { openWallet } from "@mobilecoin-ts/sdk";
import { expect, test } from "vitest";
import { GIFTS_FILE, giftsSchema, listGifts } from "../record-release/gifts.ts";
import { ACCOUNTS } from "../record-release/ledger-scenarios.ts";
import { createLedger } from "../record-release/ledger-vectors.ts";
import { loadStore } from "../record-release/store-records.ts";
import { describeReleases, readCompressedJson } from "./released.ts";

describeReleases(
  "gifts",
  (released) => {
    test("keep their codes and states, and the unclaimed one can be cancelled", async () => {
      const { blocks, records, gifts, balance } = giftsSchema.parse(readCompressedJson(released, GIFTS_FILE));
      const network = createLedger(blocks);
      network.validates = true;
      const store = await loadStore(records);
      await using wallet = await openWallet({ account: ACCOUNTS.payer, network, store });
      expect([wallet.snapshot.balance().total, wallet.rebuilt]).toEqual([BigInt(balance), []]);
      expect(await listGifts(wallet)).toEqual(gifts);

      const { code } = gifts.find(({ state }) => state === "claimable")!;
      await (await wallet.gifts.cancel(code)).confirmed();
      expect(await wallet.gifts.inspect(code)).toMatchObject({ state: "cancelled" });
    });
  },
  GIFTS_FILE,
);
