import { AccountKey } from "@mobilecoin-ts/account";
import { compareBytes } from "@mobilecoin-ts/crypto";
import { systemRandom } from "@mobilecoin-ts/curve";
import { keyImagesOf } from "@mobilecoin-ts/transaction";
import { LocalRingSigner, signUnsignedTx, syncTxos } from "@mobilecoin-ts/transaction/offline";
import { expect, onTestFinished, test, vi } from "vitest";
import { memoryDatabase } from "../../testing/test-database.ts";
import { FEE, inStep, ledgerOfStrangers, MOB, synced, testEngine } from "../../testing/test-engine.ts";
import { StoredKeyImages } from "../wallet/stored-key-images.ts";

const owner = AccountKey.random();
const payees = [{ to: AccountKey.random().defaultSubaddress, amount: { value: MOB, tokenId: 0n } }];

/** The change of a payment from the output of 5 MOB. */
const CHANGE = 4n * MOB - FEE;

/** Opens an account with an output of 5 MOB, on a network that accepts transactions but does not include them. */
async function setUp(kind: "full" | "viewOnly", network = ledgerOfStrangers()) {
  network.fund(owner.defaultSubaddress, [5n * MOB]);
  network.fate = "forgotten";
  const database = memoryDatabase();
  const engine = await testEngine({ network, database });
  onTestFinished(() => engine.close());
  const account = await engine.importAccount(
    kind === "full" ? { accountKey: owner } : { viewAccountKey: owner.viewAccountKey() },
  );
  await inStep(engine, network);
  return {
    network,
    database,
    engine,
    account,
    balance: () => account.balances().get(0n),
    async sign() {
      const { log, unsigned } = await account.build({ payees, isUnsigned: true, tombstoneBlock: 20n });
      const tx = signUnsignedTx(unsigned!, { signer: new LocalRingSigner(owner), random: systemRandom });
      return { tx, log: await account.acceptSigned(log.id, tx) };
    },
    async resync() {
      await account.resync();
      await synced(engine, network);
    },
    supplyKeyImages: () =>
      account.acceptKeyImages(
        syncTxos(owner, { accountId: new Uint8Array(32), txos: account.unsyncedTxos() }).txos,
      ),
  };
}

test.each(["full", "viewOnly"] as const)("a %s account's input is pending after a resync", async (kind) => {
  const { network, engine, account, balance, sign, resync } = await setUp(kind);
  const { id, inputs } = await account.submit((await sign()).log.id);
  await resync();
  expect(balance()).toMatchObject({ pending: 5n * MOB, unspent: 0n, maxSpendable: 0n });
  expect(
    await Array.fromAsync(engine.reads.txos(account.id, { status: "pending", receivedOnly: true })),
  ).toHaveLength(1);
  expect((await engine.reads.transactionLog(id)).inputs).toEqual(inputs);

  for (let i = 0; i < 20; i++) network.append([]);
  await expect.poll(async () => (await engine.reads.transactionLog(id)).status).toBe("failed");
  expect(balance()).toMatchObject({ pending: 0n, unspent: 5n * MOB });
});

test("the input of a landed transaction stays spent after every resync", async () => {
  const { network, engine, account, balance, sign, resync } = await setUp("viewOnly");
  network.fate = "appended";
  const { id } = await account.submit((await sign()).log.id);
  await expect.poll(async () => (await engine.reads.transactionLog(id)).status).toBe("succeeded");
  for (let round = 0; round < 2; round++) {
    await resync();
    expect(balance()).toMatchObject({ spent: 5n * MOB, unverified: CHANGE, unspent: 0n, pending: 0n });
  }
});

test("a spent input is not counted while a resync has yet to apply its key image", async () => {
  const { network, engine, account, balance, sign } = await setUp("viewOnly");
  network.fate = "appended";
  const { id } = await account.submit((await sign()).log.id);
  await expect.poll(async () => (await engine.reads.transactionLog(id)).status).toBe("succeeded");
  const released = Promise.withResolvers<void>();
  const { apply } = StoredKeyImages.prototype;
  const held = vi.spyOn(StoredKeyImages.prototype, "apply");
  onTestFinished(() => held.mockRestore());
  await account.resync();
  held.mockImplementation(function (this: StoredKeyImages, signal) {
    return released.promise.then(() => apply.call(this, signal));
  });
  try {
    await expect
      .poll(async () => await Array.fromAsync(engine.reads.txos(account.id, { receivedOnly: true })))
      .toHaveLength(2);
    expect(balance()).toMatchObject({ unverified: CHANGE, unspent: 0n, pending: 0n });
  } finally {
    released.resolve();
  }
});

test("the input of a transaction that was submitted elsewhere is unverified after a resync", async () => {
  const { network, engine, account, balance, resync } = await setUp("viewOnly");
  const { log, unsigned } = await account.build({ payees, isUnsigned: true });
  network.fate = "appended";
  await network.propose(
    signUnsignedTx(unsigned!, { signer: new LocalRingSigner(owner), random: systemRandom }),
  );
  await expect.poll(async () => (await engine.reads.transactionLog(log.id)).status).toBe("succeeded");
  await resync();
  expect(balance()).toMatchObject({ unverified: 5n * MOB + CHANGE });
  expect(account.unsyncedTxos()).toHaveLength(2);
});

test("a restart during a resync keeps the input of a landed transaction spent", async () => {
  const { network, database, engine, account, sign } = await setUp("viewOnly");
  network.fate = "appended";
  const { id } = await account.submit((await sign()).log.id);
  await expect.poll(async () => (await engine.reads.transactionLog(id)).status).toBe("succeeded");
  await account.resync();
  await engine.close();

  await using restarted = await testEngine({ network, database });
  await inStep(restarted, network);
  expect(restarted.account(account.id).balances().get(0n)).toMatchObject({
    spent: 5n * MOB,
    unverified: CHANGE,
  });
});

test("a transaction that was signed before a resync spends its input when it is submitted", async () => {
  const { network, engine, account, balance, sign, resync } = await setUp("viewOnly");
  const { log } = await sign();
  await resync();
  expect(balance()).toMatchObject({ unverified: 5n * MOB });
  network.fate = "appended";
  await account.submit(log.id);
  await synced(engine, network);
  expect(balance()).toMatchObject({ spent: 5n * MOB, unverified: CHANGE });
});

test("a resync discards imported key images, and gives none to an output that is only a ring member", async () => {
  // The ledger has exactly one ring, so it contains all of the account's outputs.
  const ledger = ledgerOfStrangers(6);
  for (let i = 0; i < 4; i++) ledger.fund(owner.defaultSubaddress, [5n * MOB]);
  const { network, engine, account, balance, resync, supplyKeyImages } = await setUp("viewOnly", ledger);
  await supplyKeyImages();
  // Rings are sorted by public key, so the account's other outputs precede the input.
  const [input] = (await Array.fromAsync(engine.reads.txos(account.id))).toSorted((a, b) =>
    compareBytes(b.txOut.publicKey, a.txOut.publicKey),
  );
  const { log, unsigned } = await account.build({ payees, isUnsigned: true, inputs: [input!.id] });
  const tx = signUnsignedTx(unsigned!, { signer: new LocalRingSigner(owner), random: systemRandom });
  network.fate = "appended";
  await account.submit(log.id, { tx });
  await expect.poll(async () => (await engine.reads.transactionLog(log.id)).status).toBe("succeeded");

  await resync();
  expect(balance()).toMatchObject({ spent: 5n * MOB, unverified: CHANGE + 20n * MOB, unspent: 0n });
  expect(
    (await Array.fromAsync(engine.reads.txos(account.id))).filter(({ keyImage }) => keyImage !== undefined),
  ).toMatchObject([{ id: input!.id, keyImage: keyImagesOf(tx.signature)[0] }]);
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
