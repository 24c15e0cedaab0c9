import { AccountKey, encodePrintable, GIFT_CODE_SUBADDRESS, generateMnemonic } from "@mobilecoin-ts/account";
import { mainnet, openWallet } from "@mobilecoin-ts/sdk";
import type { MemoryLedger } from "@mobilecoin-ts/sdk/test-ledger";
import { beforeEach, describe, expect, test, vi } from "vitest";
import { statusOf } from "./payments/status.ts";
import type { OpenAccount } from "./session.ts";
import { ledgerWithDecoys } from "./testing/decoys.ts";
import { TestBrowser } from "./testing/test-browser.ts";

const MOB = 10n ** 12n;
const FEE = 400_000_000n;

let ledger: MemoryLedger;
let browser: TestBrowser;
let bob: AccountKey;
let bobCode: string;

beforeEach(() => {
  ledger = ledgerWithDecoys();
  browser = new TestBrowser(ledger);
  bob = AccountKey.random();
  bobCode = encodePrintable({ kind: "publicAddress", address: bob.defaultSubaddress });
  ledger.fund(AccountKey.fromMnemonic(browser.words).defaultSubaddress, [20n * MOB]);
});

/** Opens a tab, and records every alert that it ever shows. */
async function openTab() {
  const { session } = await browser.openTab();
  const account = session.account.value;
  const alerts = new Set<string>();
  account.view.subscribe(({ madeElsewhere }) => {
    for (const { id } of madeElsewhere) alerts.add(id);
  });
  await account.refresh();
  return { ...account, session, alerts };
}

async function summary({ view, refresh }: OpenAccount) {
  await refresh();
  return {
    total: view.value.balances.get(0n)?.total,
    entries: view.value.history.map(({ category, change }) => [category, change]),
  };
}

test("a gift leaves the balance when it is created, and its claim raises no alert", async () => {
  const tab = await openTab();
  const gift = await tab.wallet.gifts.create(5n * MOB);
  const created = [
    ["giftCreated", -5n * MOB],
    ["received", 20n * MOB],
  ];
  expect(await summary(tab)).toEqual({ total: 15n * MOB - FEE, entries: created });
  await using recipient = await openWallet({ account: bob, network: ledger });
  await (await recipient.gifts.claim(gift.code)).confirmed();
  expect(await summary(tab)).toEqual({ total: 15n * MOB - FEE, entries: [["giftClaimed", 0n], ...created] });
  expect(tab.alerts.size).toBe(0);
});

test("a deposit to the gift subaddress is not income, and taking it back raises no alert", async () => {
  const tab = await openTab();
  const before = await summary(tab);
  ledger.fund(AccountKey.fromMnemonic(browser.words).subaddress(GIFT_CODE_SUBADDRESS), [7n * MOB]);
  expect(await summary(tab)).toEqual(before);
  const deposit = (await tab.wallet.snapshot.unspent).at(-1);
  ledger.append([], deposit === undefined ? [] : [deposit.keyImage]);
  const { total, entries } = await summary(tab);
  expect([total, entries[0], tab.alerts.size]).toEqual([before.total, ["giftClaimed", 0n], 0]);
});

test("a canceled gift returns to the balance", async () => {
  const tab = await openTab();
  const gift = await tab.wallet.gifts.create(5n * MOB);
  await (await tab.wallet.gifts.cancel(gift.code)).confirmed();
  const { total, entries } = await summary(tab);
  expect([total, entries[0], tab.alerts.size]).toEqual([20n * MOB - 2n * FEE, ["giftCanceled", 5n * MOB], 0]);
});

test("both sides of a swap see it as one entry", async () => {
  const maker = await openTab();
  const offer = await maker.wallet.swaps.offer(5n * MOB, { value: 70_000n, tokenId: 1n });
  await maker.offers.list();
  browser = new TestBrowser(ledger);
  ledger.fund(AccountKey.fromMnemonic(browser.words).defaultSubaddress, [100_000n], 1n);
  const taker = await openTab();
  await (await taker.wallet.swaps.accept(offer.bytes)).confirmed();
  await Promise.all([maker.refresh(), taker.refresh()]);
  expect(maker.view.value.history).toMatchObject([
    { category: "swapped", change: -5n * MOB, proceeds: { value: 70_000n, tokenId: 1n } },
    { category: "received" },
  ]);
  expect(taker.view.value.history).toMatchObject([
    { category: "swapped", change: -70_000n, proceeds: { value: 5n * MOB - FEE, tokenId: 0n } },
    { category: "received" },
  ]);
  expect([maker.alerts.size, taker.alerts.size]).toEqual([0, 0]);
});

test("canceling an offer raises no alert", async () => {
  const tab = await openTab();
  const offer = await tab.wallet.swaps.offer(5n * MOB, { value: 70_000n, tokenId: 1n });
  await (await tab.wallet.swaps.cancel(offer.bytes)).confirmed();
  expect([(await summary(tab)).entries[0], tab.alerts.size]).toEqual([["offerCanceled", 0n], 0]);
});

describe("an offer of 5 MOB", () => {
  const offer = (wallet: Pick<OpenAccount["wallet"], "swaps">) =>
    wallet.swaps.offer(5n * MOB, { value: 70_000n, tokenId: 1n });

  async function take(bytes: Uint8Array) {
    ledger.fund(bob.defaultSubaddress, [100_000n], 1n);
    await using taker = await openWallet({ account: bob, network: ledger });
    await (await taker.swaps.accept(bytes)).confirmed();
  }

  test("is reserved and can be canceled after restoring a backup", async () => {
    const tab = await openTab();
    await offer(tab.wallet);
    const listed = await tab.offers.list();
    await tab.session.lock();
    browser.loseWalletStore();
    const { offers, wallet, refresh } = await openTab();
    await refresh();
    expect(await wallet.swaps.list()).toEqual(listed);
    expect([listed.length, await offers.list()]).toEqual([1, listed]);
    for (const { bytes } of listed) await (await wallet.swaps.cancel(bytes)).confirmed();
    expect(await offers.list()).toEqual([]);
  });

  test("raises no alert if only the SDK had stored it, as in release 0.2", async () => {
    const tab = await openTab();
    const { bytes } = await offer(tab.wallet);
    await tab.session.lock();
    await take(bytes);
    const reopened = await openTab();
    expect([(await summary(reopened)).entries[0]?.[0], reopened.alerts.size]).toEqual(["swapped", 0]);
  });

  test("raises no alert if it is taken while the SDK's store is lost", async () => {
    const tab = await openTab();
    const { bytes } = await offer(tab.wallet);
    await tab.offers.list();
    await tab.session.lock();
    browser.loseWalletStore();
    await take(bytes);
    const reopened = await openTab();
    expect([(await summary(reopened)).entries[0]?.[0], reopened.alerts.size]).toEqual(["swapped", 0]);
  });

  test("does not explain another device's swap once it is canceled", async () => {
    const tab = await openTab();
    const { bytes } = await offer(tab.wallet);
    await tab.offers.list();
    await (await tab.wallet.swaps.cancel(bytes)).confirmed();
    await using thief = await openWallet({ account: browser.words, network: ledger });
    await take((await thief.swaps.offer(5n * MOB, { value: 70_000n, tokenId: 1n })).bytes);
    await tab.refresh();
    expect(tab.view.value.madeElsewhere).toHaveLength(1);
  });
});

test("a second tab finishes a pending payment after the first has closed", async () => {
  const [first, second] = [await openTab(), await openTab()];
  ledger.fate = "forgotten";
  const { id } = await first.wallet.pay({ to: bobCode, amount: MOB });
  await first.wallet.close();
  ledger.fate = "appended";
  await vi.waitFor(async () => {
    await second.refresh();
    expect(second.view.value.payments.get(id)?.status.state).toBe("paid");
  }, 30_000);
});

test("a second tab shows a payment that the first is sending, even if the network does not respond", async () => {
  const [first, second] = [await openTab(), await openTab()];
  await first.wallet.prepare({ to: bobCode, amount: MOB }, { idempotencyKey: "rent" });
  const release = await first.payments.hold("rent");
  const response = Promise.withResolvers<void>();
  const networkState = ledger.networkState.bind(ledger);
  ledger.networkState = () => response.promise.then(networkState);
  const sending = first.payments.send("rent", () => response.promise);
  const shown = () => {
    const { outbox, syncStatus } = second.view.value;
    const attempts = second.payments.attempts.value;
    return outbox.map((payment) => statusOf(payment, attempts.get(payment.id), syncStatus, Date.now()));
  };
  try {
    await vi.waitFor(() => expect(shown()).toEqual(["sending"]), { timeout: 60_000 });
  } finally {
    await release();
    response.resolve();
    await sending;
  }
  await vi.waitFor(() => expect(shown()).toEqual(["notSent"]), { timeout: 60_000 });
});

test("losing the journal while the wallet is open raises no alert for earlier payments", async () => {
  const tab = await openTab();
  await (await tab.wallet.pay({ to: bobCode, amount: MOB })).confirmed();
  await tab.refresh();
  await tab.session.lock();
  // The running tab stores its synced state again, but not the journal.
  browser.loseWalletStore();
  const wallet = await (await browser.openVault()).openWallet(tab.id, { network: mainnet });
  await wallet.sync();
  await wallet.close();
  expect((await openTab()).alerts.size).toBe(0);
});

describe("after the journal is lost", () => {
  async function steal(amount: bigint) {
    await using thief = await openWallet({ account: browser.words, network: ledger });
    await (await thief.pay({ to: bobCode, amount })).confirmed();
  }
  const alerted = async () => (await openTab()).view.value.madeElsewhere.map(({ amount }) => amount);

  test("earlier alerts remain, and another device's payment raises a new one", async () => {
    const tab = await openTab();
    await (await tab.wallet.pay({ to: bobCode, amount: MOB })).confirmed();
    await steal(2n * MOB);
    await tab.refresh();
    await tab.session.lock();
    browser.loseWalletStore();
    await steal(3n * MOB);
    expect(await alerted()).toEqual([3n * MOB, 2n * MOB]);
  });

  test("an open tab recognizes the payments of a tab that starts a new journal", async () => {
    const tab = await openTab();
    await (await tab.wallet.pay({ to: bobCode, amount: MOB })).confirmed();
    await tab.refresh();
    browser.loseWalletStore();
    const other = await (await browser.openVault()).openWallet(tab.id, { network: mainnet });
    await (await other.pay({ to: bobCode, amount: 2n * MOB })).confirmed();
    await other.close();
    await tab.refresh();
    expect([tab.view.value.history.length, tab.alerts.size]).toEqual([3, 0]);
  });

  test("a backup restored on another device raises no alert for the payments made since", async () => {
    const tab = await openTab();
    const backup = await tab.session.vault.backup();
    await (await tab.wallet.pay({ to: bobCode, amount: MOB })).confirmed();
    browser = new TestBrowser(ledger, browser.words);
    await browser.restore(backup);
    expect(await alerted()).toEqual([]);
    await steal(3n * MOB);
    expect(await alerted()).toEqual([3n * MOB]);
  });
});

test("notes belong to one account, even if another has an entry in the same block", async () => {
  const { session, wallet, view, refresh } = await openTab();
  const words = generateMnemonic();
  const other = await session.vault.addAccount({ name: "Savings", words });
  await session.notes.set("move", "Private");
  await (
    await wallet.pay(
      { to: AccountKey.fromMnemonic(words).defaultSubaddress, amount: MOB },
      { idempotencyKey: "move" },
    )
  ).confirmed();
  await refresh();
  const [sent] = view.value.history;
  await session.refreshAccounts();
  await session.chooseAccount(other.id);
  await session.account.value.refresh();
  expect([sent?.note, session.account.value.view.value.history]).toMatchObject([
    "Private",
    [{ positions: sent?.positions, note: undefined }],
  ]);
});

test("reports a payment from another device even if income offsets it exactly", async () => {
  const tab = await openTab();
  await using thief = await openWallet({ account: browser.words, network: ledger });
  await (await thief.pay({ to: bobCode, amount: MOB })).confirmed();
  ledger.fund(tab.wallet.address, [MOB + FEE]);
  await tab.refresh();
  expect(tab.alerts.size).toBe(1);
});

test("a pending payment does not withdraw the alert about an earlier payment of the same amount", async () => {
  const tab = await openTab();
  await using thief = await openWallet({ account: browser.words, network: ledger });
  await (await thief.pay({ to: bobCode, amount: MOB })).confirmed();
  await tab.refresh();
  ledger.fate = "forgotten";
  const { id } = await tab.wallet.pay({ to: bobCode, amount: MOB });
  await tab.refresh();
  expect(tab.view.value.payments.get(id)?.status.state).toBe("underWay");
  expect(tab.view.value.madeElsewhere).toHaveLength(1);
});

test("a payment from a second tab raises no alert", async () => {
  const [first, second] = [await openTab(), await openTab()];
  const payment = await second.wallet.pay({ to: bobCode, amount: MOB });
  await payment.confirmed();
  await first.refresh();
  expect(first.view.value.history[0]).toMatchObject({ category: "sent", paymentId: payment.id });
  expect([first.alerts.size, second.alerts.size]).toEqual([0, 0]);
});

test("a restored backup keeps its notes and raises no alert for earlier payments", async () => {
  const tab = await openTab();
  await tab.session.notes.set("rent", "March");
  await (await tab.wallet.pay({ to: bobCode, amount: MOB }, { idempotencyKey: "rent" })).confirmed();
  await tab.refresh();
  await tab.session.lock();
  browser.loseWalletStore();
  const restored = await openTab();
  expect([restored.view.value.history[0]?.note, restored.alerts.size]).toEqual(["March", 0]);
});

test("sending works after switching to another account and back", async () => {
  const { session, id } = await openTab();
  const other = await session.vault.addAccount({ name: "Savings" });
  await session.refreshAccounts();
  await Promise.all([session.chooseAccount(other.id), session.chooseAccount(id)]);
  const account = session.account.value;
  await (await account.wallet.pay({ to: bobCode, amount: MOB })).confirmed();
  expect((await summary(account)).total).toBe(19n * MOB - FEE);
});

describe("the payment records of release 0.2", () => {
  const confirmed = (id: string) => ({
    ...{ id, code: bobCode, token_id: 0, amount: Number(MOB), max_fee: Number(FEE) },
    ...{ note: "Lunch", redemption: "", at: Date.now() },
  });

  async function store(records: { readonly meant: unknown; readonly payments: unknown }) {
    const vault = await browser.openVault();
    const [account] = await vault.accounts();
    const kinds = Object.keys(records).map((kind) => `${kind} ${account?.id} ${mainnet.chainId}`);
    for (const [index, value] of Object.values(records).entries())
      await vault.write(kinds[index] ?? "", JSON.stringify(value));
    return { vault, kinds };
  }

  test("become an unsent payment that is never sent automatically", async () => {
    const { vault, kinds } = await store({ meant: [confirmed("lunch")], payments: { payments: [] } });
    const tab = await openTab();
    await vi.waitFor(
      () =>
        expect(tab.view.value.outbox).toMatchObject([
          { id: "lunch", amount: MOB, status: { state: "prepared" } },
        ]),
      { timeout: 60_000 },
    );
    expect([tab.session.notes.all.value.get("lunch"), ledger.proposed]).toEqual(["Lunch", []]);
    expect(await Promise.all(kinds.map((kind) => vault.read(kind)))).toEqual([undefined, undefined]);
  });

  test("keep their notes in a restored backup, and do not pay again", async () => {
    await using earlier = await openWallet({ account: browser.words, network: ledger });
    const block = await (
      await earlier.pay({ to: bobCode, amount: MOB }, { idempotencyKey: "lunch" })
    ).confirmed();
    const payments = [{ id: "lunch", purpose: "pay", token_id: 0, block_index: Number(block) }];
    await store({ meant: [confirmed("lunch")], payments: { since: 1, payments } });
    const tab = await openTab();
    expect(tab.view.value).toMatchObject({ outbox: [], history: [{ note: "Lunch" }, {}] });
    expect([ledger.proposed.length, tab.alerts.size]).toEqual([1, 0]);
    // Importing the same backup again brings the old records back.
    await store({ meant: [], payments: { since: 1, payments } });
    expect((await openTab()).alerts.size).toBe(0);
  });
});
