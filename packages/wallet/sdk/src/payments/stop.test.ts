import { AccountKey } from "@mobilecoin-ts/account";
import { beforeEach, expect, test, vi } from "vitest";
import { SdkError } from "../error.ts";
import { INTERNALS } from "../internals-key.ts";
import { memoryStore } from "../store/memory-store.ts";
import type { MemoryLedger } from "../testing/memory-ledger.ts";
import { ledgerOfStrangers, MOB, walletOf } from "../testing/people.ts";
import { openWallet } from "../wallet/open-wallet.ts";
import { Journal } from "./journal/journal.ts";
import { Pipeline } from "./pipeline.ts";

const offline = new SdkError("NodeUnavailable", "down", { retryable: true });
const catchError = (call: Promise<unknown>) => call.catch((error: unknown) => error);
const waitUntil = (check: () => unknown) => vi.waitUntil(check, { timeout: 30_000, interval: 1 });
const shop = AccountKey.random();
const invoice = { to: AccountKey.random().defaultSubaddress, amount: MOB };
const polling = { pollInterval: 1, resubmitInterval: 1e9 };
const key = { idempotencyKey: "order-1", ...polling };
const stopped = { retryable: false, data: { isCancelRequested: true } };

let ledger: MemoryLedger;

beforeEach(() => {
  ledger = ledgerOfStrangers();
  ledger.fund(shop.defaultSubaddress, [5n * MOB]);
});

test("a cancel that fails offline rejects every request until the payment has expired, even after a restart", async () => {
  const store = memoryStore();
  ledger.fate = "neverHeard";
  {
    await using wallet = await walletOf(shop, ledger, store);
    const paying = catchError(wallet.pay(invoice, { ...key, tombstoneBlock: 3n }));
    await waitUntil(() => ledger.proposed.length);
    using _outage = vi.spyOn(ledger, "networkState").mockRejectedValue(offline);
    await expect(wallet.cancel("order-1")).rejects.toMatchObject({
      code: "NodeUnavailable",
      data: { outcome: "unknown" },
    });
    expect(await paying).toMatchObject(stopped);
    await expect(wallet.pay(invoice, key)).rejects.toMatchObject(stopped);
  }
  const [tx] = ledger.proposed.splice(0);
  ledger.fate = "appended";
  await using wallet = await walletOf(shop, ledger, store);
  const payment = await wallet.payment("order-1");
  expect(payment).toMatchObject({ outcome: "unknown", isCancelRequested: true });
  await expect(wallet.pay(invoice, { ...key, fee: MOB })).rejects.toMatchObject(stopped);
  await expect(wallet.prepare(invoice, key)).rejects.toMatchObject(stopped);
  await expect(wallet.submit("order-1", { attempt: payment!.txHash! })).rejects.toMatchObject(stopped);
  await expect(wallet.adopt("copy", tx!, { isSent: true })).rejects.toMatchObject(stopped);
  expect(ledger.proposed).toEqual([]);

  ledger.fund(invoice.to, [1n]);
  await expect(payment?.confirmed(polling)).rejects.toMatchObject(stopped);
  expect(await wallet.pay(invoice, key)).toMatchObject({ isCancelRequested: false });
});

test("a submission sees a view-only process's stop before its next proposal, and the payment can still be paid", async () => {
  const store = memoryStore();
  await using wallet = await walletOf(shop, ledger, store);
  await using other = await openWallet({ account: shop.viewAccountKey(), network: ledger, store });
  const propose = vi.spyOn(ledger, "propose").mockImplementationOnce(async () => {
    await catchError(other.cancel("order-1"));
    throw offline;
  });
  await expect(wallet.pay(invoice, key)).rejects.toMatchObject(stopped);
  expect(propose).toHaveBeenCalledOnce();

  await ledger.propose(propose.mock.calls[0]![0]);
  expect(await wallet.pay(invoice, key)).toMatchObject({ outcome: "paid", isCancelRequested: false });
});

test.each(["pay", "prepare"] as const)(
  "another process stops a call to %s that has stored nothing",
  async (method) => {
    const store = memoryStore();
    await using wallet = await walletOf(shop, ledger, store);
    await using other = await walletOf(shop, ledger, store);
    const authorize = () => expect(other.cancel("order-1")).rejects.toMatchObject({ code: "UnknownPayment" });
    await expect(wallet[method](invoice, { ...key, authorize })).rejects.toMatchObject(stopped);
    const failing = () => authorize().then(() => Promise.reject(offline));
    await expect(wallet[method](invoice, { ...key, authorize: failing })).rejects.toMatchObject(stopped);
    expect([ledger.proposed, await wallet.payment("order-1"), (await wallet.payments()).payments]).toEqual([
      [],
      undefined,
      [],
    ]);

    // This is how React Native repeats a call that a crash has interrupted.
    const repeat = { ...key, discardsAtStart: (await wallet[INTERNALS].countDiscards("order-1")) - 1 };
    await expect(wallet[method](invoice, repeat)).rejects.toMatchObject(stopped);
    await wallet[method](invoice, key);
    expect((await wallet.payments()).payments).toMatchObject([{ id: "order-1", amount: MOB }]);
  },
);

test("an unanswered prompt delays neither the end of its calls nor the cancellation", async () => {
  await using wallet = await walletOf(shop, ledger);
  const authorize = vi.fn(() => new Promise<void>(() => {}));
  const calls = [1, 2].map(() => catchError(wallet.pay(invoice, { ...key, authorize })));
  await waitUntil(() => authorize.mock.calls.length);
  expect(await wallet[INTERNALS].cancelKey("order-1", polling)).toBe("cancelled");
  expect(await Promise.all(calls)).toMatchObject([stopped, stopped]);
  expect(authorize).toHaveBeenCalledOnce();
});

test("a gift that waits for change is stopped without a fee", async () => {
  ledger.fates.push("forgotten");
  await using wallet = await walletOf(shop, ledger);
  await wallet.pay(invoice, polling);
  const gift = catchError(wallet.gifts.create(MOB, key));
  await waitUntil(() => wallet.payment("order-1"));
  await expect(wallet.cancel("order-1")).rejects.toMatchObject({
    code: "InvalidPayment",
    data: { outcome: "unpaid" },
  });
  expect(await gift).toMatchObject(stopped);
  expect((await wallet.payments()).payments).toHaveLength(2);
});

test("a bar outlives a plain stop, and a request still finds another device's payment", async () => {
  await using wallet = await walletOf(shop, ledger);
  await wallet[INTERNALS].stop("order-1", { isFinal: true });
  await wallet[INTERNALS].stop("order-1");
  const prompt = vi.fn();
  await expect(wallet.pay(invoice, { ...key, authorize: prompt })).rejects.toMatchObject(stopped);
  await expect(wallet.sweep(invoice.to, { ...key, approve: prompt })).rejects.toMatchObject(stopped);
  expect(prompt).not.toHaveBeenCalled();

  await using other = await walletOf(shop, ledger);
  await other.pay(invoice, key);
  await expect(wallet.adopt("order-1", ledger.proposed[0]!, { isSent: true })).rejects.toMatchObject(stopped);
  await expect(wallet.pay({ ...invoice, amount: 1n }, key)).rejects.toMatchObject({
    code: "IdempotencyKeyReused",
  });
  expect(await wallet.pay(invoice, key)).toMatchObject({
    outcome: "paid",
    amount: MOB,
    isCancelRequested: false,
  });
  expect((await wallet.payments()).payments).toHaveLength(1);
});

test("a pending cancellation without a stored stop, as in release 0.5, stops its payment when the wallet opens", async () => {
  const store = memoryStore();
  ledger.fate = "forgotten";
  {
    using _withoutStop = vi.spyOn(Pipeline.prototype, "stop").mockImplementation(function (
      this: Pipeline,
      id,
    ) {
      return this.journal.read(id);
    });
    await using wallet = await walletOf(shop, ledger, store);
    await wallet.pay(invoice, key);
    expect((await wallet.cancel("order-1", { untilAccepted: true })).status.state).toBe("underWay");
  }
  using stop = vi.spyOn(Pipeline.prototype, "stop");
  {
    // Another process ends the cancellation while this one opens.
    using _ended = vi.spyOn(Journal.prototype, "find").mockResolvedValueOnce(undefined);
    await (await walletOf(shop, ledger, store)).close();
    expect(stop).not.toHaveBeenCalled();
  }
  const [tx] = ledger.proposed.splice(0);
  await using wallet = await walletOf(shop, ledger, store);
  await expect(wallet.pay(invoice, key)).rejects.toMatchObject(stopped);
  await waitUntil(() => ledger.proposed.length);
  expect(ledger.proposed).not.toContainEqual(tx);

  // A second stop would end the approval of a saved cancellation.
  await (await walletOf(shop, ledger, store)).close();
  expect(stop).toHaveBeenCalledOnce();
});
