import { AccountKey } from "@mobilecoin-ts/account";
import { createIdempotencyKey } from "@mobilecoin-ts/sdk/worker";
import { afterEach, expect, test, vi } from "vitest";
import { CONFIRMED_PREFIX } from "../../browser/local-storage.ts";
import { listUnsynced } from "../../payments/recent-payments.ts";
import { giftSpend } from "../../spend/link-spends.ts";
import { paymentSpend } from "../../spend/payment-spend.ts";
import { type Spend, SpendReview } from "../../spend/spend-review.ts";
import { VaultError } from "../../vault/error.ts";
import type { VaultData } from "../../vault/records/vault-record.ts";
import { ledgerWithDecoys } from "../testing/decoys.ts";
import { samplePayment } from "../testing/sample-session.ts";
import { TestBrowser } from "../testing/test-browser.ts";
import { isAnySpendRunning, isJournaled, SpendIntents } from "./spend-intents.ts";

const MOB = 10n ** 12n;

afterEach(() => vi.unstubAllGlobals());

async function openTabs() {
  const storage: object = {
    setItem: (name: string, value: string) => Reflect.set(storage, name, value),
    removeItem: (name: string) => Reflect.deleteProperty(storage, name),
  };
  vi.stubGlobal(
    "localStorage",
    Object.assign(storage, { getItem: (name: string) => Reflect.get(storage, name) ?? null }),
  );
  const ledger = ledgerWithDecoys();
  const browser = new TestBrowser(ledger);
  ledger.fund(AccountKey.fromMnemonic(browser.words).defaultSubaddress, [3n * MOB]);
  const openTab = async () => {
    const { session } = await browser.openTab();
    const { vault, account } = session;
    await account.value.refresh();
    return {
      ...account.value,
      vault,
      session,
      intents: new SpendIntents(vault, account.value, account.value.id),
    };
  };
  const [tab, other] = [await openTab(), await openTab()];
  /** Confirms a payment that stalls until `gate` settles, and waits until the other tab lists it. */
  const confirm = async () => {
    const id = createIdempotencyKey();
    const gate = Promise.withResolvers<void>();
    const spend = paymentSpend(tab, { id, to: tab.code, amount: MOB, tokenId: 0n });
    const send: Spend["send"] = (...approval) => gate.promise.then(() => spend.send(...approval));
    const review = new SpendReview({ ...spend, send }, tab.intents);
    await review.quote();
    const done = review.confirm(review.state.value, review.repeats);
    await expect
      .poll(() => other.intents.all.value.at(-1))
      .toMatchObject({ id, amount: MOB, to: tab.code, isRunning: true });
    return { id, gate, review, done };
  };
  return { browser, tab, other, confirm };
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

  await expect
    .poll(() => other.refresh().then(() => other.view.value.payments.get(id)?.outcome))
    .toBe("paid");
  await other.refresh();
  expect(listUnsynced(other.view.value)).toEqual([]);
  expect(listUnsynced({ ...before, payments: other.view.value.payments })).toMatchObject([{ id }]);
});

test("reports a stopped payment as unsent only while its store is intact", async () => {
  const { browser, other, confirm } = await openTabs();
  const { id, gate, review, done } = await confirm();
  expect(other.intents.all.value).toMatchObject([{ isUnsent: false }]);
  review.leave();
  gate.reject(new Error("closed"));
  await done;
  await other.intents.refresh();
  expect(other.intents.all.value).toMatchObject([{ id, isRunning: false, isUnsent: true }]);

  browser.loseWalletStore();
  await other.intents.refresh();
  expect(other.intents.all.value).toMatchObject([{ id, isRunning: false, isUnsent: false }]);
});

test("proves nothing from the marker of release 0.10, or for a link without details", async () => {
  const { tab } = await openTabs();
  const storeId = await tab.vault.readStoreId(tab.wallet);
  for (const [id, value] of Object.entries({ old: "", "link-1": storeId, current: storeId }))
    localStorage.setItem(`${CONFIRMED_PREFIX}${tab.id} ${id}`, value);
  await tab.intents.refresh();
  expect(tab.intents.all.value.map(({ id, isUnsent }) => [id, isUnsent])).toEqual([
    ["old", false],
    ["link-1", false],
    ["current", true],
  ]);
});

test("polls without reading the vault until a marker changes", async () => {
  const { other, confirm } = await openTabs();
  const read = vi.fn((kind: string) => other.vault.read(kind));
  const intents = new SpendIntents({ read, update: other.vault.update.bind(other.vault) }, other, other.id);
  await intents.poll();
  const { id, gate, review, done } = await confirm();
  expect(await isAnySpendRunning()).toBe(true);
  review.leave();
  gate.reject(new Error("offline"));
  await done;
  await intents.poll();
  expect(intents.all.value).toMatchObject([{ id, isRunning: false }]);
  read.mockClear();
  await intents.poll();
  expect(read).not.toHaveBeenCalled();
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

test("lists a claim until the journal has that claim, not another one of the same value", async () => {
  const { tab, other } = await openTabs();
  const first = giftSpend(tab, "claimGift", await tab.wallet.gifts.create(MOB));
  const second = giftSpend(
    tab,
    "claimGift",
    await tab.wallet.gifts.create(MOB, { idempotencyKey: createIdempotencyKey() }),
  );
  const gate = Promise.withResolvers<undefined>();
  const stalled = tab.intents.run(
    first.terms!,
    () => gate.promise,
    () => false,
  );
  // The marker would survive a closed tab, and reveals nothing about the gift.
  expect(Object.keys(localStorage).at(-1)).toMatch(/ link-[0-9a-f-]{36}$/);
  await tab.payments.read(
    (await tab.intents.run(
      second.terms!,
      () => second.send(MOB),
      () => false,
    ))!,
  );
  expect(
    tab.intents.all.value.filter((intent) => !isJournaled(intent, tab.view.value.payments)),
  ).toHaveLength(1);
  gate.reject(new Error("offline"));
  await expect(stalled).rejects.toThrow("offline");
  await other.intents.refresh();
  expect(other.intents.all.value).toMatchObject([{ purpose: "claimGift", amount: MOB, isRunning: false }]);
  await first.send(MOB);
  await other.intents.refresh();
  expect(other.intents.all.value).toEqual([]);
});

test("shows a spend's details only once they would survive a closed tab", async () => {
  const { tab } = await openTabs();
  const shownBeforeWrite: unknown[] = [];
  const update: VaultData["update"] = (kind, change) => {
    shownBeforeWrite.push(intents.all.value);
    return tab.vault.update(kind, change);
  };
  const intents = new SpendIntents({ read: (kind) => tab.vault.read(kind), update }, tab, "slow");
  const send = async () => {
    expect([shownBeforeWrite, intents.all.value]).toMatchObject([[[]], [{ purpose: "claimGift" }]]);
    return "claim";
  };
  await intents.run({ id: async () => "claim", purpose: "claimGift", tokenId: 0n }, send, () => true);
  await intents.refresh();
});

test("does not mistake an earlier failure for its retry", () => {
  const failed = samplePayment({ status: { state: "void", reason: "expired" }, createdAt: new Date(2) });
  const check = (time: number) =>
    isJournaled(
      { id: "retry", paymentId: failed.id, isRunning: true, createdAt: new Date(time) },
      new Map([[failed.id, failed]]),
    );
  expect([check(1), check(3)]).toEqual([true, false]);
});

test("no tab lists a payment that the SDK rejects as a repeat, even if the user has left its review", async () => {
  const { tab, other, confirm } = await openTabs();
  const { id, gate, review, done } = await confirm();
  review.leave();
  await other.wallet.pay({ to: tab.code, amount: MOB });
  gate.resolve();
  await done;
  expect(review.state.value).toMatchObject({ is: "ready", wasRejected: true });
  await expect.poll(() => [tab.intents.all.value, other.intents.all.value]).toEqual([[], []]);
  expect(await tab.wallet.payment(id)).toBeUndefined();
});

test("reports failed writes, and sends nothing without a record", async () => {
  const { tab } = await openTabs();
  const update = vi.fn(tab.vault.update.bind(tab.vault));
  const intents = new SpendIntents({ read: (kind) => tab.vault.read(kind), update }, tab, "full");
  const full = new VaultError("StorageFull", "the disk is full");
  const id = createIdempotencyKey();
  const review = new SpendReview(paymentSpend(tab, { id, to: tab.code, amount: MOB, tokenId: 0n }), intents);
  await review.quote();
  update.mockRejectedValueOnce(full);
  await review.confirm(review.state.value);
  expect([review.state.value, await tab.wallet.payment(id)]).toEqual([
    { is: "failed", reason: "storage" },
    undefined,
  ]);

  await intents.run(
    review.spend.terms!,
    async () => void update.mockRejectedValue(full),
    () => true,
  );
  await intents.refresh();
  expect(intents.hasFailed.value).toBe(true);
  update.mockReset();
  await intents.refresh();
  expect(intents.hasFailed.value).toBe(false);
});
