import { AccountKey } from "@mobilecoin-ts/account";
import { systemClock, wallClock } from "@mobilecoin-ts/runtime";
import { expect, onTestFinished, test, vi } from "vitest";
import { describeError } from "../failures/describe-error.ts";
import { memoryStore } from "../store/memory-store.ts";
import { FEE, ledgerOfStrangers } from "../testing/people.ts";
import { openWallet } from "../wallet/open-wallet.ts";
import { account, invoice, MOB } from "./testing/funded-ledger.ts";
import { SimulatedPhone } from "./testing/simulated-phone.ts";

const key = { idempotencyKey: "order" };
const CANCELLED = { code: "UnknownPayment", retryable: false };

/** Opens a wallet with one output on a phone, and another wallet on the same store. Nodes confirm nothing. */
async function open() {
  const ledger = ledgerOfStrangers();
  ledger.fund(AccountKey.fromRootEntropy(account.rootEntropy).defaultSubaddress, [5n * MOB]);
  ledger.fate = "forgotten";
  const store = memoryStore();
  const phone = new SimulatedPhone(ledger);
  const wallet = await phone.open({ account, store });
  const other = await openWallet({ account, network: ledger, store });
  onTestFinished(async () => {
    vi.restoreAllMocks();
    await Promise.all([wallet.close(), other.close()]);
  });
  const untilWaiting = () =>
    expect.poll(async () => (await other.payment("order"))?.status.state).toBe("waiting");
  /** Stops the WebView and confirms the first payment. */
  const restartWithChange = async () => {
    phone.view.terminate();
    ledger.fate = "appended";
    await ledger.propose(ledger.proposed[0]!);
  };
  return { ledger, store, phone, wallet, other, untilWaiting, restartWithChange };
}

test.each(["pay", "gift"])("a restart does not send a discarded payment (%s)", async (kind) => {
  const { phone, wallet, other, untilWaiting, restartWithChange } = await open();
  await wallet.pay(invoice);
  const call = kind === "pay" ? wallet.pay(invoice, key) : wallet.gifts.create(MOB, key);
  const result = call.catch((error: unknown) => error);
  await untilWaiting();
  phone.view.stop();
  await other.discard("order");
  await restartWithChange();
  expect(await result).toMatchObject(CANCELLED);
  expect((await wallet.payment("order"))?.status).toEqual({ state: "void", reason: "discarded" });
});

test.each(["offer", "merge"])("an interrupted %s is not described as a payment", async (kind) => {
  const { ledger, phone, wallet } = await open();
  await wallet.sync();
  vi.spyOn(ledger, "networkState").mockImplementationOnce(() => {
    phone.view.terminate();
    return new Promise(() => {});
  });
  const call = kind === "offer" ? wallet.swaps.offer(MOB, "1 eUSD") : wallet.merge({ amount: MOB }).next();
  expect(await call.catch(describeError)).toMatch(/^This action was interrupted/);
});

test("a restart does not send a payment that was discarded after its lease had expired", async () => {
  const { phone, wallet, other, untilWaiting, restartWithChange } = await open();
  await wallet.pay(invoice);
  const result = wallet.pay(invoice, key).catch((error: unknown) => error);
  await untilWaiting();
  phone.view.stop();
  vi.spyOn(wallClock, "now").mockReturnValue(wallClock.now() + 61_000);
  vi.spyOn(systemClock, "now").mockImplementation(() => performance.now() + 61_000);
  await other.sync();
  expect((await other.discard("order")).status).toEqual({ state: "void", reason: "interrupted" });
  await restartWithChange();
  expect(await result).toMatchObject(CANCELLED);
  expect((await other.payments()).payments).toHaveLength(2);
});

test("a cancellation survives a restart, and is paid for once", async () => {
  const { ledger, phone, wallet } = await open();
  await wallet.pay(invoice, key);
  const result = wallet.cancel("order");
  await expect.poll(() => ledger.proposed.length).toBe(2);
  ledger.fate = "appended";
  phone.view.terminate();
  expect(await result).toMatchObject({ id: "order", outcome: "unpaid", isCancelled: true });
  expect((await wallet.sync()).balance().total).toBe(5n * MOB - FEE);
});

test("a new call on a discarded key survives a restart", async () => {
  const { wallet, untilWaiting, restartWithChange } = await open();
  await wallet.discard(await wallet.prepare(invoice, key));
  await wallet.pay(invoice);
  const result = wallet.pay(invoice, key);
  await untilWaiting();
  await restartWithChange();
  await expect((await result).confirmed()).resolves.toBeTypeOf("bigint");
});

test.each(["prepare", "prepareUnsigned"] as const)(
  "a repeated %s does not reopen a discarded payment",
  async (name) => {
    const { phone, wallet, other } = await open();
    // The WebView stops after it has stored the payment, and before it replies.
    await wallet.onPayment(() => phone.views[0]?.stop());
    const result = wallet[name](invoice, key).catch((error: unknown) => error);
    await expect.poll(() => phone.view.isStopped).toBe(true);
    const { status } = await other.discard("order");
    phone.view.terminate();
    expect(await result).toMatchObject(CANCELLED);
    expect((await wallet.payment("order"))?.status).toEqual(status);
  },
);

test("a repeated submit does not send a discarded attempt", async () => {
  const { ledger, store, phone, wallet, other } = await open();
  const { txHash } = await wallet.prepare(invoice, key);
  const { update } = store;
  // The WebView stops just before it records the submission.
  vi.spyOn(store, "update").mockImplementationOnce(async (name) => {
    phone.view.stop();
    return update(name, (current) => current);
  });
  const result = wallet.submit("order", { attempt: txHash! }).catch((error: unknown) => error);
  await expect.poll(() => phone.view.isStopped).toBe(true);
  expect((await other.discard("order")).status.state).toBe("abandoned");
  phone.view.terminate();
  expect(await result).toMatchObject({ code: "OutcomeUnknown", cause: CANCELLED });
  expect(ledger.proposed).toEqual([]);
});

test("a call that a hung WebView never received does not send a payment that was discarded since", async () => {
  const { ledger, phone, wallet, other } = await open();
  await wallet.prepare(invoice, key);
  phone.view.stop();
  const result = wallet.pay(invoice, key).catch((error: unknown) => error);
  await other.discard("order");
  phone.view.terminate();
  expect(await result).toMatchObject(CANCELLED);
  expect(ledger.proposed).toEqual([]);
});

test("a restart continues a sweep with its original amount", async () => {
  const { ledger, wallet, restartWithChange } = await open();
  const approve = vi.fn();
  const { defaultSubaddress } = AccountKey.fromRootEntropy(account.rootEntropy);
  ledger.fund(defaultSubaddress, Array<bigint>(6).fill(MOB));
  const sweep = wallet.sweep(invoice.to, { approve, reserve: MOB / 2n });
  await vi.waitUntil(() => ledger.proposed.length > 0, { timeout: 30_000 });
  ledger.fund(defaultSubaddress, [20n * MOB]);
  await restartWithChange();
  const amount = 11n * MOB - MOB / 2n - 2n * FEE;
  expect((await sweep).amount).toBe(amount);
  expect(approve.mock.calls).toMatchObject([[{ amount, merges: 1 }], [{ amount, merges: 0 }]]);
});

test("a snapshot's methods reach the next engine after a restart", async () => {
  const { ledger, phone, wallet } = await open();
  const snapshot = await wallet.sync();
  const earlier = await snapshot.at(1n);
  const outputs = await snapshot.outputs;
  phone.view.terminate();
  ledger.fund(wallet.address, [MOB]);
  expect((await wallet.sync()).revision).toBeGreaterThan(2 ** 32);
  expect(outputs).toHaveLength(1);
  expect([await snapshot.outputs, await earlier.outputs]).toEqual([outputs, []]);
  expect(await snapshot.paidRequests()).toEqual(new Map());
});
