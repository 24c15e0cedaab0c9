import { AccountKey, encodePrintable, GIFT_CODE_SUBADDRESS } from "@mobilecoin-ts/account";
import { expect, test, vi } from "vitest";
import { INTERNALS } from "../internals-key.ts";
import { memoryStore } from "../store/memory-store.ts";
import type { MemoryLedger } from "../testing/memory-ledger.ts";
import { FEE, ledgerOfStrangers, listTransactions, MOB, QUICKLY, walletOf } from "../testing/people.ts";
import { readOutcome } from "./model/outcome.ts";
import { createIdempotencyKey } from "./model/random-key.ts";
import { Pipeline } from "./pipeline.ts";
import type { Quote } from "./quote.ts";

const alice = AccountKey.random();
const cold = AccountKey.random().defaultSubaddress;
const key = { ...QUICKLY, idempotencyKey: "cold" };

/** Returns a ledger on which a transaction has at most two inputs, so that sweeping three outputs takes one merge. */
function fund(outputs = 3) {
  const ledger = ledgerOfStrangers(22 - outputs);
  ledger.fund(alice.defaultSubaddress, Array<bigint>(outputs).fill(MOB));
  return ledger;
}

function setFee(ledger: MemoryLedger, fee: bigint): void {
  ledger.minimumFees = new Map([...ledger.minimumFees, [0n, fee]]);
}

/** Starts a sweep, and closes its wallet while the first merge is pending. Returns the store. */
async function crashWhileMerging(ledger: MemoryLedger) {
  const store = memoryStore();
  const wallet = await walletOf(alice, ledger, store);
  ledger.fate = "forgotten";
  const failed = wallet.sweep(cold, key).catch((error: unknown) => error);
  await vi.waitUntil(() => ledger.proposed.length > 0, { timeout: 30_000 });
  await wallet.close();
  expect(readOutcome(await failed).idempotencyKey).toBe("cold");
  ledger.fate = "appended";
  return store;
}

test("pays the maximum after the approved merges, and leaves dust and gifts", async () => {
  const ledger = fund();
  ledger.fund(alice.defaultSubaddress, [1000n]);
  ledger.fund(alice.subaddress(GIFT_CODE_SUBADDRESS), [5n * MOB]);
  await using wallet = await walletOf(alice, ledger);
  const amount = 3n * MOB - 2n * FEE;
  expect((await wallet.maxSpendable()).afterMerging).toBe(amount);
  const approve = vi.fn(() => expect(ledger.proposed).toEqual([]));
  expect(await wallet.sweep(cold, { ...key, approve })).toMatchObject({ id: "cold", amount });
  expect(approve.mock.calls).toEqual([[{ tokenId: 0n, amount, fee: FEE, merges: 1, total: 3n * MOB }]]);
  expect((await wallet.sync()).balance().spendable).toBe(1000n);
});

test("leaves the reserve, counts pending change, and merges only what it needs", async () => {
  const ledger = fund();
  await using wallet = await walletOf(alice, ledger);
  ledger.fates.push("forgotten");
  await wallet.pay({ to: cold, amount: MOB / 2n }, QUICKLY);
  expect((await wallet.sweep(cold, { ...key, reserve: MOB })).amount).toBe((3n * MOB) / 2n - 2n * FEE);
  expect((await wallet.sync()).balance().total).toBe(MOB);
  expect(listTransactions(ledger)).toHaveLength(2);
});

test("keeps its amount after a crash and after it is paid, and never pays twice without the store", async () => {
  const ledger = fund();
  const store = await crashWhileMerging(ledger);
  ledger.fund(alice.defaultSubaddress, [MOB / 2n]);
  await using wallet = await walletOf(alice, ledger, store);
  const reused = { code: "IdempotencyKeyReused" };
  await expect(wallet.sweep(wallet.address, key)).rejects.toMatchObject(reused);
  await expect(wallet.sweep(cold, { ...key, tokenId: 1n })).rejects.toMatchObject(reused);
  const amount = 3n * MOB - 2n * FEE;
  const approve = vi.fn();
  const both = await Promise.all([wallet.sweep(cold, { ...key, approve }), wallet.sweep(cold, key)]);
  expect(both).toMatchObject([{ amount }, { amount }]);
  expect(approve.mock.calls).toMatchObject([[{ amount, merges: 0 }]]);
  expect((await wallet.sync()).balance().total).toBe(MOB / 2n);

  ledger.fund(alice.defaultSubaddress, [MOB, MOB]);
  expect(await wallet.sweep(cold, key)).toMatchObject({ amount, outcome: "paid" });
  await using restored = await walletOf(alice, ledger);
  for (const reserve of [0n, 9n * MOB]) {
    const retry = restored.sweep(cold, { ...key, reserve });
    await expect(retry).rejects.toMatchObject({ ...reused, data: { outcome: "unknown" } });
  }
  expect(listTransactions(ledger)).toHaveLength(2);
});

test("recognizes its payment without the store if the balance is the same again", async () => {
  const ledger = fund(1);
  await using wallet = await walletOf(alice, ledger);
  await wallet.sweep(cold, key);
  ledger.fund(alice.defaultSubaddress, [MOB]);
  await using restored = await walletOf(alice, ledger);
  expect((await restored.sweep(cold, key)).outcome).toBe("paid");
  expect((await restored.sweep(cold, key)).outcome).toBe("paid");
  expect(listTransactions(ledger)).toHaveLength(1);
});

test.each(["appended", "forgotten"] as const)("rejects the key of an ordinary payment (%s)", async (fate) => {
  const ledger = fund();
  await using wallet = await walletOf(alice, ledger);
  ledger.fate = fate;
  await wallet.pay({ to: cold, amount: MOB / 2n }, key);
  const error = { code: "IdempotencyKeyReused", data: { outcome: "unknown" } };
  await expect(wallet.sweep(cold, key)).rejects.toMatchObject(error);
});

test("two processes with one key make one payment", async () => {
  const ledger = fund();
  const store = memoryStore();
  await using first = await walletOf(alice, ledger, store);
  await using second = await walletOf(alice, ledger, store);
  const amount = 3n * MOB - 2n * FEE;
  const both = await Promise.all([first.sweep(cold, key), second.sweep(cold, key)]);
  expect(both).toMatchObject([{ amount }, { amount }]);
  await both[0].confirmed(QUICKLY);
  expect((await first.sync()).balance().total).toBe(0n);
});

test("stores nothing if it is declined, and quotes again if the fee changes during the approval", async () => {
  const ledger = fund(1);
  await using wallet = await walletOf(alice, ledger);
  const decline = () => Promise.reject(new Error("declined"));
  await expect(wallet.sweep(wallet.address, { ...key, approve: decline })).rejects.toThrow("declined");
  await expect(wallet.sweep(cold, { ...key, maxFee: FEE - 1n })).rejects.toMatchObject({
    code: "FeeTooHigh",
  });
  const approve = vi.fn((_: Quote) => setFee(ledger, 2n * FEE));
  expect((await wallet.sweep(cold, { ...key, approve })).amount).toBe(MOB - 2n * FEE);
  expect(approve.mock.calls.map(([{ fee }]) => fee)).toEqual([FEE, 2n * FEE]);
});

test("never pays more than the approved fee, and keeps its amount if the fee rises", async () => {
  const ledger = fund();
  await using wallet = await walletOf(alice, ledger);
  const propose = ledger.propose.bind(ledger);
  vi.spyOn(ledger, "propose").mockImplementationOnce((tx) =>
    propose(tx).finally(() => setFee(ledger, 2n * FEE)),
  );
  const options = { ...key, reserve: 3n * FEE };
  const unpaid = { outcome: "unpaid", idempotencyKey: "cold" };
  await expect(wallet.sweep(cold, options)).rejects.toMatchObject({ code: "FeeTooHigh", data: unpaid });
  setFee(ledger, MOB);
  await expect(wallet.sweep(cold, options)).rejects.toThrow("is bound to 2.998 MOB");
  setFee(ledger, 2n * FEE);
  expect(await wallet.sweep(cold, options)).toMatchObject({ amount: 3n * MOB - 5n * FEE, fee: 2n * FEE });
});

test("sends no more merges than were approved if a payment takes its funds", async () => {
  const ledger = fund();
  ledger.fund(alice.defaultSubaddress, [3n * MOB]);
  await using wallet = await walletOf(alice, ledger);
  const approve = async ({ merges }: Quote) => {
    expect(merges).toBe(0);
    await wallet.pay({ to: cold, amount: (3n * MOB) / 2n }, { inputs: [ledger.newest.publicKey] });
  };
  const sweep = wallet.sweep(cold, { ...key, reserve: 3n * MOB, approve });
  await expect(sweep).rejects.toMatchObject({ code: "WouldNeedDefragmentation" });
  expect(listTransactions(ledger)).toHaveLength(1);
});

test("pays the most that fits in 64 bits with its fee", async () => {
  const ledger = ledgerOfStrangers(22);
  ledger.fund(alice.defaultSubaddress, [2n ** 63n + MOB, 2n ** 63n]);
  await using wallet = await walletOf(alice, ledger);
  expect((await wallet.sweep(cold, key)).amount).toBe(2n ** 64n - 1n - FEE);
});

test("rejects what it cannot honor, and an empty balance does not bind the key", async () => {
  const ledger = fund(1);
  await using wallet = await walletOf(alice, ledger);
  const encode = (value: bigint, tokenId: bigint) =>
    encodePrintable({
      kind: "paymentRequest",
      request: { address: cold, value, tokenId, memo: "", paymentId: 0n },
    });
  const invalid = [
    () => wallet.sweep(cold, { ...key, ...{ from: 1n } }),
    () => wallet.sweep(cold, { ...key, reserve: -1n }),
    () => wallet.sweep(cold, { ...key, tokenId: 0n, reserve: { value: 1n, tokenId: 1n } }),
    () => wallet.sweep(encode(MOB, 0n), key),
    () => wallet.sweep(encode(0n, 1n), key),
  ];
  for (const sweep of invalid) await expect(sweep()).rejects.toMatchObject({ code: "InvalidPayment" });
  const empty = wallet.sweep(cold, { ...key, reserve: MOB });
  await expect(empty).rejects.toMatchObject({ code: "InsufficientFunds", data: { outcome: "unpaid" } });
  expect((await wallet.sweep(encode(0n, 0n), key)).amount).toBe(MOB - FEE);
});

test("fixes its amount after earlier payments that are being built or waiting for change", async () => {
  const ledger = fund(1);
  await using wallet = await walletOf(alice, ledger);
  ledger.fates.push("forgotten", "appended", "forgotten");
  const earlier = [1, 2].map(() =>
    wallet.pay({ to: cold, amount: MOB / 4n }, { ...QUICKLY, idempotencyKey: createIdempotencyKey() }),
  );
  expect((await wallet.sweep(cold, key)).amount).toBe(MOB / 2n - 3n * FEE);
  await Promise.all(earlier);
});

test("no error reports its key as unpaid while it runs", async () => {
  const ledger = fund();
  await using wallet = await walletOf(alice, ledger, await crashWhileMerging(ledger));
  const unknown = { data: { outcome: "unknown" } };
  await expect(wallet.cancel("other")).rejects.toMatchObject(unknown);
  await expect(wallet.submit("other")).rejects.toMatchObject(unknown);
  const approve = async () => {
    await expect(wallet.pay({ to: cold, amount: 9n * MOB }, key)).rejects.toMatchObject(unknown);
    await expect(wallet.sweep(cold, { ...key, reserve: -1n })).rejects.toMatchObject(unknown);
    throw new Error("declined");
  };
  const error = await wallet.sweep(cold, { ...key, approve }).catch((thrown: unknown) => thrown);
  expect([error, readOutcome(error)]).toMatchObject([{ message: "declined" }, { outcome: "unpaid" }]);
});

test.each(["the same", "another"])("`cancel` in %s process ends it while it merges", async (where) => {
  const ledger = fund();
  const store = memoryStore();
  await using wallet = await walletOf(alice, ledger, store);
  await using other = await walletOf(alice, ledger, store);
  ledger.fate = "forgotten";
  const failed = wallet.sweep(cold, key).catch((error: unknown) => error);
  await vi.waitUntil(() => ledger.proposed.length > 0, { timeout: 30_000 });
  const cancelled = (where === "another" ? other : wallet).cancel("cold", QUICKLY);
  await vi.waitUntil(() => other.payment("cold"), { timeout: 30_000 });
  ledger.fate = "appended";
  expect(await cancelled).toMatchObject({ isCancelled: true, amount: 3n * MOB - 2n * FEE });
  expect(await failed).toMatchObject({ retryable: false });
  await expect.poll(async () => (await wallet.sync()).balance().total).toBe(3n * MOB - 2n * FEE);
});

test("merges nothing if another process stops it during its approval, and a new call resumes it", async () => {
  const ledger = fund();
  const store = memoryStore();
  await using wallet = await walletOf(alice, ledger, store);
  await using other = await walletOf(alice, ledger, store);
  const approve = async () => void (await other[INTERNALS].stop("cold"));
  await expect(wallet.sweep(cold, { ...key, approve })).rejects.toMatchObject({
    data: { isCancelRequested: true },
  });
  expect(ledger.proposed).toEqual([]);
  expect(await wallet.sweep(cold, key)).toMatchObject({ isCancelRequested: false });
});

test("reports an unknown outcome if its key pays the amount of a lost store", async () => {
  const ledger = fund(1);
  ledger.fate = "forgotten";
  {
    await using lost = await walletOf(alice, ledger);
    await lost.sweep(cold, key);
  }
  await using wallet = await walletOf(alice, ledger);
  const payment = await wallet.sweep(cold, { ...key, reserve: FEE });
  ledger.fate = "appended";
  await ledger.propose(ledger.proposed[0]!);
  const error = { code: "IdempotencyKeyReused", data: { outcome: "unknown" } };
  await expect(payment.confirmed(QUICKLY)).rejects.toMatchObject(error);
  await expect(wallet.sweep(cold, key)).rejects.toMatchObject(error);
  await expect(wallet.cancel("cold")).rejects.toMatchObject(error);
});

test.each([
  ["pending", 1n],
  ["pending or waiting", 2n],
])("counts the change of later payments that are %s when it reads the balance", async (_name, count) => {
  const ledger = fund(1);
  await using wallet = await walletOf(alice, ledger);
  ledger.fate = "forgotten";
  await wallet.pay({ to: cold, amount: MOB / 2n }, QUICKLY);
  ledger.fund(alice.defaultSubaddress, [80n * MOB]);
  const approve = () => {
    ledger.fate = "appended";
  };
  using waitForEnd = vi.spyOn(Pipeline.prototype, "waitForEnd");
  const sweep = wallet.sweep(cold, { ...key, approve });
  // A payment counts as later once the sweep has started to wait for the first one.
  await vi.waitUntil(() => waitForEnd.mock.calls.length > 0, { timeout: 30_000 });
  await wallet.pay({ to: cold, amount: MOB }, QUICKLY);
  const waiting =
    count > 1n &&
    wallet.pay({ to: cold, amount: MOB }, { ...QUICKLY, idempotencyKey: createIdempotencyKey() });
  await vi.waitUntil(() => wallet.openPayments.length > count, { timeout: 30_000 });
  ledger.fates.push("appended");
  await ledger.propose(ledger.proposed[0]!);
  expect((await sweep).amount).toBe(80n * MOB + MOB / 2n - count * (MOB + FEE) - 2n * FEE);
  await waiting;
  await expect.poll(async () => (await wallet.sync()).balance().total, { timeout: 30_000 }).toBe(0n);
});
