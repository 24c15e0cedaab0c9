import { AccountKey } from "@mobilecoin-ts/account";
import { openWallet } from "@mobilecoin-ts/sdk";
import type { MemoryLedger } from "@mobilecoin-ts/sdk/testing";
import { createLogger } from "@mobilecoin-ts/service";
import { afterEach, expect, onTestFinished, test, vi } from "vitest";
import type { Connection } from "../storage/database/program.ts";
import { RecordStore } from "../storage/database/record-store.ts";
import { ManualPolls } from "../testing/manual-polls.ts";
import { copyDatabase, memoryDatabase } from "../testing/test-database.ts";
import { ledgerOfStrangers, MOB, synced, testEngine } from "../testing/test-engine.ts";
import { TableWriter } from "./indexing/table-writer.ts";
import { AccountWallet } from "./wallet/account-wallet.ts";

const stranger = AccountKey.random().defaultSubaddress;

afterEach(() => vi.restoreAllMocks());

/** Opens an engine with `count` idle accounts. It polls only while `settle` runs. */
async function openIdleEngine(options: Parameters<typeof testEngine>[0], count: number, now?: () => number) {
  const polls = new ManualPolls(now);
  const engine = await testEngine({ ...options, ...polls.options });
  onTestFinished(() => engine.close());
  const settle = () => polls.settle(engine, options.network);
  for (let i = 0; i < count; i++) await engine.createAccount();
  await settle();
  return { engine, settle };
}

/** Returns the block count from which an account would resume after a crash. */
async function readSavedBlockCount(
  database: Connection,
  account: AccountKey,
  network: MemoryLedger,
): Promise<bigint> {
  const crashed = new RecordStore(await copyDatabase(database));
  await using wallet = await openWallet({ account, network, store: crashed });
  return wallet.blockCount;
}

test("idle accounts share one read of a block, and do not sync", async () => {
  const network = ledgerOfStrangers(1);
  const { settle } = await openIdleEngine({ network }, 20);
  const [reads, syncs] = [vi.spyOn(network, "blocks"), vi.spyOn(AccountWallet.prototype, "sync")];
  network.fund(stranger, [1n]);
  await settle();
  expect(reads).toHaveBeenCalledTimes(1);
  // One account in 128 syncs at each block, in order to save its state.
  expect(syncs.mock.calls.length).toBeLessThan(6);
});

test("deposits to idle accounts are published in ledger order", async () => {
  const network = ledgerOfStrangers(1);
  const { engine, settle } = await openIdleEngine({ network }, 5);
  const accounts = engine.accounts.toReversed();
  for (const { mainAddress } of accounts) network.fund(mainAddress, [1n]);
  await settle();
  expect((await engine.reads.deposits()).map(({ accountId }) => accountId)).toEqual(
    accounts.map(({ id }) => id),
  );
});

test("idle accounts notice a spend by another wallet, also if its key image is supplied later", async () => {
  const network = ledgerOfStrangers();
  const accountKey = AccountKey.random();
  network.fund(accountKey.defaultSubaddress, [MOB]);
  const full = await openIdleEngine({ network }, 0);
  const watching = await openIdleEngine({ network }, 0);
  const account = await full.engine.importAccount({ accountKey });
  const watched = await watching.engine.importAccount({ viewAccountKey: accountKey.viewAccountKey() });
  for (const { settle } of [full, watching]) await settle();
  await using other = await openWallet({ account: accountKey, network });
  const { keyImage, txOut } = (await other.sync()).unspent[0]!;
  network.append([], [keyImage]);
  for (const { settle } of [full, watching]) await settle();
  await watched.acceptKeyImages([{ txOutPublicKey: txOut.publicKey, keyImage }]);
  await watching.settle();
  for (const one of [account, watched])
    expect(one.balances().get(0n)).toMatchObject({ unspent: 0n, spent: MOB });
});

test("an idle account saves its state rarely, and a crash costs a bounded rescan", async () => {
  const network = ledgerOfStrangers(1);
  const database = memoryDatabase();
  let now = 0;
  const { engine, settle } = await openIdleEngine({ network, database }, 1, () => now);
  const writes = vi.spyOn(RecordStore.prototype, "update");
  for (let i = 0; i < 260; i++) {
    now += 10_000;
    await engine.networkState();
    network.append([]);
    await settle();
  }
  expect(writes.mock.calls.length).toBeLessThan(5);
  // The save runs in the background, and the blocks above can pass before it ends.
  const readSaved = () => readSavedBlockCount(database, engine.accounts[0]!.secrets().accountKey!, network);
  await expect.poll(readSaved, { timeout: 30_000 }).toBeGreaterThanOrEqual(261n - 128n);
});

test.each([
  { task: "import", networkLead: 0n },
  { task: "rescan", networkLead: 0n },
  { task: "import", networkLead: 50n },
])(
  "a finished $task is saved before its account is current, with $networkLead blocks left to download",
  async ({ task, networkLead }) => {
    const network = ledgerOfStrangers(1);
    for (let i = 0; i < 40; i++) network.append([]);
    const state = await network.networkState();
    Object.assign(network, { heights: async () => state });
    vi.spyOn(network, "networkState").mockResolvedValue({ ...state, blockCount: 41n + networkLead });
    const database = memoryDatabase();
    let now = 0;
    const polls = new ManualPolls(() => now);
    await using engine = await testEngine({ network, database, ...polls.options });
    const accountKey = AccountKey.random();
    const account = await engine.importAccount({ accountKey });
    if (task === "rescan") {
      await polls.settle(engine, network);
      await account.resync();
    }
    // A periodic save in the middle of the scan postpones the next one.
    const readBlocks = network.blocks.bind(network);
    vi.spyOn(network, "blocks").mockImplementation(async function* (from, to) {
      for await (const block of readBlocks(from, to)) {
        if (block.index === 20n) now += 11_000;
        yield block;
      }
    });

    do await polls.poll();
    while (engine.syncStatus.scanningAccountIds?.length !== 0);
    expect(await readSavedBlockCount(database, accountKey, network)).toBe(41n);
  },
);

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
    // Without the pause, the account would finish before a scan that starts only now.
    await using other = await openWallet({ account: accountKey, network });
    await other.sync();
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
  network.append([]);
  await synced(engine, network);
  expect(events).not.toContain("unreachable");
});

test("the log names an account that cannot sync, once a minute", async () => {
  const network = ledgerOfStrangers(1);
  const lines: unknown[] = [];
  const destination = { write: (line: string) => lines.push(JSON.parse(line)) };
  const logger = createLogger({ name: "wallet", level: "warn", destination });
  let now = 0;
  const polls = new ManualPolls(() => now);
  await using engine = await testEngine({ network, logger, ...polls.options });
  await engine.createAccount();
  await polls.settle(engine, network);
  vi.spyOn(AccountWallet.prototype, "sync").mockRejectedValue(new Error("unreadable record"));
  const { id } = await engine.createAccount();
  for (let i = 0; i < 3; i++) await polls.poll();
  const warning = { accountId: id, err: { message: "unreadable record" } };
  expect(lines).toMatchObject([warning]);
  now += 60_000;
  await polls.poll();
  expect(lines).toMatchObject([warning, warning]);
});

test("closing does not wait for nodes that hang", async () => {
  const network = ledgerOfStrangers(1);
  const engine = await testEngine({ network });
  await engine.createAccount();
  await synced(engine, network);
  const hanging = vi.spyOn(network, "networkState").mockReturnValue(new Promise(() => {}));
  // Both the poll of the heights and that of the fees must be waiting.
  await expect.poll(() => hanging.mock.calls.length, { timeout: 10_000 }).toBe(2);
  await expect(engine.close()).resolves.toBeUndefined();
});
