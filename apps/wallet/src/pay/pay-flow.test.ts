import { AccountKey } from "@mobilecoin-ts/account";
import { SdkError } from "@mobilecoin-ts/sdk";
import type { MemoryLedger } from "@mobilecoin-ts/sdk/test-ledger";
import { beforeEach, expect, test, vi } from "vitest";
import { statusOf } from "../payments/status.ts";
import { ledgerWithDecoys } from "../session/testing/decoys.ts";
import { TestBrowser } from "../session/testing/test-browser.ts";
import { Merging } from "./merging.ts";
import { PayFlow, type PayFlowOptions } from "./pay-flow.ts";
import { BURN, understand } from "./payee.ts";

const MOB = 10n ** 12n;

let ledger: MemoryLedger;
let browser: TestBrowser;

const fund = (values: readonly bigint[]) =>
  ledger.fund(AccountKey.fromMnemonic(browser.words).defaultSubaddress, values);

beforeEach(() => {
  ledger = ledgerWithDecoys();
  browser = new TestBrowser(ledger);
  fund([3n * MOB]);
});

async function openTab(overrides: Partial<PayFlowOptions["wallet"]> = {}) {
  const { session } = await browser.openTab();
  const account = session.account.value;
  const { wallet, payments, view } = account;
  await account.refresh();
  const flow = new PayFlow({ wallet: { ...wallet, ...overrides }, payments, notes: session.notes });
  const review = async (amount = MOB) => {
    const read = await understand((await wallet.paymentRequest({ note: "Tea" })).uri, wallet, []);
    if (read.kind !== "payee") throw new Error(`expected a payee, got ${read.kind}`);
    flow.begin(read.payee);
    await flow.review(amount);
    return flow.check.value?.order.id ?? "";
  };
  const status = (id: string) => {
    const payment = view.value.payments.get(id);
    return payment && statusOf(payment, payments.attempts.value.get(id), view.value.syncStatus, Date.now());
  };
  return { ...account, session, flow, review, status };
}

/** Confirms the order that is under review, if any. */
function confirm(flow: PayFlow) {
  const order = flow.check.value?.order;
  return order && flow.confirm(order);
}

test("sends a reviewed payment once, with its note", async () => {
  const { flow, review, status, view } = await openTab();
  const id = await review();
  expect([flow.check.value?.isPrepared, ledger.proposed, view.value.outbox]).toEqual([true, [], []]);
  const sent = confirm(flow);
  expect(confirm(flow)).toBeUndefined();
  expect(await sent?.isAccepted).toBe(true);
  await vi.waitFor(() => expect(status(id)).toBe("confirmed"));
  await vi.waitFor(() =>
    expect(view.value.history.find(({ paymentId }) => paymentId === id)?.note).toBe("Tea"),
  );
  expect([ledger.proposed.length, view.value.outbox]).toEqual([1, []]);
});

test("cannot be confirmed before the payment is in the journal", async () => {
  const building = Promise.withResolvers<void>();
  const { flow, review } = await openTab({
    prepare: () => building.promise.then(() => Promise.reject(new SdkError("FogUnavailable", "offline"))),
  });
  const reviewing = review();
  await vi.waitFor(() => expect(flow.check.value?.state.is).toBe("ready"));
  expect(confirm(flow)).toBeUndefined();
  building.resolve();
  await reviewing;
  expect(flow.check.value?.state).toEqual({ is: "failed", reason: "unreachable" });
});

test("a callback from an earlier review can neither replace nor send the current one", async () => {
  const { flow, review } = await openTab();
  await review(2n * MOB);
  const earlier = flow.check.value?.order;
  if (earlier === undefined) throw new Error("expected a review");
  const id = await review(MOB);
  await flow.reviewAgain(earlier);
  expect([flow.confirm(earlier), flow.check.value?.order, ledger.proposed]).toMatchObject([
    undefined,
    { id, amount: MOB },
    [],
  ]);
  await flow.leaveReview();
});

test("stopping during the last merge does not continue the payment", async () => {
  fund(Array<bigint>(18).fill(MOB));
  const merging = new Merging((await openTab()).wallet);
  const propose = ledger.propose.bind(ledger);
  ledger.propose = (tx) => {
    merging.stop();
    return propose(tx);
  };
  await merging.run({ amount: 20n * MOB, tokenId: 0n, maxFee: MOB });
  expect(merging.state.value).toEqual({ is: "stopped", done: 1 });
});

test("leaving the review releases the funds and leaves nothing behind", async () => {
  const { flow, review, view, refresh, session } = await openTab();
  await review();
  await flow.leaveReview();
  await refresh();
  expect([view.value.outbox, view.value.balances.get(0n)?.spendable, session.notes.all.value.size]).toEqual([
    [],
    3n * MOB,
    0,
  ]);
});

test("a review that expired is not reported as a failed payment", async () => {
  const { flow, review, view, refresh } = await openTab();
  await review();
  for (let block = 0; block < 60; block++) ledger.append([]);
  await refresh();
  await flow.leaveReview();
  expect(view.value.outbox).toEqual([]);
});

test("another tab does not list a payment that is under review", async () => {
  const [first, second] = [await openTab(), await openTab()];
  const id = await first.review();
  await second.refresh();
  await vi.waitFor(() => expect(second.view.value.payments.has(id)).toBe(true));
  expect(second.view.value.outbox).toEqual([]);
  await first.flow.leaveReview();
});

test("a payment that is confirmed offline stays unsent until the user sends it", async () => {
  const offline = await openTab();
  const id = await offline.review();
  const outage = vi
    .spyOn(ledger, "networkState")
    .mockRejectedValue(new SdkError("NodeUnavailable", "offline"));
  ledger.fate = "neverHeard";
  expect(await confirm(offline.flow)?.isAccepted).toBe(false);
  expect(offline.status(id)).toBe("notSent");
  await offline.session.lock();
  outage.mockRestore();
  ledger.fate = "appended";

  const { status, view, wallet, payments } = await openTab();
  expect([status(id), view.value.outbox.length, ledger.proposed]).toEqual(["notSent", 1, []]);
  await payments.send(id, () => wallet.submit(id));
  await vi.waitFor(() => expect(status(id)).toBe("confirmed"));
});

test.each([
  ["forgotten", "pending"],
  ["answerLost", "confirmed"],
  ["rejected", "rejected"],
] as const)("a proposal that is %s is shown as %s", async (fate, expected) => {
  const { flow, review, status } = await openTab();
  const id = await review();
  ledger.fate = fate;
  await confirm(flow)?.isAccepted;
  await vi.waitFor(() => expect(status(id)).toBe(expected));
});

test("an expired payment stays in the outbox across a reload until it is dismissed", async () => {
  const tab = await openTab();
  const id = await tab.review();
  ledger.fate = "forgotten";
  await confirm(tab.flow)?.isAccepted;
  await tab.session.lock();
  for (let block = 0; block < 60; block++) ledger.append([]);
  const { status, view, payments } = await openTab();
  await vi.waitFor(() => expect([status(id), view.value.outbox.length]).toEqual(["failed", 1]));
  await payments.dismiss(id);
  expect(view.value.outbox).toEqual([]);
});

test("rejects an unusual fee before building the payment", async () => {
  const prepare = vi.fn();
  const quote = async () => ({ tokenId: 0n, amount: MOB, fee: MOB, merges: 0, total: 2n * MOB });
  const { flow, review } = await openTab({ quote, prepare });
  await review();
  expect(flow.check.value?.state).toEqual({ is: "failed", reason: "feeTooHigh" });
  expect([confirm(flow), prepare.mock.calls]).toEqual([undefined, []]);
});

test("reports insufficient funds", async () => {
  const { flow, review } = await openTab();
  await review(50n * MOB);
  expect(flow.check.value?.state).toEqual({ is: "failed", reason: "notEnough" });
});

test("a burn carries the redemption text instead of the sender", async () => {
  const { wallet, payments, session } = await openTab();
  const pay = vi.fn(wallet.pay);
  const flow = new PayFlow({ wallet: { ...wallet, pay }, payments, notes: session.notes });
  flow.begin(BURN);
  flow.change({ redemption: "for my dollars" });
  await flow.review(MOB);
  expect(await confirm(flow)?.isAccepted).toBe(true);
  const redemption = new TextEncoder().encode("for my dollars".padEnd(64, "\0"));
  expect(pay.mock.calls[0]?.[1]?.memos).toEqual({ redemption });
});

test("merges outputs step by step, can stop and resume, and raises no alert", async () => {
  fund(Array<bigint>(18).fill(MOB));
  const { flow, review, wallet, view, refresh } = await openTab();
  await review(20n * MOB);
  const state = flow.check.value?.state;
  if (state?.is !== "inPieces") throw new Error(`expected a merge, got ${state?.is}`);
  const merging = new Merging(wallet);
  const goal = { amount: 20n * MOB, tokenId: 0n, maxFee: state.quote.fee };
  const run = merging.run(goal);
  merging.stop();
  await run;
  expect(merging.state.value).toEqual({ is: "stopped", done: 0 });
  await merging.run({ ...goal, maxFee: goal.maxFee - 1n });
  expect(merging.state.value).toEqual({ is: "failed", done: 0, reason: "feeTooHigh" });
  await merging.run(goal);
  expect(merging.state.value).toEqual({ is: "merged" });
  await refresh();
  expect([view.value.history[0]?.category, view.value.madeElsewhere]).toEqual(["merged", []]);
  await flow.review(20n * MOB);
  expect(flow.check.value?.state.is).toBe("ready");
  await flow.leaveReview();
});

test("does not build a payment with a higher fee than the review shows", async () => {
  const fee = ledger.minimumFees.get(0n)! - 1n;
  const quote = async () => ({ tokenId: 0n, amount: MOB, fee, merges: 0, total: MOB + fee });
  const { flow, review } = await openTab({ quote });
  await review();
  expect(flow.check.value?.state).toEqual({ is: "failed", reason: "feeTooHigh" });
  expect([confirm(flow), ledger.proposed]).toEqual([undefined, []]);
});

test.each(["payment", "burn"])(
  "a %s is prepared and sent with the reviewed token, fee and key",
  async (kind) => {
    ledger.fund(AccountKey.fromMnemonic(browser.words).defaultSubaddress, [MOB], 1n);
    const { wallet, payments, session } = await openTab();
    const [prepare, pay] = [vi.fn(wallet.prepare), vi.fn(wallet.pay)];
    const flow = new PayFlow({ wallet: { ...wallet, prepare, pay }, payments, notes: session.notes });
    const read = await understand((await wallet.paymentRequest({})).uri, wallet, []);
    if (read.kind !== "payee") throw new Error(`expected a payee, got ${read.kind}`);
    const payee = kind === "burn" ? BURN : read.payee;
    flow.begin(payee, "", 1n);
    await flow.review(5000n);
    const sent = confirm(flow);
    expect([await sent?.isAccepted, flow.draft.value]).toEqual([true, undefined]);
    const memos = kind === "burn" ? { redemption: new Uint8Array(64) } : undefined;
    const expected = [
      { to: payee.code, amount: 5000n, tokenId: 1n },
      { idempotencyKey: sent?.id, maxFee: ledger.minimumFees.get(1n), memos },
    ];
    expect([...prepare.mock.calls, ...pay.mock.calls]).toEqual([expected, expected]);
  },
);

test("a device signs only the order under review, once, and its transaction is never rebuilt", async () => {
  const { wallet, payments, session } = await openTab();
  const pay = vi.fn(wallet.pay);
  const use = vi.fn().mockImplementation((sign: () => unknown) => sign());
  const flow = new PayFlow({ wallet: { ...wallet, pay }, payments, notes: session.notes, device: { use } });
  flow.begin(BURN);
  await flow.review(MOB);
  const { order } = flow.check.value!;
  await flow.signOnDevice({ ...order, amount: 2n * MOB });
  expect([confirm(flow), use.mock.calls]).toEqual([undefined, []]);
  await Promise.all([flow.signOnDevice(order), flow.signOnDevice(order)]);
  expect(await confirm(flow)?.isAccepted).toBe(true);
  expect([use.mock.calls.length, pay.mock.calls.length, ledger.proposed.length]).toEqual([1, 0, 1]);
});
