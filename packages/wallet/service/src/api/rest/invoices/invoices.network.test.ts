import { AccountKey, decodePrintable } from "@mobilecoin-ts/account";
import { wallClock } from "@mobilecoin-ts/runtime";
import { httpApp, readText, sendText, startHttpServer } from "@mobilecoin-ts/service/http";
import { expect, test, vi } from "vitest";
import { z } from "zod";
import { INVOICE_STATES } from "../../../engine/invoices/invoice-state.ts";
import { deriveInvoice, invoiceRecordCodec } from "../../../model/records/invoice-record.ts";
import { InvoiceIndex } from "../../../storage/invoice-index.ts";
import { synced } from "../../../testing/test-engine.ts";
import { EXPIRY, SHOP, TestShop } from "../../../testing/test-shop.ts";
import { invoiceEventJson, invoicePageJson } from "./invoice-json.ts";

const eventPage = z.object({ invoice_events: z.array(invoiceEventJson), cursor: z.string().nullable() });

/** Returns the idempotency keys on each page of a list. */
async function listKeys(shop: TestShop, query: string, after = ""): Promise<string[][]> {
  const { invoices, cursor } = invoicePageJson.parse((await shop.call(`/invoices?${query}${after}`)).body);
  const rest = cursor === null ? [] : await listKeys(shop, query, `&after=${cursor}`);
  return [invoices.map(({ idempotency_key }) => idempotency_key), ...rest];
}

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
  for (const state of INVOICE_STATES) {
    const keys = cases.flatMap((one, i) => (one.state === state ? `order ${i}` : []));
    expect((await listKeys(shop, `state=${state}`)).flat().sort()).toEqual(keys);
  }
  expect(await shop.get(invoices[0]!.id)).toMatchObject({
    received: { value: "0" },
    deposits: [{ amount: { value: "100", token_id: "1" }, is_counted: false, is_late: false }],
  });
});

test("creation is idempotent, validated and forbidden to a read-only key", async () => {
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

test("a key with only the invoices scope creates an invoice and streams its payment", async () => {
  await using shop = await TestShop.open();
  const { secret } = (await shop.call("/keys", { name: "shop", scopes: ["invoices"] })).body;
  const { invoice } = (await shop.call("/invoices", shop.terms("a"), secret)).body;
  const headers = { "x-api-key": secret, accept: "text/event-stream" };
  const { body } = await fetch(`${shop.served.url}/invoices/events`, { headers });
  await shop.pay(invoice, [100n]);
  let received = "";
  for await (const chunk of body!.pipeThrough(new TextDecoderStream())) {
    received += chunk;
    if (received.includes(invoice.id)) break;
  }
  expect(received).toContain(invoice.id);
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
  // The restored service listens on another port.
  const recovered = before.map((one) => ({ ...one, checkout_url: `${shop.served.checkoutUrl}/${one.id}` }));
  await expect.poll(readBoth).toEqual(recovered);

  await shop.engine.removeAccount(shop.accountId);
  expect(await readBoth()).toEqual(recovered.map((one) => ({ ...one, is_watched: false })));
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

test("lists invoices by expiry and state, in pages", async () => {
  await using shop = await TestShop.open();
  for (const [key, seconds] of Object.entries({ c: 10, a: 30, e: -20, b: 20, d: -10 })) {
    const invoice = await shop.create(key, { expires_at: `${shop.now + seconds}` });
    if (key === "b") await shop.pay(invoice, [1n]);
  }
  expect(await listKeys(shop, "limit=2")).toEqual([["a", "b"], ["c", "d"], ["e"]]);
  await expect.poll(() => listKeys(shop, "state=open&limit=1")).toEqual([["a"], ["c"]]);
  expect(await listKeys(shop, `expires_from=${shop.now - 10}&expires_before=${shop.now + 20}`)).toEqual([
    ["c", "d"],
  ]);
  for (const query of ["status=open", "state=cancelled", "after=1", "limit=0"])
    expect((await shop.call(`/invoices?${query}`)).status).toBe(400);
});

test("a relative expiry can be retried, and a cancellation survives a payment and a recovery", async () => {
  await using shop = await TestShop.open();
  const withoutInvoice = await shop.backUp();
  const relative = { expires_at: undefined, expires_in: "900" };
  const invoice = await shop.create("a", relative);
  const { id } = invoice;
  const beforeCancelling = await shop.backUp();
  shop.now += 5;
  expect(await shop.create("a", relative)).toMatchObject({
    id,
    expires_at: `${EXPIRY}`,
    cancelled_at: null,
    checkout_url: `${shop.served.checkoutUrl}/${id}`,
  });
  expect((await shop.call("/invoices", { ...shop.terms("a"), ...relative, expires_in: "60" })).status).toBe(
    409,
  );

  const cancelled_at = `${shop.now}`;
  await shop.call("/invoices/cancel", { id });
  shop.now += 5;
  await shop.pay(invoice, [100n]);
  const result = { state: "paid", cancelled_at, expires_at: `${EXPIRY}` };
  expect((await shop.call("/invoices/cancel", { id })).body.invoice).toMatchObject(result);
  expect((await shop.call("/invoices/events")).body.invoice_events).toMatchObject([{ invoice: result }]);

  for (const backup of [withoutInvoice, beforeCancelling]) {
    await shop.restore(backup);
    // An ordinary retry arrives before the recovery.
    await shop.create("a", relative);
    await expect.poll(() => shop.get(id)).toMatchObject({ state: "paid" });
    expect((await shop.call("/invoices/cancel", { id })).status).toBe(409);
    await shop.create("a", { cancelled_at, first_block_index: invoice.first_block_index });
    expect(await shop.create("a", relative)).toMatchObject(result);
  }
});

test("a restart and its first events read no old invoice, and later payments are still found", async () => {
  await using shop = await TestShop.open();
  const invoices = await Promise.all(["a", "b", "c"].map((key) => shop.create(key)));
  for (const invoice of invoices) await shop.pay(invoice, [100n]);
  const { cursor } = (await shop.call("/invoices/events")).body;
  shop.now = EXPIRY + 1_000_000;
  using decode = vi.spyOn(invoiceRecordCodec, "decode");
  await shop.restart();
  await synced(shop.engine, shop.ledger);
  expect((await shop.call(`/invoices/events?after=${cursor}`)).body.invoice_events).toEqual([]);
  expect(decode).not.toHaveBeenCalled();
  await shop.engine.invoices.updateWatches(shop.now);
  await shop.pay(invoices[0]!, [1n]);
  expect(await shop.get(invoices[0]!.id)).toMatchObject({ state: "overpaid", is_watched: true });
});

test("the watcher decides whether a payment is late if the ledger has no timestamps", async () => {
  await using shop = await TestShop.open();
  shop.ledger.readTime = () => undefined;
  let queries = 0;
  shop.watcher = {
    signatures: () => [],
    blockTimestamp: () => ({
      result: queries++ === 0 ? "WatcherBehind" : "TimestampFound",
      timestamp: BigInt(EXPIRY),
    }),
  };
  await shop.restart();
  const invoice = await shop.create("a");
  await shop.pay(invoice, [100n]);
  expect(await shop.get(invoice.id)).toMatchObject({
    state: "paid_late",
    deposits: [{ received_at: `${EXPIRY}` }],
  });
});

test.for([
  { polledAt: EXPIRY, state: "paid_late" },
  { polledAt: EXPIRY - 1, state: "paid" },
  { polledAt: EXPIRY, hasQuorum: false, state: "paid" },
  { polledAt: EXPIRY, signedAt: BigInt(EXPIRY - 1), state: "paid" },
  { polledAt: EXPIRY + 60, state: "paid" },
])("an undated payment is late only if a poll after the expiry lacked its block (%o)", async (story) => {
  using now = vi.spyOn(wallClock, "now").mockReturnValue((EXPIRY - 900) * 1000);
  await using shop = await TestShop.open();
  const { ledger } = shop;
  ledger.readTime = () => story.signedAt;
  if (story.hasQuorum === false) ledger.findQuorumBlockCount = () => undefined;
  shop.watcher = { signatures: () => [], blockTimestamp: () => ({ result: "Unavailable", timestamp: 0n }) };
  const [early, invoice] = [await shop.create("early"), await shop.create("a")];
  await shop.pay(early, [100n]);
  now.mockReturnValue(story.polledAt * 1000);
  await shop.restart();
  await synced(shop.engine, ledger);

  await shop.engine.close();
  ledger.fund(SHOP.subaddress(BigInt(invoice.subaddress_index)), [100n]);
  // In the last story, this corrects a clock that was ahead.
  now.mockReturnValue((EXPIRY + 1) * 1000);
  await shop.restart();
  await synced(shop.engine, ledger);
  expect((await listKeys(shop, `state=${story.state}`)).flat()).toContain("a");
  expect((await shop.get(early.id)).state).toBe("paid");
});

/** Gives the shop a ledger without timestamps, and a watcher that is behind until the result's `signedAt` is set. */
async function useLaggingWatcher(shop: TestShop) {
  const watcher: { queries: number; signedAt?: bigint } = { queries: 0 };
  shop.ledger.readTime = () => undefined;
  shop.watcher = {
    signatures: () => [],
    blockTimestamp() {
      watcher.queries++;
      const { signedAt } = watcher;
      return {
        result: signedAt === undefined ? "WatcherBehind" : "TimestampFound",
        timestamp: signedAt ?? 0n,
      };
    },
  };
  await shop.restart();
  return watcher;
}

test.for([
  { signedAt: 999n, state: "paid", isRecreated: false },
  { signedAt: 1000n, state: "paid_late", isRecreated: false },
  { signedAt: 1000n, state: "paid_late", isRecreated: true },
])(
  "a payment to an expired invoice waits for a watcher that is far behind (%o)",
  async ({ signedAt, state, isRecreated }) => {
    await using shop = await TestShop.open();
    const watcher = await useLaggingWatcher(shop);
    const { subaddressIndex } = deriveInvoice({ keys: SHOP, mainAddress: SHOP.defaultSubaddress }, "a");
    const pay = () => shop.ledger.fund(SHOP.subaddress(subaddressIndex), [100n]);
    if (isRecreated) pay();
    await synced(shop.engine, shop.ledger);
    const { id } = await shop.create("a", { expires_at: "1000" });
    if (!isRecreated) pay();
    await expect.poll(() => watcher.queries).toBeGreaterThan(0);
    shop.skippedMs = 10_000;
    const queries = watcher.queries + 20;
    const isRecorded = () => shop.engine.lastDepositCursor !== undefined;
    await expect.poll(() => watcher.queries > queries || isRecorded()).toBe(true);
    expect((await shop.get(id)).deposits).toEqual([]);
    watcher.signedAt = signedAt;
    await expect
      .poll(() => shop.get(id))
      .toMatchObject({ state, deposits: [{ received_at: `${signedAt}` }] });
  },
);

test.for([
  { value: 100n, state: "paid", causes: ["deposit"] },
  { value: 1n, state: "expired", causes: ["deposit", "expiry"] },
])("only its own invoice waits for a payment's timestamp ($state)", async ({ value, state, causes }) => {
  await using shop = await TestShop.open();
  const watcher = await useLaggingWatcher(shop);
  const waiting = await shop.create("a", { expires_at: "1000" });
  const unpaid = await shop.create("b", { expires_at: "1001" });
  const skipWait = () =>
    expect
      .poll(() => {
        shop.skippedMs += shop.engine.syncStatus.state === "scanning" ? 5_000 : 0;
        return shop.engine.networkState().then(() => shop.engine.syncStatus);
      })
      .toMatchObject({ isSynced: true, isReady: true });
  const read = async (path: string, after?: string) =>
    (await shop.call(after ? `${path}?after=${after}` : path)).body;
  shop.ledger.fund(SHOP.subaddress(BigInt(waiting.subaddress_index)), [value]);
  shop.ledger.fund(SHOP.defaultSubaddress, [7n]);
  await skipWait();
  shop.now++;
  const [{ deposits }, { invoice_events: events }] = [
    await read("/deposits"),
    await read("/invoices/events"),
  ];
  expect(deposits).toMatchObject([{ amount: { value: "7" } }]);
  expect(events).toMatchObject([{ cause: "expiry", invoice: { id: unpaid.id } }]);

  await shop.restart();
  await skipWait();
  expect(await shop.get(waiting.id)).toMatchObject({ state: "unknown", deposits: [] });
  watcher.signedAt = 999n;
  shop.now += 5;
  await expect.poll(() => shop.get(waiting.id)).toMatchObject({ state });
  expect((await read("/deposits", deposits[0].cursor)).deposits).toMatchObject([{ received_at: "999" }]);
  await expect
    .poll(async () => (await read("/invoices/events", events[0].cursor)).invoice_events)
    .toMatchObject(causes.map((cause) => ({ cause, invoice: { id: waiting.id, state } })));
});

test("a payment that is found before the expiry does not need the watcher", async () => {
  await using shop = await TestShop.open();
  const watcher = await useLaggingWatcher(shop);
  const invoice = await shop.create("a", { expires_at: `${2 ** 32 - 1}` });
  const paying = shop.pay(invoice, [100n]);
  await expect.poll(() => watcher.queries).toBeGreaterThan(0);
  shop.skippedMs = 10_000;
  await paying;
  expect(await shop.get(invoice.id)).toMatchObject({ state: "paid", deposits: [{ received_at: null }] });
});

test("a list reads the deposits of all its invoices together", async () => {
  await using shop = await TestShop.open();
  await shop.pay(await shop.create("a"), [1n, 2n]);
  await shop.pay(await shop.create("b", { expires_at: `${EXPIRY - 1}` }), [4n]);
  using reads = vi.spyOn(InvoiceIndex.prototype, "readDeposits");
  expect((await shop.call("/invoices")).body.invoices).toMatchObject([
    { received: { value: "3" } },
    { received: { value: "4" } },
  ]);
  expect(reads).toHaveBeenCalledOnce();
});

test("a statement names the order of each payment to an invoice", async () => {
  await using shop = await TestShop.open();
  const [first, second] = await Promise.all([shop.create("order-1"), shop.create("order-2")]);
  for (const payee of [second, { subaddress_index: "0" }, first, second]) await shop.pay(payee, [100n]);
  const { body } = await shop.call(`/statement?account_id=${shop.accountId}`);
  expect(body.movements).toMatchObject(
    ["order-2", "Main", "order-1", "order-2"].map((comment) => ({ comment })),
  );
});
