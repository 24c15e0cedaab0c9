import { AccountKey } from "@mobilecoin-ts/account";
import type { Clock } from "@mobilecoin-ts/runtime";
import type { MemoryLedger } from "@mobilecoin-ts/sdk/testing";
import { beforeEach, expect, onTestFinished, test, vi } from "vitest";
import { METHODS_V2 } from "../../api/json-rpc/methods-v2.ts";
import { METHODS_V1 } from "../../api/json-rpc/v1/methods-v1.ts";
import type { AccountOptions } from "../../model/engine.ts";
import type { Connection } from "../../storage/database/program.ts";
import { ApiClient } from "../../testing/api-client.ts";
import { copyDatabase, memoryDatabase } from "../../testing/test-database.ts";
import { hurriedClock, ledgerOfStrangers, MOB, synced, testEngine } from "../../testing/test-engine.ts";

const IN_DOUBT = { code: "InvalidArgument", message: expect.stringContaining("set_next_subaddress_index") };
const FAR = 2n ** 40n;
const accountKey = AccountKey.random();

/** A clock that runs a hundred times too fast, so that an assignment's wait is short. */
const fastClock: Clock = { now: () => 100 * performance.now(), sleep: hurriedClock.sleep };

let network: MemoryLedger;

beforeEach(() => {
  network = ledgerOfStrangers();
});

/** Starts a service, and imports the account unless the store has it. It does not wait for the scan. */
async function start(options: AccountOptions & { database?: Connection; clock?: Clock } = {}) {
  const { database = memoryDatabase(), clock, ...importing } = options;
  const engine = await testEngine({ network, database, ...(clock && { clock }) });
  onTestFinished(() => engine.close());
  const account = engine.accounts[0] ?? (await engine.importAccount({ accountKey }, importing));
  return {
    engine,
    account,
    copy: () => copyDatabase(database),
    assign: async () => (await account.assignAddress("new")).subaddressIndex,
    async receive(index: bigint) {
      pay(index);
      await synced(engine, network);
    },
    async restart() {
      await engine.close();
      return start({ database });
    },
  };
}

function pay(index: bigint): void {
  network.fund(accountKey.subaddress(index), [MOB]);
}

/** Makes the network's height unknown until the returned function is called. */
function disconnect(): () => void {
  const spy = vi.spyOn(network, "networkState").mockRejectedValue(new Error("unreachable"));
  return () => spy.mockRestore();
}

test.each([2n, 3n, FAR])("no API assigns for an import that finds a payment to index %i", async (index) => {
  pay(index);
  const { engine, account } = await start();
  for (const methods of [METHODS_V1, METHODS_V2]) {
    const api = new ApiClient(engine, [...methods]);
    const { data } = await api.refusal("assign_address_for_account", { account_id: account.id });
    expect(data.details).toContain("has received a payment");
  }
  expect(account.nextSubaddressIndex).toBe(2n);
});

test("an import whose payments all went to its main address assigns as soon as it has scanned", async () => {
  pay(0n);
  expect(await (await start()).assign()).toBe(2n);
});

test("an import assigns nothing before its scan, unless it has stated its next index", async () => {
  const reconnect = disconnect();
  const unstated = await start({ clock: fastClock });
  await expect(unstated.assign()).rejects.toMatchObject({ code: "NotSynced", retryable: true });
  expect(await (await start({ clock: fastClock, nextSubaddressIndex: 5n })).assign()).toBe(5n);
  reconnect();
  await expect.poll(() => unstated.assign()).toBe(2n);
});

test("a view-only import scans first, because its request may have an outdated index", async () => {
  pay(2n);
  const reconnect = disconnect();
  await using engine = await testEngine({ network, clock: fastClock });
  const keys = { viewAccountKey: accountKey.viewAccountKey() };
  const account = await engine.importAccount(keys, { nextSubaddressIndex: 2n });
  await expect(account.assignAddress("new")).rejects.toMatchObject({ code: "NotSynced" });
  reconnect();
  await synced(engine, network);
  await expect(account.assignAddress("new")).rejects.toMatchObject(IN_DOUBT);
});

test("a payment above the index that an import has stated puts that index in doubt", async () => {
  const service = await start({ nextSubaddressIndex: 3n });
  await service.receive(5n);
  await expect(service.assign()).rejects.toMatchObject(IN_DOUBT);
});

test("an unmarked copy assigns nothing before its scan, which finds the lost customer's payment", async () => {
  const original = await start();
  await original.assign();
  const database = await original.copy();
  await original.receive(await original.assign());
  await original.engine.close();

  const reconnect = disconnect();
  const copy = await start({ database, clock: fastClock });
  await expect(copy.assign()).rejects.toMatchObject({ code: "NotSynced" });
  reconnect();
  await expect.poll(() => copy.assign().catch((error: unknown) => error)).toMatchObject(IN_DOUBT);
  await copy.account.setNextSubaddressIndex(4n);
  expect(await copy.assign()).toBe(4n);
});

test("a restarted service assigns without a new block once the network responds", async () => {
  const first = await start();
  await first.assign();
  const database = await first.copy();
  const connected = Promise.withResolvers<void>();
  const state = await network.networkState();
  vi.spyOn(network, "networkState").mockImplementationOnce(() => connected.promise.then(() => state));
  const { assign, account } = await start({ database });
  await expect.poll(() => account.nextBlockIndex).toBe(state.blockCount);
  const assigned = assign();
  connected.resolve();
  expect(await assigned).toBe(3n);
});

test("a statement covers orphaned outputs across restarts and rescans, but not a later one", async () => {
  const first = await start();
  await first.receive(FAR);
  await first.account.setNextSubaddressIndex(2n);
  expect(await first.assign()).toBe(2n);

  const service = await first.restart();
  expect(await service.assign()).toBe(3n);
  await service.account.resync();
  await service.account.setNextSubaddressIndex(2n);
  await synced(service.engine, network);
  expect(await service.assign()).toBe(4n);
  expect(service.account.balances().get(0n)).toMatchObject({ orphaned: MOB });

  await service.receive(9n);
  await expect(service.assign()).rejects.toMatchObject(IN_DOUBT);
});

test.each([false, true])(
  "a statement that is too low skips the paid address (tracked: %s)",
  async (isTracked) => {
    const service = await start();
    if (isTracked) await service.account.lookAt({ from: 0n, to: 10n });
    await service.receive(3n);
    await service.account.setNextSubaddressIndex(2n);
    expect([await service.assign(), await service.assign()]).toEqual([2n, 4n]);
    await expect
      .poll(() => service.engine.reads.deposits())
      .toMatchObject([{ subaddressIndex: 3n, comment: "" }]);
  },
);

test.each([2n, 3n])("repeating the paid assignments does not end the doubt (next index %i)", async (next) => {
  const first = await start({ nextSubaddressIndex: next });
  await first.receive(4n);
  await first.account.assignAddress("Ann", 4n);
  await synced(first.engine, network);
  const service = await first.restart();
  await service.account.assignAddress("Cara", 5n);
  await expect(service.assign()).rejects.toMatchObject(IN_DOUBT);
  await service.account.setNextSubaddressIndex(6n);
  expect(await service.assign()).toBe(6n);
});

test("a rescan does not end the doubt", async () => {
  const service = await start();
  await service.receive(4n);
  disconnect();
  await service.account.resync();
  await expect(service.assign()).rejects.toMatchObject(IN_DOUBT);
});

test("a payment that a monitor has found counts, even after it was spent", async () => {
  const first = await start();
  await first.account.lookAt({ from: 0n, to: 10n });
  await first.receive(7n);
  await first.account.pay({
    payees: [{ to: accountKey.subaddress(0n), amount: { value: 1n, tokenId: 0n } }],
  });
  await expect.poll(() => first.account.balances().get(0n)).toMatchObject({ spent: MOB });
  await expect((await first.restart()).assign()).rejects.toMatchObject(IN_DOUBT);
});

test("an account that names its indices ignores payments to other ones", async () => {
  const service = await start({ subaddressIndexLimit: 10n });
  await service.receive(7n);
  await service.receive(FAR);
  await service.account.assignAddress("Ann", 7n);
  await expect(service.account.setNextSubaddressIndex(20n)).rejects.toThrow("caller-named");
});
