import { AccountKey } from "@mobilecoin-ts/account";
import { type Clock, systemClock, wallClock } from "@mobilecoin-ts/runtime";
import { afterEach, beforeEach, expect, test, vi } from "vitest";
import { SdkError } from "../../error.ts";
import { memoryStore } from "../../store/memory-store.ts";
import type { Store } from "../../store/store.ts";
import type { MemoryLedger } from "../../testing/memory-ledger.ts";
import { FEE, ledgerOfStrangers, MOB, QUICKLY } from "../../testing/people.ts";
import { openWallet } from "../../wallet/open-wallet.ts";
import { Journal } from "../journal/journal.ts";
import { readOutcome } from "../model/outcome.ts";
import { Drafter } from "../plan/drafter.ts";

const shop = AccountKey.random();
const invoice = { to: AccountKey.random().defaultSubaddress, amount: MOB };
const key = { idempotencyKey: "order-2", ...QUICKLY };
const interrupted = { state: "void", reason: "interrupted" };
let elapsedMs = 0;
/** Polls without delay, and advances only if a test sets `elapsedMs`. */
const clock: Clock = { now: () => elapsedMs, sleep: (_, signal) => systemClock.sleep(2, signal) };

let ledger: MemoryLedger;
let store: Store;
let wallet: Awaited<ReturnType<typeof open>>;

const open = (from = store) => openWallet({ account: shop, network: ledger, store: from, clock });
const readStatus = async (from = wallet) => (await from.payment("order-2"))?.status;
const countTransactions = () =>
  new Set(ledger.proposed.map(({ prefix }) => String(prefix.outputs.map((out) => out.publicKey)))).size;

beforeEach(async () => {
  elapsedMs = 0;
  ledger = ledgerOfStrangers();
  ledger.fund(shop.defaultSubaddress, [5n * MOB]);
  ledger.fate = "forgotten";
  store = memoryStore();
  wallet = await open();
  await wallet.pay(invoice, { idempotencyKey: "order-1" });
});

afterEach(async () => {
  vi.restoreAllMocks();
  await wallet.close();
});

/** Starts a payment, and returns once it is waiting. `result` is the call's payment or error. */
async function startWaiting(options: Parameters<typeof wallet.pay>[1] = key, amount = MOB) {
  const stored = Promise.withResolvers<string>();
  wallet.onPayment(({ id, status }) => status.state === "waiting" && stored.resolve(id));
  const result = wallet.pay({ ...invoice, amount }, options).catch((error: unknown) => error);
  return { id: await stored.promise, result };
}

async function releaseChange(): Promise<void> {
  ledger.fate = "appended";
  await ledger.propose(ledger.proposed[0]!);
}

async function copyStore(): Promise<Store> {
  const copy = memoryStore();
  for (const name of await store.names("")) {
    const record = await store.get(name);
    await copy.update(name, () => record);
  }
  return copy;
}

/** Returns the store as a killed process would have left it. */
async function kill(): Promise<Store> {
  const copy = await copyStore();
  await wallet.close();
  return copy;
}

test("a waiting payment is listed in every process, and prepare and submit leave it waiting", async () => {
  const { result } = await startWaiting();
  await using other = await open();
  const listed = (await other.payments()).payments.map(({ id, status }) => `${id} ${status.state}`);
  expect(listed.sort()).toEqual(["order-1 underWay", "order-2 waiting"]);
  expect((await other.prepare(invoice, { ...key, fee: 2n * FEE })).status).toEqual({ state: "waiting" });
  await expect(wallet.submit("order-2")).rejects.toMatchObject({ code: "InvalidPayment" });
  await releaseChange();
  expect(await result).toMatchObject({ id: "order-2", fee: FEE });
});

test("a payment that starts to wait does not treat another process's stored transaction as unsent", async () => {
  await releaseChange();
  await wallet.prepare(invoice, key);
  // The store may be a backup from before this transaction was sent.
  wallet = await open(await kill());
  ledger.fate = "forgotten";
  await wallet.pay(invoice, { idempotencyKey: "order-3" });
  const { result } = await startWaiting({ ...key, memos: "none" });
  expect((await wallet.discard("order-2")).status).toEqual({ state: "abandoned" });
  await result;
});

test("another process cancels a waiting payment", async () => {
  const { result } = await startWaiting();
  await using other = await open();
  expect((await other.discard("order-2")).status).toEqual({ state: "void", reason: "discarded" });
  expect(await result).toMatchObject({ code: "UnknownPayment", retryable: false });
  expect(countTransactions()).toBe(1);
});

test("a payment that is discarded while its transaction is being built is not sent", async () => {
  await using other = await open();
  const { result } = await startWaiting({
    ...key,
    authorize: async () => void (await other.discard("order-2")),
  });
  await releaseChange();
  expect(await result).toMatchObject({ code: "UnknownPayment", retryable: false });
  expect(await readStatus()).toEqual({ state: "void", reason: "discarded" });
  expect(countTransactions()).toBe(1);
});

test("a build failure does not invite a retry of a payment that was discarded meanwhile", async () => {
  await using other = await open();
  const authorize = async (): Promise<void> => {
    await other.discard("order-2");
    throw new SdkError("NodeUnavailable", "the connection was lost", { retryable: true });
  };
  const { result } = await startWaiting({ ...key, authorize });
  await releaseChange();
  expect(await result).toMatchObject({ code: "UnknownPayment", retryable: false });
});

test("the error for a discarded prepared payment stays retryable", async () => {
  await releaseChange();
  const payment = await wallet.prepare(invoice, key);
  await wallet.discard(payment);
  await expect(wallet.submit(payment)).rejects.toMatchObject({ code: "UnknownPayment", retryable: true });
});

test("aborting the call or closing the wallet ends the wait", async () => {
  const stop = new AbortController();
  const { result } = await startWaiting({ ...key, signal: stop.signal });
  stop.abort();
  expect(await result).toBe(stop.signal.reason);
  expect(await readStatus()).toEqual(interrupted);
  await startWaiting();
  await wallet.close();
  await using reopened = await open();
  expect(await readStatus(reopened)).toEqual(interrupted);
});

test("a payment that the change does not cover becomes void, and leaves its key unused", async () => {
  const { result } = await startWaiting(key, 4n * MOB);
  await releaseChange();
  expect(await result).toMatchObject({ code: "InsufficientFunds" });
  expect(await readStatus()).toEqual(interrupted);
  expect((await wallet.pay(invoice, key)).amount).toBe(MOB);
});

test("the payment of a killed process is not sent, and becomes void when its lease ends", async () => {
  await startWaiting();
  await using restarted = await open(await kill());
  await releaseChange();
  await restarted.sync();
  const payment = await restarted.payment("order-2");
  expect(payment?.status).toEqual({ state: "waiting" });
  elapsedMs = 60_000;
  await expect(payment?.confirmed()).rejects.toMatchObject({ retryable: true });
  expect(payment?.status).toEqual(interrupted);
  expect(countTransactions()).toBe(1);
});

test.each([-3_600_000, 3_600_000])(
  "a clock step of %i ms does not end another process's lease",
  async (stepMs) => {
    await startWaiting();
    await using other = await open(await kill());
    await other.sync();
    vi.spyOn(wallClock, "now").mockReturnValue(Date.now() + stepMs);
    await other.sync();
    expect(await readStatus(other)).toEqual({ state: "waiting" });
  },
);

test("a running process renews its lease", async () => {
  await startWaiting();
  const now = vi.spyOn(wallClock, "now").mockReturnValue(Date.now() + 40_000);
  await vi.waitFor(() => expect(now.mock.calls.length).toBeGreaterThan(3), 60_000);
  const copy = await kill();
  now.mockReturnValue(wallClock.now() + 40_000);
  await using other = await open(copy);
  expect(await readStatus(other)).toEqual({ state: "waiting" });
});

test("a retry resumes the payment of a killed process, subject to its own authorization", async () => {
  await startWaiting();
  await using restarted = await open(await kill());
  await releaseChange();
  const authorize = () => Promise.reject(new Error("over the limit"));
  await expect(restarted.pay(invoice, { ...key, authorize })).rejects.toThrow("over the limit");
  expect(await (await restarted.pay(invoice, key)).confirmed()).toBe(3n);
});

test("concurrent calls take turns, and each is authorized by its own callback", async () => {
  const deny = (reason: string) => () => Promise.reject(new Error(reason));
  const { result } = await startWaiting({ ...key, authorize: deny("first limit") });
  const retry = wallet.pay(invoice, { ...key, authorize: deny("second limit") }).catch((error) => error);
  await releaseChange();
  expect([await result, await retry]).toMatchObject([
    { message: "first limit" },
    { message: "second limit" },
  ]);
  // The second call could still have sent the payment when the first one failed.
  expect([await result, await retry].map((error) => readOutcome(error).outcome)).toEqual([
    "unknown",
    "unpaid",
  ]);
  expect(countTransactions()).toBe(1);
});

test("a queued call takes over the wait of a call that aborts", async () => {
  const stop = new AbortController();
  const authorize = () => Promise.reject(new Error("first limit"));
  const { result } = await startWaiting({ ...key, signal: stop.signal, authorize });
  const retry = wallet.pay(invoice, key);
  stop.abort();
  await result;
  expect(await readStatus()).toEqual({ state: "waiting" });
  // A build that is running during the abort still has the first call's options.
  using drafts = vi.spyOn(Drafter.prototype, "draft");
  await expect.poll(() => drafts).toHaveResolved();
  await releaseChange();
  expect(await (await retry).confirmed()).toBe(3n);
});

test("a wait ends if all of its calls abort together", async () => {
  const stop = new AbortController();
  const { result } = await startWaiting({ ...key, signal: stop.signal });
  const retry = wallet.pay(invoice, { ...key, signal: stop.signal }).catch((error) => error);
  stop.abort();
  await Promise.all([result, retry]);
  expect(await readStatus()).toEqual(interrupted);
});

test("a payment without a key reports no failure if a retry by its id has sent it", async () => {
  await using other = await open();
  const authorize = async (): Promise<void> => {
    await other.pay({ ...invoice, amount: 2n * MOB }, { idempotencyKey: id });
    throw new Error("the signer is busy");
  };
  const { id, result } = await startWaiting({ authorize }, 2n * MOB);
  await releaseChange();
  expect(await result).toMatchObject({ id, amount: 2n * MOB });
  expect(countTransactions()).toBe(2);
});

test("a waiting call does not send a payment that the call which took it over has reported as unpaid", async () => {
  const { result } = await startWaiting();
  ledger.fund(shop.defaultSubaddress, [5n * MOB]);
  await using other = await open();
  // The waiting call sees the retry's pending transaction, and the retry withdraws it before the call can join.
  const isJoining = Promise.withResolvers<void>();
  const propose = vi.spyOn(ledger, "propose").mockImplementation(async () => {
    await isJoining.promise;
    throw new SdkError("NodeUnavailable", "down", { data: { taken: "no" }, retryable: true });
  });
  const retry = other.pay(invoice, key).catch(readOutcome);
  const { apply } = Journal.prototype;
  vi.spyOn(Journal.prototype, "apply").mockImplementation(async function (this: Journal, payment, event) {
    if (event.type === "submitted") {
      isJoining.resolve();
      await retry;
      propose.mockRestore();
    }
    return apply.call(this, payment, event);
  });
  expect(await retry).toMatchObject({ outcome: "unpaid" });
  expect(await result).toMatchObject({ code: "OutcomeUnknown" });
  expect(await readStatus()).toEqual({ state: "prepared" });
  expect(countTransactions()).toBe(1);
});

test("a backup of a waiting payment reports that the payment was made after the backup", async () => {
  const { result } = await startWaiting();
  const backup = await copyStore();
  await releaseChange();
  await result;
  vi.spyOn(wallClock, "now").mockReturnValue(Date.now() + 3_600_000);
  const outage = vi.spyOn(ledger, "blocks").mockImplementation(() => {
    throw new Error("the connection was lost");
  });
  await using restored = await open(backup);
  expect(await readStatus(restored)).toEqual({ state: "waiting" });
  outage.mockRestore();
  await vi.waitFor(
    async () => expect(await readStatus(restored)).toEqual({ state: "paid", blockIndex: 3n }),
    60_000,
  );
});

test("reconcile finds that another device has paid the key of a discarded wait", async () => {
  await startWaiting();
  await wallet.discard("order-2");
  await releaseChange();
  await using device = await open(memoryStore());
  await device.pay(invoice, key);
  await wallet.sync();
  expect((await wallet.reconcile("order-2")).status).toEqual({ state: "paid", blockIndex: 3n });
});

test("a waiting payment in a backup cannot be discarded if it has been paid", async () => {
  const { result } = await startWaiting();
  const backup = await copyStore();
  await releaseChange();
  await result;
  await using restored = await openWallet({ account: shop, network: ledger, store: backup });
  await expect(restored.discard("order-2")).rejects.toMatchObject({ code: "InvalidPayment" });
});

test("confirmed does not invite a retry of a cancelled payment, in any process", async () => {
  const { result } = await startWaiting();
  const confirmed = (await wallet.payment("order-2"))?.confirmed(QUICKLY).catch((error: unknown) => error);
  await wallet.discard("order-2");
  expect(await confirmed).toEqual(await result);
  const listener = vi.fn();
  wallet.onPayment(({ id }) => listener(id));
  await wallet.discard("order-2");
  expect(listener).not.toHaveBeenCalledWith("order-2");
  await using other = await open();
  await expect((await other.payment("order-2"))?.confirmed()).rejects.toMatchObject({ retryable: false });

  await releaseChange();
  const discarded = await wallet.discard(await wallet.prepare(invoice, key));
  await expect(discarded.confirmed()).rejects.toMatchObject({ code: "UnknownPayment", retryable: true });
});

test("a repeated call does not overwrite a discard during its build, and a new call still pays", async () => {
  await releaseChange();
  await wallet.prepare(invoice, key);
  let next: Promise<unknown> | undefined;
  const authorize = async () => {
    await wallet.discard("order-2");
    next = wallet.pay(invoice, key);
    // The new call joins the submission of the repeated call.
    await systemClock.sleep(50);
  };
  const repeat = { ...key, authorize, discardsAtStart: 0 };
  await expect(wallet.pay(invoice, repeat)).rejects.toMatchObject({
    code: "UnknownPayment",
    retryable: false,
  });
  expect(await next).toMatchObject({ id: "order-2" });
  expect(countTransactions()).toBe(2);
});
