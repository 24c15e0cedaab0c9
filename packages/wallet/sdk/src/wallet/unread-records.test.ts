import { AccountKey } from "@mobilecoin-ts/account";
import { u64le, utf8 } from "@mobilecoin-ts/crypto";
import { expect, test, vi } from "vitest";
import { createIdempotencyKey } from "../payments/model/random-key.ts";
import { memoryStore } from "../store/memory-store.ts";
import { SealedStore } from "../store/sealed-store.ts";
import { ledgerOfStrangers, MOB } from "../testing/people.ts";
import { openWallet, storeSecretOf } from "./open-wallet.ts";

test.each([{}, { rescan: true }, { history: "paged" }] as const)(
  "a wallet opened with %o neither reads nor changes the receipt records that a rollback needs",
  async (options) => {
    const account = AccountKey.random();
    const network = ledgerOfStrangers(25);
    network.fund(account.defaultSubaddress, [5n * MOB]);
    const store = memoryStore();
    const records = new SealedStore({ store, secret: storeSecretOf(account) });
    // A block count above the ledger's is one that a rescan could consider outdated.
    await records.update("first sync", "", () => u64le(1000n));
    await records.update("receipt message", "ab".repeat(48), () => utf8('"message 1"'));
    const names = await store.names("");
    const readAll = () => Promise.all(names.map((name) => store.get(name)));
    const before = await readAll();

    const get = vi.spyOn(store, "get");
    for (let run = 0; run < 2; run++) {
      await using wallet = await openWallet({ account, network, store, verifyBlocks: false, ...options });
      const payment = await wallet.pay(
        { to: wallet.address, amount: MOB },
        { idempotencyKey: createIdempotencyKey() },
      );
      await payment.confirmed();
      const [receipt] = await payment.receipts();
      expect(await wallet.verifyReceipt(receipt!.text)).toMatchObject({ state: "received" });
      await wallet.recover();
      expect(wallet.rebuilt).toEqual([]);
    }
    expect(get.mock.calls.filter(([name]) => names.includes(name))).toEqual([]);
    expect([names.length, await readAll()]).toEqual([2, before]);
  },
);
