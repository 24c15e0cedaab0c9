import { AccountKey, generateMnemonic } from "@mobilecoin-ts/account";
import { createIdempotencyKey, type OpenWallet, openWallet } from "@mobilecoin-ts/sdk";
import { addLinkTerms, INTERNALS } from "@mobilecoin-ts/sdk/internal/values";
import type { MemoryLedger } from "@mobilecoin-ts/sdk/test-ledger";
import { afterEach, beforeEach, expect, onTestFinished, test, vi } from "vitest";
import { GiftList } from "../pay/gifts/gift-list.ts";
import { newGiftSpend } from "../pay/gifts/new-gift-spend.ts";
import { ledgerWithDecoys } from "../session/testing/decoys.ts";
import { memoryVault } from "../session/testing/memory-vault.ts";
import { TestBrowser } from "../session/testing/test-browser.ts";
import { openGiftRecords } from "../vault/records/gift-records.ts";
import { resendSpend, unsignedSpend } from "./payment-spend.ts";
import type { SpendReview } from "./spend-review.ts";
import { openPayingTab } from "./testing/paying-tab.ts";

const MOB = 10n ** 12n;
const REJECTED = { is: "ready", wasRejected: true };

let ledger: MemoryLedger;
let browser: TestBrowser;
let shop: OpenWallet;
let address: string;

const fund = (words: string) =>
  ledger.fund(AccountKey.fromMnemonic(words).defaultSubaddress, [20n * MOB, 20n * MOB, 20n * MOB]);

beforeEach(async () => {
  ledger = ledgerWithDecoys();
  ledger.readTime = () => BigInt(Math.floor(Date.now() / 1000));
  browser = new TestBrowser(ledger);
  fund(browser.words);
  shop = await openWallet({ account: generateMnemonic(), network: ledger });
  address = String(shop.address);
});

afterEach(async () => {
  vi.useRealTimers();
  await shop.close();
});

const listReasons = (review: SpendReview) => review.repeats.map(({ reason }) => reason);
const expectReceived = (value: bigint) =>
  expect.poll(async () => (await shop.balance()).total.value).toBe(value);

test("of two tabs that confirm one request at once, one returns to its review, and can then pay deliberately", async () => {
  const { code } = shop.paymentRequest({ amount: MOB });
  const tabs = [await openPayingTab(browser), await openPayingTab(browser)];
  const reviews = await Promise.all(tabs.map((tab) => tab.reviewPayment(code, MOB)));
  const results = await Promise.all(reviews.map(({ confirm }) => confirm()));
  const { review } = reviews[results.indexOf(undefined)]!;
  expect([review.state.value, listReasons(review)]).toMatchObject([REJECTED, ["request"]]);
  await expectReceived(MOB);
  for (const { wallet } of tabs) expect((await wallet.payments()).payments).toHaveLength(1);

  await review.confirm(review.state.value, review.repeats);
  await expectReceived(2n * MOB);
});

test("a warning that appears after the user has started to confirm is not approved", async () => {
  const [tab, other] = [await openPayingTab(browser), await openPayingTab(browser)];
  const { review, confirm } = await tab.reviewPayment(address, MOB);
  onTestFinished(review.spend.repeats!.follow());
  await (await other.reviewPayment(address, MOB)).confirm();
  await expect.poll(() => listReasons(review)).toEqual(["equal"]);
  await confirm();
  expect([review.state.value, review.wasConfirmed]).toMatchObject([REJECTED, false]);
  await expectReceived(MOB);
});

test("a payment to an address concerns its owner's later request only if that is an invoice", async () => {
  const tab = await openPayingTab(browser);
  await (await tab.wallet.pay({ to: address, amount: "12.5 MOB" })).confirmed();
  const { uri } = shop.paymentRequest({ amount: 2n * MOB });
  expect((await tab.reviewPayment(uri, 2n * MOB)).repeats).toEqual([]);
  const invoice = await tab.reviewPayment(addLinkTerms(uri, 2n * MOB, 2_000_000_000), 2n * MOB);
  expect(listReasons(invoice.review)).toEqual(["request"]);
});

test("a review is ready only with the warning about a payment that its own quote has synced", async () => {
  const { code } = shop.paymentRequest({ amount: MOB });
  const tab = await openPayingTab(browser);
  await using phone = await openWallet({ account: browser.words, network: ledger });
  await (await phone.pay({ to: code })).confirmed();
  expect((await tab.reviewPayment(code, MOB)).repeats).toMatchObject([{ reason: "request" }]);
});

test("the check before sending finds a payment that another device has made during the review", async () => {
  const tab = await openPayingTab(browser);
  const { review, confirm } = await tab.reviewPayment(address, MOB);
  await using phone = await openWallet({ account: browser.words, network: ledger });
  await (await phone.pay({ to: address, amount: MOB })).confirmed();
  vi.setSystemTime(Date.now() + 3_600_000);
  await confirm();
  expect([review.state.value, listReasons(review)]).toMatchObject([REJECTED, ["equal"]]);
});

test("of two accounts that pay one request at once, only one does", async () => {
  const words = generateMnemonic();
  fund(words);
  const savings = await (await browser.openVault()).addAccount({ name: "Savings", words });
  const { code } = shop.paymentRequest({ amount: MOB });
  const tabs = [await openPayingTab(browser), await openPayingTab(browser, savings.id)];
  const reviews = await Promise.all(tabs.map((tab) => tab.reviewPayment(code, MOB)));
  const results = await Promise.all(reviews.map(({ confirm }) => confirm()));
  const loser = results.indexOf(undefined);
  expect(reviews[loser]?.review.repeats).toMatchObject([
    { reason: "request", accountId: tabs[1 - loser]?.id },
  ]);
  await expectReceived(MOB);
});

test("an unsent payment is not sent after another one has paid its request, unless the user approves that", async () => {
  const { code } = shop.paymentRequest({ amount: MOB });
  const tab = await openPayingTab(browser);
  const unsent = await tab.wallet.prepare({ to: code });
  const { review, confirm } = await tab.reviewSpend(resendSpend(tab, unsent));
  await using phone = await openWallet({ account: browser.words, network: ledger });
  const spare = (await phone.sync()).unspent.find(
    ({ keyImage }) => !unsent.keyImages.some((used) => String(used) === String(keyImage)),
  );
  await (await phone.pay({ to: code }, { inputs: [spare!.txOut.publicKey] })).confirmed();
  await confirm();
  expect([review.state.value, listReasons(review)]).toMatchObject([REJECTED, ["request"]]);
  await review.confirm(review.state.value, review.repeats);
  await expectReceived(2n * MOB);
});

test("a second equal gift needs approval", async () => {
  const tab = await openPayingTab(browser);
  const list = new GiftList(tab.wallet, await openGiftRecords(memoryVault(), "test"));
  const gift = { value: MOB, tokenId: 0n, note: "Ann", remindAt: undefined };
  const open = () => tab.reviewSpend(newGiftSpend(tab, list, createIdempotencyKey(), gift));
  const [first, { review, confirm }] = [await open(), await open()];
  await first.confirm();
  await confirm();
  expect([review.state.value, listReasons(review)]).toMatchObject([REJECTED, ["equal"]]);
  await review.confirm(review.state.value, review.repeats);
  await expect.poll(() => tab.wallet.gifts.list()).toHaveLength(2);
});

test("a payment for an offline signer is not prepared after an equal one from another device", async () => {
  const tab = await openPayingTab(browser);
  const payee = { to: address, amount: MOB, tokenId: 0n };
  const { review, confirm } = await tab.reviewSpend(unsignedSpend(tab, payee));
  await using phone = await openWallet({ account: browser.words, network: ledger });
  await (await phone.pay(payee)).confirmed();
  await confirm();
  expect([review.state.value, (await tab.wallet.payments()).payments]).toMatchObject([REJECTED, []]);
  expect(await review.confirm(review.state.value, review.repeats)).toEqual({ id: expect.any(String) });
});

test("a payment whose tab closed causes a warning until it is acknowledged", async () => {
  const tab = await openPayingTab(browser);
  const submitted = Promise.withResolvers<void>();
  const closed = Promise.withResolvers<void>();
  const propose = ledger.propose.bind(ledger);
  vi.spyOn(ledger, "propose").mockImplementationOnce(async (tx) => {
    submitted.resolve();
    await closed.promise;
    return propose(tx);
  });
  const { id = "" } = (await (await tab.reviewPayment(address, MOB)).confirm()) ?? {};
  await submitted.promise;
  await tab.session.lock();
  closed.resolve();
  await expectReceived(MOB);

  const reloaded = await openPayingTab(browser);
  vi.setSystemTime(Date.now() + 3_600_000);
  expect((await reloaded.reviewPayment(address, MOB)).repeats).toMatchObject([{ reason: "interrupted" }]);
  await reloaded.wallet[INTERNALS].acknowledge(id);
  expect((await reloaded.reviewPayment(address, MOB)).repeats).toEqual([]);
});
