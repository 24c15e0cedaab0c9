import { setTimeout } from "node:timers/promises";
import { AccountKey } from "@mobilecoin-ts/account";
import { beforeEach, expect, test, vi } from "vitest";
import { SdkError } from "../error.ts";
import { INTERNALS } from "../internals-key.ts";
import { memoryStore } from "../store/memory-store.ts";
import type { Store } from "../store/store.ts";
import { MemoryFogNetwork } from "../testing/memory-fog-network.ts";
import type { MemoryLedger } from "../testing/memory-ledger.ts";
import { FEE, ledgerOfStrangers, MOB, walletOf } from "../testing/people.ts";
import { openWallet } from "../wallet/open-wallet.ts";
import { createIdempotencyKey } from "./model/random-key.ts";

const shop = AccountKey.random();
const invoice = { to: AccountKey.random().defaultSubaddress, amount: MOB };
/** Polls quickly, and never proposes a transaction again, so that each fate applies to a known transaction. */
const polling = { pollInterval: 1, resubmitInterval: 1e9 };
const key = { idempotencyKey: "order-1", ...polling };
const cancelled = { outcome: "unpaid", isCancelled: true, status: { state: "void", reason: "keyReused" } };

let ledger: MemoryLedger;

beforeEach(() => {
  ledger = ledgerOfStrangers();
  ledger.fund(shop.defaultSubaddress, [5n * MOB]);
});

test("a cancellation spends the only output of a pending payment, and its key never pays on any store", async () => {
  ledger.fates.push("forgotten");
  await using wallet = await walletOf(shop, ledger);
  const payment = await wallet.pay(invoice, key);
  expect(await wallet.cancel(payment, polling)).toMatchObject(cancelled);
  expect(await wallet.cancel(payment, polling)).toMatchObject(cancelled);
  expect((await wallet.sync()).balance().total).toBe(5n * MOB - FEE);

  const error = { code: "IdempotencyKeyReused", data: { outcome: "unpaid" }, message: /was cancelled/ };
  await expect(payment.confirmed()).rejects.toMatchObject(error);
  await expect(wallet.pay(invoice, key)).rejects.toMatchObject(error);
  await using other = await walletOf(shop, ledger);
  await expect(other.pay(invoice, key)).rejects.toThrow(error.message);
  await expect(other.sweep(invoice.to, key)).rejects.toMatchObject(error);
  expect(ledger.proposed).toHaveLength(2);
});

test("the outcome stays unknown until the ledger decides, and a payment that lands first is paid", async () => {
  ledger.fate = "forgotten";
  await using wallet = await walletOf(shop, ledger);
  await wallet.pay(invoice, key);
  const result = wallet.cancel("order-1", polling);
  await expect.poll(() => ledger.proposed.length).toBe(2);
  expect(await wallet.payment("order-1")).toMatchObject({
    outcome: "unknown",
    status: { state: "abandoned" },
  });
  await expect(wallet.pay(invoice, key)).rejects.toMatchObject({ code: "OutcomeUnknown" });

  ledger.fates.push("appended");
  await ledger.propose(ledger.proposed[0]!);
  expect(await result).toMatchObject({ outcome: "paid", isCancelled: false });
  expect((await wallet.sync()).balance().total).toBe(4n * MOB - FEE);
});

test("a failed payment is marked as cancelled after a restart, so that a copy of the store cannot pay it", async () => {
  ledger.fate = "forgotten";
  const store = memoryStore();
  {
    await using wallet = await walletOf(shop, ledger, store);
    await wallet.pay(invoice, { ...key, tombstoneBlock: 3n });
    ledger.fund(invoice.to, [1n]);
    await wallet.sync();
    expect(await wallet.cancel("order-1", { untilAccepted: true })).toMatchObject({ isCancelled: false });
  }
  ledger.fate = "appended";
  await ledger.propose(ledger.proposed.at(-1)!);
  await using wallet = await walletOf(shop, ledger, store);
  await wallet.sync();
  expect(await wallet.payment("order-1")).toMatchObject(cancelled);
});

test("a wallet that is killed at any point of a cancellation never sends the cancelled payment again", async () => {
  ledger.fate = "forgotten";
  const store = memoryStore();
  const copies: Store[] = [];
  const update: Store["update"] = async (name, change) => {
    const result = await store.update(name, change);
    const copy = memoryStore();
    for (const stored of await store.names("")) {
      const bytes = await store.get(stored);
      await copy.update(stored, () => bytes);
    }
    copies.push(copy);
    return result;
  };
  {
    await using wallet = await walletOf(shop, ledger, { ...store, update });
    await wallet.pay(invoice, key);
    copies.length = 0;
    await wallet.cancel("order-1", { untilAccepted: true });
  }

  const [payment, cancellation] = ledger.proposed;
  let resumed = 0;
  for (const copy of copies) {
    ledger.proposed.length = 0;
    // Like a disk, this store takes longer to write than to read.
    const slowUpdate: Store["update"] = (...call) => setTimeout(20).then(() => copy.update(...call));
    await using wallet = await walletOf(shop, ledger, { ...copy, update: slowUpdate });
    expect(await wallet.payment("order-1")).toMatchObject({ isCancelRequested: true });
    await wallet.sync();
    if (wallet.openPayments.some(({ cancels }) => cancels === "order-1")) {
      resumed++;
      await expect.poll(() => ledger.proposed).toContainEqual(cancellation);
    }
    expect(ledger.proposed).not.toContainEqual(payment);
  }
  expect(resumed).toBeGreaterThan(0);
  expect(copies.length).toBeGreaterThan(resumed);
});

test("a copy of a cancellation's lock is not reported as a cancellation, because a view-only wallet would skip it", async () => {
  ledger.fate = "forgotten";
  await using wallet = await walletOf(shop, ledger);
  await wallet.pay(invoice, key);
  await wallet.cancel("order-1", { untilAccepted: true });
  ledger.append(ledger.proposed[1]?.prefix.outputs ?? []);
  expect(await wallet.cancel("order-1", polling)).toMatchObject({ ...cancelled, isCancelled: false });
});

test("a cancellation over Fog has the usual two outputs, and keeps funds on the payment's subaddress", async () => {
  const network = await MemoryFogNetwork.create();
  network.fund(invoice.to, Array<bigint>(40).fill(1n));
  const account = AccountKey.random(undefined, network.reports.fogAt("insecure-fog://localhost"));
  network.fund(account.defaultSubaddress, [9n * MOB]);
  network.fund(account.subaddress(5n), [2n * MOB]);
  network.fates.push("rejected");
  await using wallet = await openWallet({ account, network: network.fog });
  const idempotencyKey = createIdempotencyKey();
  await expect(wallet.pay(invoice, { idempotencyKey, from: 5n, changeTo: 0n })).rejects.toMatchObject({
    code: "Rejected",
  });
  expect(await wallet.cancel(idempotencyKey, polling)).toMatchObject(cancelled);
  expect(network.proposed.at(-1)?.prefix.outputs).toHaveLength(2);
  const bySubaddress = (await wallet.sync()).balancesBySubaddress();
  expect([0n, 5n].map((index) => bySubaddress.get(index)?.get(0n)?.total)).toEqual([
    9n * MOB,
    2n * MOB - FEE,
  ]);
});

test.for(["cancel", "cancelKey"] as const)("%s stops even if maxFee is invalid", async (method) => {
  ledger.fate = "forgotten";
  await using wallet = await walletOf(shop, ledger);
  await wallet.pay(invoice, key);
  for (const maxFee of [-1n, "1.2.3 MOB", { value: FEE, tokenId: 1n }]) {
    const call =
      method === "cancel"
        ? wallet.cancel("order-1", { maxFee })
        : wallet[INTERNALS].cancelKey("order-1", { maxFee });
    await expect(call).rejects.toMatchObject({
      code: "InvalidPayment",
      data: { outcome: "unknown" },
    });
    expect(await wallet[INTERNALS].readStop("order-1")).toMatchObject({ isStopped: true });
  }
});

test("cancel returns the result of a paid or cancelled payment, whatever the token of maxFee", async () => {
  await using wallet = await walletOf(shop, ledger);
  const maxFee = { value: FEE, tokenId: 1n };
  await (await wallet.pay(invoice, { idempotencyKey: "order-2" })).confirmed();
  expect((await wallet.cancel("order-2", { maxFee })).isCancelled).toBe(false);
  const { fate } = ledger;
  ledger.fate = "forgotten";
  await wallet.pay(invoice, key);
  ledger.fate = fate;
  await wallet.cancel("order-1");
  expect((await wallet.cancel("order-1", { maxFee })).isCancelled).toBe(true);
});

test("an invalid maxFee does not report a key that another device has paid as unpaid", async () => {
  await using prepared = await walletOf(shop, ledger);
  await prepared.prepare(invoice, key);
  await using empty = await walletOf(shop, ledger);
  await using payer = await walletOf(shop, ledger);
  await (await payer.pay(invoice, key)).confirmed();
  expect((await prepared.cancel("order-1", { maxFee: -1n })).outcome).toBe("paid");
  await expect(empty.cancel("order-1", { maxFee: -1n })).rejects.toMatchObject({
    code: "UnknownPayment",
    data: { outcome: "unknown" },
  });
});

test("maxFee may be in any token if the payment is not stored yet", async () => {
  await using wallet = await walletOf(shop, ledger);
  const maxFee = { value: FEE, tokenId: 1n };
  // The second call finds the record of the first stop, which has no token either.
  for (let i = 0; i < 2; i++)
    await expect(wallet.cancel("order-1", { maxFee })).rejects.toMatchObject({ code: "UnknownPayment" });
});

test("a cancellation that is not approved or reaches no node reports the payment's own outcome", async () => {
  ledger.fate = "forgotten";
  await using wallet = await walletOf(shop, ledger);
  await wallet.pay(invoice, key);
  const data = { outcome: "unknown", idempotencyKey: "order-1" };
  await expect(wallet.cancel("order-1", { maxFee: FEE - 1n })).rejects.toMatchObject({
    code: "FeeTooHigh",
    data,
  });
  expect(await wallet.payment("order-1")).toMatchObject({
    status: { state: "abandoned" },
    isCancelRequested: true,
  });
  vi.spyOn(ledger, "propose").mockRejectedValue(
    new SdkError("NodeUnavailable", "down", { data: { taken: "no" } }),
  );
  await expect(wallet.cancel("order-1")).rejects.toMatchObject({ code: "NodeUnavailable", data });
});

test("an unsent payment and a transaction without a lock cannot be cancelled", async () => {
  await using wallet = await walletOf(shop, ledger);
  await wallet.prepare(invoice, key);
  await expect(wallet.cancel("order-1")).rejects.toThrow("discard it instead");
  await expect(wallet.submit("order-1")).rejects.toMatchObject({ data: { isCancelRequested: true } });
  await wallet.prepare(invoice, key);
  const built = await wallet.transaction("order-1");
  if (built === undefined || !("tx" in built)) throw new Error("the payment must be signed");
  await wallet.adopt("copy", built.tx, { isSent: false });
  await expect(wallet.cancel("copy")).rejects.toThrow("cannot cancel this transaction");
  expect(ledger.proposed).toEqual([]);
});

test("reports a fee rise that blocks an accepted cancellation, and a second call completes it", async () => {
  ledger.fate = "forgotten";
  await using wallet = await walletOf(shop, ledger);
  await wallet.pay(invoice, key);
  const onRetry = vi.fn();
  const first = wallet.cancel("order-1", { pollInterval: 1, resubmitInterval: 1, maxFee: FEE, onRetry });
  await vi.waitUntil(() => ledger.proposed.length > 1, { timeout: 10_000, interval: 1 });
  ledger.minimumFees = new Map([[0n, 2n * FEE]]);
  ledger.fate = "appended";
  await vi.waitUntil(() => onRetry.mock.calls.length > 0, { timeout: 10_000 });
  expect(String(onRetry.mock.calls[0])).toContain("call cancel again");
  const second = wallet.cancel("order-1", { ...polling, maxFee: 2n * FEE });
  expect(await Promise.all([first, second])).toMatchObject([cancelled, cancelled]);
});

test("a view-only wallet is not advised to sign a sweep offline", async () => {
  await using wallet = await openWallet({ account: shop.viewAccountKey(), network: ledger });
  await expect(wallet.sweep(invoice.to)).rejects.toThrow(/open it with a signer to sweep$/);
});
