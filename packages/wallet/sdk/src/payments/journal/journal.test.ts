import { AccountKey } from "@mobilecoin-ts/account";
import { beforeEach, expect, test, vi } from "vitest";
import { SdkError } from "../../error.ts";
import { memoryStore } from "../../store/memory-store.ts";
import { SealedStore } from "../../store/sealed-store.ts";
import type { Store } from "../../store/store.ts";
import { transactionOf } from "../../testing/forgery.ts";
import type { MemoryLedger } from "../../testing/memory-ledger.ts";
import { FEE, ledgerOfStrangers, MOB, QUICKLY, walletOf } from "../../testing/people.ts";
import { openWallet } from "../../wallet/open-wallet.ts";
import { Journal } from "./journal.ts";

const shop = AccountKey.random();
const invoice = { to: AccountKey.random().defaultSubaddress, amount: MOB };
const key = { idempotencyKey: "order-1", ...QUICKLY };

let ledger: MemoryLedger;
let store: Store;

beforeEach(() => {
  ledger = ledgerOfStrangers();
  ledger.fund(shop.defaultSubaddress, [5n * MOB, 5n * MOB]);
  store = memoryStore();
});

test("payments, gifts and their status changes are listed and reported in order", async () => {
  await using wallet = await walletOf(shop, ledger, store);
  const seen: string[] = [];
  wallet.onPayment(() => {
    throw new Error("a faulty listener must not affect payments or other listeners");
  });
  wallet.onPayment(({ purpose, status }) => seen.push(`${purpose} ${status.state}`));
  await (await wallet.pay(invoice, key)).confirmed(QUICKLY);
  await (await wallet.gifts.cancel(await wallet.gifts.create(MOB, QUICKLY))).confirmed(QUICKLY);
  const purposes = ["pay", "fundGift", "cancelGift"];
  expect(seen).toEqual(purposes.flatMap((purpose) => [`${purpose} underWay`, `${purpose} paid`]));
  await using other = await walletOf(shop, ledger, store);
  const first = await other.payments({ limit: 2 });
  const rest = await other.payments({ after: first.cursor });
  expect([...first.payments, ...rest.payments].map(({ purpose }) => purpose)).toEqual(purposes);
  expect(await other.payments({ after: rest.cursor })).toEqual({ payments: [], cursor: 3 });
});

test("a long journal is paged, and neither opening nor paying reads or lists its history", async () => {
  const records = new SealedStore({ store, secret: new Uint8Array(32) });
  const terms = { purpose: "merge", tokenId: 0n, amount: 1n, recipients: [], detail: "" } as const;
  const verdict = { failures: new Map(), paid: { blockIndex: 1n, outputs: [], attemptId: undefined } };
  const record = (journal: Journal, id: string) =>
    journal.apply({ id, terms }, { type: "observed", terms, verdict, canRebuild: false });
  const ids = Array.from({ length: 150 }, (_, i) => `merge ${i}`);
  const writer = new Journal(shop, records);
  for (const id of ids) await record(writer, id);

  const [get, names] = [vi.spyOn(store, "get"), vi.spyOn(store, "names")];
  const journal = new Journal(shop, records);
  await journal.refresh(() => false);
  await record(journal, "last");
  expect(names).not.toHaveBeenCalled();
  expect(get.mock.calls.length).toBeLessThan(10);
  expect((await journal.list(60, 1000)).records.map(({ id }) => id)).toEqual([...ids.slice(60), "last"]);

  await records.update("payment-index", "", () => undefined);
  expect(new Set((await journal.list(0, 1000)).records.map(({ id }) => id))).toEqual(
    new Set([...ids, "last"]),
  );
});

test("a payment that another process has proposed cannot be discarded after the first one reached no node", async () => {
  const unreached = new SdkError("NodeUnavailable", "down", { retryable: true, data: { taken: "no" } });
  const gate = Promise.withResolvers<void>();
  const propose = vi.spyOn(ledger, "propose").mockImplementationOnce(async () => {
    await gate.promise;
    throw unreached;
  });
  ledger.fate = "forgotten";
  await using first = await walletOf(shop, ledger, store);
  const stop = new AbortController();
  const paying = first.pay(invoice, {
    ...key,
    signal: stop.signal,
    onRetry: () => stop.abort(new Error("pending")),
  });
  await vi.waitFor(() => expect(propose).toHaveBeenCalledOnce(), 60_000);
  await using _second = await walletOf(shop, ledger, store);
  await vi.waitFor(() => expect(ledger.proposed).toHaveLength(1), 60_000);
  gate.resolve();
  await expect(paying).rejects.toThrow("pending");
  await expect(first.discard("order-1")).rejects.toMatchObject({ code: "InvalidPayment" });
});

test("a discarded payment is void only if no copy of its transaction has left the wallet", async () => {
  await using wallet = await walletOf(shop, ledger, store);
  const unseen = await wallet.discard(await wallet.prepare(invoice));
  expect(unseen.status).toEqual({ state: "void", reason: "discarded" });
  expect(await wallet.transaction(unseen.id)).toBeUndefined();

  const { tx } = await transactionOf(wallet, (await wallet.prepare(invoice, key)).id);
  const seen = await wallet.discard("order-1");
  expect([seen.status, wallet.openPayments]).toEqual([{ state: "abandoned" }, []]);
  await ledger.propose(tx);
  expect(await seen.confirmed(QUICKLY)).toBe(2n);
});

test("a payment goes ahead if the store reports a failure after it has written the record", async () => {
  let failures = 0;
  await using reader = await walletOf(shop, ledger, store);
  const flakyStore: Store = {
    ...store,
    async update(name, change) {
      const stored = await store.update(name, change);
      if ((await reader.payment("order-1")) !== undefined && failures++ === 0)
        throw new SdkError("StoreUnavailable", "fsync failed");
      return stored;
    },
  };
  await using wallet = await walletOf(shop, ledger, flakyStore);
  expect(await (await wallet.pay(invoice, key)).confirmed(QUICKLY)).toBe(2n);
  expect(failures).toBeGreaterThan(0);
});

test("confirmed updates the payment, which converts to JSON", async () => {
  await using wallet = await walletOf(shop, ledger, store);
  const payment = await wallet.pay(invoice, key);
  expect(payment.status).toEqual({ state: "underWay" });
  await payment.confirmed(QUICKLY);
  expect(JSON.parse(JSON.stringify(payment))).toMatchObject({
    ...{ id: "order-1", amount: String(MOB), fee: String(FEE), recipients: [String(invoice.to)] },
    status: { state: "paid", blockIndex: "2" },
  });
});

test("a cursor does not pass a payment that another process is about to store", async () => {
  await using reader = await walletOf(shop, ledger, store);
  const ids: string[] = [];
  let after = 0;
  const poll = async () => {
    const page = await reader.payments({ after });
    ids.push(...page.payments.map(({ id }) => id));
    after = page.cursor;
  };
  const watched: Store = {
    ...store,
    update: (name, change) => poll().then(() => store.update(name, change)),
  };
  await using writer = await walletOf(shop, ledger, watched);
  await (await writer.pay(invoice, key)).confirmed(QUICKLY);
  await poll();
  expect(ids).toEqual(["order-1"]);
});

test("reading a payment of another process finds its change in an untracked subaddress", async () => {
  await using wallet = await walletOf(shop, ledger, store);
  await using other = await openWallet({ account: shop, network: ledger, store, gapLimit: 0n });
  await (await wallet.pay(invoice, { ...key, changeTo: 50_000n })).confirmed(QUICKLY);
  await other.sync();
  await other.payment("order-1");
  expect((await other.sync()).balance().total).toBe(9n * MOB - FEE);
});

test("a subscriber learns that another process has paid a void payment", async () => {
  await using wallet = await walletOf(shop, ledger, store);
  await using other = await walletOf(shop, ledger, store);
  const states: string[] = [];
  other.onPayment(({ status }) => states.push(status.state));
  await wallet.prepare(invoice, key);
  await other.payments();
  await wallet.discard("order-1");
  await other.payments();
  await (await wallet.pay(invoice, key)).confirmed(QUICKLY);
  await other.payments();
  await other.payments();
  expect(states).toEqual(["prepared", "void", "paid"]);
});
