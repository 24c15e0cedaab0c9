import { AccountKey, encodePrintable } from "@mobilecoin-ts/account";
import { mainnet, openWallet, testnet } from "@mobilecoin-ts/sdk";
import { MemoryLedger } from "@mobilecoin-ts/sdk/testing";
import { beforeEach, expect, test, vi } from "vitest";
import { openNetworkRecord } from "../vault/records/network-record.ts";
import type { Vault } from "../vault/vault.ts";
import { openSession } from "./open-session.ts";
import { PASSWORD, TestBrowser } from "./testing/test-browser.ts";

const MOB = 10n ** 12n;
const bob = AccountKey.random();
const bobCode = encodePrintable({ kind: "publicAddress", address: bob.defaultSubaddress });

let ledger: MemoryLedger;

beforeEach(() => {
  ledger = new MemoryLedger();
  ledger.fund(AccountKey.random().defaultSubaddress, Array<bigint>(40).fill(1n));
});

function sessionOn(vault: Vault, network = mainnet) {
  const ignore = () => () => {};
  const device = { isWatched: () => true, onReturn: ignore, onLeave: ignore, lastAccount: undefined };
  return openSession({ vault, network, onLock: () => {}, device });
}

test("shows an incoming payment with its sender and an outgoing one with its note, then locks", async () => {
  const { session, locks, returnToTab } = await new TestBrowser(ledger).openTab();
  const { people, notes, account } = session;
  const view = () => account.value.view.value;
  await session.account.value.refresh();
  expect(view().syncStatus.state).toBe("current");
  const person = await people.add({ name: "Bob", code: `mob:///b58/${bobCode}` });
  await expect(people.add({ name: "Robert", code: bobCode })).rejects.toThrow(
    "this address is already saved as Bob",
  );

  ledger.fund(account.value.wallet.address, [5n * MOB]);
  returnToTab();
  await vi.waitFor(() => expect(view().history).toHaveLength(1), { timeout: 60_000 });

  const payment = await account.value.wallet.pay({ to: person.code, amount: MOB });
  await notes.set(payment.id, "half of the rent");
  await payment.confirmed();
  await account.value.refresh();
  await vi.waitFor(
    () =>
      expect(view().history[0]).toMatchObject({
        ...{ kind: "sent", amount: MOB, note: "half of the rent", paymentId: payment.id },
        person: { name: "Bob" },
      }),
    { timeout: 60_000 },
  );
  expect(view()).toMatchObject({ outbox: [], madeElsewhere: [] });
  await session.lock();
  await vi.waitFor(() => expect(locks).toHaveLength(1), { timeout: 60_000 });
});

test("processes a change once even though the wallet reports it twice", async () => {
  const { session } = await new TestBrowser(ledger).openTab();
  const { wallet, view, refresh } = session.account.value;
  ledger.fund(wallet.address, [5n * MOB]);
  await refresh();
  await vi.waitFor(() => expect(view.value.history).toHaveLength(1), { timeout: 60_000 });
  using reads = vi.spyOn(wallet, "history");
  ledger.fund(wallet.address, [MOB]);
  await refresh();
  await refresh();
  expect(view.value.history).toHaveLength(2);
  const { balances, blockIndex } = view.value;
  ledger.fund(bob.defaultSubaddress, [MOB]);
  await refresh();
  expect(view.value.blockIndex).toBeGreaterThan(blockIndex!);
  expect(view.value.balances).toBe(balances);
  expect(reads).toHaveBeenCalledTimes(1);
  await session.lock();
});

test("shows the last displayed balance when reopened offline", async () => {
  const { session, words, store, returnToTab, leaveTab } = await new TestBrowser(ledger).openTab();
  const { wallet, view } = session.account.value;
  await session.account.value.refresh();
  expect(view.value.syncStatus.state).toBe("current");
  ledger.fund(wallet.address, [5n * MOB]);
  returnToTab();
  await vi.waitFor(() => expect(view.value.balances.get(0n)?.total).toBe(5n * MOB), { timeout: 60_000 });
  leaveTab();
  await vi.waitFor(
    async () => {
      await using next = await openWallet({ account: words, network: ledger, store });
      expect(next.snapshot.balance().total).toBe(5n * MOB);
    },
    { timeout: 60_000 },
  );
  await session.lock();
});

test("flags a payment sent by another device with the same recovery phrase", async () => {
  const phone = await new TestBrowser(ledger).openTab();
  ledger.fund(phone.session.account.value.wallet.address, [5n * MOB]);
  const laptop = await new TestBrowser(ledger, phone.words).openTab();
  const seen = () => laptop.session.account.value.view.value;
  await laptop.session.account.value.refresh();
  expect(seen().balances.get(0n)?.total).toBe(5n * MOB);
  const payment = await phone.session.account.value.wallet.pay({ to: bobCode, amount: MOB });
  await payment.confirmed();
  await laptop.session.account.value.refresh();
  await vi.waitFor(() => expect(seen().madeElsewhere).toMatchObject([{ kind: "sent", amount: MOB }]), {
    timeout: 60_000,
  });
  await laptop.session.account.value.acceptElsewhere();
  expect(seen().madeElsewhere).toEqual([]);
  await phone.session.account.value.refresh();
  expect(phone.session.account.value.view.value.madeElsewhere).toEqual([]);
  await Promise.all([phone, laptop].map(({ session }) => session.lock()));
});

test("reports the progress of a long scan, which can be stopped and resumed", async () => {
  for (let i = 0; i < 6_000; i++) ledger.append([]);
  const read = ledger.blocks.bind(ledger);
  const begun: bigint[] = [];
  using blocks = vi.spyOn(ledger, "blocks").mockImplementation(async function* (from, to) {
    begun.push(from);
    yield* read(from, 4_000n);
    // Simulate a slow server.
    await new Promise(() => {});
    yield* read(4_000n, to);
  });
  const { session, returnToTab } = await new TestBrowser(ledger).openTab();
  const { view, pauseScan, refresh } = session.account.value;
  await vi.waitFor(() => expect(view.value.syncStatus).toMatchObject({ state: "reading", of: 6_001n }), {
    timeout: 60_000,
  });
  pauseScan();
  const { syncStatus } = view.value;
  expect(syncStatus).toMatchObject({ state: "stopped", blocks: expect.toSatisfy((count) => count > 0n) });
  returnToTab();
  expect(begun).toEqual([0n]);
  blocks.mockImplementation(async function* (from, to) {
    begun.push(from);
    yield* read(from, to);
  });
  await refresh();
  expect(view.value).toMatchObject({ syncStatus: { state: "current" }, blockIndex: 6_000n });
  expect(begun.at(-1)).toBeGreaterThanOrEqual("blocks" in syncStatus ? syncStatus.blocks : 6_001n);
  await session.lock();
});

test("falls back to another account if one cannot be opened", async () => {
  const vault = await new TestBrowser(ledger).openVault();
  const other = await vault.addAccount({ name: "Savings" });
  vi.spyOn(vault, "openWallet").mockRejectedValueOnce(new Error("invalid view keys"));
  const session = await sessionOn(vault);
  expect(session.account.value.id).toBe(other.id);
});

test("records a provider change for an account that was created in a tab on the previous provider", async () => {
  const browser = new TestBrowser(ledger);
  const switched = { ...mainnet, fog: testnet.fog! };
  const stale = await sessionOn(await browser.openVault());
  await sessionOn(await browser.openVault(), switched);
  const { id } = await stale.vault.addAccount({ name: "Savings" });
  await stale.refreshAccounts();
  const { vault } = await sessionOn(await browser.openVault(), switched);
  const { accounts } = (await openNetworkRecord(vault, mainnet.chainId)).value.value;
  expect(accounts.get(id)?.changes).toBeGreaterThan(0n);
});

test("retries a failed switch away from a removed account", async () => {
  const vault = await new TestBrowser(ledger).openVault();
  const other = await vault.addAccount({ name: "Savings" });
  const session = await sessionOn(vault);
  vi.spyOn(vault, "openWallet").mockRejectedValueOnce(new Error("the connection is closed"));
  await vault.removeAccount(session.account.value.id, PASSWORD);
  await vi.waitFor(() => expect(session.account.value.id).toBe(other.id), 8_000);
});

test("scans a view-only account from its scan start, and again from an earlier one", async () => {
  await using keys = await openWallet({ account: bob, network: ledger });
  ledger.fund(keys.address, [MOB]);
  ledger.fund(keys.address, [2n * MOB]);
  const { session } = await new TestBrowser(ledger).openTab();
  const { chainId } = mainnet;
  const scanStart = { chainId, firstBlock: 2n };
  const { id } = await session.vault.addAccount({ name: "Bob", words: keys.viewKeysFile(), scanStart });
  await session.refreshAccounts();
  await session.chooseAccount(id);
  const readFound = async () => (await session.account.value.wallet.sync()).balance().unverified;
  expect(await readFound()).toBe(2n * MOB);

  await session.vault.setScanStart(id, { chainId, firstBlock: 1n });
  await session.refreshAccounts();
  expect(await readFound()).toBe(3n * MOB);
});

test("reloads only the record that another tab has changed", async () => {
  const browser = new TestBrowser(ledger);
  const { session } = await browser.openTab();
  const other = await browser.openTab();
  using reads = vi.spyOn(session.vault, "read");
  await other.session.notes.set("1", "rent");
  await vi.waitFor(() => expect(session.notes.all.value.get("1")).toBe("rent"), { timeout: 60_000 });
  expect(reads).not.toHaveBeenCalledWith("settings");
});
