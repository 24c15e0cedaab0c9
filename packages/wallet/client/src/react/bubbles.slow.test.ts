import { AccountKey, generateMnemonic } from "@mobilecoin-ts/account";
import { wallClock } from "@mobilecoin-ts/runtime";
import { memoryStore, type PayOptions, SdkError } from "@mobilecoin-ts/sdk";
import { INTERNALS } from "@mobilecoin-ts/sdk/internal/values";
import { MemoryLedger } from "@mobilecoin-ts/sdk/test-ledger";
import { createIdempotencyKey, mainnet, openWallet, type PageWallet } from "@mobilecoin-ts/sdk/worker";
import { serveWallets } from "@mobilecoin-ts/sdk/worker/serve";
import { afterAll, afterEach, beforeEach, describe, expect, onTestFinished, test, vi } from "vitest";
import { describeError } from "../worker.ts";
import { useBalance, useHistory, usePayment, useWallet } from "./index.ts";
import { mount, removeWindow } from "./testing/mount.ts";
import { cancel, readView, retry, reviewAgain } from "./testing/views.ts";

const MOB = 10n ** 12n;
const FEE = 400_000_000n;
const [payerPhrase, payeePhrase] = [generateMnemonic(), generateMnemonic()];
const [alice, bob] = [payerPhrase, payeePhrase].map(
  (phrase) => AccountKey.fromMnemonic(phrase).defaultSubaddress,
);
const stranger = AccountKey.random().defaultSubaddress;
const invoice = { to: bob!, amount: "1 MOB", paymentRequestId: 7n };
const REPEATED = { code: "RepeatedPayment" };
const poll = <T>(read: () => T) => expect.poll(read, { timeout: 600_000, interval: 5 });

let ledger: MemoryLedger;
let store: ReturnType<typeof memoryStore>;
let key: string;

beforeEach(() => {
  ledger = new MemoryLedger();
  ledger.fund(stranger, Array<bigint>(40).fill(1n));
  ledger.fund(alice!, Array<bigint>(5).fill(3n * MOB));
  store = memoryStore();
  key = createIdempotencyKey();
  // The hooks poll every five seconds, and the scheduler subtracts the time that has already passed.
  const isPoll = (ms: number) => ms > 2_500 && ms <= 5_000;
  const { setTimeout: start } = globalThis;
  vi.stubGlobal("setTimeout", (run: () => void, ms = 0) => start(run, isPoll(ms) ? 50 : ms));
  onTestFinished(() => void vi.stubGlobal("setTimeout", start));
});
afterEach(() => vi.restoreAllMocks());
afterAll(removeWindow);

/** Opens a synced wallet. The payer's wallets share one store, as tabs and reloaded pages do. */
async function openTab(
  account = payerPhrase,
  own = account === payerPhrase ? store : memoryStore(),
): Promise<PageWallet> {
  const { port1, port2 } = new MessageChannel();
  serveWallets({ network: ledger, store: own }, port2);
  port2.start();
  const wallet = await openWallet({ account, network: mainnet, worker: port1 });
  onTestFinished(() => wallet.close().finally(() => port1.close()));
  await wallet.sync();
  return wallet;
}

async function mountBubble(wallet: PageWallet, id = key) {
  const bubble = mount(() => usePayment(wallet, id));
  await poll(() => bubble.now).toBeDefined();
  return bubble;
}

function review(wallet: PageWallet, payee = invoice, options?: PayOptions) {
  return wallet.review(payee, { ...options, idempotencyKey: key });
}

/** Reviews the invoice in a new tab, and confirms it after `beforeConfirm`. */
async function confirm(beforeConfirm: () => unknown, options?: PayOptions, payee = invoice) {
  const wallet = await openTab();
  const bubble = await mountBubble(wallet);
  const reviewed = await review(wallet, payee, options);
  beforeConfirm();
  void reviewed.confirm();
  return { wallet, bubble };
}

/** Confirms the invoice, and waits until a node has received it. No block includes it. */
async function confirmForgotten(payee = invoice) {
  const { wallet, bubble } = await confirm(() => (ledger.fate = "forgotten"), {}, payee);
  await poll(() => bubble.now?.receipt && ledger.proposed.length).toBeTruthy();
  return { wallet, bubble };
}

/** Confirms the invoice without a network, and returns its bubble after a reload with one. */
async function confirmOffline(options?: PayOptions, payee = invoice) {
  const { wallet, bubble } = await confirm(goOffline, options, payee);
  await poll(() => bubble.now?.status).toBe("unpaid");
  bubble.unmount();
  await wallet.close();
  vi.restoreAllMocks();
  return mountBubble(await openTab());
}

/** Resolves after two more polls of a wallet. */
async function waitForPolls(wallet: PageWallet): Promise<void> {
  const sync = vi.spyOn(wallet, "sync");
  await poll(() => sync.mock.calls.length).toBeGreaterThan(2);
  sync.mockRestore();
}

test("the key alone retries an expired payment, and the first receipt becomes received", async () => {
  const { wallet, bubble: before } = await confirmForgotten();
  const receipt = before.now!.receipt!;
  const payee = await openTab(payeePhrase);
  expirePayments();
  await poll(() => before.now?.status).toBe("unpaid");
  await wallet.close();
  ledger.fate = "appended";
  const bubble = await mountBubble(await openTab());
  await retry(bubble);
  await poll(() => readView(bubble)).toBe("paid");
  await payee.sync();
  expect(await payee.verifyReceipt(receipt, { from: alice! })).toMatchObject({
    state: "received",
    paymentRequestId: 7n,
  });
});

test("a payment that was confirmed offline shows its amount, and waits for a retry", async () => {
  const bubble = await confirmOffline();
  expect(bubble.now).toMatchObject({ status: "unpaid", amount: { value: MOB }, recipients: [String(bob)] });
  const other = await openTab();
  expect([await other.payment(key), ledger.proposed]).toEqual([undefined, []]);
  await retry(bubble);
  await poll(() => readView(bubble)).toBe("paid");
});

test("a saved call is repeated even if a new call could not use its key", async () => {
  key = "order-undefined";
  const wallet = await openTab();
  await expect(review(wallet)).rejects.toThrow("other payments may share it");
  const outage = goOffline();
  const options = { idempotencyKey: key, acceptsAnyKey: true, savesCall: { merges: 0, onSaved() {} } };
  await expect(wallet.pay(invoice, options)).rejects.toMatchObject({ code: "NodeUnavailable" });
  outage.mockRestore();
  expect(await retry(await mountBubble(wallet))).toMatchObject({ id: key });
  expect(ledger.proposed).toHaveLength(1);
});

/** Confirms a payment under a new key without a network. */
function failAnother(payee = invoice) {
  key = createIdempotencyKey();
  return confirmOffline({}, payee);
}

async function payDirectly(payee = invoice): Promise<void> {
  await (await (await openTab()).pay(payee, { idempotencyKey: createIdempotencyKey() })).confirmed();
}

test("a retry needs `allowRepeat` after a payment with the same terms, even if the clock steps back", async () => {
  const id = key;
  const bubble = await confirmOffline();
  vi.spyOn(wallClock, "now").mockReturnValue(Date.now() - 3_600_000);
  await payDirectly();
  const sent = ledger.proposed.length;
  await expect(retry(bubble)).rejects.toThrow();
  await poll(() => bubble.now?.error).toBeDefined();
  expect(bubble.now?.error).toMatchObject(REPEATED);
  expect([readView(bubble), ledger.proposed.length]).toEqual(["unpaid review cancel", sent]);

  ledger.minimumFees = new Map([[0n, 2n * FEE]]);
  const again = await reviewAgain(bubble);
  expect([again.id, again.total.value]).toEqual([id, MOB + 2n * FEE]);
  await again.confirm({ allowRepeat: true });
  await poll(() => readView(bubble)).toBe("paid");
  const payee = await openTab(payeePhrase);
  expect(await payee.verifyReceipt(bubble.now!.receipt!, { from: alice! })).toMatchObject({
    paymentRequestId: 7n,
  });
});

test("retrying every failed payment with the same terms sends only one", async () => {
  const bubbles = [await confirmOffline(), await failAnother(), await failAnother()];
  await Promise.allSettled(bubbles.map(retry));
  await poll(() => bubbles.map(({ now }) => now?.status).sort()).toEqual(["paid", "unpaid", "unpaid"]);
  expect(ledger.proposed).toHaveLength(1);
});

test("a retry ignores earlier payments, stopped calls, other amounts and other requests", async () => {
  const plain = { ...invoice, paymentRequestId: 0n };
  await payDirectly(plain);
  const bubble = await confirmOffline({}, plain);
  await payDirectly({ ...plain, amount: "2 MOB" });
  await payDirectly({ ...plain, paymentRequestId: 8n });
  await failAnother(plain);
  await (await openTab())[INTERNALS].stop(key);
  expect(await retry(bubble)).toMatchObject({ outcome: "paid" });
});

describe("a replaced payment", () => {
  const raiseFee = () => (ledger.minimumFees = new Map([[0n, 2n * FEE]]));

  test.each([
    ["failed", () => confirm(raiseFee)],
    ["is stuck", () => confirmStuck("1 MOB")],
  ])("that %s after a fee rise warns in its review, and can be confirmed", async (_name, fail) => {
    const { bubble } = await fail();
    await poll(() => bubble.now?.error?.code).toBe("FeeTooHigh");
    await payDirectly();
    const again = await reviewAgain(bubble);
    expect(again.warning).toMatchObject(REPEATED);
    await again.confirm({ allowRepeat: true });
    await poll(() => bubble.now).toMatchObject({ status: "paid", error: undefined });
  });

  test.each(["bubble", "wallet"])("warns in a review that the %s starts", async (source) => {
    const bubble = await confirmOffline();
    await payDirectly();
    const again = await (source === "bubble" ? reviewAgain(bubble) : review(await openTab()));
    expect(again.warning).toMatchObject(REPEATED);
  });

  test("rejects a review that is already open, but only once the replacement is sent", async () => {
    const bubble = await confirmOffline();
    const replacement = await failAnother();
    const early = await reviewAgain(bubble);
    expect(early.warning).toBeUndefined();
    await retry(replacement);
    void early.confirm();
    await poll(() => bubble.now?.error).toMatchObject(REPEATED);
    expect((await reviewAgain(bubble)).warning).toMatchObject(REPEATED);
    expect(ledger.proposed).toHaveLength(1);
  });
});

test("a payment whose page stopped just after Confirm is unknown, and can be retried", async () => {
  const first = await confirm(() => vi.spyOn(ledger, "networkState").mockReturnValue(new Promise(() => {})));
  await poll(() => readView(first.bubble)).toBe("pending cancel");
  vi.restoreAllMocks();
  const bubble = await mountBubble(await openTab());
  expect(bubble.now).toMatchObject({ status: "unknown", amount: { value: MOB } });
  await retry(bubble);
  await poll(() => readView(bubble)).toBe("paid");
});

test("a retry by key keeps the maxInputValue", async () => {
  const bubble = await confirmOffline({ maxInputValue: "3 MOB" });
  await spendSmallOutputs();
  await expect(reviewAgain(bubble)).rejects.toMatchObject({ code: "InsufficientFunds" });
  expect(bubble.now?.status).toBe("unpaid");
});

test("a retry by key pays no more than the fee of its own review", async () => {
  const bubble = await confirmOffline();
  const again = await reviewAgain(bubble);
  ledger.minimumFees = new Map([[0n, 2n * FEE]]);
  void again.confirm();
  await poll(() => bubble.now?.error?.code).toBe("FeeTooHigh");
  expect([readView(bubble), ledger.proposed]).toEqual(["unpaid review cancel", []]);
});

/** Replaces the payer's outputs with one that is larger than any of them. */
async function spendSmallOutputs(): Promise<void> {
  const wallet = await openTab();
  await (await wallet.sweep(stranger)).confirmed();
  ledger.fund(alice!, [50n * MOB]);
}

test("a retry by key sends the merges that were reviewed", async () => {
  ledger.fund(alice!, Array<bigint>(4).fill(3n * MOB));
  await retry(await confirmOffline({}, { ...invoice, amount: "16 MOB" }));
  expect(ledger.proposed).toHaveLength(2);
});

test("a merge that never left does not block the retry", async () => {
  ledger.fund(alice!, Array<bigint>(4).fill(3n * MOB));
  const failBuilds = () =>
    vi.spyOn(ledger, "provenTxOuts").mockRejectedValue(new SdkError("NodeUnavailable", "offline"));
  const { bubble } = await confirm(failBuilds, {}, { ...invoice, amount: "16 MOB" });
  await poll(() => bubble.now?.error?.code).toBe("NodeUnavailable");
  vi.restoreAllMocks();
  await retry(bubble);
  await poll(() => readView(bubble)).toBe("paid");
});

test.each([
  ["`authorize`", invoice, { authorize: async () => {} }],
  ["a payee", [invoice, { ...invoice, to: stranger }], {}],
])("a retry by key never skips %s", async (_name, payees, options) => {
  const wallet = await openTab();
  goOffline();
  const saving = { ...options, idempotencyKey: key, savesCall: { merges: 0, onSaved() {} } };
  await expect(wallet.pay(payees, saving)).rejects.toMatchObject({ code: "NodeUnavailable" });
  const bubble = await mountBubble(wallet);
  expect([readView(bubble), bubble.now?.amount === undefined]).toEqual(["unpaid cancel", false]);
});

test("only the ledger cancels an order that never left, and a stop ends its retries in every tab", async () => {
  const bubble = await confirmOffline();
  const other = await mountBubble(await openTab());
  const early = await reviewAgain(other);
  const outage = goOffline();
  await expect(cancel(bubble)).rejects.toMatchObject({ code: "NodeUnavailable" });
  await expect(early.confirm()).rejects.toThrow();
  await poll(() => readView(other)).toBe("cancelling cancel");
  expect([other.now?.amount?.value, ledger.proposed]).toEqual([MOB, []]);
  outage.mockRestore();
  await poll(() => [bubble, other].map(readView)).toEqual(["cancelled", "cancelled"]);
});

/** Fails to send and to cancel a payment without a network, and closes its tab. */
async function cancelOffline(): Promise<void> {
  const { wallet, bubble } = await confirm(goOffline);
  await poll(() => bubble.now?.status).toBe("unpaid");
  await expect(cancel(bubble)).rejects.toMatchObject({ code: "NodeUnavailable" });
  bubble.unmount();
  await wallet.close();
  vi.restoreAllMocks();
}

test("two reloaded tabs resume a cancellation for one fee, and only within its limit", async () => {
  await cancelOffline();
  ledger.minimumFees = new Map([[0n, 11n * FEE]]);
  const wallet = await openTab();
  const bubbles = [await mountBubble(wallet), await mountBubble(await openTab())];
  await poll(() => bubbles[0]?.now).toMatchObject({ status: "cancelling", error: { code: "FeeTooHigh" } });
  expect(ledger.proposed).toEqual([]);
  ledger.minimumFees = new Map([[0n, 10n * FEE]]);
  await poll(() => bubbles.map(readView)).toEqual(["cancelled", "cancelled"]);
  expect((await wallet.sync()).balance().total).toBe(15n * MOB - 10n * FEE);
});

test.each([
  ["a failed payment", () => confirmOffline()],
  ["a failed cancellation", cancelOffline],
])("nothing resumes after a plain stop that follows %s", async (_name, fail) => {
  await fail();
  const wallet = await openTab();
  await wallet[INTERNALS].stop(key);
  const bubble = await mountBubble(wallet);
  await wallet.cancel(key, { resumesCall: true });
  expect([readView(bubble), ledger.proposed]).toEqual(["unpaid cancel", []]);
  expect((await wallet.history()).unfinished).toEqual([key]);
});

test("a new request ends a saved cancellation, even if the request fails", async () => {
  await cancelOffline();
  const wallet = await openTab();
  const again = await review(wallet);
  goOffline();
  const bubble = await mountBubble(wallet);
  expect(readView(bubble)).toBe("cancelling cancel");
  void again.confirm();
  await poll(() => bubble.now).toMatchObject({ status: "unpaid", error: { code: "NodeUnavailable" } });
  expect(await wallet[INTERNALS].findNextStep(key)).toBeUndefined();
});

test("a submitted payment is cancelling until the resumed cancellation lands", async () => {
  const { bubble } = await confirmForgotten();
  const outage = goOffline();
  await expect(cancel(bubble)).rejects.toThrow();
  await poll(() => readView(bubble)).toBe("cancelling cancel");
  ledger.fate = "appended";
  outage.mockRestore();
  await poll(() => readView(bubble)).toBe("cancelled");
});

test.each([false, true])(
  "a payment that is stuck after a fee rise can be reviewed (reload: %s)",
  async (reloads) => {
    ledger.fund(stranger, Array<bigint>(20).fill(1n));
    let { wallet, bubble } = await confirmForgotten({ ...invoice, amount: "14 MOB" });
    ledger.minimumFees = new Map([[0n, 2n * FEE]]);
    ledger.fate = "appended";
    if (reloads) {
      bubble.unmount();
      await wallet.close();
      wallet = await openTab();
      bubble = await mountBubble(wallet);
    }
    await poll(() => readView(bubble)).toBe("pending review cancel");
    expect(await wallet.quote({ ...invoice, amount: "0.5 MOB" }).catch(describeError)).toMatch(/holding/);
    expect(await wallet.quote({ ...invoice, amount: "15 MOB" }).catch(describeError)).toMatch(/You need/);
    const again = await reviewAgain(bubble);
    expect(again.fee.value).toBe(2n * FEE);
    await again.confirm();
    await poll(() => readView(bubble)).toBe("paid");
    expect((await wallet.sync()).balance().total).toBe(MOB - 2n * FEE);
  },
);

/** Sends a payment that holds all outputs, doubles the fee, and returns the payment's bubble after a reload. */
async function confirmStuck(amount = "14 MOB") {
  ledger.fund(stranger, Array<bigint>(20).fill(1n));
  const first = await confirmForgotten({ ...invoice, amount });
  first.bubble.unmount();
  await first.wallet.close();
  ledger.minimumFees = new Map([[0n, 2n * FEE]]);
  ledger.fate = "appended";
  const wallet = await openTab();
  const bubble = await mountBubble(wallet);
  await poll(() => bubble.now?.actions.review).toBeDefined();
  return { wallet, bubble };
}

function expirePayments(): void {
  for (let i = 0; i < 60; i++) ledger.fund(stranger, [1n]);
}

test("a payment that untrusted nodes block shows the reason until it is paid", async () => {
  const first = await confirmForgotten();
  first.bubble.unmount();
  await first.wallet.close();
  const propose = vi.spyOn(ledger, "propose").mockImplementation(async () => {
    throw new SdkError("AttestationRefused", "untrusted", { data: { taken: "no" } });
  });
  const wallet = await openTab();
  const bubble = await mountBubble(wallet);
  const blocked = { code: "OutcomeUnknown", cause: { code: "AttestationRefused" } };
  await expect((await wallet.payment(key))!.confirmed()).rejects.toMatchObject(blocked);
  await poll(() => bubble.now?.error).toMatchObject(blocked);
  expect(bubble.now).toMatchObject({ status: "pending", error: blocked });
  expect(describeError(bubble.now?.error)).toMatch(/app update/);
  ledger.fate = "appended";
  propose.mockRestore();
  await poll(() => bubble.now?.status).toBe("paid");
  expect(bubble.now?.error).toBeUndefined();
});

describe("a stuck payment", () => {
  test("ends another review, which reports the held funds", async () => {
    const { wallet } = await confirmStuck();
    expect(await wallet.review({ ...invoice, amount: "0.5 MOB" }).catch(describeError)).toMatch(/holding/);
  });

  test("can be reviewed in a tab that is not sending it", async () => {
    const wallet = await openTab();
    const other = await mountBubble(wallet);
    await confirmStuck();
    expect(await wallet[INTERNALS].findNextStep(key)).toBe("approveFee");
    await poll(() => other.now?.actions.review).toBeDefined();
    await retry(other);
    await poll(() => readView(other)).toBe("paid");
  });

  test("keeps its reason after an offline review, until it expires", async () => {
    const { wallet, bubble } = await confirmStuck();
    vi.spyOn(wallet, "quote").mockRejectedValueOnce(new SdkError("NodeUnavailable", "offline"));
    await expect(reviewAgain(bubble)).rejects.toMatchObject({ code: "NodeUnavailable" });
    expect(bubble.now?.error?.code).toBe("FeeTooHigh");
    expirePayments();
    await poll(() => bubble.now?.status).toBe("unpaid");
    expect(bubble.now?.error).toBeUndefined();
    expect((await reviewAgain(bubble)).fee.value).toBe(2n * FEE);
  });

  test("sends no underpriced retry after a second fee rise", async () => {
    const { bubble } = await confirmStuck();
    const [first, second] = [await reviewAgain(bubble), await reviewAgain(bubble)];
    ledger.minimumFees = new Map([[0n, 3n * FEE]]);
    await expect(first.confirm()).rejects.toMatchObject({ cause: { code: "FeeTooHigh" } });
    expirePayments();
    await poll(() => [bubble.now?.status, bubble.now?.error]).toEqual(["unpaid", undefined]);
    const propose = vi.spyOn(ledger, "propose");
    void second.confirm();
    await poll(() => bubble.now?.error).toBeDefined();
    expect([bubble.now?.error?.code, propose.mock.calls.length]).toEqual(["FeeTooHigh", 0]);
    expect(readView(bubble)).toBe("unpaid review cancel");
  });

  test("explains what to do if the balance cannot cover the new fee", async () => {
    const { bubble } = await confirmStuck("14.9996 MOB");
    expect(await reviewAgain(bubble).catch(describeError)).toMatch(/Add funds, or cancel/);
  });
});

describe("an offline cancellation", () => {
  const isCancelled = async (wallet: PageWallet) => (await wallet.payment(key))?.isCancelled;
  const useOnlyWallet = (wallet: PageWallet) => useWallet(async () => wallet, []);

  test.each<[string, (wallet: PageWallet) => unknown]>([
    ["useWallet", useOnlyWallet],
    ["useBalance", useBalance],
    ["useHistory", useHistory],
    ["usePayment", (wallet) => usePayment(wallet, "another")],
    ["usePayment without an id", (wallet) => usePayment(wallet, undefined)],
  ])("resumes in %s alone after a reload and a failed read", async (_name, useHook) => {
    await cancelOffline();
    const wallet = await openTab();
    vi.spyOn(wallet[INTERNALS], "listCancellations").mockRejectedValueOnce(new Error("the store is busy"));
    mount(() => useHook(wallet));
    await poll(() => isCancelled(wallet)).toBe(true);
  });

  test.each([useBalance, useOnlyWallet])("outlives its bubble (%#)", async (useRoot) => {
    const { wallet, bubble } = await confirmForgotten();
    mount(() => useRoot(wallet));
    const outage = goOffline();
    const cancelling = cancel(bubble);
    bubble.unmount();
    await expect(cancelling).rejects.toThrow();
    ledger.fate = "appended";
    outage.mockRestore();
    await poll(() => isCancelled(wallet)).toBe(true);
  });

  test("resumes in a tab that was already open, which then stops reading", async () => {
    const wallet = await openTab();
    mount(() => useBalance(wallet));
    await waitForPolls(wallet);
    await cancelOffline();
    await poll(() => isCancelled(wallet)).toBe(true);
    const list = vi.spyOn(wallet[INTERNALS], "listCancellations");
    await poll(async () => {
      list.mockClear();
      await waitForPolls(wallet);
      return list.mock.calls;
    }).toEqual([]);
  });

  test("is listed after a reload, and resumes in its row", async () => {
    const { wallet, bubble } = await confirmForgotten();
    const outage = goOffline();
    await expect(cancel(bubble)).rejects.toThrow();
    bubble.unmount();
    await wallet.close();
    outage.mockRestore();
    ledger.fate = "appended";
    const reloaded = await openTab();
    expect((await reloaded.history()).unfinished).toEqual([key]);
    const row = await mountBubble(reloaded);
    await poll(() => readView(row)).toBe("cancelled");
    expect((await reloaded.history()).unfinished).toEqual([]);
  });

  test("drops its error once it is submitted", async () => {
    const bubble = await confirmOffline();
    const outage = goOffline();
    await expect(cancel(bubble)).rejects.toThrow();
    await poll(() => bubble.now?.error?.code).toBe("NodeUnavailable");
    ledger.fate = "forgotten";
    outage.mockRestore();
    await poll(() => ledger.proposed.length).toBeGreaterThan(0);
    await poll(() => bubble.now?.error).toBeUndefined();
  });

  test("explains what to do if the balance cannot cover its fee", async () => {
    await cancelOffline();
    ledger.fund(stranger, Array<bigint>(20).fill(1n));
    await payDirectly({ ...invoice, amount: "14.9996 MOB" });
    const bubble = await mountBubble(await openTab());
    await poll(() => bubble.now?.error).toBeDefined();
    expect(describeError(bubble.now?.error)).toMatch(/Add funds to finish canceling/);
    ledger.fund(alice!, [MOB]);
    await poll(() => readView(bubble)).toBe("cancelled");
  });
});

test.each(["paid", "cancelled"])(
  "a bubble without its store is absent until a sync shows %s",
  async (state) => {
    const restored = await openTab(payerPhrase, memoryStore());
    const lost = await mountBubble(restored);
    expect(readView(lost)).toBe("absent");
    const original = await confirmOffline();
    await (state === "paid" ? retry(original) : cancel(original));
    await poll(() => [lost, original].map(readView)).toEqual([state, state]);
    expect(lost.now?.amount).toBeUndefined();

    lost.unmount();
    original.unmount();
    for (const name of ["blocks", "networkState", "provenTxOuts"] as const)
      vi.spyOn(ledger, name).mockImplementation(() => {
        throw new SdkError("NodeUnavailable", "offline");
      });
    expect([
      await restored[INTERNALS].readSyncedKey(key),
      await restored[INTERNALS].readSyncedKey("unused"),
    ]).toEqual([state, "open"]);
  },
);

function goOffline() {
  return vi
    .spyOn(ledger, "networkState")
    .mockRejectedValue(new SdkError("NodeUnavailable", "offline", { retryable: true }));
}

test("another tab shows a payment as unknown during its merges, and a stop there ends it", async () => {
  ledger.fund(alice!, Array<bigint>(4).fill(3n * MOB));
  const otherTab = await openTab();
  const other = await mountBubble(otherTab);
  const { promise: released, resolve: release } = Promise.withResolvers<void>();
  const propose = ledger.propose.bind(ledger);
  const spy = vi
    .spyOn(ledger, "propose")
    .mockImplementation((...args) => released.then(() => propose(...args)));
  const { bubble, wallet } = await confirm(() => {}, {}, { ...invoice, amount: "16 MOB" });
  await poll(() => spy.mock.calls.length).toBe(1);
  await waitForPolls(wallet);
  await poll(() => other.now?.amount).toBeDefined();
  expect(other.now?.status).toBe("unknown");
  await otherTab[INTERNALS].stop(key);
  release();
  await poll(() => bubble.now?.status).not.toBe("pending");
  expect([readView(bubble), ledger.proposed.length]).toEqual(["unpaid cancel", 1]);
});

test("a stalled call keeps its key unknown, and does not pay once another tab has shown it as unpaid", async () => {
  const [otherTab, thirdTab] = [await openTab(), await openTab()];
  const [other, third] = [await mountBubble(otherTab), await mountBubble(thirdTab)];
  const [edited, equal] = [await review(otherTab, { ...invoice, amount: "2 MOB" }), await review(thirdTab)];
  const resumed = Promise.withResolvers<void>();
  const read = ledger.provenTxOuts.bind(ledger);
  const stall = vi.fn((indices: Parameters<typeof read>[0]) => resumed.promise.then(() => read(indices)));
  const { bubble } = await confirm(() => vi.spyOn(ledger, "provenTxOuts").mockImplementation(stall));
  await poll(() => stall.mock.calls.length).toBeGreaterThan(0);
  await poll(() => other.now?.status).toBe("unknown");
  void edited.confirm();
  await poll(() => other.now?.error?.code).toBe("IdempotencyKeyReused");
  await poll(() => third.now?.status).toBe("unknown");
  goOffline();
  void equal.confirm();
  await poll(() => third.now?.error?.code).toBe("NodeUnavailable");
  expect(third.now?.status).toBe("unknown");
  vi.restoreAllMocks();
  vi.spyOn(wallClock, "now").mockReturnValue(Date.now() + 61_000);
  await poll(() => [third.now?.status, other.now?.status]).toEqual(["unpaid", "unpaid"]);
  expect(other.now?.error).toBeUndefined();
  resumed.resolve();
  await poll(() => bubble.now?.status).not.toBe("pending");
  expect([describeError(bubble.now?.error), ledger.proposed]).toEqual(["This payment was interrupted.", []]);
});

test("a retry pays the amount that the bubble shows", async () => {
  const edited = await review(await openTab(), { ...invoice, amount: "2 MOB" });
  const { bubble } = await confirm(goOffline);
  await poll(() => bubble.now?.status).toBe("unpaid");
  void edited.confirm();
  await poll(() => bubble.now).toMatchObject({ status: "unpaid", amount: { value: 2n * MOB } });
  vi.restoreAllMocks();
  expect(await retry(bubble)).toMatchObject({ outcome: "paid", amount: 2n * MOB });
});

test.each([
  ["cancelled", "cancelled"],
  ["paid other terms", "unknown cancel"],
])("a reload remembers that another device has %s", async (what, expected) => {
  const again = await reviewAgain(await confirmOffline());
  const device = await openTab(payerPhrase, memoryStore());
  if (what === "cancelled") {
    await device.prepare(invoice, { idempotencyKey: key });
    await device.transaction(key);
    await device.cancel(key);
  } else await (await device.pay({ ...invoice, amount: "2 MOB" }, { idempotencyKey: key })).confirmed();
  await expect(again.confirm()).rejects.toMatchObject({ code: "IdempotencyKeyReused" });
  const reloaded = await openTab();
  expect(readView(await mountBubble(reloaded))).toBe(expected);
  expect((await reloaded.history()).unfinished).toEqual([]);
});

test("a bubble shows another tab's payment while its own sync is stalled", async () => {
  const wallet = await openTab();
  vi.spyOn(wallet, "sync").mockReturnValue(new Promise(() => {}));
  const bubble = await mountBubble(wallet);
  await confirm(() => {});
  await poll(() => bubble.now?.status).toBe("paid");
});

test("bubbles read the wallet only if their own key changes, in any tab", async () => {
  const [wallet, other] = [await openTab(), await openTab()];
  const paid = await wallet.pay({ to: bob!, amount: "1 MOB" });
  await paid.confirmed();
  const [settled, idle] = [await mountBubble(wallet, paid.id), await mountBubble(wallet)];
  await waitForPolls(wallet);
  const payment = vi.spyOn(wallet, "payment");
  const renders = settled.renders.length;

  ledger.fund(stranger, [1n]);
  await waitForPolls(wallet);
  expect(payment.mock.calls).toEqual([]);

  await (await other.pay(invoice, { idempotencyKey: key })).confirmed();
  await poll(() => idle.now?.status).toBe("paid");
  expect(new Set(payment.mock.calls.flat())).toEqual(new Set([key]));
  expect(settled.renders).toHaveLength(renders);
});

test("a bubble notices a change that many later ones have displaced", async () => {
  const [wallet, other] = [await openTab(), await openTab()];
  const bubble = await mountBubble(wallet);
  const suspended = Promise.withResolvers<void>();
  const list = wallet[INTERNALS].listChangedPayments.bind(wallet[INTERNALS]);
  const polls = vi
    .spyOn(wallet[INTERNALS], "listChangedPayments")
    .mockImplementation((position) => suspended.promise.then(() => list(position)));
  await poll(() => polls.mock.calls.length).toBe(1);
  await (await other.pay(invoice, { idempotencyKey: key })).confirmed();
  const unsent = await other.prepare(invoice, { idempotencyKey: "unsent" });
  await other.discard(unsent.id);
  for (let i = 0; i < 16; i++)
    await other.discard((await other.prepare(invoice, { idempotencyKey: unsent.id })).id);
  expect(bubble.now?.status).toBe("absent");
  suspended.resolve();
  await poll(() => bubble.now?.status).toBe("paid");
});
