import { AccountKey } from "@mobilecoin-ts/account";
import type { MemoryLedger } from "@mobilecoin-ts/sdk/testing";
import { beforeEach, expect, test } from "vitest";
import { depositSource } from "../../api/rest/feeds/deposit-source.ts";
import { startingCursor } from "../../api/rest/feeds/starting-cursor.ts";
import type { DepositCursor, WalletEngine } from "../../model/engine.ts";
import type { Connection } from "../../storage/database/program.ts";
import { memoryDatabase } from "../../testing/test-database.ts";
import { inStep, ledgerOfStrangers, MOB, synced, testEngine } from "../../testing/test-engine.ts";

const exchange = AccountKey.random();
const other = AccountKey.random();

let network: MemoryLedger;
let database: Connection;
/** A reader that stores its cursor and records the amounts that it has seen. */
let seen: bigint[];
let cursor: DepositCursor | undefined;

beforeEach(() => {
  network = ledgerOfStrangers();
  database = memoryDatabase();
  seen = [];
  cursor = undefined;
});

const open = () => testEngine({ network, database });

/** Reads until this many deposits have been seen. */
async function readOn(engine: WalletEngine, count: number): Promise<void> {
  while (seen.length < count) {
    await engine.nextDeposit(cursor, AbortSignal.timeout(5_000));
    for (const deposit of await engine.reads.deposits(cursor, 2)) {
      seen.push(deposit.amount.value);
      cursor = deposit.cursor;
    }
  }
}

test("lists each deposit once and in ledger order, across restarts and rescans", async () => {
  const engine = await open();
  const [account, second] = [
    await engine.importAccount({ accountKey: exchange }, { nextSubaddressIndex: 4n }),
    await engine.importAccount({ accountKey: other }),
  ];
  // The feed does not wait for an account whose import is still in progress.
  await synced(engine, network);
  network.fund(exchange.subaddress(3n), [1n, 2n]);
  network.fund(other.defaultSubaddress, [3n]);
  network.fund(exchange.subaddress(2n), [4n]);
  await readOn(engine, 4);
  // This pays an address that is assigned later.
  network.fund(exchange.subaddress(4n), [5n]);
  network.fund(exchange.subaddress(2n), [6n]);
  await readOn(engine, 5);
  expect((await account.assignAddress("late", 4n)).subaddressIndex).toBe(4n);
  await readOn(engine, 6);
  expect((await engine.reads.deposits()).at(-1)).toMatchObject({
    comment: "late",
    subaddressIndex: 4n,
    blockIndex: 4n,
  });
  await Promise.all([account.resync(), second.resync()]);
  network.fund(exchange.subaddress(2n), [7n]);
  await readOn(engine, 7);
  await engine.close();

  network.fund(exchange.subaddress(2n), [8n]);
  await using again = await open();
  await readOn(again, 8);
  expect(seen).toEqual([1n, 2n, 3n, 4n, 6n, 5n, 7n, 8n]);
  expect(await again.reads.deposits()).toHaveLength(8);
  await expect(again.reads.deposits("7-0000000000000000")).rejects.toMatchObject({ code: "UnknownCursor" });
});

test("change is not a deposit, even if the transaction logs are lost", async () => {
  network.fund(exchange.subaddress(2n), [3n * MOB]);
  const open = (database: Connection) => testEngine({ network, database });
  const options = { nextSubaddressIndex: 4n };
  const engine = await open(database);
  const account = await engine.importAccount({ accountKey: exchange }, options);
  await inStep(engine, network);
  const order = { payees: [{ to: other.defaultSubaddress, amount: { value: MOB, tokenId: 0n } }] };
  await account.pay({ ...order, spendSubaddress: 2n });
  await inStep(engine, network);
  network.fund(exchange.subaddress(3n), [7n]);
  await readOn(engine, 2);
  await engine.close();
  await using restored = await open(memoryDatabase());
  await restored.importAccount({ accountKey: exchange }, options);
  cursor = undefined;
  await readOn(restored, 4);
  expect(seen).toEqual([3n * MOB, 7n, 3n * MOB, 7n]);
});

test("a cursor resumes on a service that learns of an address late, and redelivery is opt-in until then", async () => {
  for (const [index, value] of [
    [2n, 1n],
    [3n, 2n],
    [2n, 3n],
  ] as const)
    network.fund(exchange.subaddress(index), [value]);
  await using first = await open();
  await first.importAccount({ accountKey: exchange }, { nextSubaddressIndex: 4n });
  await readOn(first, 3);
  network.fund(exchange.subaddress(2n), [4n]);

  await using restored = await testEngine({ network });
  const account = await restored.importAccount({ accountKey: exchange }, { nextSubaddressIndex: 3n });
  const source = depositSource(restored);
  await expect(startingCursor(source, cursor, true)).rejects.toMatchObject({ retryable: true });
  await synced(restored, network);
  await expect(startingCursor(source, cursor, false)).rejects.toThrow(/assign the missing addresses/);
  expect(await startingCursor(source, cursor, true)).toBeUndefined();
  expect(await source.read(undefined, 1)).toEqual(await depositSource(first).read(undefined, 1));

  await account.setNextSubaddressIndex(4n);
  await synced(restored, network);
  expect(await startingCursor(source, cursor, true)).toBe(cursor);
  await readOn(restored, 4);
  expect(seen).toEqual([1n, 2n, 3n, 4n]);
  expect(await restored.reads.deposits(cursor)).toEqual([]);
});
