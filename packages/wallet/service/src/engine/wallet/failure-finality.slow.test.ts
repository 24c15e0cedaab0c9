import { AccountKey } from "@mobilecoin-ts/account";
import { openWallet } from "@mobilecoin-ts/sdk";
import type { MemoryLedger } from "@mobilecoin-ts/sdk/testing";
import { TxStatus } from "@mobilecoin-ts/wire/gen/mobilecoind_api_pb";
import { expect, onTestFinished, test } from "vitest";
import { transactionLogModel } from "../../api/json-rpc/models/transaction-log.ts";
import { Mobilecoind } from "../../api/mobilecoind/mobilecoind.ts";
import { logRecordCodec, transactionLogOf } from "../../model/records/log-record.ts";
import { RecordStore } from "../../storage/database/record-store.ts";
import { createMark } from "../../storage/restore-mark.ts";
import { memoryDatabase } from "../../testing/test-database.ts";
import { ledgerOfStrangers, MOB, synced, testEngine } from "../../testing/test-engine.ts";

const owner = AccountKey.random();
const payees = [{ to: AccountKey.random().defaultSubaddress, amount: { value: MOB, tokenId: 0n } }];
const readTime = () => BigInt(Date.now()) / 1000n;

async function openRestored(transactionLifetime: bigint, behavior: Partial<MemoryLedger> = {}) {
  const [network, database] = [ledgerOfStrangers(), memoryDatabase()];
  Object.assign(network, { readTime }, behavior);
  network.fund(owner.defaultSubaddress, [5n * MOB]);
  await (await testEngine({ network, database })).close();
  const { name, bytes } = createMark({ transactionLifetime });
  await new RecordStore(database).update(name, () => bytes);
  const engine = await testEngine({ network, database });
  onTestFinished(() => engine.close());
  const account = await engine.importAccount({ viewAccountKey: owner.viewAccountKey() });
  const advance = (blocks: number) => {
    for (let i = 0; i < blocks; i++) network.append([]);
    return synced(engine, network);
  };
  await advance(0);
  return { network, database, engine, account, advance };
}

test("a view-only account finds the lost retry of a failed payment without key images", async () => {
  const { network, engine, account, advance } = await openRestored(3n);
  const { log } = await account.build({
    payees,
    idempotencyKey: "a",
    tombstoneBlock: account.nextBlockIndex + 1n,
  });
  await advance(1);
  await using lost = await openWallet({ network, account: owner });
  await lost.pay(payees, { idempotencyKey: "a" });
  await advance(3);
  expect((await engine.reads.findPaymentLog(log.accountId, "a"))?.status).toBe("succeeded");
});

test("an unlogged receipt fails only after the horizon, and only if no output has its key", async () => {
  const { engine, advance } = await openRestored(2n);
  const { client } = new Mobilecoind({ engine, chainId: "local" });
  const readStatus = async (data: Uint8Array) => {
    const receipt = { txPublicKey: { data }, txOutHash: new Uint8Array(32), tombstone: 1n };
    return (await client.getTxStatusAsReceiver({ receipt })).status;
  };
  const absent = owner.defaultSubaddress.viewPublicKey;
  expect(await readStatus(absent)).toBe(TxStatus.Unknown);
  await advance(2);
  expect(await readStatus(absent)).toBe(TxStatus.TombstoneBlockExceeded);
  const { outputs } = await engine.ledger.blockOutputs(1n);
  expect(await readStatus(outputs[0]!.publicKey)).toBe(TxStatus.Unknown);
});

test.each([
  [1n, 3n],
  [undefined, 20_155n],
])("without a quorum, late blocks with the timestamp %s leave a wait of %s", async (signedAt, remaining) => {
  const { network, engine, advance } = await openRestored(3n, { findQuorumBlockCount: () => undefined });
  network.readTime = () => signedAt;
  await advance(5);
  await expect.poll(() => engine.syncStatus.restoreBlocksRemaining).toBe(remaining);
  network.readTime = readTime;
  await advance(3);
  expect(engine.syncStatus.restoreBlocksRemaining).toBeUndefined();
});

const UNDATED = { readTime: () => undefined };

test("blocks that were signed before the restore do not count, even if the quorum lacked them", async () => {
  const { engine, advance } = await openRestored(3n, { readTime: () => 1n });
  await advance(5);
  expect(engine.syncStatus.restoreBlocksRemaining).toBe(3n);
});

test.each([0, 5])("without timestamps, the wait starts at a quorum that is %i blocks ahead", async (lag) => {
  const findQuorumBlockCount = () => BigInt(2 + lag);
  const { engine, account, advance } = await openRestored(3n, { ...UNDATED, findQuorumBlockCount });
  for (let remaining = 3 + lag; remaining > 0; remaining--) {
    expect([engine.syncStatus.restoreBlocksRemaining, await account.mayLand("a")]).toEqual([
      BigInt(remaining),
      true,
    ]);
    await advance(1);
  }
  expect([engine.syncStatus.restoreBlocksRemaining, await account.mayLand("a")]).toEqual([undefined, false]);
});

test("a quorum that responds late, or first overstates its height, shortens the wait", async () => {
  const { network, engine, advance } = await openRestored(3n, {
    ...UNDATED,
    findQuorumBlockCount: () => undefined,
  });
  expect(engine.syncStatus.restoreBlocksRemaining).toBe(20_160n);
  network.findQuorumBlockCount = () => 1_000n;
  await advance(5);
  network.findQuorumBlockCount = () => 7n;
  expect(engine.syncStatus.restoreBlocksRemaining).toBe(3n);
  await advance(3);
  expect(engine.syncStatus.restoreBlocksRemaining).toBeUndefined();
});

test("a restart does not restart the wait", async () => {
  const { network, database, engine } = await openRestored(3n, UNDATED);
  await engine.close();
  network.append([]);
  await using restarted = await testEngine({ network, database });
  await synced(restarted, network);
  expect(restarted.syncStatus.restoreBlocksRemaining).toBe(2n);
});

test.each([3n, undefined])(
  "no key is unpaid until an import has reached the quorum's height (%s)",
  async (height) => {
    const [network, database] = [ledgerOfStrangers(), memoryDatabase()];
    network.findQuorumBlockCount = () => height;
    let engine = await testEngine({ network, database });
    onTestFinished(() => engine.close());
    const { id } = await engine.importAccount({ accountKey: owner });
    const expectAfterRestart = async (outcome: string, key: { idempotencyKey?: string }) => {
      await synced(engine, network);
      await engine.close();
      network.findQuorumBlockCount = () => height;
      engine = await testEngine({ network, database });
      await synced(engine, network);
      await expect(engine.account(id).pay({ payees, ...key })).rejects.toMatchObject({ data: { outcome } });
    };
    await expectAfterRestart("unknown", { idempotencyKey: "a" });
    await expectAfterRestart("unpaid", {});
    network.findQuorumBlockCount = () => 1n;
    await expectAfterRestart("unpaid", { idempotencyKey: "a" });
  },
);

test("an invalid request for a key that was paid before the import is not unpaid", async () => {
  const network = ledgerOfStrangers();
  network.fund(owner.defaultSubaddress, [5n * MOB]);
  await using lost = await openWallet({ network, account: owner });
  await lost.pay(payees, { idempotencyKey: "a" });
  await using engine = await testEngine({ network });
  const account = await engine.importAccount({ accountKey: owner }, { requireSpendSubaddress: true });
  await synced(engine, network);
  for (const [idempotencyKey, outcome] of Object.entries({ a: "unknown", b: "unpaid" }))
    await expect(account.pay({ payees, idempotencyKey })).rejects.toMatchObject({
      code: "SpendSubaddressRequired",
      data: { outcome },
    });
});

test("the default wait also ends on a ledger without timestamps", async () => {
  const { network, engine, advance } = await openRestored(20_160n, { findQuorumBlockCount: () => undefined });
  network.readTime = () => undefined;
  await advance(5);
  expect(engine.syncStatus.restoreBlocksRemaining).toBe(20_155n);
});

test.each(["history", "none"] as const)(
  "a recreated log has its fee, with memos set to %s",
  async (memos) => {
    const { network, engine, advance } = await openRestored(0n);
    const accountKey = AccountKey.random();
    network.fund(accountKey.defaultSubaddress, [5n * MOB]);
    await using lost = await openWallet({ network, account: accountKey });
    await lost.pay(payees, { idempotencyKey: "a", memos });
    const account = await engine.importAccount({ accountKey });
    await advance(0);
    const log = await account.pay({ payees, idempotencyKey: "a" });
    expect(transactionLogModel.write(log)).toMatchObject({
      status: "succeeded",
      fee_amount: { value: "400000000" },
    });
  },
);

test("a fee that the ledger does not record is reported as null", () => {
  const log = { ...logRecordCodec.decode(new Uint8Array()), status: "succeeded", isPaidByOther: true };
  expect(transactionLogModel.write(transactionLogOf(log))).toMatchObject({ fee_amount: null });
});
