import { AccountKey } from "@mobilecoin-ts/account";
import { type Clock, systemClock } from "@mobilecoin-ts/runtime";
import { expect, test, vi } from "vitest";
import { openLedger, unrelated } from "../../testing/evidence.ts";
import { ledgerOfStrangers, MOB, QUICKLY, walletOf } from "../../testing/people.ts";
import { LedgerReader } from "./ledger-reader.ts";

const verified = { verifiesBlocks: true, readOriginKey: async () => undefined };

test("a key whose old block is stalled waits alone, and does not pay again", async () => {
  const shop = AccountKey.random();
  const invoice = { to: AccountKey.random().defaultSubaddress, amount: MOB };
  const oldKey = { idempotencyKey: "old", ...QUICKLY };
  const ledger = Object.assign(ledgerOfStrangers(), verified);
  ledger.fund(shop.defaultSubaddress, [5n * MOB]);
  await using lost = await walletOf(shop, ledger);
  const paidIn = await (await lost.pay(invoice, oldKey)).confirmed(QUICKLY);
  ledger.fund(invoice.to, [1n]);
  await using restored = await walletOf(shop, ledger);
  await restored.sync();

  const requested = Promise.withResolvers<void>();
  const released = Promise.withResolvers<void>();
  const blocks = ledger.blocks.bind(ledger);
  vi.spyOn(ledger, "blocks").mockImplementation(async function* (from, to) {
    if (from === paidIn) {
      requested.resolve();
      await released.promise;
    }
    yield* blocks(from, to);
  });
  const repeated = restored.pay(invoice, oldKey);
  await requested.promise;
  const prepared = restored.prepare(invoice, { idempotencyKey: "new" });
  expect(await Promise.race([repeated, prepared])).toMatchObject({ id: "new" });

  released.resolve();
  expect(await (await repeated).confirmed(QUICKLY)).toBe(paidIn);
  expect(ledger.proposed).toHaveLength(1);
});

test("a late block fails with its index, delays no retry, and is used once it arrives", async () => {
  const { ledger, source } = await openLedger();
  const block = await source.readBlock(0n);
  const download = Promise.withResolvers<typeof block>();
  const read = vi.spyOn(source, "readBlock").mockReturnValue(download.promise);
  const sleep = vi.fn(async () => {});
  const clock: Clock = { ...systemClock, sleep };
  const reader = new LedgerReader(source, Object.assign(ledger, verified), clock);
  const late = { code: "NodeUnavailable", retryable: true, message: expect.stringContaining("block 0") };
  await expect(reader.contentsOf(0n)).rejects.toMatchObject(late);
  await expect(reader.findOwn(unrelated.publicKey, [0n])).rejects.toMatchObject(late);
  expect(sleep).toHaveBeenCalledTimes(1);

  download.resolve(block);
  const contents = await vi.waitFor(() => reader.contentsOf(0n));
  expect(await contents(unrelated.publicKey)).toBe(unrelated);
  expect(read).toHaveBeenCalledTimes(1);
});
