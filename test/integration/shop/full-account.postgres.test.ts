import type { Invoice } from "@mobilecoin-ts/client/service";
import { assert, expect, onTestFinished, test, vi } from "vitest";
import { RecordStore } from "../../../packages/wallet/service/src/storage/database/record-store.ts";
import { FEE, MOB } from "../../../packages/wallet/service/src/testing/test-engine.ts";
import { hasPostgres, temporaryPostgres } from "../../testkit/postgres/temporary-postgres.ts";
import { FogShop, PATIENTLY } from "./fog-shop.ts";

const order = (shop: FogShop, idempotency_key: string, expires_in: number) =>
  shop.api.invoices.create({ account_id: shop.accountId, idempotency_key, amount: "1 MOB", expires_in });

function pay(shop: FogShop, { subaddress_index }: Invoice, value: bigint): void {
  const account = shop.service.engine.account(shop.accountId);
  shop.network.fund(account.addressAt(BigInt(subaddress_index)), [value]);
}

/** Returns the keys of the unwatched invoices, the reported number of dropped ones and the balance. */
async function readBooks(shop: FogShop) {
  await shop.synced();
  const invoices = await Array.fromAsync(shop.api.invoices.list());
  const { coverage, balance_per_token } = await shop.readStatus();
  return {
    unwatched: invoices.flatMap((one) => (one.is_watched ? [] : one.idempotency_key)).sort(),
    dropped: coverage?.dropped_invoice_count,
    balance: BigInt(balance_per_token[0]?.unspent ?? 0),
  };
}

/** Holds back Fog view's responses to queries with search keys, until `release` is called. */
function holdSearches({ network: { view } }: FogShop) {
  const { query } = view;
  const [reached, released] = [Promise.withResolvers<void>(), Promise.withResolvers<void>()];
  vi.spyOn(view, "query").mockImplementation(async (request) => {
    const response = await query(request);
    if (view.queries.at(-1) === 0) return response;
    reached.resolve();
    return released.promise.then(() => response);
  });
  return { reached: reached.promise, release: released.resolve, [Symbol.dispose]: released.resolve };
}

test.for(["SQLite", "PostgreSQL"])(
  "a full account on %s drops the oldest ended invoices",
  async (store, { skip }) => {
    skip(store === "PostgreSQL" && !hasPostgres(), "PostgreSQL is not installed");
    using postgres = store === "PostgreSQL" ? temporaryPostgres() : undefined;
    await using shop = await FogShop.open(postgres ? { database: { url: postgres.url } } : {});
    const [funded, unpaid, dusty, cancelled] = await Promise.all([
      order(shop, "funded", 100),
      order(shop, "unpaid", 300),
      order(shop, "dusty", 200),
      order(shop, "cancelled", 9_000),
    ]);
    pay(shop, funded, 10n * FEE);
    pay(shop, dusty, 10n * FEE - 1n);
    let balance = 20n * FEE - 1n;
    await shop.fill(4);
    const isFull = { code: "AccountFull", retryable: true };
    await expect(order(shop, "a", 9_000)).rejects.toMatchObject(isFull);

    await shop.skip(1_000);
    await shop.api.invoices.cancel(cancelled.id);
    await shop.skip(1_000);
    await order(shop, "a", 9_000);
    expect(await readBooks(shop)).toEqual({ unwatched: ["dusty"], dropped: "1", balance });
    await order(shop, "b", 9_000);
    pay(shop, unpaid, MOB);
    const afterDrops = { unwatched: ["dusty", "unpaid"], dropped: "2", balance };
    expect(await readBooks(shop)).toEqual(afterDrops);
    await shop.failOver();
    expect(await readBooks(shop)).toEqual(afterDrops);
    const events = await Array.fromAsync(shop.api.invoices.events());
    expect(events.map(({ invoice }) => invoice.state)).toEqual(Array(5).fill("expired"));

    // The recheck takes the last free place, and its invoice is not dropped again during the search.
    {
      using searches = holdSearches(shop);
      await shop.service.engine.invoices.recheck(unpaid.id, shop.now);
      await searches.reached;
      await expect(order(shop, "c", 9_000)).rejects.toMatchObject(isFull);
    }
    balance += MOB;
    expect(await readBooks(shop)).toEqual({ unwatched: ["cancelled", "dusty"], dropped: "2", balance });
    expect(await shop.api.invoices.get(unpaid.id)).toMatchObject({ state: "paid_late" });
    await expect(order(shop, "c", 9_000)).rejects.toMatchObject(isFull);
  },
);

test("an invoice is not dropped before the service has synced past its expiry", async () => {
  await using shop = await FogShop.open({});
  const invoice = await order(shop, "paid in time", 100);
  await shop.fill(1);
  await shop.skip(99);
  shop.network.isHeldBack = true;
  pay(shop, invoice, MOB);
  const { engine } = shop.service;
  await engine.networkState();
  await expect.poll(() => engine.syncStatus.depositAgeMs, PATIENTLY).toBeGreaterThan(1_000);
  vi.setSystemTime(Date.now() + 1_000);
  await expect(order(shop, "next", 900)).rejects.toMatchObject({ code: "AccountFull" });
  shop.network.feed("view");
  shop.network.feed("ledger");
  await expect.poll(() => shop.api.invoices.get(invoice.id), PATIENTLY).toMatchObject({ state: "paid" });
});

test("an invoice that ended before Fog fell behind still makes room", async () => {
  await using shop = await FogShop.open({});
  const invoice = await order(shop, "unpaid", 100);
  await shop.fill(1);
  await shop.skip(1_000);
  expect(await shop.api.invoices.get(invoice.id)).toMatchObject({ state: "expired" });
  shop.network.isHeldBack = true;
  for (let i = 0; i < 30; i++) shop.network.fund(shop.createKey().defaultSubaddress, [1n]);
  const { engine } = shop.service;
  await engine.networkState();
  await expect.poll(() => engine.syncStatus.isReady, PATIENTLY).toBe(false);
  await order(shop, "next", 900);
  expect(await shop.api.invoices.get(invoice.id)).toMatchObject({ is_watched: false });
});

test("a payment that is found during its invoice's drop survives a crash", async () => {
  await using shop = await FogShop.open({});
  const invoice = await order(shop, "late", 100);
  await shop.fill(1);
  await shop.skip(1_000);
  const reads = vi.spyOn(RecordStore.prototype, "get");
  onTestFinished(() => reads.mockRestore());
  // This saves the wallet's state, so that the next start does not search all invoices.
  await shop.failOver();
  const { engine } = shop.service;
  using searches = holdSearches(shop);
  pay(shop, invoice, MOB);
  await searches.reached;
  const terms = { amount: { value: MOB, tokenId: 0n }, expiresAt: shop.now + 900, reference: "" };
  await engine.invoices.create({ ...terms, accountId: shop.accountId, idempotencyKey: "next" }, shop.now);

  // This service saves no further state, as if it crashed as soon as the payment was in its tables.
  const crashed = reads.mock.contexts.at(-1);
  assert(crashed instanceof RecordStore);
  crashed.update = async (name, change) => change(await crashed.get(name));
  searches.release();
  expect(await readBooks(shop)).toEqual({ unwatched: ["late"], dropped: "1", balance: MOB });
  await shop.failOver();
  expect(await readBooks(shop)).toMatchObject({ balance: MOB });
  expect(await shop.api.invoices.get(invoice.id)).toMatchObject({
    state: "paid_late",
    received: { value: `${MOB}` },
  });
});

test("an ended invoice makes room for an assigned address", async () => {
  await using shop = await FogShop.open({});
  await order(shop, "unpaid", 100);
  await shop.fill(1);
  const { engine } = shop.service;
  const assign = () => engine.account(shop.accountId).assignAddress("", 20_000n);
  await expect(assign()).rejects.toMatchObject({ code: "AccountFull", retryable: true });
  await shop.skip(1_000);
  await engine.invoices.updateWatches(shop.now);
  await assign();
  expect(await readBooks(shop)).toMatchObject({ unwatched: ["unpaid"], dropped: "1" });
});
