import { mkdtempSync, readdirSync, readFileSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { DatabaseSync } from "node:sqlite";
import { AccountKey } from "@mobilecoin-ts/account";
import type { MemoryLedger } from "@mobilecoin-ts/sdk/testing";
import { syncTxos } from "@mobilecoin-ts/transaction/offline";
import { expect, onTestFinished, test } from "vitest";
import type { WalletEngine } from "../../model/engine.ts";
import { openDirectory } from "../../operations/startup/open-directory.ts";
import { DERIVED_TABLES, qualify } from "../../storage/database/builder.ts";
import { databaseFileOf, storeDirectoryOf } from "../../storage/service-directory.ts";
import { ledgerOfStrangers, MOB, synced } from "../../testing/test-engine.ts";

const payees = [{ to: AccountKey.random().defaultSubaddress, amount: { value: MOB, tokenId: 0n } }];

/** Returns everything that the APIs can read. */
async function readAll({ reads, accounts, audit }: WalletEngine) {
  return {
    audit: await audit.read(0, 100),
    deposits: await reads.deposits(),
    logs: await Array.fromAsync(reads.transactionLogs()),
    accounts: await Promise.all(
      accounts.map(async (account) => ({
        balances: [
          account.balances(),
          await reads.balancesOf(account.id, 0n),
          await reads.balancesOf(account.id, 2n),
        ],
        addresses: await Array.fromAsync(reads.addresses(account.id), (address) => ({ ...address })),
        txos: await Array.fromAsync(reads.txos(account.id), (txo) => ({ ...txo })),
      })),
    ),
  };
}

/** Creates a directory with a full and a view-only account, and with payments in every status. */
async function createHistory(extend?: (engine: WalletEngine, network: MemoryLedger) => Promise<void>) {
  const folder = mkdtempSync(join(tmpdir(), "rebuild-"));
  onTestFinished(() => rmSync(folder, { recursive: true }));
  const network = ledgerOfStrangers(120);
  const open = async () => {
    const parts = new AsyncDisposableStack();
    const options = { network, passphrase: "correct horse", pollInterval: 5, scryptCostLog2: 4 };
    const engine = await openDirectory(folder, options, parts);
    await synced(engine, network);
    return { engine, [Symbol.asyncDispose]: () => parts.disposeAsync() };
  };
  const [hot, cold] = [AccountKey.random(), AccountKey.random()];
  network.fund(hot.defaultSubaddress, [5n * MOB, 5n * MOB, 5n * MOB]);
  network.fund(hot.subaddress(2n), [7n * MOB]);
  network.fund(hot.subaddress(90n), [8n * MOB]);
  await using opened = await open();
  const { engine } = opened;
  const account = await engine.importAccount({ accountKey: hot });
  const watching = await engine.importAccount({ viewAccountKey: cold.viewAccountKey() });
  await synced(engine, network);
  await account.assignAddress("a customer's name", 2n);
  await account.setNextSubaddressIndex(3n);
  const toCold = [{ to: cold.defaultSubaddress, amount: { value: 2n * MOB, tokenId: 0n } }];
  await account.pay({ payees: toCold, spendSubaddress: 2n, comment: "a payment's comment" });
  network.fate = "forgotten";
  const expired = await account.pay({ payees, idempotencyKey: "an order's key", tombstoneBlock: 7n });
  for (let i = 0; i < 3; i++) network.append([]);
  await expect.poll(async () => (await engine.reads.transactionLog(expired.id)).status).toBe("failed");
  await account.pay({ payees });
  await account.build({ payees });
  await account.build({ payees, isUnsigned: true });
  await synced(engine, network);
  const request = { accountId: new Uint8Array(32), txos: watching.unsyncedTxos() };
  await watching.acceptKeyImages(syncTxos(cold, request).txos);
  await engine.audit.append("an audit entry");
  await extend?.(engine, network);
  await synced(engine, network);
  return { open, directory: storeDirectoryOf(folder), before: await readAll(engine) };
}

test("the derived tables can be dropped, and are rebuilt with the same content", async () => {
  const { open, directory, before } = await createHistory();
  expect(before.logs.map(({ status }) => status)).toEqual([
    "pending",
    "failed",
    "succeeded",
    "built",
    "signed",
  ]);
  for (const dropped of [[], DERIVED_TABLES, ["log_names"] as const]) {
    {
      using database = new DatabaseSync(databaseFileOf(directory));
      for (const table of dropped) database.exec(`DROP TABLE ${qualify(table)}`);
    }
    await using reopened = await open();
    expect(await readAll(reopened.engine)).toEqual(before);
    for (const log of before.logs) expect(await reopened.engine.reads.transactionLog(log.id)).toEqual(log);
  }
});

test("a failed log is rebuilt after an interrupted retry has removed its transaction from the journal", async () => {
  const { open, directory, before } = await createHistory(async (engine, network) => {
    const accountKey = AccountKey.random();
    network.fund(accountKey.defaultSubaddress, [5n * MOB]);
    const account = await engine.importAccount({ accountKey });
    await synced(engine, network);
    const order = { payees, idempotencyKey: "retried" };
    const { id } = await account.pay({ ...order, tombstoneBlock: account.nextBlockIndex + 2n });
    const failed = () =>
      expect.poll(async () => (await engine.reads.transactionLog(id)).status).toBe("failed");
    for (let i = 0; i < 3; i++) network.append([]);
    await failed();
    // The retry waits for this payment's change until it times out.
    await account.pay({ payees });
    await expect(account.pay(order, { signal: AbortSignal.timeout(500) })).rejects.toThrow();
    await failed();
  });
  {
    using database = new DatabaseSync(databaseFileOf(directory));
    for (const table of DERIVED_TABLES) database.exec(`DROP TABLE ${qualify(table)}`);
  }
  await using reopened = await open();
  expect(await readAll(reopened.engine)).toEqual(before);
});

test("the files contain no text, id or key of the history", async () => {
  const { directory, before } = await createHistory();
  const stored = Buffer.concat(readdirSync(directory).map((name) => readFileSync(join(directory, name))));
  const txos = before.accounts.flatMap((account) => account.txos);
  const keys = txos.flatMap(({ txOut, keyImage }) =>
    [txOut.publicKey, keyImage ?? txOut.targetKey].map((key) => Buffer.from(key)),
  );
  const ids = [...txos.map(({ id }) => id), ...before.logs.flatMap(({ id, accountId }) => [id, accountId])];
  const texts = [
    "a customer's name",
    "a payment's comment",
    "an order's key",
    "an audit entry",
    "succeeded",
    "unspent",
  ];
  const secrets = [...texts, ...ids, ...keys, ...keys.map((key) => key.toString("hex"))];
  expect(secrets.filter((secret) => stored.includes(secret))).toEqual([]);
});
