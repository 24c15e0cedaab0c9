import { AccountKey } from "@mobilecoin-ts/account";
import { expect, test, vi } from "vitest";
import { BlockFollower } from "../engine/block-follower.ts";
import { otherStore } from "../engine/ledger/chain-guard.ts";
import { synced } from "../testing/test-engine.ts";
import { EXPIRY, TestShop } from "../testing/test-shop.ts";

test("invoices follow their keys to an account with other Fog settings", async () => {
  await using shop = await TestShop.open();
  const invoice = await shop.create("a");
  await shop.pay(invoice, [60n]);
  await shop.engine.removeAccount(shop.accountId);
  const fog = { reportUrl: "fog://fog.invalid", reportId: "", authoritySpki: new Uint8Array(32).fill(1) };
  const account = await shop.engine.importAccount({ rootEntropy: new Uint8Array(32).fill(9) }, { fog });
  expect(account.id).not.toBe(shop.accountId);
  shop.accountId = account.id;
  await shop.pay(invoice, [40n]);
  expect(account.balances().get(0n)?.unspent).toBe(100n);
  expect(await shop.create("a")).toMatchObject({ state: "paid", account_id: account.id, link: invoice.link });
  expect((await shop.call("/invoices/events")).body.invoice_events).toHaveLength(2);
  expect((await fetch(`${shop.served.checkoutUrl}/${invoice.id}`)).status).toBe(200);
});

test("a payment to the same subaddress index of another account is not counted", async () => {
  await using shop = await TestShop.open();
  const invoice = await shop.create("a");
  const [accountKey, index] = [AccountKey.random(), BigInt(invoice.subaddress_index)];
  await (await shop.engine.importAccount({ accountKey })).lookAt(index);
  shop.ledger.fund(accountKey.subaddress(index), [100n]);
  await synced(shop.engine, shop.ledger);
  expect(await shop.engine.reads.deposits(undefined, 10)).toHaveLength(1);
  expect((await shop.get(invoice.id)).state).toBe("open");
  expect((await shop.call("/invoices/events")).body.invoice_events).toEqual([]);
});

test("a paid invoice that is recreated after its expiry is never reported as expired", async () => {
  await using shop = await TestShop.open();
  const backup = await shop.backUp();
  const lost = await shop.create("lost");
  await shop.pay(lost, [100n]);
  shop.now = EXPIRY + 60;
  await shop.restore(backup);
  await synced(shop.engine, shop.ledger);
  expect((await shop.create("lost")).state).not.toBe("expired");
  await expect.poll(async () => (await shop.get(lost.id)).state).toBe("paid");
});

test("a clock that was ahead does not delay the expiry events of later invoices", async () => {
  await using shop = await TestShop.open();
  const readEvents = async () => (await shop.call("/invoices/events")).body.invoice_events;
  await synced(shop.engine, shop.ledger);
  shop.now += 864_000;
  await readEvents();
  shop.now -= 864_000;
  await shop.create("a");
  shop.now = EXPIRY;
  await expect.poll(readEvents).toMatchObject([{ cause: "expiry" }]);
});

test("a paid invoice does not appear unpaid while the ledger does not match the store", async () => {
  await using shop = await TestShop.open();
  const invoice = await shop.create("a");
  await shop.pay(invoice, [100n]);
  using problem = vi.spyOn(BlockFollower.prototype, "chainProblem", "get");
  problem.mockReturnValue(otherStore("a private reason"));
  expect((await shop.call(`/invoices?id=${invoice.id}`)).body.error.code).toBe("LedgerMismatch");
  expect((await shop.call("/invoices/events")).body.invoice_events).toEqual([]);
  const page = await fetch(`${shop.served.checkoutUrl}/${invoice.id}`);
  expect(page.ok).toBe(false);
  expect(await page.text()).not.toContain("a private reason");
});
