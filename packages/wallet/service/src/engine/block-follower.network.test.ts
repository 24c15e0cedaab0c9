import { AccountKey } from "@mobilecoin-ts/account";
import { sleep } from "@mobilecoin-ts/runtime";
import { memoryStore, openWallet, type Store } from "@mobilecoin-ts/sdk";
import type { MemoryLedger } from "@mobilecoin-ts/sdk/testing";
import { afterEach, expect, test, vi } from "vitest";
import { ledgerOfStrangers, MOB, synced, testEngine } from "../testing/test-engine.ts";
import { AccountWallet } from "./accounts/account-wallet.ts";
import type { WalletEngine } from "./engine.ts";
import { TableWriter } from "./views/table-writer.ts";

const stranger = AccountKey.random().defaultSubaddress;

afterEach(() => vi.restoreAllMocks());

async function createAccounts(engine: WalletEngine, network: MemoryLedger, count: number) {
  for (let i = 0; i < count; i++) await engine.createAccount();
  await synced(engine, network);
  await sleep(50);
  return engine.accounts;
}

async function addBlocks(engine: WalletEngine, network: MemoryLedger, count: number) {
  for (let i = 0; i < count; i++) {
    network.append([]);
    await synced(engine, network);
  }
}

test("idle accounts share one read of a block, and do not sync", async () => {
  const network = ledgerOfStrangers(1);
  await using engine = await testEngine({ network });
  await createAccounts(engine, network, 20);
  const [reads, syncs] = [vi.spyOn(network, "blocks"), vi.spyOn(AccountWallet.prototype, "sync")];
  network.fund(stranger, [1n]);
  await synced(engine, network);
  await sleep(50);
  expect(reads).toHaveBeenCalledTimes(1);
  // One account in 128 syncs at each block, in order to save its state.
  expect(syncs.mock.calls.length).toBeLessThan(6);
});

test("deposits to idle accounts are published in ledger order", async () => {
  const network = ledgerOfStrangers(1);
  await using engine = await testEngine({ network });
  const accounts = (await createAccounts(engine, network, 5)).toReversed();
  for (const { mainAddress } of accounts) network.fund(mainAddress, [1n]);
  await synced(engine, network);
  expect((await engine.reads.deposits()).map(({ accountId }) => accountId)).toEqual(
    accounts.map(({ id }) => id),
  );
});

test("idle accounts notice a spend by another wallet, also if its key image is supplied later", async () => {
  const network = ledgerOfStrangers();
  const accountKey = AccountKey.random();
  network.fund(accountKey.defaultSubaddress, [MOB]);
  await using full = await testEngine({ network });
  await using watching = await testEngine({ network });
  const account = await full.importAccount({ accountKey });
  const watched = await watching.importAccount({ viewAccountKey: accountKey.viewAccountKey() });
  for (const engine of [full, watching]) await createAccounts(engine, network, 0);
  await using other = await openWallet({ account: accountKey, network });
  const { keyImage, txOut } = (await other.sync()).unspent[0]!;
  network.append([], [keyImage]);
  for (const engine of [full, watching]) await synced(engine, network);
  await watched.acceptKeyImages([{ txOutPublicKey: txOut.publicKey, keyImage }]);
  for (const one of [account, watched])
    await expect.poll(() => one.balances().get(0n)).toMatchObject({ unspent: 0n, spent: MOB });
});

test("an idle account saves its state rarely, and a crash costs a bounded rescan", async () => {
  const network = ledgerOfStrangers(1);
  const store = memoryStore();
  let now = 0;
  const clock = { now: () => now, sleep };
  await using engine = await testEngine({ network, store, clock, pollInterval: 1 });
  await createAccounts(engine, network, 1);
  const writes = vi.spyOn(store, "update");
  for (let i = 0; i < 260; i++) {
    now += 10_000;
    await engine.networkState();
    await addBlocks(engine, network, 1);
  }
  await sleep(100);
  expect(writes.mock.calls.length).toBeLessThan(5);

  const crashed: Store = memoryStore();
  for (const name of await store.names("")) {
    const bytes = await store.get(name);
    await crashed.update(name, () => bytes);
  }
  await using wallet = await openWallet({
    account: engine.accounts[0]!.secrets().accountKey!,
    network,
    store: crashed,
  });
  expect(wallet.blockCount).toBeGreaterThanOrEqual(261n - 128n);
});

test("a scan pauses while the tables are behind", async () => {
  const network = ledgerOfStrangers(1);
  const accountKey = AccountKey.random();
  for (let i = 0; i < 15; i++) network.fund(accountKey.defaultSubaddress, Array<bigint>(128).fill(1n));
  await using engine = await testEngine({ network });
  const account = await engine.importAccount({ accountKey });
  const failure = vi.spyOn(TableWriter.prototype, "afterFlush");
  const stalled = Promise.withResolvers<void>();
  failure.mockImplementation(function (this: TableWriter<unknown>, task) {
    return stalled.promise.then(() => this.afterFlush(task));
  });
  try {
    await expect.poll(() => account.balances().get(0n)?.unspent).toBeGreaterThanOrEqual(1000n);
    await sleep(1_500);
    expect(account.balances().get(0n)?.unspent).toBeLessThan(1300n);
  } finally {
    failure.mockRestore();
    stalled.resolve();
  }
  await synced(engine, network);
  expect(account.balances().get(0n)?.unspent).toBe(15n * 128n);
});

test("removing an account during its sync is not reported as a network failure", async () => {
  const network = ledgerOfStrangers(1);
  await using engine = await testEngine({ network });
  const events: string[] = [];
  engine.watch(({ type }) => events.push(type));
  const { promise, reject } = Promise.withResolvers<void>();
  const sync = vi.spyOn(AccountWallet.prototype, "sync").mockReturnValue(promise);
  const { id } = await engine.createAccount();
  await expect.poll(() => sync).toHaveBeenCalled();
  await engine.removeAccount(id);
  reject(new DOMException("the account was closed", "AbortError"));
  await addBlocks(engine, network, 1);
  expect(events).not.toContain("unreachable");
});
