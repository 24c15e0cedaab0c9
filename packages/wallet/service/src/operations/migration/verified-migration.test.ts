import { generateKeyPairSync } from "node:crypto";
import { copyFileSync, mkdtempSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { DatabaseSync, type SQLInputValue } from "node:sqlite";
import { setTimeout } from "node:timers/promises";
import { AccountKey, encodePrintable, encodeViewAccountKey } from "@mobilecoin-ts/account";
import { MetricsRegistry, silentLogger } from "@mobilecoin-ts/service";
import type { Tx } from "@mobilecoin-ts/transaction";
import { afterAll, beforeAll, beforeEach, describe, expect, test } from "vitest";
import { networkMethods } from "../../api/json-rpc/methods/network.ts";
import { GiftStore } from "../../api/json-rpc/v1/gift-store.ts";
import type { TransactionLog, WalletEngine } from "../../model/engine.ts";
import { builder, qualify } from "../../storage/database/builder.ts";
import { ApiClient } from "../../testing/api-client.ts";
import { writeFullServiceDatabase } from "../../testing/full-service-database.ts";
import { memoryDatabase } from "../../testing/test-database.ts";
import { FEE, ledgerOfStrangers, MOB, synced, testEngine } from "../../testing/test-engine.ts";
import { observeEngine } from "../startup/engine-metrics.ts";
import { readFullService } from "./full-service/read-full-service.ts";
import { checkMigration, takeOver } from "./migrate.ts";

const directory = mkdtempSync(join(tmpdir(), "migration-"));
const [original, path] = [join(directory, "original.db"), join(directory, "wallet.db")];
const network = ledgerOfStrangers();
const accountKey = AccountKey.random();
const BALANCE = 80n * MOB - 2n * FEE;

let id: string;
/** `unsent` has the same input as `first`, and never landed. */
let [first, second, unsent]: TransactionLog[] = [];
let firstTx: Tx | undefined;
let database = memoryDatabase();
let messages: string[] = [];

const logger = Object.create(silentLogger);
for (const level of ["info", "warn", "error"])
  logger[level] = (...words: readonly unknown[]) => messages.push(`${level}: ${words.at(-1)}`);

beforeAll(async () => {
  await using old = await testEngine({ network });
  const account = await old.importAccount({ accountKey });
  id = account.id;
  network.fund(account.mainAddress, [100n * MOB]);
  await synced(old, network);
  const payees = [{ to: AccountKey.random().defaultSubaddress, amount: { value: 10n * MOB, tokenId: 0n } }];
  const pay = async () => {
    const log = await account.pay({ payees });
    while ((await findStatus(old, log.id)) !== "succeeded") await setTimeout(2);
    await synced(old, network);
    return old.reads.transactionLog(log.id);
  };
  unsent = (await account.build({ payees })).log;
  first = await pay();
  second = await pay();
  firstTx = await old.transaction(first.id);
  await writeFullServiceDatabase(original, old);
});
beforeEach(() => {
  copyFileSync(original, path);
  [database, messages] = [memoryDatabase(), []];
});
afterAll(() => rmSync(directory, { recursive: true }));

function change(query: string, ...values: readonly SQLInputValue[]): void {
  using database = new DatabaseSync(path);
  database.prepare(query).run(...values);
}

function makeViewOnly(): void {
  change(
    "UPDATE accounts SET view_only = 1, account_key = ?",
    encodeViewAccountKey(accountKey.viewAccountKey()),
  );
}

async function findStatus(engine: WalletEngine, logId: string) {
  return (await engine.reads.transactionLog(logId)).status;
}

const open = () => testEngine({ network, database, logger });

async function migrate(): Promise<WalletEngine> {
  await using parts = new AsyncDisposableStack();
  const engine = parts.use(await open());
  using wallet = readFullService(path);
  await takeOver(engine, wallet, { logger });
  parts.move();
  return engine;
}

const expectMessage = (text: string) => expect.poll(() => messages.join("\n")).toContain(text);

describe("a database from an older full-service", () => {
  test("migrates the logs of version 1, which lack tombstones and the confirmation of change", async () => {
    change("UPDATE transaction_logs SET tombstone_block_index = NULL");
    change(
      "UPDATE txos SET confirmation = NULL WHERE id IN (SELECT txo_id FROM transaction_output_txos WHERE is_change)",
    );
    await using engine = await migrate();
    const { status, tombstoneBlockIndex, change: outputs } = first!;
    expect(await engine.reads.transactionLog(first!.id)).toMatchObject({
      status,
      tombstoneBlockIndex,
      change: outputs,
    });
  });

  test("finds confirmation numbers in the column that version 2.0 used", async () => {
    change("ALTER TABLE txos RENAME COLUMN confirmation TO shared_secret");
    await using engine = await migrate();
    expect((await engine.reads.transactionLog(first!.id)).outputs).toEqual(first!.outputs);
  });

  test.each(["NULL", "1"])(
    "does not trust a log that was finalized by another's spend (submitted: %s)",
    async (block) => {
      change(
        `UPDATE transaction_logs SET failed = 0, finalized_block_index = 2, submitted_block_index = ${block} WHERE id = ?`,
        unsent!.id,
      );
      await using engine = await migrate();
      await expect.poll(() => findStatus(engine, unsent!.id)).toBe("failed");
      expect(engine.account(id).balances().get(0n)?.secreted).toBe(20n * MOB);
    },
  );

  test("reports a payment of version 1 that expired as failed, and does not submit it again", async () => {
    change("UPDATE transaction_logs SET failed = 0, submitted_block_index = 1 WHERE id = ?", unsent!.id);
    change("DELETE FROM transaction_output_txos WHERE is_change AND transaction_log_id = ?", unsent!.id);
    change("UPDATE accounts SET next_block_index = 1000");
    using wallet = readFullService(path);
    const found = [...wallet.accounts[0]!.transactions].find(({ log }) => log.id === unsent!.id);
    expect(found?.log).toMatchObject({ status: "failed", change: [{ txoId: unsent!.change[0]!.txoId }] });
  });

  test("does not report a payment as failed if its change was received", async () => {
    change("UPDATE transaction_logs SET failed = 1, finalized_block_index = NULL WHERE id = ?", second!.id);
    await using engine = await migrate();
    const { status, finalizedBlockIndex } = second!;
    expect(await engine.reads.transactionLog(second!.id)).toMatchObject({ status, finalizedBlockIndex });
  });
});

test.each([
  "UPDATE transaction_logs SET tx = x'ff'",
  "UPDATE transaction_logs SET fee_value = 'none'",
  "UPDATE transaction_output_txos SET recipient_public_address_b58 = 'none'",
  "UPDATE txos SET public_key = zeroblob(34) WHERE account_id IS NULL",
  "UPDATE txos SET key_image = zeroblob(34)",
  "UPDATE txos SET key_image = x'00' WHERE rowid = 1",
])("the dry run fails, and the migration changes nothing, after %s", async (query) => {
  makeViewOnly();
  change(query);
  using wallet = readFullService(path);
  await expect(checkMigration(wallet)).rejects.toMatchObject({ code: "SourceDamaged" });
  await using engine = await open();
  await expect(takeOver(engine, wallet)).rejects.toMatchObject({ code: "SourceDamaged" });
  expect(engine.accounts).toEqual([]);
});

test("a view-only account keeps its key images after a restart, until a resync discards them", async () => {
  makeViewOnly();
  await (await migrate()).close();
  await using engine = await open();
  await synced(engine, network);
  expect(engine.account(id).balances().get(0n)).toMatchObject({ unspent: BALANCE, unverified: 0n });
  await expectMessage("info: balance verified");
  await engine.account(id).resync();
  await synced(engine, network);
  expect(engine.account(id).balances().get(0n)?.unspent).toBe(0n);
});

test("a view-only account with Fog keeps its id", async () => {
  makeViewOnly();
  const authoritySpki = generateKeyPairSync("ed25519").publicKey.export({ format: "der", type: "spki" });
  const address = accountKey.withFog({
    reportUrl: "fog://fog.example.com",
    reportId: "",
    authoritySpki,
  }).defaultSubaddress;
  const code = encodePrintable({ kind: "publicAddress", address });
  change("UPDATE assigned_subaddresses SET public_address_b58 = ? WHERE subaddress_index = 0", code);
  await (await migrate()).close();
  await using engine = await migrate();
  expect(engine.accounts).toMatchObject([{ id, hasFog: true }]);
  await expectMessage("info: balance verified");
});

test("a transaction is available until its account is removed", async () => {
  await using engine = await migrate();
  expect(await engine.transaction(first!.id)).toEqual(firstTx);
  await engine.removeAccount(id);
  const rows = builder.selectFrom(qualify("migrated")).selectAll();
  expect(await database.read(rows)).toEqual([]);
});

test("removed accounts and gift codes stay removed, and other accounts still migrate", async () => {
  {
    await using engine = await migrate();
    await engine.removeAccount(id);
    await new GiftStore(engine).remove("a gift code");
  }
  {
    await using engine = await migrate();
    expect([engine.accounts, await new GiftStore(engine).list()]).toEqual([[], []]);
    await expectMessage(`warn: skipped account ${id}`);
  }
  await using other = await testEngine({ network });
  const account = await other.createAccount();
  rmSync(path);
  await writeFullServiceDatabase(path, other);
  await using engine = await migrate();
  expect(engine.accounts).toMatchObject([{ id: account.id }]);
});

test("an interrupted migration resumes, and a complete one is not read again", async () => {
  using wallet = readFullService(path);
  const source = wallet.accounts[0]!;
  const transactions = { [Symbol.iterator]: () => expect.fail("interrupted") };
  await using engine = await open();
  await expect(engine.takeOver({ ...source, transactions })).rejects.toThrow("interrupted");
  await takeOver(engine, wallet);
  expect(await findStatus(engine, second!.id)).toBe("succeeded");
  await takeOver(engine, { ...wallet, accounts: [{ ...source, transactions }] });
});

describe("the balance", () => {
  test("is compared at the source's block, although the ledger has moved on", async () => {
    const block = second!.finalizedBlockIndex!;
    change("DELETE FROM transaction_logs WHERE id = ?", second!.id);
    change("DELETE FROM txos WHERE received_block_index = ?", block);
    change("UPDATE accounts SET next_block_index = ?", block);
    await using _engine = await migrate();
    await expectMessage(`info: balance verified: account ${id} matches the old database at ${block} blocks`);
  });

  test("is compared even if the source was resyncing", async () => {
    change("UPDATE accounts SET next_block_index = 0");
    await using engine = await migrate();
    await expect.poll(() => engine.syncStatus.migration).toBeUndefined();
    await expectMessage(`matches the old database at ${second!.finalizedBlockIndex! + 1n} blocks`);
  });

  test("is reported as a mismatch at each start with the source", async () => {
    change("UPDATE txos SET value = value + 1 WHERE account_id = ? AND spent_block_index IS NULL", id);
    for (let start = 0; start < 2; start++) {
      messages = [];
      await using _engine = await migrate();
      await expectMessage(`(token 0: expected ${BALANCE + 1n}, found ${BALANCE})`);
      expect(messages.join("\n")).toContain("error: balance mismatch");
    }
  });

  test("stays in the status and the metrics after a mismatch, without blocking the service", async () => {
    change("UPDATE txos SET value = value + 1 WHERE account_id = ? AND spent_block_index IS NULL", id);
    {
      await using engine = await migrate();
      await expect
        .poll(() => engine.syncStatus.migration)
        .toEqual({ unverifiedAccountIds: [], mismatchedAccountIds: [id] });
    }
    await using engine = await open();
    const { sync_status } = await new ApiClient(engine, networkMethods).call("get_wallet_status");
    expect(sync_status.migration).toEqual({ unverified_account_ids: [], mismatched_account_ids: [id] });
    const metrics = new MetricsRegistry();
    observeEngine(engine, metrics, silentLogger);
    expect(await metrics.text()).toContain("wallet_service_migration_mismatches 1");
    await expect.poll(() => engine.syncStatus.isReady).toBe(true);
    expect(await metrics.text()).toContain(
      `chain_source_blocks{role="wallet-service"} ${engine.heights.local}\n`,
    );
    expect(await metrics.text()).not.toMatch(/^chain_not_ready/m);
    await engine.removeAccount(id);
    expect(engine.syncStatus.migration).toBeUndefined();
  });

  test.each([
    [0n, 0n, "info: balance verified: a monitor"],
    [1n, 1n, "error: balance mismatch: a monitor"],
  ])("of a monitor covers only its subaddress %s", async (firstSubaddress, value, message) => {
    const range = { firstSubaddress, numSubaddresses: 1n, firstBlock: 0n };
    const snapshot = {
      ...range,
      label: "a monitor",
      revision: "",
      blockCount: second!.finalizedBlockIndex! + 1n,
      lastSubaddress: firstSubaddress,
      unspent: new Map([[0n, value]]),
    };
    const monitors = [{ ...range, accountKey, name: "", snapshot }];
    await using engine = await open();
    await takeOver(engine, { accounts: [], gifts: [], attempts: [], monitors, [Symbol.dispose]: () => {} });
    await expectMessage(message);
  });

  test("is compared after a restart without the source, once the ledger has the source's blocks", async () => {
    change("UPDATE accounts SET next_block_index = next_block_index + 1");
    {
      await using engine = await migrate();
      await synced(engine, network);
      expect(messages.join("\n")).not.toContain("balance verified");
    }
    network.fund(AccountKey.random().defaultSubaddress, [1n]);
    await using _engine = await open();
    await expectMessage("info: balance verified");
  });
});
