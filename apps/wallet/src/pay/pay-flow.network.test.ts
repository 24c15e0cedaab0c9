import { AccountKey } from "@mobilecoin-ts/account";
import { createIdempotencyKey, SdkError } from "@mobilecoin-ts/sdk";
import type { MemoryLedger } from "@mobilecoin-ts/sdk/test-ledger";
import { beforeEach, expect, test, vi } from "vitest";
import { BURN, understand } from "../recipients/payee.ts";
import { statusOf } from "../session/payments/status.ts";
import { ledgerWithDecoys } from "../session/testing/decoys.ts";
import { memoryVault } from "../session/testing/memory-vault.ts";
import { TestBrowser } from "../session/testing/test-browser.ts";
import { sendTracked } from "../spend/journaled.ts";
import { cancelOfferSpend, giftSpend, swapSpend } from "../spend/link-spends.ts";
import { cancelPaymentSpend, resendSpend, type Spender } from "../spend/payment-spend.ts";
import { type Spend, SpendReview } from "../spend/spend-review.ts";
import { openGiftRecords } from "../vault/records/gift-records.ts";
import { GiftList } from "./gifts/gift-list.ts";
import { newGiftSpend } from "./gifts/new-gift-spend.ts";
import { Merging } from "./merging.ts";
import { PayFlow } from "./pay-flow.ts";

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

async function openTab(overrides: Partial<Spender["wallet"]> = {}) {
  const { session } = await browser.openTab();
  const account = session.account.value;
  const { wallet, payments, view } = account;
  await account.refresh();
  const flow = new PayFlow();
  const spender = { id: account.id, wallet: { ...wallet, ...overrides }, payments, session };
  const reviewDraft = (amount: bigint) => {
    flow.review(amount);
    return open(flow.createSpend(spender, flow.order.value!));
  };
  const review = async (amount = MOB) => {
    const read = await understand((await wallet.paymentRequest({ note: "Tea" })).uri, wallet, []);
    if (read.kind !== "payee") throw new Error(`expected a payee, got ${read.kind}`);
    flow.begin(read.payee);
    return reviewDraft(amount);
  };
  const status = (id: string) => {
    const payment = view.value.payments.get(id);
    return payment && statusOf(payment, payments.attempts.value.get(id), view.value.syncStatus, Date.now());
  };
  return { ...account, session, flow, review, reviewDraft, status };
}

async function open(spend: Spend) {
  const review = new SpendReview(spend);
  await review.quote();
  return review;
}

/** Confirms a review with its warnings. Returns the payment's id, or an empty string if nothing was sent. */
const confirm = async (review: SpendReview) =>
  (await review.confirm(review.state.value, review.repeats))?.id ?? "";

test("sends a reviewed payment once, with its note, two outputs and no extra sync", async () => {
  const { flow, review, status, view, wallet } = await openTab();
  const catchUp = vi.spyOn(wallet, "catchUp");
  const shown = await review();
  const [id, repeated] = await Promise.all([confirm(shown), confirm(shown)]);
  await expect.poll(() => status(id)).toBe("confirmed");
  await expect.poll(() => view.value.history.find(({ paymentId }) => paymentId === id)?.note).toBe("Tea");
  expect(ledger.proposed.map(({ prefix }) => prefix.outputs.length)).toEqual([2]);
  expect([repeated, flow.draft.value, view.value.outbox, catchUp.mock.calls]).toEqual([
    "",
    undefined,
    [],
    [],
  ]);
});

test("a review stores nothing, and cannot be confirmed after it is replaced or left", async () => {
  const { review, wallet, session } = await openTab();
  const shown = await review();
  const earlier = shown.state.value;
  await shown.quote();
  await shown.confirm(earlier);
  shown.leave();
  await confirm(shown);
  expect([earlier.is, (await wallet.payments()).payments, session.notes.all.value.size]).toEqual([
    "ready",
    [],
    0,
  ]);
});

test("no spend pays more than its reviewed fee, and a new review shows the new fee", async () => {
  fund([3n * MOB, 3n * MOB]);
  ledger.fund(AccountKey.fromMnemonic(browser.words).defaultSubaddress, [MOB], 1n);
  const tab = await openTab();
  const { wallet } = tab;
  const gift = await wallet.gifts.create(MOB);
  const offer = await wallet.swaps.offer(MOB, { value: 5000n, tokenId: 1n });
  const list = new GiftList(wallet, await openGiftRecords(memoryVault(), "test"));
  const payment = await tab.review();
  const spends: Spend[] = [
    {
      quote: payment.spend.quote,
      send: (maxFee) => sendTracked(tab, list.funding({ ...gift, remindAt: undefined }, maxFee)),
    },
    giftSpend(tab, "claimGift", gift),
    giftSpend(tab, "cancelGift", gift),
    swapSpend(tab, offer),
    cancelOfferSpend(tab, offer),
  ];
  const reviews = [payment, ...(await Promise.all(spends.map(open)))];
  const fee = 2n * ledger.minimumFees.get(0n)!;
  ledger.minimumFees = new Map([...ledger.minimumFees, [0n, fee]]);
  for (const review of reviews) {
    await confirm(review);
    expect(review.state.value).toEqual({ is: "failed", reason: "feeChanged" });
    await review.quote();
    expect(review.state.value).toMatchObject({ is: "ready", cost: { fee } });
  }
  expect(ledger.proposed).toHaveLength(1);
  expect(await wallet.payment(await confirm(payment))).toMatchObject({ fee });
});

test("a wallet without the journal finds a gift that was pending, and keeps its reminder", async () => {
  const records = await openGiftRecords(memoryVault(), "test");
  const gift = { value: 2n * MOB, tokenId: 0n, note: "", remindAt: new Date(1) };
  await new GiftList((await openTab()).wallet, records).funding(gift, MOB).send();
  browser = new TestBrowser(ledger, browser.words);
  const list = new GiftList((await openTab()).wallet, records);
  await list.refresh();
  expect([list.interrupted.value, list.gifts.value, ledger.proposed.length]).toMatchObject([
    [],
    [{ isDue: true }],
    1,
  ]);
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

test("merging sends a round without waiting, and counts only confirmed steps", async () => {
  ledger.fund(AccountKey.random().defaultSubaddress, Array<bigint>(176).fill(1n));
  fund(Array<bigint>(40).fill(MOB));
  const { wallet } = await openTab();
  const merging = new Merging(wallet);
  const { atOnce } = await wallet.maxSpendable(0n);
  const held = new Map<string, Parameters<typeof ledger.propose>[0]>();
  const propose = ledger.propose.bind(ledger);
  const isFull = Promise.withResolvers<void>();
  ledger.propose = async (tx) => {
    if (held.set(String(tx.prefix.outputs[0]?.publicKey), tx).size === 2) isFull.resolve();
    return { accepted: true, blockCount: 0n };
  };
  const run = merging.run({ amount: atOnce + 20n * MOB, tokenId: 0n, maxFee: MOB, maxSteps: 2 });
  await isFull.promise;
  expect(merging.state.value).toMatchObject({ is: "merging", done: 0, left: 2 });
  merging.stop();
  for (const tx of held.values()) await propose(tx);
  await run;
  expect(merging.state.value).toEqual({ is: "stopped", done: 2 });
});

test("a payment that is confirmed offline stores nothing, and keeps its draft", async () => {
  const { review, wallet, flow, session } = await openTab();
  const shown = await review();
  vi.spyOn(ledger, "networkState").mockRejectedValue(new SdkError("NodeUnavailable", "offline"));
  await confirm(shown);
  expect(shown.state.value).toEqual({ is: "failed", reason: "outage" });
  expect([(await wallet.payments()).payments, flow.draft.value?.note]).toEqual([[], "Tea"]);
  expect(session.notes.all.value.size).toBe(0);
});

test("a stored transaction stays unsent while the network is unreachable", async () => {
  const { wallet, payments, status, code } = await openTab();
  const { id } = await wallet.prepare({ to: code, amount: MOB });
  vi.spyOn(ledger, "networkState").mockRejectedValue(new SdkError("NodeUnavailable", "offline"));
  await expect(payments.send(id, () => wallet.submit(id))).rejects.toThrow("offline");
  expect([status(id), ledger.proposed]).toEqual(["notSent", []]);
});

test("a resend neither pays a fee above its review nor revives a canceled payment", async () => {
  const tab = await openTab();
  const payee = { to: tab.code, amount: MOB };
  const first = await tab.wallet.prepare(payee);
  const rebuilt = await tab.wallet.prepare(payee, { idempotencyKey: first.id, fee: 2n * first.fee! });
  await confirm(await open(resendSpend(tab, first)));
  await tab.wallet.transaction(first.id);
  await tab.wallet.discard(first.id);
  await confirm(await open(resendSpend(tab, rebuilt)));
  expect([tab.status(first.id), ledger.proposed]).toEqual(["stopped", []]);
});

test("after a fee rise, a stored transaction stays unsent, and a swap that yields nothing is blocked", async () => {
  fund([3n * MOB]);
  const tab = await openTab();
  const fee = 2n * ledger.minimumFees.get(0n)!;
  const offer = await tab.wallet.swaps.offer(fee, { value: 5000n, tokenId: 1n });
  const payment = await tab.wallet.prepare({ to: tab.code, amount: MOB });
  const resend = await open(resendSpend(tab, payment));
  ledger.minimumFees = new Map([[0n, fee]]);
  await confirm(resend);
  expect(resend.state.value).toEqual({ is: "failed", reason: "feeOutdated" });
  expect([tab.status(payment.id), ledger.proposed]).toEqual(["notSent", []]);
  expect((await open(swapSpend(tab, offer))).state.value).toEqual({
    is: "failed",
    reason: "nothingAfterFee",
  });
});

test("a canceled transaction that left the wallet is listed until the ledger decides, and never fails", async () => {
  const { wallet, payments, view, review, refresh, code, status } = await openTab();
  const { id } = await wallet.prepare({ to: code, amount: MOB });
  await wallet.transaction(id);
  await payments.read(id);
  expect(status(id)).toBe("ready");
  await payments.discard(id);
  expect([status(id), view.value.outbox.length]).toEqual(["stopped", 1]);
  await confirm(await review());
  await expect.poll(() => refresh().then(() => status(id))).toBe("canceled");
  expect(view.value.outbox.map((payment) => payment.id)).not.toContain(id);
});

test.each([
  ["forgotten", "cancellation", "canceled", ["paymentCanceled", "received"]],
  ["rejected", "payment", "tooLate", ["selfTransfer", "received"]],
] as const)(
  "after a %s payment is canceled and the %s lands, every tab shows %s",
  async (fate, winner, result, categories) => {
    const [tab, other] = [await openTab(), await openTab()];
    ledger.fate = fate;
    const id = await confirm(await tab.review());
    await expect.poll(() => tab.payments.attempts.value.get(id)?.isRunning).toBe(false);
    ledger.fate = "forgotten";
    const review = await open(cancelPaymentSpend(tab, { id, tokenId: 0n }));
    expect(review.state.value).toMatchObject({ is: "ready", cost: { fee: ledger.minimumFees.get(0n) } });
    await confirm(review);
    await expect.poll(() => [tab.status(id), other.status(id)]).toEqual(["canceling", "canceling"]);
    await tab.session.lock();

    const reloaded = await openTab();
    const listOutbox = () => reloaded.view.value.outbox.map((payment) => reloaded.status(payment.id));
    await reloaded.payments.dismiss(id);
    expect(listOutbox()).toEqual(["canceling"]);
    ledger.fates.push("appended");
    await ledger.propose(ledger.proposed.at(winner === "payment" ? 0 : -1)!);
    await expect.poll(() => reloaded.refresh().then(listOutbox)).toEqual([result]);
    await reloaded.payments.dismiss(id);
    expect(listOutbox()).toEqual([]);

    // A device without the journal has only the memos.
    const { session } = await new TestBrowser(ledger, browser.words).openTab();
    for (const { refresh, view } of winner === "payment" ? [reloaded] : [reloaded, session.account.value]) {
      await refresh();
      expect(view.value.history.map(({ category }) => category)).toEqual(categories);
      expect(view.value.madeElsewhere).toEqual([]);
    }
  },
);

test.each([
  ["expires", "canceled"],
  ["lands", "tooLate"],
] as const)(
  "a payment that is stopped offline is not sent again, and if it %s, is %s",
  async (end, result) => {
    const [tab, other] = [await openTab(), await openTab()];
    ledger.fate = "forgotten";
    const id = await confirm(await tab.review());
    await expect.poll(() => tab.payments.attempts.value.get(id)?.isRunning).toBe(false);
    const staleResend = await open(resendSpend(tab, tab.view.value.payments.get(id)!));
    const outage = vi
      .spyOn(ledger, "networkState")
      .mockRejectedValue(new SdkError("NodeUnavailable", "offline"));
    await other.payments.stop(id);
    await expect.poll(() => [tab.status(id), other.status(id)]).toEqual(["stopped", "stopped"]);

    const proposals = ledger.proposed.length;
    outage.mockRestore();
    ledger.fate = "appended";
    await confirm(staleResend);
    await tab.session.lock();
    const reloaded = await openTab();
    expect([reloaded.status(id), ledger.proposed.length]).toEqual(["stopped", proposals]);
    if (end === "lands") await ledger.propose(ledger.proposed[0]!);
    else for (let block = 0; block < 60; block++) ledger.append([]);
    await expect.poll(() => reloaded.refresh().then(() => reloaded.status(id))).toBe(result);
    expect(reloaded.view.value.outbox).toMatchObject([{ id }]);
  },
);

test("a cancellation that finds its payment in the ledger is too late", async () => {
  const tab = await openTab();
  const id = await confirm(await tab.review());
  await expect.poll(() => tab.status(id)).toBe("confirmed");
  await confirm(await open(cancelPaymentSpend(tab, { id, tokenId: 0n })));
  expect([tab.status(id), ledger.proposed.length]).toEqual(["tooLate", 1]);
});

test.each([
  ["forgotten", "pending"],
  ["answerLost", "confirmed"],
  ["rejected", "rejected"],
] as const)("a proposal that is %s is shown as %s", async (fate, expected) => {
  const { review, status } = await openTab();
  ledger.fate = fate;
  const id = await confirm(await review());
  await vi.waitFor(() => expect(status(id)).toBe(expected), { timeout: 60_000 });
});

test("an expired payment stays in the outbox across a reload until it is dismissed", async () => {
  const tab = await openTab();
  ledger.fate = "forgotten";
  const id = await confirm(await tab.review());
  await expect.poll(() => ledger.proposed.length).toBeGreaterThan(0);
  await tab.session.lock();
  for (let block = 0; block < 60; block++) ledger.append([]);
  const { status, view, payments } = await openTab();
  await vi.waitFor(() => expect([status(id), view.value.outbox.length]).toEqual(["failed", 1]), {
    timeout: 60_000,
  });
  await payments.dismiss(id);
  expect(view.value.outbox).toEqual([]);
});

test("every spend pays an unusual fee only after the user has allowed it", async () => {
  fund(Array<bigint>(6).fill(3n * MOB));
  ledger.fund(AccountKey.fromMnemonic(browser.words).defaultSubaddress, [MOB], 1n);
  const tab = await openTab();
  const { wallet } = tab;
  const claimed = await wallet.gifts.create(MOB);
  const canceled = await wallet.gifts.create(2n * MOB);
  const taken = await wallet.swaps.offer(MOB, { value: 5000n, tokenId: 1n });
  const withdrawn = await wallet.swaps.offer(2n * MOB, { value: 5000n, tokenId: 1n });
  const list = new GiftList(wallet, await openGiftRecords(memoryVault(), "test"));
  const value = 11n * ledger.minimumFees.get(0n)!;
  ledger.minimumFees = new Map([...ledger.minimumFees, [0n, value]]);
  const unsent = await wallet.prepare({ to: tab.code, amount: 7n }, { maxFee: value });
  const stopped = await wallet.prepare({ to: tab.code, amount: 8n }, { maxFee: value });
  await wallet.transaction(stopped.id);
  const gift = { value: MOB / 2n, tokenId: 0n, note: "", remindAt: undefined };

  for (const spend of [
    swapSpend(tab, taken),
    cancelOfferSpend(tab, withdrawn),
    giftSpend(tab, "claimGift", claimed),
    giftSpend(tab, "cancelGift", canceled),
    resendSpend(tab, unsent),
    cancelPaymentSpend(tab, stopped),
    newGiftSpend(tab, list, createIdempotencyKey(), gift),
    (await tab.review()).spend,
  ]) {
    const sent = ledger.proposed.length;
    const review = await open(spend);
    await confirm(review);
    expect([review.state.value, ledger.proposed.length]).toEqual([
      { is: "unusualFee", fee: { value, tokenId: 0n } },
      sent,
    ]);
    await review.allowFee(review.state.value);
    await confirm(review);
    await expect.poll(() => ledger.proposed.slice(sent).map(({ prefix }) => prefix.fee)).toEqual([value]);
    await tab.refresh();
  }
});

test("an allowed fee also covers the merges, but not a higher fee", async () => {
  fund(Array<bigint>(18).fill(MOB));
  const { review, wallet } = await openTab();
  const setFee = (fee: bigint) => {
    ledger.minimumFees = new Map([[0n, fee]]);
    return { is: "unusualFee", fee: { value: fee, tokenId: 0n } };
  };
  const first = setFee(MOB / 100n);
  const shown = await review(20n * MOB);
  const outdated = shown.state.value;
  expect(outdated).toEqual(first);
  const second = setFee(MOB / 50n);
  await shown.allowFee(outdated);
  await shown.allowFee(outdated);
  expect(shown.state.value).toEqual(second);

  await shown.allowFee(shown.state.value);
  expect(shown.state.value).toMatchObject({ is: "inPieces", cost: { fee: MOB / 50n } });
  const merging = new Merging(wallet);
  await merging.run({ amount: 20n * MOB, tokenId: 0n, maxFee: MOB / 50n });
  await shown.quote();
  expect([merging.state.value.is, shown.state.value.is]).toEqual(["merged", "ready"]);
});

test("reports insufficient funds", async () => {
  const shown = await (await openTab()).review(50n * MOB);
  expect(shown.state.value).toEqual({ is: "failed", reason: "notEnough" });
});

test("a burn has the reviewed token, fee and key, and the redemption text instead of the sender", async () => {
  ledger.fund(AccountKey.fromMnemonic(browser.words).defaultSubaddress, [MOB], 1n);
  const pay = vi.fn<Spender["wallet"]["pay"]>();
  const { wallet, flow, reviewDraft } = await openTab({ pay });
  pay.mockImplementation(wallet.pay);
  flow.begin(BURN, "", 1n);
  flow.change({ redemption: "for my dollars" });
  const id = await confirm(await reviewDraft(5000n));
  const redemption = new TextEncoder().encode("for my dollars".padEnd(64, "\0"));
  expect(pay.mock.calls).toEqual([
    [
      { to: BURN.code, amount: 5000n, tokenId: 1n },
      {
        idempotencyKey: id,
        maxFee: ledger.minimumFees.get(1n),
        memos: { redemption },
        repeats: { isKeyless: true, period: expect.anything(), approved: [] },
      },
    ],
  ]);
});

test("merges outputs step by step, can stop and resume, and raises no alert", async () => {
  fund(Array<bigint>(18).fill(MOB));
  const { review, wallet, view, refresh } = await openTab();
  const shown = await review(20n * MOB);
  const state = shown.state.value;
  if (state?.is !== "inPieces") throw new Error(`expected a merge, got ${state?.is}`);
  const merging = new Merging(wallet);
  const goal = { amount: 20n * MOB, tokenId: 0n, maxFee: state.cost.fee };
  const run = merging.run(goal);
  merging.stop();
  await run;
  expect(merging.state.value).toEqual({ is: "stopped", done: 0 });
  await merging.run({ ...goal, maxFee: goal.maxFee - 1n });
  expect(merging.state.value).toEqual({ is: "failed", done: 0, reason: "feeChanged" });
  await merging.run({ ...goal, maxSteps: 0 });
  expect(merging.state.value).toEqual({ is: "stopped", done: 0 });
  await merging.run(goal);
  expect(merging.state.value).toEqual({ is: "merged" });
  await refresh();
  expect([view.value.history[0]?.category, view.value.madeElsewhere]).toEqual(["merged", []]);
  await shown.quote();
  expect(shown.state.value.is).toBe("ready");
});
