import { AccountKey, generateMnemonic } from "@mobilecoin-ts/account";
import { wallClock } from "@mobilecoin-ts/runtime";
import { memoryStore, type PayOptions, SdkError } from "@mobilecoin-ts/sdk";
import { INTERNALS } from "@mobilecoin-ts/sdk/internal/values";
import { MemoryLedger } from "@mobilecoin-ts/sdk/test-ledger";
import { createIdempotencyKey, mainnet, openWallet, type PageWallet } from "@mobilecoin-ts/sdk/worker";
import { serveWallets } from "@mobilecoin-ts/sdk/worker/serve";
import { afterAll, afterEach, beforeEach, describe, expect, onTestFinished, test, vi } from "vitest";
import { describeError } from "../worker.ts";
import { type UsePaymentFlow, useBalance, useHistory, usePayment, useWallet } from "./index.ts";
import { mount, removeWindow } from "./testing/mount.ts";

const MOB = 10n ** 12n;
const FEE = 400_000_000n;
const [payerPhrase, payeePhrase] = [generateMnemonic(), generateMnemonic()];
const [alice, bob] = [payerPhrase, payeePhrase].map(
  (phrase) => AccountKey.fromMnemonic(phrase).defaultSubaddress,
);
const stranger = AccountKey.random().defaultSubaddress;
const invoice = { to: bob!, amount: "1 MOB", paymentRequestId: 7n };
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

async function mountBubble(wallet: PageWallet, idempotencyKey = key) {
  const bubble = mount(() => usePayment(wallet, { idempotencyKey }));
  await poll(() => bubble.now.isLoading).toBe(false);
  return bubble;
}

/** Reviews the invoice in a new tab, and confirms it after `beforeConfirm`. */
async function confirm(beforeConfirm: () => unknown, options?: PayOptions, payee = invoice) {
  const wallet = await openTab();
  const bubble = await mountBubble(wallet);
  bubble.now.review(payee, options);
  await poll(() => bubble.now.quote).toBeDefined();
  beforeConfirm();
  bubble.now.confirm();
  return { wallet, bubble };
}

/** Confirms the invoice without a network, and returns its bubble after a reload with one. */
async function confirmOffline(options?: PayOptions, payee = invoice) {
  const { wallet, bubble } = await confirm(goOffline, options, payee);
  await poll(() => bubble.now.status).toBe("unpaid");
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
  const { wallet, bubble: before } = await confirm(() => (ledger.fate = "forgotten"));
  await poll(() => before.now.receipt && ledger.proposed.length).toBeTruthy();
  const receipt = before.now.receipt!;
  const payee = await openTab(payeePhrase);
  expirePayments();
  await poll(() => before.now.status).toBe("unpaid");
  await wallet.close();
  ledger.fate = "appended";
  const bubble = await mountBubble(await openTab());
  bubble.now.retry();
  await poll(() => bubble.now.status).toBe("paid");
  await payee.sync();
  expect(await payee.verifyReceipt(receipt, { from: alice! })).toMatchObject({
    state: "received",
    paymentRequestId: 7n,
  });
});

test("a payment that was confirmed offline shows its amount, and waits for a retry", async () => {
  const bubble = await confirmOffline();
  expect(bubble.now).toMatchObject({ status: "unpaid", isCancelled: false, payment: { amount: MOB } });
  const other = await openTab();
  expect([await other.payment(key), ledger.proposed]).toEqual([undefined, []]);
  bubble.now.retry();
  await poll(() => bubble.now.status).toBe("paid");
});

/** Confirms a payment under a new key without a network. */
function failAnother(payee = invoice) {
  key = createIdempotencyKey();
  return confirmOffline({}, payee);
}

async function payDirectly(payee = invoice): Promise<void> {
  await (await (await openTab()).pay(payee)).confirmed();
}

test.each([
  ["a direct payment", () => payDirectly()],
  ["a call that has also failed", () => failAnother()],
])(
  "a retry needs a review after %s with the same terms, even if the clock steps back",
  async (_name, replace) => {
    const id = key;
    const bubble = await confirmOffline();
    vi.spyOn(wallClock, "now").mockReturnValue(Date.now() - 3_600_000);
    await replace();
    const sent = ledger.proposed.length;
    bubble.now.retry();
    await poll(() => bubble.now.actions.review !== undefined || bubble.now.status === "paid").toBe(true);
    expect([bubble.now.status, bubble.now.actions.review !== undefined]).toEqual(["unpaid", true]);
    expect(describeError(bubble.now.error)).toMatch(/later payment/);
    expect(ledger.proposed).toHaveLength(sent);

    ledger.minimumFees = new Map([[0n, 2n * FEE]]);
    bubble.now.review();
    await poll(() => bubble.now.quote?.total.value).toBe(MOB + 2n * FEE);
    bubble.now.confirm();
    await poll(() => bubble.now.receipt).toBeDefined();
    expect(bubble.now).toMatchObject({ payment: { id } });
    expect(bubble.now.actions.review).toBeUndefined();
    const receipt = bubble.now.receipt!;
    await poll(() => bubble.now.status).toBe("paid");
    expect(await (await openTab(payeePhrase)).verifyReceipt(receipt, { from: alice! })).toMatchObject({
      paymentRequestId: 7n,
    });
  },
);

test("retrying every failed payment with the same terms sends only the last one", async () => {
  const bubbles = [await confirmOffline(), await failAnother(), await failAnother()];
  for (const bubble of bubbles) bubble.now.retry();
  await poll(() =>
    bubbles.every(({ now }) => now.actions.review !== undefined || now.status === "paid"),
  ).toBe(true);
  expect(bubbles.map(({ now }) => now.status)).toEqual(["unpaid", "unpaid", "paid"]);
});

test("a retry ignores earlier payments, stopped calls, other amounts and other requests", async () => {
  await payDirectly();
  const bubble = await confirmOffline();
  await payDirectly({ ...invoice, amount: "2 MOB" });
  await payDirectly({ ...invoice, paymentRequestId: 8n });
  await failAnother({ ...invoice, paymentRequestId: 8n });
  await failAnother();
  await (await openTab())[INTERNALS].stop(key);
  bubble.now.retry();
  await poll(() => bubble.now.actions.review !== undefined || bubble.now.status === "paid").toBe(true);
  expect(bubble.now.status).toBe("paid");
});

describe("a replaced payment", () => {
  const replaced = { data: { reason: "replaced" } };
  const raiseFee = () => (ledger.minimumFees = new Map([[0n, 2n * FEE]]));

  test.each([
    ["failed", () => confirm(raiseFee)],
    ["is stuck", () => confirmStuck("1 MOB")],
  ])(
    "that %s after a fee rise warns in its bubble and its review, and can be confirmed",
    async (_name, fail) => {
      const { bubble } = await fail();
      await poll(() => bubble.now.display.error?.code).toBe("FeeTooHigh");
      await payDirectly();
      await poll(() => bubble.now.display.error).toMatchObject(replaced);
      bubble.now.actions.review?.();
      await poll(() => bubble.now.quote).toBeDefined();
      expect(describeError(bubble.now.display.error)).toMatch(/later payment/);
      bubble.now.confirm();
      await poll(() => bubble.now.display).toEqual({ status: "paid" });
    },
  );

  test.each([undefined, invoice])("never shows its quote without the warning (%#)", async (payee) => {
    const bubble = await confirmOffline();
    await payDirectly();
    bubble.now.review(payee);
    await poll(() => bubble.now.quote).toBeDefined();
    expect(bubble.renders.find(({ quote }) => quote)).toMatchObject({
      error: undefined,
      display: { error: replaced },
    });
  });

  test("warns in a review that is already open, until the replacement is stopped", async () => {
    const bubble = await confirmOffline();
    bubble.now.review();
    await poll(() => bubble.now.quote).toBeDefined();
    expect(bubble.now.display.error).toBeUndefined();
    await failAnother();
    await poll(() => bubble.now.display.error).toMatchObject(replaced);
    await (await openTab())[INTERNALS].stop(key);
    await poll(() => bubble.now.display.error).toBeUndefined();
  });
});

test("a payment whose page stopped just after Confirm is unknown, and can be retried", async () => {
  const first = await confirm(() => vi.spyOn(ledger, "networkState").mockReturnValue(new Promise(() => {})));
  await poll(() => first.bubble.now.payment).toMatchObject({ amount: MOB, outcome: "unknown" });
  expect(first.bubble.now.status).toBe("pending");
  vi.restoreAllMocks();
  const bubble = await mountBubble(await openTab());
  expect(bubble.now).toMatchObject({ status: "unknown", payment: { amount: MOB } });
  bubble.now.retry();
  await poll(() => bubble.now.status).toBe("paid");
});

test.each([
  ["fee limit", {}, () => (ledger.minimumFees = new Map([[0n, 2n * FEE]])), "FeeTooHigh"],
  ["maxInputValue", { maxInputValue: "3 MOB" }, () => spendSmallOutputs(), "InsufficientFunds"],
])("a retry by key keeps the %s", async (_name, options, change, code) => {
  const bubble = await confirmOffline(options);
  await change();
  bubble.now.retry();
  await poll(() => bubble.now.error?.code).toBe(code);
  expect([bubble.now.status, bubble.now.actions.review !== undefined]).toEqual([
    "unpaid",
    code === "FeeTooHigh",
  ]);
});

/** Replaces the payer's outputs with one that is larger than any of them. */
async function spendSmallOutputs(): Promise<void> {
  const wallet = await openTab();
  await (await wallet.sweep(stranger)).confirmed();
  ledger.fund(alice!, [50n * MOB]);
}

test("a retry by key sends the merges that were reviewed", async () => {
  ledger.fund(alice!, Array<bigint>(4).fill(3n * MOB));
  const bubble = await confirmOffline({}, { ...invoice, amount: "16 MOB" });
  bubble.now.retry();
  await poll(() => bubble.now.status).toBe("paid");
  expect(ledger.proposed).toHaveLength(2);
});

test("a merge that never left does not use up its approval", async () => {
  ledger.fund(alice!, Array<bigint>(4).fill(3n * MOB));
  const failBuilds = () =>
    vi.spyOn(ledger, "provenTxOuts").mockRejectedValue(new SdkError("NodeUnavailable", "offline"));
  const { bubble } = await confirm(failBuilds, {}, { ...invoice, amount: "16 MOB" });
  await poll(() => bubble.now.error?.code).toBe("NodeUnavailable");
  vi.restoreAllMocks();
  bubble.now.retry();
  await poll(() => bubble.now.error?.code).not.toBe("NodeUnavailable");
  await poll(() => bubble.now.status).not.toBe("pending");
  expect(bubble.now.status).toBe("paid");
});

test("a retry by key never skips `authorize`", async () => {
  const bubble = await confirmOffline({ authorize: () => undefined });
  expect(bubble.now.payment?.amount).toBe(MOB);
  bubble.now.retry();
  await poll(() => bubble.now.error?.message).toMatch(/cannot retry/);
  expect([bubble.now.status, ledger.proposed]).toEqual(["unpaid", []]);
});

test("only the ledger cancels a payment that never left, and a stop ends its retries in every tab", async () => {
  const bubble = await confirmOffline();
  const other = await mountBubble(await openTab());
  const outage = goOffline();
  await expect(bubble.now.cancel()).rejects.toMatchObject({ code: "NodeUnavailable" });
  other.now.retry();
  await poll(() => other.now).toMatchObject({
    status: "unpaid",
    payment: { amount: MOB, isCancelRequested: true },
  });
  expect([other.now.isCancelled, ledger.proposed]).toEqual([false, []]);
  expect(readBubble(other)).toEqual(["notSent", "cancel"]);
  outage.mockRestore();
  await poll(() => [bubble.now.isCancelled, other.now.isCancelled]).toEqual([true, true]);
});

function readBubble({ now }: { readonly now: UsePaymentFlow }): string[] {
  return [now.display.status, ...Object.keys(now.actions)];
}

/** Fails to send and to cancel a payment without a network, and closes its tab. */
async function cancelOffline(): Promise<void> {
  const { wallet, bubble } = await confirm(goOffline);
  await poll(() => bubble.now.status).toBe("unpaid");
  await expect(bubble.now.cancel()).rejects.toMatchObject({ code: "NodeUnavailable" });
  bubble.unmount();
  await wallet.close();
  vi.restoreAllMocks();
}

test("two reloaded tabs resume a cancellation for one fee, and only within its limit", async () => {
  await cancelOffline();
  ledger.minimumFees = new Map([[0n, 26n * FEE]]);
  const wallet = await openTab();
  const bubbles = [await mountBubble(wallet), await mountBubble(await openTab())];
  await poll(() => bubbles[0]?.now.display).toMatchObject({
    status: "notSent",
    error: { code: "FeeTooHigh" },
  });
  expect(ledger.proposed).toEqual([]);
  ledger.minimumFees = new Map([[0n, 25n * FEE]]);
  await poll(() => bubbles.map(readBubble)).toEqual([["cancelled"], ["cancelled"]]);
  expect((await wallet.sync()).balance().total).toBe(15n * MOB - 25n * FEE);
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
  expect([readBubble(bubble), ledger.proposed]).toEqual([["notSent", "cancel"], []]);
});

test("a new request ends a saved cancellation, even if the request fails", async () => {
  await cancelOffline();
  const wallet = await openTab();
  goOffline();
  const bubble = await mountBubble(wallet);
  expect(await wallet[INTERNALS].findNextStep(key)).toBe("resumeCancellation");
  bubble.now.pay(invoice);
  await poll(() => bubble.now.error).toBeDefined();
  expect(await wallet[INTERNALS].findNextStep(key)).toBeUndefined();
});

test("a submitted payment is cancelling until the resumed cancellation lands", async () => {
  const { bubble } = await confirm(() => (ledger.fate = "forgotten"));
  await poll(() => bubble.now.receipt && ledger.proposed.length).toBeTruthy();
  const outage = goOffline();
  await expect(bubble.now.cancel()).rejects.toThrow();
  await poll(() => [bubble.now.status, bubble.now.display.status]).toEqual(["unknown", "cancelling"]);
  ledger.fate = "appended";
  outage.mockRestore();
  await poll(() => readBubble(bubble)).toEqual(["cancelled"]);
});

test.each([false, true])(
  "a payment that is stuck after a fee rise can be reviewed (reload: %s)",
  async (reloads) => {
    ledger.fund(stranger, Array<bigint>(20).fill(1n));
    const large = { ...invoice, amount: "14 MOB" };
    let { wallet, bubble } = await confirm(() => (ledger.fate = "forgotten"), {}, large);
    await poll(() => bubble.now.receipt && ledger.proposed.length).toBeTruthy();
    ledger.minimumFees = new Map([[0n, 2n * FEE]]);
    ledger.fate = "appended";
    if (reloads) {
      bubble.unmount();
      await wallet.close();
      wallet = await openTab();
      bubble = await mountBubble(wallet);
    }
    await poll(() => readBubble(bubble)).toEqual(["pending", "review", "cancel"]);
    expect(await wallet.quote({ ...invoice, amount: "0.5 MOB" }).catch(describeError)).toMatch(/holding/);
    expect(await wallet.quote({ ...invoice, amount: "15 MOB" }).catch(describeError)).toMatch(/You need/);
    bubble.now.actions.review?.();
    await poll(() => bubble.now.quote?.fee.value).toBe(2n * FEE);
    bubble.now.confirm();
    await poll(() => readBubble(bubble)).toEqual(["paid"]);
    expect((await wallet.sync()).balance().total).toBe(MOB - 2n * FEE);
  },
);

/** Sends a payment that holds all outputs, doubles the fee, and returns the payment's bubble after a reload. */
async function confirmStuck(amount = "14 MOB") {
  ledger.fund(stranger, Array<bigint>(20).fill(1n));
  const first = await confirm(() => (ledger.fate = "forgotten"), {}, { ...invoice, amount });
  await poll(() => first.bubble.now.receipt && ledger.proposed.length).toBeTruthy();
  first.bubble.unmount();
  await first.wallet.close();
  ledger.minimumFees = new Map([[0n, 2n * FEE]]);
  ledger.fate = "appended";
  const wallet = await openTab();
  const bubble = await mountBubble(wallet);
  await poll(() => bubble.now.actions.review).toBeDefined();
  return { wallet, bubble };
}

function expirePayments(): void {
  for (let i = 0; i < 60; i++) ledger.fund(stranger, [1n]);
}

test("a payment that untrusted nodes block shows the reason until it is paid", async () => {
  const first = await confirm(() => (ledger.fate = "forgotten"));
  await poll(() => first.bubble.now.receipt && ledger.proposed.length).toBeTruthy();
  first.bubble.unmount();
  await first.wallet.close();
  const propose = vi.spyOn(ledger, "propose").mockImplementation(async () => {
    throw new SdkError("AttestationRefused", "untrusted", { data: { taken: "no" } });
  });
  const wallet = await openTab();
  const bubble = await mountBubble(wallet);
  const blocked = { code: "OutcomeUnknown", cause: { code: "AttestationRefused" } };
  await expect((await wallet.payment(key))!.confirmed()).rejects.toMatchObject(blocked);
  await poll(() => bubble.now.display.error).toMatchObject(blocked);
  expect(bubble.now).toMatchObject({ status: "pending", error: blocked });
  expect(describeError(bubble.now.display.error)).toMatch(/app update/);
  ledger.fate = "appended";
  propose.mockRestore();
  await poll(() => bubble.now.status).toBe("paid");
  expect(bubble.now.error).toBeUndefined();
});

describe("a stuck payment", () => {
  test("ends another review, which reports the held funds", async () => {
    const { wallet } = await confirmStuck();
    const next = await mountBubble(wallet, createIdempotencyKey());
    const quote = vi.spyOn(wallet, "quote");
    next.now.review({ ...invoice, amount: "0.5 MOB" });
    await poll(() => next.now.error !== undefined || quote.mock.calls.length > 1).toBe(true);
    expect(describeError(next.now.error)).toMatch(/holding/);
    expect(next.now.isReviewing).toBe(false);
  });

  test("can be reviewed in a tab that is not sending it", async () => {
    const wallet = await openTab();
    const other = await mountBubble(wallet);
    await confirmStuck();
    expect(await wallet[INTERNALS].findNextStep(key)).toBe("approveFee");
    await poll(() => other.now.actions.review).toBeDefined();
    other.now.actions.review?.();
    await poll(() => other.now.quote).toBeDefined();
    other.now.confirm();
    await poll(() => readBubble(other)).toEqual(["paid"]);
  });

  test("drops the error of an offline review", async () => {
    const { wallet, bubble } = await confirmStuck();
    vi.spyOn(wallet, "quote").mockRejectedValueOnce(new SdkError("NodeUnavailable", "offline"));
    bubble.now.actions.review?.();
    await poll(() => bubble.now.display.error?.code).toBe("NodeUnavailable");
    expirePayments();
    await poll(() => bubble.now.status).toBe("unpaid");
    expect(bubble.now.display.error).toBeUndefined();
    bubble.now.retry();
    await poll(() => bubble.now.display.error?.code).toBe("FeeTooHigh");
  });

  test("sends no underpriced retry after a second fee rise", async () => {
    const { bubble } = await confirmStuck();
    bubble.now.actions.review?.();
    await poll(() => bubble.now.quote).toBeDefined();
    ledger.minimumFees = new Map([[0n, 3n * FEE]]);
    bubble.now.confirm();
    await poll(() => bubble.now.error).toBeDefined();
    expirePayments();
    await poll(() => [bubble.now.status, bubble.now.error]).toEqual(["unpaid", undefined]);
    const propose = vi.spyOn(ledger, "propose");
    bubble.now.retry();
    await poll(() => bubble.now.error).toBeDefined();
    expect([bubble.now.error?.code, propose.mock.calls.length]).toEqual(["FeeTooHigh", 0]);
    expect(readBubble(bubble)).toEqual(["unpaid", "review", "cancel"]);
  });

  test("explains what to do if the balance cannot cover the new fee", async () => {
    const { bubble } = await confirmStuck("14.9996 MOB");
    bubble.now.actions.review?.();
    await poll(() => bubble.now.error).toBeDefined();
    expect(describeError(bubble.now.display.error)).toMatch(/Add funds, or cancel/);
  });
});

describe("an offline cancellation", () => {
  const isCancelled = async (wallet: PageWallet) => (await wallet.payment(key))?.isCancelled;
  const useOnlyWallet = (wallet: PageWallet) => useWallet(async () => wallet, []);

  test.each<[string, (wallet: PageWallet) => unknown]>([
    ["useWallet", useOnlyWallet],
    ["useBalance", useBalance],
    ["useHistory", useHistory],
    ["usePayment", (wallet) => usePayment(wallet, { idempotencyKey: "another" })],
  ])("resumes in %s alone after a reload and a failed read", async (_name, useHook) => {
    await cancelOffline();
    const wallet = await openTab();
    vi.spyOn(wallet[INTERNALS], "listCancellations").mockRejectedValueOnce(new Error("the store is busy"));
    mount(() => useHook(wallet));
    await poll(() => isCancelled(wallet)).toBe(true);
  });

  test.each([useBalance, useOnlyWallet])("outlives its bubble (%#)", async (useRoot) => {
    const { wallet, bubble } = await confirm(() => (ledger.fate = "forgotten"));
    mount(() => useRoot(wallet));
    await poll(() => bubble.now.receipt && ledger.proposed.length).toBeTruthy();
    const outage = goOffline();
    const cancelling = bubble.now.cancel();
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

  test("resumes in a hook without a key after a reload", async () => {
    const { wallet, bubble } = await confirm(() => (ledger.fate = "forgotten"));
    await poll(() => bubble.now.receipt && ledger.proposed.length).toBeTruthy();
    const outage = goOffline();
    await expect(bubble.now.cancel()).rejects.toThrow();
    bubble.unmount();
    await wallet.close();
    outage.mockRestore();
    ledger.fate = "appended";
    const reloaded = await openTab();
    const form = mount(() => usePayment(reloaded));
    expect(form.now.status).toBe("unknown");
    await poll(() => readBubble(form)).toEqual(["cancelled"]);
  });

  test("drops its error once it is submitted", async () => {
    const bubble = await confirmOffline();
    const outage = goOffline();
    await expect(bubble.now.cancel()).rejects.toThrow();
    await poll(() => bubble.now.display.error?.code).toBe("NodeUnavailable");
    ledger.fate = "forgotten";
    outage.mockRestore();
    await poll(() => ledger.proposed.length).toBeGreaterThan(0);
    await poll(() => bubble.now.display.error).toBeUndefined();
  });

  test("explains what to do if the balance cannot cover its fee", async () => {
    await cancelOffline();
    ledger.fund(stranger, Array<bigint>(20).fill(1n));
    await payDirectly({ ...invoice, amount: "14.9996 MOB" });
    const bubble = await mountBubble(await openTab());
    await poll(() => bubble.now.display.error).toBeDefined();
    expect(describeError(bubble.now.display.error)).toMatch(/Add funds to finish canceling/);
    ledger.fund(alice!, [MOB]);
    await poll(() => readBubble(bubble)).toEqual(["cancelled"]);
  });
});

test.each(["paid", "cancelled"])(
  "a bubble without its store is unknown until a sync shows %s",
  async (state) => {
    const restored = await openTab(payerPhrase, memoryStore());
    const lost = await mountBubble(restored);
    await poll(() => readBubble(lost)).toEqual(["unknown"]);
    const original = await confirmOffline();
    await original.now.actions[state === "paid" ? "retry" : "cancel"]?.();
    await poll(() => [lost, original].map(readBubble)).toEqual([[state], [state]]);
    expect(lost.now.status).toBe("idle");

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
  await poll(() => other.now.payment).toBeDefined();
  expect(other.now.status).toBe("unknown");
  await otherTab[INTERNALS].stop(key);
  release();
  await poll(() => bubble.now.status).not.toBe("pending");
  expect(bubble.now).toMatchObject({ status: "unpaid", payment: { isCancelRequested: true } });
  expect(ledger.proposed).toHaveLength(1);
});

test("a stalled call keeps its key unknown, and does not pay once another tab has shown it as unpaid", async () => {
  const prompt = Promise.withResolvers<void>();
  const authorize = vi.fn(() => prompt.promise);
  const [other, third] = [await mountBubble(await openTab()), await mountBubble(await openTab())];
  const { bubble } = await confirm(() => {}, { authorize });
  await poll(() => authorize.mock.calls.length).toBe(1);
  await poll(() => other.now.status).toBe("unknown");
  other.now.pay({ ...invoice, amount: "2 MOB" });
  await poll(() => other.now.error?.code).toBe("IdempotencyKeyReused");
  await poll(() => third.now.status).toBe("unknown");
  goOffline();
  third.now.pay(invoice);
  await poll(() => third.now.error?.code).toBe("NodeUnavailable");
  expect(third.now.status).toBe("unknown");
  vi.restoreAllMocks();
  vi.spyOn(wallClock, "now").mockReturnValue(Date.now() + 61_000);
  await poll(() => [third.now.status, other.now.status]).toEqual(["unpaid", "unpaid"]);
  expect(other.now.error).toBeUndefined();
  prompt.resolve();
  await poll(() => bubble.now.status).not.toBe("pending");
  expect([describeError(bubble.now.error), ledger.proposed]).toEqual(["This payment was interrupted.", []]);
});

test("a retry pays the amount that the bubble shows", async () => {
  const other = await mountBubble(await openTab());
  const { bubble } = await confirm(goOffline);
  await poll(() => [bubble.now.status, other.now.status]).toEqual(["unpaid", "unpaid"]);
  other.now.pay({ ...invoice, amount: "2 MOB" });
  await poll(() => bubble.now).toMatchObject({ status: "unpaid", payment: { amount: 2n * MOB } });
  vi.restoreAllMocks();
  bubble.now.retry();
  await poll(() => bubble.now.status).toBe("paid");
  expect(bubble.now.payment?.amount).toBe(2n * MOB);
});

test.each([
  ["cancelled", { status: "unpaid", isCancelled: true }],
  ["paid other terms", { status: "unknown", isCancelled: false }],
])("a reload remembers that another device has %s", async (what, expected) => {
  const bubble = await confirmOffline();
  const device = await openTab(payerPhrase, memoryStore());
  if (what === "cancelled") {
    await device.prepare(invoice, { idempotencyKey: key });
    await device.transaction(key);
    await device.cancel(key);
  } else await (await device.pay({ ...invoice, amount: "2 MOB" }, { idempotencyKey: key })).confirmed();
  bubble.now.retry();
  await poll(() => bubble.now.error?.code).toBe("IdempotencyKeyReused");
  expect((await mountBubble(await openTab())).now).toMatchObject(expected);
});

test("a bubble shows another tab's payment while its own sync is stalled", async () => {
  const wallet = await openTab();
  vi.spyOn(wallet, "sync").mockReturnValue(new Promise(() => {}));
  const bubble = await mountBubble(wallet);
  await confirm(() => {});
  await poll(() => bubble.now.status).toBe("paid");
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
  await poll(() => idle.now.status).toBe("paid");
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
  const unsent = await other.prepare(invoice);
  await other.discard(unsent.id);
  for (let i = 0; i < 16; i++)
    await other.discard((await other.prepare(invoice, { idempotencyKey: unsent.id })).id);
  expect(bubble.now.status).toBe("idle");
  suspended.resolve();
  await poll(() => bubble.now.status).toBe("paid");
});
