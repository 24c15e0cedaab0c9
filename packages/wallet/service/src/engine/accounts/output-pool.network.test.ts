import { AccountKey } from "@mobilecoin-ts/account";
import { keyImagesOf, type Tx } from "@mobilecoin-ts/transaction";
import { expect, onTestFinished, test, vi } from "vitest";
import { eventually } from "../../testing/eventually.ts";
import { FEE, ledgerOfStrangers, MOB, synced, testEngine } from "../../testing/test-engine.ts";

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
  const engine = await testEngine({ network, pool: new Map([[0n, { outputs, minValue: 2n * MOB }]]) });
  onTestFinished(() => engine.close());
  const account = await engine.importAccount({ accountKey });
  await synced(engine, network);
  network.fund(accountKey.defaultSubaddress, [value]);
  return {
    engine,
    account,
    /** Waits until this many transactions have been proposed, and includes them in one block. */
    async formBlock(transactions: number) {
      await eventually(() => expect(accepted.size).toBe(transactions));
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
