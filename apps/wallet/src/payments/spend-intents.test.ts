import { AccountKey } from "@mobilecoin-ts/account";
import { createIdempotencyKey } from "@mobilecoin-ts/sdk/worker";
import { afterEach, expect, test, vi } from "vitest";
import { paymentSpend } from "../pay/spend/payment-spend.ts";
import { SpendReview } from "../pay/spend/spend-review.ts";
import { ledgerWithDecoys } from "../session/testing/decoys.ts";
import { TestBrowser } from "../session/testing/test-browser.ts";
import { listRecentlyPaid, listUnsynced } from "./recent-payments.ts";
import { isJournaled, SpendIntents } from "./spend-intents.ts";

const MOB = 10n ** 12n;

afterEach(() => vi.unstubAllGlobals());

async function openTabs() {
  const storage: object = {
    setItem: (name: string, value: string) => Reflect.set(storage, name, value),
    removeItem: (name: string) => Reflect.deleteProperty(storage, name),
  };
  vi.stubGlobal("localStorage", Object.assign(storage, { getItem: () => null }));
  const ledger = ledgerWithDecoys();
  const browser = new TestBrowser(ledger);
  ledger.fund(AccountKey.fromMnemonic(browser.words).defaultSubaddress, [3n * MOB]);
  const openTab = async () => {
    const { vault, notes, account } = (await browser.openTab()).session;
    await account.value.refresh();
    return { ...account.value, notes, intents: new SpendIntents(vault, account.value, account.value.id) };
  };
  const [tab, other] = [await openTab(), await openTab()];
  /** Confirms a payment that stalls until `gate` settles, and waits until the other tab lists it. */
  const confirm = async () => {
    const id = createIdempotencyKey();
    const gate = Promise.withResolvers<void>();
    const spend = paymentSpend(tab, { id, to: tab.code, amount: MOB, tokenId: 0n });
    const send = (fee: bigint) => gate.promise.then(() => spend.send(fee));
    const review = new SpendReview({ ...spend, send }, tab.intents);
    await review.quote();
    const done = review.confirm(review.state.value);
    await expect
      .poll(() => other.intents.all.value.at(-1))
      .toMatchObject({ id, amount: MOB, to: tab.code, isRunning: true });
    return { id, gate, review, done };
  };
  return { tab, other, confirm };
}

test("every tab lists a stalled payment, and a stopped one until it is sent again", async () => {
  const { other, confirm } = await openTabs();
  const before = other.view.value;
  const first = await confirm();
  first.review.leave();
  first.gate.reject(new Error("offline"));
  await first.done;
  const { id, gate } = await confirm();
  expect(other.intents.all.value).toMatchObject([{ id: first.id, amount: MOB, isRunning: false }, { id }]);
  gate.resolve();
  await expect.poll(() => other.intents.all.value).toEqual([]);
  expect(other.view.value.payments.has(id)).toBe(true);

  const listPaid = (value: bigint, now = Date.now()) =>
    listRecentlyPaid(other.view.value, { value, tokenId: 0n }, now);
  await expect.poll(() => other.refresh().then(() => listPaid(MOB))).toMatchObject([{ id }]);
  await other.refresh();
  expect([listPaid(1n), listPaid(MOB, Date.now() + 600_000), listUnsynced(other.view.value)]).toEqual([
    [],
    [],
    [],
  ]);
  expect(listUnsynced({ ...before, payments: other.view.value.payments })).toMatchObject([{ id }]);
});

test("does not list a failure that the review shows", async () => {
  const { other, confirm } = await openTabs();
  const { gate, done } = await confirm();
  gate.reject(new Error("offline"));
  await done;
  await other.intents.refresh();
  expect(other.intents.all.value).toEqual([]);
});

test("does not report a payment as stopped if the journal has it", async () => {
  const { tab, other, confirm } = await openTabs();
  const { id, gate, review, done } = await confirm();
  await tab.wallet.prepare({ to: tab.code, amount: MOB }, { idempotencyKey: id });
  review.leave();
  gate.reject(new Error("closed"));
  await done;
  await other.intents.refresh();
  expect([other.intents.all.value, other.view.value.outbox]).toMatchObject([[], [{ id }]]);
});

test("lists a claim that fails unseen, and recognizes its retry in the journal", async () => {
  const { tab, other } = await openTabs();
  const { code, value } = await tab.wallet.gifts.create(MOB);
  const terms = { purpose: "claimGift", tokenId: 0n, amount: value } as const;
  const run = (send: () => Promise<string>) => tab.intents.run(terms, send, () => false);
  await expect(run(() => Promise.reject(new Error("offline")))).rejects.toThrow("offline");
  await other.intents.refresh();
  expect(other.intents.all.value).toMatchObject([{ ...terms, isRunning: false }]);
  await run(async () => {
    const intent = tab.intents.all.value.at(-1)!;
    expect(isJournaled(intent, tab.view.value.payments)).toBe(false);
    const { id } = await tab.wallet.gifts.claim(code);
    await tab.payments.read(id);
    expect(isJournaled(intent, tab.view.value.payments)).toBe(true);
    return id;
  });
  await expect.poll(() => other.intents.all.value).toEqual([]);
});

test("keeps a failed claim listed when another gift of the same value is claimed", async () => {
  const { tab } = await openTabs();
  const claim = (subject: string, send: () => Promise<undefined>) =>
    tab.intents.run({ purpose: "claimGift", tokenId: 0n, amount: MOB, subject }, send, () => false);
  await expect(claim("first", () => Promise.reject(new Error("offline")))).rejects.toThrow("offline");
  await tab.intents.refresh();
  await claim("second", async () => undefined);
  await expect.poll(() => tab.intents.all.value.some(({ isRunning }) => isRunning)).toBe(false);
  expect(tab.intents.all.value).toMatchObject([{ subject: "first" }]);
});
