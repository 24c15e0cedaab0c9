import { AccountKey } from "@mobilecoin-ts/account";
import { openWallet } from "@mobilecoin-ts/sdk";
import { expect, test } from "vitest";
import { MemoryFogNetwork } from "../../../packages/wallet/sdk/src/testing/memory-fog-network.ts";
import { openEngineOn } from "../../../packages/wallet/service/src/engine/open-engine.ts";
import { memoryDatabase } from "../../../packages/wallet/service/src/testing/test-database.ts";

const PATIENTLY = { timeout: 30_000, interval: 10 };

async function overFog() {
  const network = await MemoryFogNetwork.create();
  network.fund(AccountKey.random().defaultSubaddress, [1n]);
  const accountKey = AccountKey.random(undefined, network.reports.fogAt("insecure-fog://localhost"));
  const database = memoryDatabase();
  const open = (access: MemoryFogNetwork | MemoryFogNetwork["fog"] = network.fog) =>
    openEngineOn(database, {
      passphrase: "correct horse",
      scryptCostLog2: 4,
      pollInterval: 10,
      network: access,
    });
  return { network, accountKey, open };
}

test("a wallet service reports that it is behind while Fog view lacks blocks", async () => {
  const { network, accountKey, open } = await overFog();
  await using engine = await open();
  await engine.importAccount({ accountKey });
  await expect.poll(() => engine.syncStatus, PATIENTLY).toMatchObject({ state: "synced", isReady: true });

  network.isHeldBack = true;
  for (let i = 0; i < 12; i++) network.fund(accountKey.defaultSubaddress, [1n]);
  network.feed("ledger");
  await expect
    .poll(() => engine.syncStatus, PATIENTLY)
    .toMatchObject({ state: "ledgerBehind", isReady: false, blocksBehind: 12n });
  expect(engine.heights).toEqual({ network: 13n, local: 1n });

  network.feed("view");
  await expect.poll(() => engine.syncStatus, PATIENTLY).toMatchObject({ state: "synced", isReady: true });
  expect(await engine.reads.deposits()).toHaveLength(12);
});

test("an import does not assign a paid address, although Fog reports it only when it is queried", async () => {
  const { network, accountKey, open } = await overFog();
  network.fund(accountKey.subaddress(3n), [7n]);
  {
    await using engine = await open();
    const account = await engine.importAccount({ accountKey });
    expect(await account.assignAddress("never paid")).toMatchObject({ subaddressIndex: 2n });
    await expect(account.assignAddress("Bob")).rejects.toThrow("has received a payment");
  }
  await using engine = await open();
  const account = engine.accounts[0]!;
  await expect(account.assignAddress("Bob")).rejects.toThrow("set_next_subaddress_index");
  await account.setNextSubaddressIndex(4n);
  expect(await account.assignAddress("Bob")).toMatchObject({ subaddressIndex: 4n });
  await expect
    .poll(() => engine.reads.deposits(), PATIENTLY)
    .toMatchObject([{ subaddressIndex: 3n, comment: "" }]);
});

test("a deposit to an address that is assigned later is found without a new block", async () => {
  const { network, accountKey, open } = await overFog();
  network.fund(accountKey.subaddress(2n), [7n]);
  await using engine = await open();
  const account = await engine.importAccount({ accountKey });
  await expect.poll(() => engine.syncStatus.isSynced, PATIENTLY).toBe(true);
  await account.assignAddress("late", 2n);
  await expect.poll(() => engine.reads.deposits(), PATIENTLY).toMatchObject([{ comment: "late" }]);
});

test("an account keeps its address if the network names another Fog, and reports that payments may be missed", async () => {
  const { network, open } = await overFog();
  const openAt = (url: string) =>
    open(Object.assign(network.fog, { addressFog: network.reports.fogAt(url) }));
  const first = await openAt("insecure-fog://localhost");
  const created = await first.createAccount();
  expect(first.syncStatus.unservedAccountIds).toEqual([]);
  await first.close();

  await using engine = await openAt("insecure-fog://other.invalid");
  expect(engine.accounts).toMatchObject([{ mainAddress: created.mainAddress, tracksAllAddresses: false }]);
  expect(engine.syncStatus.unservedAccountIds).toEqual([created.id]);

  await engine.removeAccount(created.id);
  const fog = network.reports.fogAt("insecure-fog://other.invalid");
  const moved = await engine.importAccount({ mnemonic: created.secrets().mnemonic! }, { fog });
  expect(moved.tracksAllAddresses).toBe(true);
  await expect.poll(() => moved.coverage, PATIENTLY).toMatchObject({ hasMissingRecords: true });
});

test("an account without Fog is rejected, or reported if it is already stored", async () => {
  const { network, open } = await overFog();
  const overLedger = await open(network);
  const { id } = await overLedger.createAccount();
  await overLedger.close();

  await using engine = await open();
  expect(engine.syncStatus.unservedAccountIds).toEqual([id]);
  await expect(engine.createAccount()).rejects.toThrow(/fog_info/);
  await engine.importAccount({ viewAccountKey: AccountKey.random().viewAccountKey() });
});

test("over Fog, only a new account uses the network's Fog service by default", async () => {
  const { network, open } = await overFog();
  const addressFog = network.reports.fogAt("insecure-fog://localhost");
  await using engine = await open(Object.assign(network.fog, { addressFog }));
  const created = await engine.createAccount();
  const keys = { mnemonic: created.secrets().mnemonic! };
  expect(created.mainAddress.fogReportUrl).toBe(addressFog.reportUrl);
  await engine.removeAccount(created.id);
  const migrated = { keys, options: {}, comments: new Map(), transactions: [] };
  await expect(engine.takeOver(migrated)).rejects.toThrow(/without Fog/);
  await expect(engine.importAccount(keys)).rejects.toThrow(`{"report_url":"${addressFog.reportUrl}"`);
  expect((await engine.importAccount(keys, { fog: addressFog })).id).toBe(created.id);
  const fog = network.reports.fogAt("insecure-fog://localhost:1");
  expect((await engine.createAccount({ fog })).mainAddress.fogReportUrl).toBe(fog.reportUrl);
});

test("an account with more than 1000 addresses opens over Fog", async () => {
  const { network, accountKey, open } = await overFog();
  const overLedger = await open(network);
  await overLedger.importAccount({ accountKey }, { nextSubaddressIndex: 1001n });
  await overLedger.close();
  await using engine = await open();
  expect(engine.accounts).toMatchObject([{ nextSubaddressIndex: 1001n }]);
});

test("logs over Fog report the keys that another device paid, including a failed one", async () => {
  const { network, accountKey, open } = await overFog();
  const payee = { to: AccountKey.random().defaultSubaddress, amount: { value: 5n, tokenId: 0n } };
  network.fund(payee.to, Array<bigint>(30).fill(1n));
  network.fund(accountKey.defaultSubaddress, [10n ** 12n]);
  await using engine = await open();
  const account = await engine.importAccount({ accountKey });
  await expect.poll(() => engine.syncStatus.isSynced, PATIENTLY).toBe(true);
  const { log } = await account.build({ payees: [payee], idempotencyKey: "failed", tombstoneBlock: 4n });
  network.fund(payee.to, [1n]);
  await expect.poll(async () => (await engine.reads.transactionLog(log.id)).status, PATIENTLY).toBe("failed");

  await using device = await openWallet({ account: accountKey, network });
  for (const idempotencyKey of ["failed", "unknown"]) await device.pay(payee, { idempotencyKey });
  await expect
    .poll(() => engine.reads.transactionLog(log.id), PATIENTLY)
    .toMatchObject({ status: "succeeded", finalizedBlockIndex: 4n, outputs: [{ amount: payee.amount }] });
  expect(await account.pay({ payees: [payee], idempotencyKey: "unknown" })).toMatchObject({
    status: "succeeded",
    outputs: [{ amount: payee.amount }],
  });
  expect(network.proposed).toHaveLength(2);
});
