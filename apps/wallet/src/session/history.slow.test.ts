import { AccountKey, generateMnemonic } from "@mobilecoin-ts/account";
import { mainnet, openWallet } from "@mobilecoin-ts/sdk";
import type { MemoryLedger } from "@mobilecoin-ts/sdk/test-ledger";
import { beforeEach, expect, test, vi } from "vitest";
import { totalsOf } from "../activity/entry-totals.ts";
import { readDeviceStatus } from "./device-status.ts";
import { describeHistory } from "./history.ts";
import { PaymentJournal } from "./payment-journal.ts";
import { ledgerWithDecoys } from "./testing/decoys.ts";
import { TestBrowser } from "./testing/test-browser.ts";

const MOB = 10n ** 12n;
const stranger = AccountKey.random().defaultSubaddress;

let ledger: MemoryLedger;
let browser: TestBrowser;

beforeEach(() => {
  ledger = ledgerWithDecoys();
  // Consensus sorts a block's outputs by public key.
  const append = ledger.append.bind(ledger);
  ledger.append = (outputs, ...rest) =>
    append(
      outputs.toSorted((a, b) => Buffer.compare(a.publicKey, b.publicKey)),
      ...rest,
    );
  browser = new TestBrowser(ledger);
  ledger.fund(AccountKey.fromMnemonic(browser.words).defaultSubaddress, [20n * MOB, 30n * MOB, 40n * MOB]);
});

async function openTab() {
  const { session } = await browser.openTab();
  await session.account.value.refresh();
  return { ...session.account.value, session };
}

async function spendElsewhere(amount: bigint, account = browser.words): Promise<bigint> {
  await using wallet = await openWallet({ account, network: ledger });
  return await (await wallet.pay({ to: stranger, amount })).confirmed();
}

test("reads back to the oldest warning, and the rest of the history only on demand", async () => {
  const first = await openTab();
  await first.session.lock();
  await spendElsewhere(MOB);
  for (let i = 0; i < 4; i++) ledger.fund(first.wallet.address, [1n, 2n, 3n, 4n, 5n]);
  await (await openTab()).session.lock();
  const warned = await openTab();
  expect(warned.view.value.madeElsewhere).toMatchObject([{ amount: MOB }]);
  await warned.acceptElsewhere();
  await warned.refresh();
  await warned.session.lock();

  const { view, loadHistory, refresh, wallet } = await openTab();
  expect(view.value).toMatchObject({ historyState: "partial", history: { length: 10 }, madeElsewhere: [] });
  await loadHistory();
  ledger.fund(wallet.address, [6n]);
  await refresh();
  expect(view.value.historyState).toBe("complete");
  expect(view.value.history.map(({ id }) => id)).toEqual(
    (await wallet.history()).entries.map(({ id }) => id),
  );
});

test("unlocking skips confirmed payments, but not the unsent ones before them", async () => {
  const { wallet, refresh, session } = await openTab();
  await wallet.prepare({ to: stranger, amount: MOB }, { idempotencyKey: "unsent" });
  for (const idempotencyKey of ["first", "second"])
    await (await wallet.pay({ to: stranger, amount: MOB }, { idempotencyKey })).confirmed();
  await refresh();
  await session.lock();
  const { view, payments } = await openTab();
  expect([...view.value.payments.keys()]).toEqual(["unsent"]);
  await payments.read("first");
  expect(view.value.payments.get("first")?.status.state).toBe("paid");
});

test("unlocking does not wait for a long journal, and warns once it has been read", async () => {
  const first = await openTab();
  await spendElsewhere(MOB);
  await first.refresh();
  await first.wallet.prepare({ to: stranger, amount: MOB }, { idempotencyKey: "unsent" });
  const total = first.view.value.balances.get(0n)?.total;
  await first.session.lock();

  const backlog = Promise.withResolvers<void>();
  vi.spyOn(PaymentJournal.prototype, "hasBacklog").mockResolvedValueOnce(true);
  vi.spyOn(PaymentJournal.prototype, "readAll").mockReturnValueOnce(backlog.promise);
  const { session } = await browser.openTab();
  const { view } = session.account.value;
  expect(view.value).toMatchObject({ history: { length: 4 }, outbox: [{ id: "unsent" }] });
  expect([view.value.balances.get(0n)?.total, readDeviceStatus(session).unchecked]).toEqual([
    total,
    ["Alice"],
  ]);
  backlog.resolve();
  await vi.waitUntil(() => readDeviceStatus(session).unchecked.length === 0, 30_000);
  expect(view.value.madeElsewhere).toMatchObject([{ amount: MOB }]);
});

test("keeps the notes and recognized payments of releases 0.2 and 0.3", async () => {
  const { id, wallet, session } = await openTab();
  await (await wallet.pay({ to: wallet.address, amount: 5n * MOB })).confirmed();
  await session.lock();
  const block = await spendElsewhere(MOB);
  await spendElsewhere(2n * MOB);
  const name = `${id} ${mainnet.chainId}`;
  await using released = await openWallet({ account: browser.words, network: ledger });
  // Those releases listed a row for each output in the ledger's order, and described a payment by its change.
  const releasedRows = (await released.sync()).outputs.map(({ blockIndex, amount, memo }) =>
    memo?.kind === "destination"
      ? { blockIndex, kind: "sent", amount: memo.totalOutlay - memo.fee }
      : { blockIndex, kind: "received", amount: amount.value },
  );
  const blocks = Map.groupBy(releasedRows, ({ blockIndex }) => blockIndex);
  const notes = [...blocks].flatMap(([index, rows]) =>
    rows.map(({ kind, amount }, i) => [
      `${index === block ? "" : `${name} `}${index}.0.${i}`,
      `${kind} ${amount}`,
    ]),
  );
  const vault = await browser.openVault();
  await vault.write("notes", JSON.stringify(Object.fromEntries(notes)));
  const tracking = { alerts_from: 1, recognized: [`${block}.0 ${-MOB} 0`], dismissed: [], offers: [] };
  await vault.write(`tracking ${name}`, JSON.stringify(tracking));

  const { history, madeElsewhere } = (await openTab()).view.value;
  expect([history.length, madeElsewhere.map(({ amount }) => amount)]).toEqual([6, [2n * MOB]]);
  for (const { category, amount, note } of history)
    expect(note).toBe(
      category === "selfTransfer" ? `sent ${amount} · received ${amount}` : `${category} ${amount}`,
    );
});

test("names transfers between accounts, and warns about an unselected account", async () => {
  const { session, wallet, view, refresh } = await openTab();
  const words = generateMnemonic();
  // The vault derives the new account's address while its wallet opens. Let the wallet finish first.
  const opening = Promise.withResolvers<void>();
  const addressOf = session.vault.addressOf.bind(session.vault);
  vi.spyOn(session.vault, "addressOf").mockImplementation(async (...request) => {
    await opening.promise;
    return addressOf(...request);
  });
  const { id } = await session.vault.addAccount({ name: "Savings", words });
  await session.refreshAccounts();
  expect(readDeviceStatus(session).unchecked).toEqual(["Savings"]);
  const savings = await vi.waitUntil(() => session.openAccounts.value.get(id), 30_000);
  opening.resolve();
  await (await wallet.pay({ to: savings.code, amount: 5n * MOB })).confirmed();
  await Promise.all([refresh(), savings.refresh()]);
  expect([view.value.history[0], savings.view.value.history[0]]).toMatchObject([
    { isTransfer: true, name: "Savings" },
    { isTransfer: true, name: "Alice" },
  ]);
  await spendElsewhere(MOB, words);
  await savings.refresh();
  expect(readDeviceStatus(session)).toMatchObject({
    alerts: [{ name: "Savings", entries: [{ amount: MOB }] }],
    unchecked: [],
  });
});

test("reports an unreadable history and a failed write, and recovers from both", async () => {
  const { session, wallet, view, refresh } = await openTab();
  const reads = vi.spyOn(wallet, "history").mockRejectedValue(new Error("the store is unavailable"));
  const writes = vi.spyOn(session.vault, "update").mockRejectedValue(new Error("the disk is full"));
  ledger.fund(wallet.address, [MOB]);
  await refresh();
  expect([view.value.balances.get(0n)?.total, readDeviceStatus(session).unchecked]).toEqual([
    91n * MOB,
    ["Alice"],
  ]);
  reads.mockRestore();
  await refresh();
  expect(view.value).toMatchObject({ historyState: "complete", hasUnsavedRecords: true });
  writes.mockRestore();
  await refresh();
  expect(view.value.hasUnsavedRecords).toBe(false);
});

test("the totals add up to the balances, and are the same after a restore", async () => {
  const { wallet, view, refresh, loadHistory } = await openTab();
  ledger.fund(wallet.address, [20_000_000n], 1n);
  await (await wallet.pay({ to: stranger, amount: MOB })).confirmed();
  await (await wallet.pay({ to: wallet.address, amount: 3n * MOB })).confirmed();
  const offer = await wallet.swaps.offer(
    { value: 2n * MOB, tokenId: 0n },
    { value: 1_000_000n, tokenId: 1n },
  );
  await (await wallet.swaps.accept(offer.bytes)).confirmed();
  const canceled = await wallet.gifts.create(4n * MOB, { note: "Canceled" });
  await (await wallet.gifts.cancel(canceled.code)).confirmed();
  const claimed = await wallet.gifts.create(5n * MOB, { note: "Claimed" });
  await (await wallet.gifts.claim(claimed.code)).confirmed();
  await refresh();
  await loadHistory();
  const { history, balances } = view.value;
  const totals = totalsOf(history);
  expect(totals.map(({ received, sent, fees }) => received - sent - fees)).toEqual(
    [0n, 1n].map((tokenId) => balances.get(tokenId)?.total),
  );
  expect(history.findLast(({ category }) => category === "sent")?.address).toBe(
    await wallet.encodePrintable({ kind: "publicAddress", address: stranger }),
  );

  await using restored = await openWallet({ account: browser.words, network: ledger });
  await restored.sync();
  const labels = {
    name: "",
    contacts: [],
    accounts: [],
    notes: new Map(),
    codes: new Map(),
    swaps: [],
    offers: [],
  };
  const described = describeHistory((await restored.history()).entries, labels);
  expect(totalsOf(described)).toEqual(totals);
  const claim = { category: "giftReceived", change: 5n * MOB, fee: 400_000_000n, giftNote: "Claimed" };
  expect([history[0], described[0]]).toMatchObject([claim, claim]);
  expect(described.flatMap(({ category, giftNote }) => (giftNote ? `${category} ${giftNote}` : []))).toEqual([
    "giftReceived Claimed",
    "giftCreated Claimed",
    "giftCanceled Canceled",
    "giftCreated Canceled",
  ]);
});
