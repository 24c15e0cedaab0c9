import { readFileSync } from "node:fs";
import { AccountKey, encodePrintable } from "@mobilecoin-ts/account";
import {
  createIdempotencyKey,
  createServiceClient,
  type ServiceClientOptions,
} from "@mobilecoin-ts/client/service";
import { afterEach, beforeEach, expect, onTestFinished, test } from "vitest";
import { SqliteBooks } from "../../../examples/exchange/books.ts";
import { creditDeposits, payWithdrawals } from "../../../examples/exchange/exchange.ts";
import { synced } from "../../../packages/wallet/service/src/testing/test-engine.ts";
import { API_KEY, SHOP, TestShop } from "../../../packages/wallet/service/src/testing/test-shop.ts";

const MOB = 10n ** 12n;
const POLL = { pollInterval: 20 };
const CANCEL = { ...POLL, cancel: true };
const PATIENT = { timeout: 30_000 };
const payee = AccountKey.random().defaultSubaddress;
const address = encodePrintable({ kind: "publicAddress", address: payee });
let shop: TestShop;

beforeEach(async () => {
  shop = await TestShop.open();
  shop.ledger.fund(payee, Array<bigint>(60).fill(1n));
  shop.ledger.fund(SHOP.defaultSubaddress, [5n * MOB, 5n * MOB]);
  await synced(shop.engine, shop.ledger);
});
afterEach(() => shop?.[Symbol.asyncDispose]());

/** Sends a request to the service's current port, which changes with each restart. */
const forward = ({ pathname, search }: URL, init: RequestInit) =>
  fetch(shop.served.url + pathname + search, init);

const connect = (options: Partial<ServiceClientOptions> = {}) =>
  createServiceClient({ url: shop.served.url, apiKey: API_KEY, fetch: forward, ...options });

async function connectWithKey(settings: object) {
  const { body } = await shop.call("/keys", { name: "teller", scopes: ["read", "submit"], ...settings });
  return connect({ apiKey: body.secret }).withdrawals;
}

const order = (amount = "2 MOB") => ({
  account_id: shop.accountId,
  idempotency_key: createIdempotencyKey(),
  recipient_public_address: address,
  amount,
});

/** Returns the whole MOB that have left the account, which excludes fees. */
async function countSpent(funded = 10n): Promise<bigint> {
  await synced(shop.engine, shop.ledger);
  const { closing_balances } = await connect().statements.get({ account_id: shop.accountId });
  return (funded * MOB - BigInt(closing_balances[0]?.value ?? 0)) / MOB;
}

function expire(): void {
  for (let i = 0; i < 52; i++) shop.ledger.fund(payee, [1n]);
}

test("pays once after an expiry, with two callers", async () => {
  const request = order();
  shop.ledger.fate = "forgotten";
  const calls = Promise.all([1, 2].map(() => connect().withdrawals.settle(request, POLL)));
  await expect.poll(() => shop.ledger.proposed.length, PATIENT).toBeGreaterThan(0);
  expire();
  shop.ledger.fate = "appended";
  expect(await calls).toMatchObject([{ status: "paid" }, { status: "paid" }]);
  expect(await countSpent()).toBe(2n);
});

test("reports the ledger's decision after a restore has lost the withdrawals", async () => {
  const { settle } = connect().withdrawals;
  const [paid, changed, cancelled] = [order(), order(), order()];
  const backup = await shop.backUp();
  for (const request of [paid, changed]) await settle(request, POLL);
  expect(await settle(cancelled, CANCEL)).toMatchObject({ status: "cancelled" });
  await shop.restore(backup);
  expect(await settle(paid, CANCEL)).toMatchObject({ status: "paid" });
  expect(await settle(cancelled, POLL)).toMatchObject({ status: "cancelled" });
  for (const options of [POLL, CANCEL])
    for (const change of [{ amount: "1 MOB" }, { recipient_public_address: "typo" }])
      expect(await settle({ ...changed, ...change }, options)).toMatchObject({ status: "conflict" });
  expect(await countSpent()).toBe(4n);
});

test("cancels requests that can never succeed, so that their keys cannot pay", async () => {
  const { settle, create } = connect().withdrawals;
  const faults = [
    { recipient_public_address: address.slice(1) },
    { amount: "0 MOB" },
    { amount: "two MOB" },
    { amount: { value: "-1", token_id: "0" } },
    { amount: { value: 2n ** 64n, tokenId: 0n } },
    { amount: { value: "1", token_id: "77" } },
  ];
  for (const fault of faults) {
    const request = order();
    expect(await settle({ ...request, ...fault }, POLL)).toMatchObject({ status: "cancelled" });
    await expect(create(request)).rejects.toMatchObject({ data: { by: "cancellation" } });
  }
});

test("leaves a withdrawal open if funds, a limit or the cancellation's fee prevent it", async () => {
  const [{ settle }, limited] = [connect().withdrawals, await connectWithKey({ daily_limits: { 0: "1" } })];
  const [large, small] = [order("11 MOB"), order()];
  const open = { retryable: true, outcome: "unknown" };
  await expect(settle(large, POLL)).rejects.toMatchObject({ ...open, code: "InsufficientFunds" });
  for (const options of [POLL, CANCEL])
    await expect(limited.settle(small, options)).rejects.toMatchObject({ ...open, code: "LimitExceeded" });
  shop.ledger.fund(SHOP.defaultSubaddress, [5n * MOB]);
  expect(await settle(large, POLL)).toMatchObject({ status: "paid" });
  expect(await settle(small, POLL)).toMatchObject({ status: "cancelled" });
  expect(await countSpent(15n)).toBe(11n);
});

test.each([
  ["approve", "paid", 2n],
  ["refuse", "cancelled", 0n],
  ["cancel", "cancelled", 0n],
])("waits for an operator, whose decision to %s makes it %s", async (decision, status, spent) => {
  const { settle } = await connectWithKey({ approval_above: { 0: `${MOB}` } });
  const [request, asked] = [order(), Promise.withResolvers<unknown>()];
  const settling = settle(request, {
    ...POLL,
    onRetry: ({ data }) => data.approval && asked.resolve(data.approval),
  });
  const id = Number(await asked.promise);
  if (decision === "cancel") await connect().withdrawals.cancel(request);
  else
    expect(await shop.call("/approvals", { id, approve: decision === "approve" })).toMatchObject({
      status: 200,
    });
  expect(await settling).toMatchObject({ status });
  expect(await countSpent()).toBe(spent);
});

test("a cancellation pays its fee from the request's subaddress", async () => {
  const { addresses, withdrawals } = connect();
  const { public_address_b58 } = await addresses.assign({ account_id: shop.accountId, subaddress_index: 6 });
  const request = { ...order(), spend_subaddress: public_address_b58 };
  await expect(withdrawals.settle(request, CANCEL)).rejects.toMatchObject({ code: "InsufficientFunds" });
  shop.ledger.fund(SHOP.subaddress(6n), [MOB]);
  expect(await withdrawals.settle(request, CANCEL)).toMatchObject({ status: "cancelled" });
});

test("reports the wait for a withdrawal that had failed in the backup, and then pays it", async () => {
  const [{ create, get, settle }, request, reasons] = [connect().withdrawals, order(), new Set<string>()];
  shop.ledger.fate = "forgotten";
  await create(request);
  expire();
  await expect.poll(() => get(request), PATIENT).toMatchObject({ status: "failed" });
  await shop.restore(await shop.backUp());
  shop.ledger.fate = "appended";
  const settling = settle(request, { ...POLL, onRetry: ({ message }) => reasons.add(message) });
  await expect.poll(() => [...reasons].join(), PATIENT).toContain("restored backup");
  await synced(shop.engine, shop.ledger);
  shop.ledger.readTime = () => 2n ** 40n;
  expire();
  expect(await settling).toMatchObject({ status: "paid" });
  expect(await countSpent()).toBe(2n);
});

test("a consumer that cancels on a failure event refunds nothing that a repeated request pays", async () => {
  const { create, events, settle } = connect().withdrawals;
  const requests = [order(), order()] as const;
  shop.ledger.fate = "forgotten";
  for (const request of requests) await create(request);
  expire();
  await expect.poll(() => Array.fromAsync(events()), PATIENT).toHaveLength(2);
  // Both events are now stale: one new transaction lands before its cancellation, and one arrives after it.
  const delayed = [];
  for (const request of requests) {
    const known = new Set(shop.ledger.proposed);
    await create(request);
    delayed.push(shop.ledger.proposed.findLast((tx) => !known.has(tx))!);
  }
  await connect().withdrawals.cancel({ ...requests[1], final: true });
  shop.ledger.fate = "appended";
  await shop.ledger.propose(delayed[0]!);
  const results = await Promise.all(requests.map((request) => settle(request, CANCEL)));
  await shop.ledger.propose(delayed[1]!);
  expect(results).toMatchObject([{ status: "paid" }, { status: "cancelled" }]);
  expect(await countSpent()).toBe(2n);
});

test("a malformed field other than the payee's address leaves the withdrawal open", async () => {
  const [{ settle }, request] = [connect().withdrawals, order()];
  const faults: object[] = [
    { amount: { value: "1" } },
    { payment_request_id: "order-7" },
    { spend_subaddress: "" },
  ];
  for (const fault of faults)
    await expect(settle({ ...request, ...fault }, POLL)).rejects.toMatchObject({ code: "InvalidRequest" });
  expect(await settle(request, POLL)).toMatchObject({ status: "paid" });
});

test("an amount that a bug produced leaves the key usable, unless a cancellation is requested", async () => {
  const [{ settle }, request] = [connect().withdrawals, order()];
  const amounts = ["undefined MOB", "NaN MOB", "1e-7 MOB", "2 undefined", undefined, null, Number.NaN];
  const faults: object[] = [...amounts, { value: Number.NaN, tokenId: 0n }].map((amount) => ({ amount }));
  for (const fault of faults) await expect(settle({ ...request, ...fault }, POLL)).rejects.toThrow(TypeError);
  const noToken: object = { amount: { value: 1n, tokenId: undefined } };
  await expect(settle({ ...request, ...noToken }, POLL)).rejects.toMatchObject({ code: "InvalidRequest" });
  expect(await settle(request, POLL)).toMatchObject({ status: "paid" });
  for (const fault of faults)
    expect(await settle({ ...request, ...fault }, CANCEL)).toMatchObject({ status: "conflict" });

  const abandoned = order("NaN MOB");
  expect(await settle(abandoned, CANCEL)).toMatchObject({ status: "cancelled" });
  expect(await settle({ ...abandoned, amount: "2 MOB" }, POLL)).toMatchObject({ status: "cancelled" });
  for (const fault of faults)
    expect(await settle({ ...abandoned, ...fault }, CANCEL)).toMatchObject({ status: "cancelled" });
  await expect(settle(order("1.5"), CANCEL)).rejects.toThrow(TypeError);
});

test("a recipient that a bug produced leaves the key usable, unless a cancellation is requested", async () => {
  const [{ settle }, request] = [connect().withdrawals, order()];
  const fault = { recipient_public_address: String(undefined) };
  await expect(settle({ ...request, ...fault }, POLL)).rejects.toThrow(TypeError);
  expect(await settle(request, POLL)).toMatchObject({ status: "paid" });
  const faults: object[] = [fault, { recipient_public_address: undefined }];
  for (const one of faults) {
    expect(await settle({ ...request, ...one }, CANCEL)).toMatchObject({ status: "conflict" });
    expect(await settle({ ...order(), ...one }, CANCEL)).toMatchObject({ status: "cancelled" });
  }
});

test("a programming error neither pays nor cancels", async () => {
  const { settle } = connect({ fetch: () => expect.unreachable(), maxRetries: 0 }).withdrawals;
  const faults: object[] = [
    { idempotency_key: "" },
    { amount: 2 },
    { amount: undefined },
    { amount: "1.5" },
    { recipient_public_address: null },
    { recipient_public_address: "undefined" },
    { comment: {} },
    { tombstone_block: 9 },
    { cancel: true },
  ];
  for (const fault of faults) await expect(settle({ ...order(), ...fault })).rejects.toThrow(TypeError);
  const mistakes: object[] = [{ cancelled: true }, { cancel: "false" }, { maxFee: 1 }, { dry_run: true }];
  for (const options of mistakes) await expect(settle(order(), options)).rejects.toThrow(TypeError);
});

test.each([false, true])(
  "a cancel stops the retries of its key, unless dry_run is set (%s)",
  async (dry_run) => {
    const [request, retrying, cancelled] = [
      order(),
      Promise.withResolvers<void>(),
      Promise.withResolvers<void>(),
    ];
    let attempts = 0;
    const worker = connect({
      async fetch(url, init) {
        if (attempts++ === 0) throw new Error("connection refused");
        retrying.resolve();
        await cancelled.promise;
        return forward(url, init);
      },
    });
    const creating = Promise.allSettled([worker.withdrawals.create(request)]);
    await retrying.promise;
    await expect(connect().withdrawals.cancel({ ...request, dry_run })).rejects.toThrow();
    cancelled.resolve();
    expect(await creating).toMatchObject([
      dry_run ? { status: "fulfilled" } : { reason: { outcome: "unknown" } },
    ]);
    expect(await countSpent()).toBe(dry_run ? 2n : 0n);
  },
);

test("follows a feed through a restore that invalidates its cursor", async () => {
  const service = connect();
  const [lost, later] = [order(), order()];
  const backup = await shop.backUp();
  const events = service.follow("withdrawals", {}, POLL)[Symbol.asyncIterator]();
  const [{ value: first }] = await Promise.all([events.next(), service.withdrawals.settle(lost, POLL)]);
  const next = events.next();
  await shop.restore(backup);
  await service.withdrawals.settle(later, POLL);
  expect([first, (await next).value]).toMatchObject(
    [lost, later].map(({ idempotency_key }) => ({ idempotency_key })),
  );
  const strict = service.follow("withdrawals", { after: first.cursor, redeliver: false }, POLL);
  await expect(Array.fromAsync(strict)).rejects.toMatchObject({ code: "UnknownCursor" });
});

test("the guide's program credits, pays and refunds", async () => {
  const read = (path: string) => readFileSync(new URL(`../../../${path}`, import.meta.url), "utf8");
  expect(
    read("docs/wallet-service/exchange.md"),
    "the guide is out of date; run: npm run generate",
  ).toContain(read("examples/exchange/exchange.ts"));

  const [service, books, stop] = [connect(), new SqliteBooks(":memory:"), new AbortController()];
  const options = { ...POLL, signal: stop.signal, onRetry() {} };
  const running = Promise.allSettled([
    creditDeposits(service, books, shop.accountId, options),
    payWithdrawals(service, books, options),
  ]);
  onTestFinished(() => stop.abort());
  await service.addresses.assign({ account_id: shop.accountId, subaddress_index: 7 });
  shop.ledger.fund(SHOP.subaddress(7n), [6n * MOB]);
  await expect.poll(() => books.report().balances, PATIENT).toContainEqual({ customer: 7n, value: 6n * MOB });
  const withdraw = (to: string) => books.withdraw(shop.accountId, 7, to, 2n * MOB);
  withdraw(address);
  withdraw("typo");
  books.requestCancel(withdraw(address));
  expect(() => withdraw(address)).toThrow("within the balance");
  await expect.poll(() => books.listOpen(), PATIENT).toEqual([]);
  // The exchange's own funds, on its main address, belong to no customer.
  expect(books.report().balances).toEqual([{ customer: 7n, value: 4n * MOB }]);
  expect(await countSpent(16n)).toBe(2n);
  stop.abort();
  expect(await running).toMatchObject(Array(2).fill({ reason: { name: "AbortError" } }));
});
