import { AccountKey, decodePrintable } from "@mobilecoin-ts/account";
import { httpApp, readText, sendText, startHttpServer } from "@mobilecoin-ts/service/http";
import { expect, test } from "vitest";
import { z } from "zod";
import { deriveInvoice } from "../engine/invoices/invoice-record.ts";
import { EXPIRY, SHOP, TestShop } from "../testing/test-shop.ts";
import { invoiceEventJson } from "./invoice-json.ts";

const eventPage = z.object({ invoice_events: z.array(invoiceEventJson), cursor: z.string().nullable() });

test("the state follows the deposits, their block times and the service's clock", async () => {
  await using shop = await TestShop.open();
  const cases = [
    { state: "expired", before: "open", onTime: [], late: [] },
    { state: "expired", before: "partly_paid", onTime: [99n], late: [] },
    { state: "paid", before: "paid", onTime: [60n, 40n], late: [] },
    { state: "overpaid", before: "overpaid", onTime: [101n], late: [] },
    { state: "overpaid", before: "paid", onTime: [100n], late: [1n] },
    { state: "paid_late", before: "partly_paid", onTime: [99n], late: [1n] },
  ];
  const invoices = await Promise.all(cases.map((_, i) => shop.create(`order ${i}`)));
  const readStates = () => Promise.all(invoices.map(async ({ id }) => (await shop.get(id)).state));
  shop.now = EXPIRY - 1;
  for (const [i, { onTime }] of cases.entries()) await shop.pay(invoices[i]!, onTime);
  await shop.pay(invoices[0]!, [100n], 1n);
  expect(await readStates()).toEqual(cases.map(({ before }) => before));
  shop.now = EXPIRY;
  for (const [i, { late }] of cases.entries()) await shop.pay(invoices[i]!, late);
  await expect.poll(readStates).toEqual(cases.map(({ state }) => state));
  expect(await shop.get(invoices[0]!.id)).toMatchObject({
    received: { value: "0" },
    deposits: [{ amount: { value: "100", token_id: "1" }, is_counted: false, is_late: false }],
  });
});

test("creation is idempotent, validated and needs the build scope", async () => {
  await using shop = await TestShop.open();
  const [first, second] = await Promise.all([shop.create("a"), shop.create("a")]);
  expect([second.id, second.link]).toEqual([first.id, first.link]);
  await expect.poll(() => shop.create("a")).toEqual({ ...first, state: "open" });
  expect(decodePrintable(first.payment_request)).toMatchObject({
    request: { value: 100n, tokenId: 0n, memo: "Order 7", paymentId: BigInt(first.subaddress_index) },
  });
  const post = (changes: object, key?: string) =>
    shop.call("/invoices", { ...shop.terms("a"), ...changes }, key);
  expect(await post({ reference: "other" })).toMatchObject({
    status: 409,
    body: { error: { code: "InvoiceConflict", message: expect.stringContaining("reference") } },
  });
  for (const changes of [
    { amount: { value: "0", token_id: "0" } },
    { amount: { value: "1" } },
    { expires_at: `${EXPIRY}000` },
    { idempotency_key: " " },
    { reference: "x".repeat(201) },
    { expiry: "1" },
  ])
    expect(await post(changes)).toMatchObject({ status: 400, body: { error: { code: "InvalidArgument" } } });
  const { secret } = (await shop.call("/keys", { name: "reader", scopes: ["read"] })).body;
  expect((await post({}, secret)).status).toBe(403);
  expect((await shop.call(`/invoices?id=${first.id}`, undefined, secret)).status).toBe(200);
  expect((await shop.call(`/invoices?id=${first.id}`, undefined, "wrong")).status).toBe(401);
  expect((await shop.call("/invoices?id=none")).status).toBe(404);
  expect((await shop.call("/invoices/events?after=none")).body.error.code).toBe("UnknownCursor");
  const { paths } = (await shop.call("/invoices/openapi.json")).body;
  expect(paths["/invoices"].post.requestBody.content["application/json"].schema.required).toContain("amount");
  await shop.engine.account(shop.accountId).requireSpendSubaddress(true);
  expect((await post({ idempotency_key: "b" })).body.error.message).toContain("spend subaddress");
});

test("the feed and webhooks report each deposit and each unpaid expiry once", async () => {
  await using shop = await TestShop.open();
  const delivered: string[] = [];
  const app = httpApp().post("/", async (c) => {
    delivered.push(invoiceEventJson.parse(JSON.parse(await readText(c.env.incoming, 100_000))).id);
    return sendText(c, 200, "");
  });
  await using receiver = await startHttpServer({ host: "127.0.0.1", port: 0, app });
  await shop.call("/webhooks", { url: receiver.url, topic: "invoices", allow_private: true });
  const [paid, unpaid] = [await shop.create("paid"), await shop.create("unpaid")];
  const events: z.output<typeof invoiceEventJson>[] = [];
  const readEvents = async () => {
    const after = events.length === 0 ? "" : `&after=${events.at(-1)?.cursor}`;
    events.push(
      ...eventPage.parse((await shop.call(`/invoices/events?limit=1${after}`)).body).invoice_events,
    );
    return events.map(({ cause, invoice }) => `${cause} ${invoice.idempotency_key} ${invoice.state}`);
  };
  shop.ledger.fund(SHOP.defaultSubaddress, [5n]);
  await shop.pay(paid, [100n]);
  const expected = ["deposit paid paid"];
  await expect.poll(readEvents).toEqual(expected);
  shop.now = EXPIRY + 10;
  expected.push("expiry unpaid expired");
  await expect.poll(readEvents).toEqual(expected);
  await expect.poll(() => delivered.length).toBe(2);
  // This invoice has already expired, as one that is recreated after a restore may have.
  await shop.create("recreated");
  shop.now += 5;
  await shop.pay(unpaid, [100n]);
  expected.push("deposit unpaid paid_late", "expiry recreated expired");
  await expect.poll(async () => (await readEvents()).toSorted()).toEqual(expected.toSorted());
  await expect.poll(() => delivered.toSorted()).toEqual(events.map(({ id }) => id).toSorted());
});

test("a restored service never reuses a subaddress, and a repeated request recovers a lost invoice", async () => {
  await using shop = await TestShop.open();
  const kept = await shop.create("kept");
  const backup = await shop.backUp();
  const [lost, unpaid] = [await shop.create("lost"), await shop.create("unpaid")];
  await shop.pay(kept, [100n]);
  await shop.pay(lost, [100n]);
  const before = [await shop.get(kept.id), await shop.get(lost.id)];
  await shop.restore(backup);
  const fresh = await shop.create("fresh");
  expect(new Set([kept, lost, unpaid, fresh].map(({ address }) => address)).size).toBe(4);
  await shop.create("lost");
  const readBoth = async () => [await shop.get(kept.id), await shop.get(lost.id)];
  await expect.poll(readBoth).toEqual(before);

  await shop.engine.removeAccount(shop.accountId);
  expect(await readBoth()).toEqual(before);
  await shop.engine.importAccount({ accountKey: SHOP });
  await shop.pay(fresh, [100n]);
  expect((await shop.get(fresh.id)).state).toBe("paid");
  expect(shop.engine.account(shop.accountId).balances().get(0n)?.unspent).toBe(300n);
});

test("ids and subaddresses depend on the account and the idempotency key, and never change", () => {
  const mainAddress = SHOP.defaultSubaddress;
  const derived = deriveInvoice({ keys: SHOP, mainAddress }, "order-1");
  expect(derived).toEqual({ id: "13157bebe5617dc451db1951b39646d6", subaddressIndex: 5618814066186404600n });
  expect(deriveInvoice({ keys: SHOP.viewAccountKey(), mainAddress }, "order-1")).toEqual(derived);
  expect(deriveInvoice({ keys: AccountKey.random(), mainAddress }, "order-1").id).not.toBe(derived.id);
});
