import { AccountKey } from "@mobilecoin-ts/account";
import { openWallet, type Quote } from "@mobilecoin-ts/sdk";
import { keyImagesOf, type Tx } from "@mobilecoin-ts/transaction";
import { describe, expect, onTestFinished, test, vi } from "vitest";
import { memoryDatabase } from "../../testing/test-database.ts";
import {
  createLocalBareSigner,
  FEE,
  ledgerOfStrangers,
  MOB,
  synced,
  testEngine,
} from "../../testing/test-engine.ts";
import type { EngineOptions } from "../open-engine.ts";

const payees = [{ to: AccountKey.random().defaultSubaddress, amount: { value: MOB, tokenId: 0n } }];

/** Opens an account with one output, on a network that forms a block only when the test calls `formBlock`. */
async function setUp(value: bigint, outputs: number) {
  const network = ledgerOfStrangers(200);
  const accountKey = AccountKey.random();
  const accepted = new Map<string, Tx>();
  vi.spyOn(network, "propose").mockImplementation(async (tx) => {
    if (network.refusalOf(tx) === undefined) accepted.set(String(tx.prefix.outputs[0]?.publicKey), tx);
    return { accepted: true, blockCount: 1n };
  });
  const engine = await testEngine({
    network,
    signerFor: createLocalBareSigner,
    pool: new Map([[0n, { outputs, minValue: 2n * MOB }]]),
  });
  onTestFinished(() => engine.close());
  const account = await engine.importAccount({ accountKey });
  await synced(engine, network);
  network.fund(accountKey.defaultSubaddress, [value]);
  return {
    engine,
    account,
    /** Waits until this many transactions have been proposed, and includes them in one block. */
    async formBlock(transactions: number) {
      await expect.poll(() => accepted.size).toBe(transactions);
      const txs = [...accepted.values()];
      accepted.clear();
      network.append(
        txs.flatMap(({ prefix }) => prefix.outputs),
        txs.flatMap(({ signature }) => keyImagesOf(signature)),
      );
      await synced(engine, network);
    },
  };
}

test("pays 50 concurrent withdrawals from a single output within 5 blocks, and reports no split as a deposit", async () => {
  const { engine, account, formBlock } = await setUp(10_000n * MOB, 16);
  const withdrawals = Promise.all(Array.from({ length: 50 }, () => account.pay({ payees })));
  for (const transactions of [1, 16, 16, 16, 2]) await formBlock(transactions);
  for (const { id } of await withdrawals)
    expect((await engine.reads.transactionLog(id)).status).toBe("succeeded");
  expect(account.balances().get(0n)?.unspent).toBe(9_950n * MOB - 51n * FEE);
  expect(await engine.reads.deposits()).toMatchObject([{ amount: { value: 10_000n * MOB } }]);
});

test("fills a larger pool from small outputs, and payments do not consolidate it", async () => {
  const { engine, account, formBlock } = await setUp(10_000n * MOB, 40);
  await formBlock(1);
  await formBlock(2);
  const countUnspent = async () =>
    (await Array.fromAsync(engine.reads.txos(account.id, { status: "unspent" }))).length;
  expect(await countUnspent()).toBe(40);
  expect(
    await Array.fromAsync(engine.reads.txos(account.id, { status: "unspent" }), (txo) => txo.subaddressIndex),
  ).toEqual(Array(40).fill(0n));
  expect(account.balances().get(0n)?.maxSpendable).toBeGreaterThan(8_750n * MOB);
  expect((await account.pay({ payees })).inputs).toHaveLength(1);
});

test("never creates an output below the minimum value", async () => {
  const { engine, account, formBlock } = await setUp(7n * MOB, 16);
  await formBlock(1);
  await account.pay({ payees });
  await formBlock(1);
  const pieces = await Array.fromAsync(
    engine.reads.txos(account.id, { minReceivedBlockIndex: 2n, maxReceivedBlockIndex: 2n }),
  );
  expect(pieces.map(({ amount }) => amount.value >= 2n * MOB)).toEqual([true, true, true]);
});

describe("with 400 MOB and a pool of 24", () => {
  const pool = new Map([[0n, { outputs: 24, minValue: MOB }]]);
  const cold = AccountKey.random().defaultSubaddress;
  const mob = (value: bigint, to = cold) => [{ to, amount: { value, tokenId: 0n } }];

  async function fill(options: Pick<EngineOptions, "merging"> = {}) {
    const network = ledgerOfStrangers(200);
    const accountKey = AccountKey.random();
    const database = memoryDatabase();
    network.fund(accountKey.defaultSubaddress, [400n * MOB]);
    let engine = await testEngine({ network, signerFor: createLocalBareSigner, database, pool, ...options });
    onTestFinished(() => engine.close());
    const { id } = await engine.importAccount({ accountKey });
    const listUnspent = () => Array.fromAsync(engine.reads.txos(id, { status: "unspent" }));
    await expect.poll(() => listUnspent()).toHaveLength(24);
    const account = () => engine.account(id);
    return {
      network,
      accountKey,
      account,
      listUnspent,
      async restart() {
        await synced(engine, network);
        await engine.close();
        engine = await testEngine({ network, signerFor: createLocalBareSigner, database, pool, ...options });
        network.append([]);
        await synced(engine, network);
      },
      /** Returns the number of transactions after a refill, which every payment waits for. */
      async countTransactions() {
        await synced(engine, network);
        await expect(account().pay({ payees: mob(10_000n * MOB) })).rejects.toThrow("insufficient funds");
        return new Set(network.proposed.map(({ prefix }) => String(prefix.outputs[0]?.publicKey))).size;
      },
    };
  }

  test("does not undo an operator's merge, even after a restart", async () => {
    const { account, listUnspent, restart, countTransactions } = await fill();
    const largest = (await listUnspent())
      .sort((a, b) => Number(b.amount.value - a.amount.value))
      .slice(0, 16);
    const value = largest.reduce((sum, { amount }) => sum + amount.value, -FEE);
    await account().pay({ payees: mob(value, account().mainAddress), inputs: largest.map(({ id }) => id) });
    expect(await countTransactions()).toBe(3);
    await restart();
    expect(await countTransactions()).toBe(3);
    await account().pay({ payees: mob(390n * MOB) });
  });

  test.each(["merge", "self-payment"])("does not undo another wallet's %s", async (kind) => {
    const { network, accountKey, countTransactions } = await fill();
    await using wallet = await openWallet({ account: accountKey, network });
    if (kind === "merge") for await (const step of wallet.merge({ amount: 390n * MOB })) await step.approve();
    else await wallet.pay({ to: wallet.address, amount: (await wallet.maxSpendable()).atOnce });
    expect(await countTransactions()).toBe(3);
  });

  test("fills without making an automatic merge necessary", async () => {
    const merging = new Map([[0n, { payable: 390n * MOB, dailyFees: MOB }]]);
    const { account, restart, countTransactions } = await fill({ merging });
    expect(account().balances().get(0n)?.maxSpendable).toBe(392n * MOB - 3n * FEE);
    await restart();
    expect(await countTransactions()).toBe(2);
    await account().pay({ payees: mob(390n * MOB) });
  });

  test("does not split while a sweep runs, and refills from its reserve afterwards", async () => {
    const { network, accountKey, account, listUnspent, countTransactions } = await fill();
    // Leave a pool that is short, with a deposit that could refill it.
    const approve = async ({ merges }: Quote) => {
      expect(merges).toBe(1);
      await using wallet = await openWallet({ account: accountKey, network });
      await (await wallet.pay({ to: cold, amount: (await wallet.maxSpendable()).atOnce })).confirmed();
      network.fund(accountKey.defaultSubaddress, [400n * MOB]);
      expect(await countTransactions()).toBe(3);
    };
    const order = { to: cold, tokenId: 0n, reserve: 3n * MOB, idempotencyKey: "cold" };
    const { id, outputs } = await account().sweep({ ...order, approve });
    expect(outputs).toMatchObject([{ amount: { value: 397n * MOB - 4n * FEE } }]);
    await expect.poll(async () => (await listUnspent()).length).toBeGreaterThan(9);
    expect(await account().sweep(order)).toMatchObject({ id, status: "succeeded" });
  });
});

test("does not split away the fee of a withdrawal of the whole balance", async () => {
  const { account, formBlock } = await setUp(400n * MOB, 24);
  const paying = account.pay({
    payees: [{ ...payees[0]!, amount: { value: 400n * MOB - FEE, tokenId: 0n } }],
  });
  await formBlock(1);
  expect((await paying).inputs).toMatchObject([{ amount: { value: 400n * MOB } }]);
});
