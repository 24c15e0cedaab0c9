import { AccountKey } from "@mobilecoin-ts/account";
import { systemRandom } from "@mobilecoin-ts/curve";
import { LocalRingSigner, signUnsignedTx, syncTxos } from "@mobilecoin-ts/transaction/offline";
import { expect, onTestFinished, test } from "vitest";
import { eventually } from "../../testing/eventually.ts";
import { FEE, inStep, ledgerOfStrangers, MOB, testEngine } from "../../testing/test-engine.ts";

const owner = AccountKey.random();
const payees = [{ to: AccountKey.random().defaultSubaddress, amount: { value: MOB, tokenId: 0n } }];

/** Opens an account with a single output of 5 MOB, on a network that accepts transactions but never includes them. */
async function setUp(kind: "full" | "viewOnly") {
  const network = ledgerOfStrangers();
  network.fund(owner.defaultSubaddress, [5n * MOB]);
  network.fate = "forgotten";
  const engine = await testEngine({ network });
  onTestFinished(() => engine.close());
  const account = await engine.importAccount(
    kind === "full" ? { accountKey: owner } : { viewAccountKey: owner.viewAccountKey() },
  );
  await inStep(engine, network);
  return {
    ...{ network, engine, account },
    balance: () => account.balances().get(0n),
    async sign() {
      const { log, unsigned } = await account.build({ payees, isUnsigned: true, tombstoneBlock: 20n });
      const tx = signUnsignedTx(unsigned!, { signer: new LocalRingSigner(owner), random: systemRandom });
      return { tx, log: await account.acceptSigned(log.id, tx) };
    },
    async resync() {
      await account.resync();
      await inStep(engine, network);
    },
    supplyKeyImages: () =>
      account.acceptKeyImages(
        syncTxos(owner, { accountId: new Uint8Array(32), txos: account.unsyncedTxos() }).txos,
      ),
  };
}

test.each(["full", "viewOnly"] as const)("a %s account's input is pending after a resync", async (kind) => {
  const { network, engine, account, balance, sign, resync, supplyKeyImages } = await setUp(kind);
  const { id, inputs } = await account.submit((await sign()).log.id);
  await resync();
  if (kind === "viewOnly") await supplyKeyImages();
  expect(balance()).toMatchObject({ pending: 5n * MOB, unspent: 0n, maxSpendable: 0n });
  expect(account.txos({ status: "pending", receivedOnly: true })).toHaveLength(1);
  expect(engine.transactionLog(id).inputs).toEqual(inputs);

  for (let i = 0; i < 20; i++) network.append([]);
  await eventually(() => expect(engine.transactionLog(id).status).toBe("failed"));
  expect(balance()).toMatchObject({ pending: 0n, unspent: 5n * MOB });
});

test("a resync preserves the logged inputs of a signed transaction", async () => {
  const { account, sign, resync } = await setUp("viewOnly");
  const { log } = await sign();
  expect(log.inputs).toHaveLength(1);
  await resync();
  expect((await account.submit(log.id)).inputs).toEqual(log.inputs);
});

test("the input of a transaction from other software is pending once its key image arrives", async () => {
  const { account, balance, sign, resync, supplyKeyImages } = await setUp("viewOnly");
  const { tx } = await sign();
  await resync();
  await account.submit((await account.register({ tx, payees: [], origin: "caller" })).id);
  expect(balance()).toMatchObject({ unverified: 5n * MOB, maxSpendable: 5n * MOB - FEE });
  await supplyKeyImages();
  expect(balance()).toMatchObject({ pending: 5n * MOB, unspent: 0n, maxSpendable: 0n });
});
