import { AccountKey } from "@mobilecoin-ts/account";
import type { MemoryLedger } from "@mobilecoin-ts/sdk/testing";
import { beforeEach, describe, expect, test } from "vitest";
import type { ServiceAccount, TransactionLog, WalletEngine } from "../model/engine.ts";
import type { Connection } from "../storage/database/program.ts";
import { RecordStore } from "../storage/database/record-store.ts";
import { memoryDatabase } from "../testing/test-database.ts";
import { FEE, inStep, ledgerOfStrangers, MOB, testEngine } from "../testing/test-engine.ts";

const exchange = AccountKey.random();
const bob = AccountKey.random();

let network: MemoryLedger;
let database: Connection;

beforeEach(() => {
  network = ledgerOfStrangers();
  database = memoryDatabase();
});

const open = () => testEngine({ network, database });

/** Returns the MOB balance, omitting the fields that are zero. */
function balanceOf(account: ServiceAccount, balances = account.balances()) {
  return Object.fromEntries(Object.entries(balances.get(0n) ?? {}).filter(([, value]) => value !== 0n));
}

async function ended(engine: WalletEngine, { id }: TransactionLog): Promise<TransactionLog> {
  for (;;) {
    const log = await engine.reads.transactionLog(id);
    if (log.status !== "pending") return log;
    await new Promise((resolve) => setTimeout(resolve, 5));
  }
}

describe("an engine", () => {
  test("keeps accounts, addresses and balances across a restart", async () => {
    const ids: string[] = [];
    {
      await using engine = await open();
      const account = await engine.importAccount({ accountKey: exchange }, { name: "hot" });
      const created = await engine.createAccount({ name: "new" });
      ids.push(account.id, created.id);
      const customer = await account.assignAddress("customer 7");
      expect(customer.subaddressIndex).toBe(2n);
      network.fund(customer.address, [MOB, 2n * MOB]);
      await inStep(engine, network);
      expect(balanceOf(account)).toEqual({ unspent: 3n * MOB, maxSpendable: 3n * MOB - FEE });
      expect(balanceOf(account, await engine.reads.balancesOf(account.id, 2n))).toEqual(balanceOf(account));
      expect(balanceOf(account, await engine.reads.balancesOf(account.id, 0n))).toEqual({});
      expect(await engine.reads.findAddress(exchange.subaddress(2n))).toMatchObject({
        comment: "customer 7",
        subaddressIndex: 2n,
      });
      await expect(engine.importAccount({ accountKey: exchange })).rejects.toMatchObject({
        code: "AccountExists",
      });
    }
    await using engine = await open();
    expect(engine.accounts.map(({ id, name }) => [id, name])).toEqual([
      [ids[0], "hot"],
      [ids[1], "new"],
    ]);
    const account = engine.account(ids[0]!);
    expect(balanceOf(account).unspent).toBe(3n * MOB);
    expect((await Array.fromAsync(engine.reads.addresses(account.id))).map(({ comment }) => comment)).toEqual(
      [...["Main", "Legacy Change", "customer 7", "Change"]],
    );
    await engine.removeAccount(ids[1]!);
    expect(() => engine.account(ids[1]!)).toThrow(expect.objectContaining({ code: "AccountNotFound" }));
  });

  test("opens only with its passphrase, which can be changed", async () => {
    const engine = await open();
    await engine.createAccount();
    await expect(engine.changePassphrase("wrong", "next")).rejects.toMatchObject({ code: "WrongPassphrase" });
    await engine.changePassphrase("correct horse", "next");
    await engine.close();
    await expect(open()).rejects.toMatchObject({ code: "WrongPassphrase" });
    await using again = await testEngine({ network, database, passphrase: "next" });
    expect(again.accounts).toHaveLength(1);
  });

  test("reports a damaged store without losing any data", async () => {
    const engine = await open();
    await engine.createAccount();
    await engine.close();
    const store = new RecordStore(database);
    const names = (await store.names("")).filter((name) => name !== "keyring");
    const retained = new Map(
      await Promise.all(names.map(async (name) => [name, await store.get(name)] as const)),
    );
    for (const name of names) await store.update(name, (bytes) => bytes?.fill(7, 40));
    for (let time = 0; time < 2; time++) {
      await expect(open()).rejects.toMatchObject({ code: "StoreDamaged" });
    }
    for (const [name, bytes] of retained) await store.update(name, () => bytes);
    await using restored = await open();
    expect(restored.accounts).toHaveLength(1);
  });
});

describe("a payment", () => {
  let engine: WalletEngine;
  let account: ServiceAccount;

  beforeEach(async () => {
    for (const index of [2n, 3n]) network.fund(exchange.subaddress(index), [MOB, 2n * MOB]);
    engine = await open();
    account = await engine.importAccount({ accountKey: exchange }, { nextSubaddressIndex: 4n });
    await inStep(engine, network);
    return () => engine.close();
  });

  const payees = [{ to: bob.defaultSubaddress, amount: { value: MOB / 2n, tokenId: 0n } }];

  test("is logged, and its inputs are pending until it is in the ledger", async () => {
    network.fates.push("forgotten");
    const log = await account.pay({ payees, idempotencyKey: "withdrawal 1", comment: "to Bob" });
    expect(log).toMatchObject({ status: "pending", comment: "to Bob", fee: { value: FEE, tokenId: 0n } });
    expect(balanceOf(account)).toMatchObject({ pending: MOB, unspent: 5n * MOB });
    expect(
      (await Array.fromAsync(engine.reads.txos(account.id, { status: "pending" }))).map(({ id }) => id),
    ).toContain(log.inputs[0]!.txoId);
    await network.propose(network.proposed[0]!);
    expect(await ended(engine, log)).toMatchObject({ status: "succeeded", finalizedBlockIndex: 3n });
    expect(balanceOf(account)).toEqual({
      ...{ spent: MOB, secreted: MOB / 2n, unspent: 5n * MOB + MOB / 2n - FEE },
      maxSpendable: 5n * MOB + MOB / 2n - 2n * FEE,
    });
    expect(await engine.reads.txo({ id: log.outputs[0]!.txoId })).toMatchObject({ status: "secreted" });
    expect(await engine.reads.txo({ id: log.change[0]!.txoId })).toMatchObject({ status: "unspent" });
    expect(await account.pay({ payees, idempotencyKey: "withdrawal 1" })).toMatchObject({ id: log.id });
    expect(await Array.fromAsync(engine.reads.transactionLogs({ accountId: account.id }))).toHaveLength(1);
  });

  test("or a sweep accepts a key that the SDK rejects as incomplete", async () => {
    const paid = await account.pay({ payees, idempotencyKey: "order-undefined" });
    expect(await ended(engine, paid)).toMatchObject({ status: "succeeded" });
    const sweep = { to: bob.defaultSubaddress, tokenId: 0n, idempotencyKey: "sweep-undefined" };
    expect(await ended(engine, await account.sweep(sweep))).toMatchObject({ status: "succeeded" });
  });

  test("from one subaddress does not touch the funds of other subaddresses", async () => {
    await account.requireSpendSubaddress(true);
    await expect(account.pay({ payees })).rejects.toMatchObject({ code: "SpendSubaddressRequired" });
    await ended(engine, await account.pay({ payees, spendSubaddress: 3n }));
    expect([
      balanceOf(account, await engine.reads.balancesOf(account.id, 2n)).unspent,
      balanceOf(account, await engine.reads.balancesOf(account.id, 3n)).unspent,
    ]).toEqual([3n * MOB, 3n * MOB - MOB / 2n - FEE]);
  });

  test("that can never land is marked as permanently failed", async () => {
    network.fates.push("forgotten");
    const log = await account.pay({ payees, tombstoneBlock: 5n });
    for (let block = 0; block < 3; block++) network.append([]);
    expect(await ended(engine, log)).toMatchObject({ status: "failed" });
    expect(balanceOf(account).unspent).toBe(6n * MOB);
    await expect(account.submit(log.id)).rejects.toMatchObject({ code: "TransactionFailed" });
  });

  test("can be built first, and submitted after a restart", async () => {
    const { log, tx, inputs, outputs, change } = await account.build({ payees });
    expect([log.status, inputs.length, outputs.length, change.length]).toEqual(["signed", 1, 1, 1]);
    expect(await engine.transaction(log.id)).toEqual(tx);
    expect(network.proposed).toEqual([]);
    await engine.close();
    engine = await open();
    const sent = await engine.accounts[0]!.submit(log.id, { comment: "later" });
    expect(await ended(engine, sent)).toMatchObject({ status: "succeeded", comment: "later" });
  });
});
