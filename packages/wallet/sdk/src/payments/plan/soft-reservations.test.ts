import { AccountKey } from "@mobilecoin-ts/account";
import { bytesToHex } from "@mobilecoin-ts/crypto";
import { signTransaction, txSignRequestFile, txSignResponseFile } from "@mobilecoin-ts/transaction/offline";
import { beforeEach, describe, expect, test } from "vitest";
import { memoryStore } from "../../store/memory-store.ts";
import type { MemoryLedger } from "../../testing/memory-ledger.ts";
import { FEE, ledgerOfStrangers, MOB } from "../../testing/people.ts";
import { openWallet } from "../../wallet/open-wallet.ts";
import type { Payment } from "../payment.ts";

const alice = AccountKey.random();
const bob = AccountKey.random();
const toBob = (amount: bigint) => ({ to: bob.defaultSubaddress, amount });

let network: MemoryLedger;

beforeEach(() => {
  network = ledgerOfStrangers();
  network.fund(alice.defaultSubaddress, [3n * MOB, 3n * MOB]);
});

const sign = async (payment: Payment) =>
  txSignResponseFile.format(signTransaction(alice, txSignRequestFile.parse(await payment.signingRequest())));

async function bobsBalance(): Promise<bigint> {
  await using wallet = await openWallet({ account: bob, network });
  return (await wallet.sync()).balance().total;
}

describe("soft reservations", () => {
  test("concurrently prepared payments select different inputs, and all land", async () => {
    await using wallet = await openWallet({ account: alice, network, softReservations: true });
    const payments = await Promise.all([wallet.prepare(toBob(MOB)), wallet.prepare(toBob(2n * MOB))]);
    expect(new Set(payments.flatMap(({ keyImages }) => keyImages.map(bytesToHex))).size).toBe(2);
    for (const payment of payments) await (await wallet.submit(payment)).confirmed();
    expect(await bobsBalance()).toBe(3n * MOB);
  });

  test("an abandoned unsigned payment does not lock funds, and becomes void once its input is spent", async () => {
    await using wallet = await openWallet({ account: alice, network, softReservations: true });
    const abandoned = await wallet.prepareUnsigned(toBob(MOB));
    expect((await wallet.sync()).balance().spendable).toBe(6n * MOB);
    await (await wallet.pay(toBob(6n * MOB - FEE))).confirmed();
    await wallet.sync();
    expect((await wallet.payment(abandoned.id))?.status.state).toBe("void");
  });
});

describe("spendsUnverified", () => {
  const openViewOnly = (store = memoryStore()) =>
    openWallet({ account: alice.viewAccountKey(), network, store, spendsUnverified: true });

  test("builds from outputs without key images, and learns them from the signature after a restart", async () => {
    const store = memoryStore();
    const signed: string[] = [];
    {
      await using wallet = await openViewOnly(store);
      for (const amount of [MOB, 2n * MOB])
        signed.push(await sign(await wallet.prepareUnsigned(toBob(amount))));
      await expect(wallet.prepareUnsigned(toBob(6n * MOB))).rejects.toMatchObject({
        code: "InsufficientFunds",
      });
    }
    await using wallet = await openViewOnly(store);
    for (const file of signed) await (await wallet.submit(await wallet.acceptSigned(file))).confirmed();
    expect(await bobsBalance()).toBe(3n * MOB);
    expect((await wallet.sync()).balance()).toMatchObject({ total: 0n, unverified: 3n * MOB - 2n * FEE });
  });

  test("an input that was already spent makes the payment void, and is not selected again", async () => {
    await using owner = await openWallet({ account: alice, network });
    await (await owner.pay(toBob(6n * MOB - FEE))).confirmed();
    await using wallet = await openViewOnly();
    const stale = await wallet.prepareUnsigned(toBob(5n * MOB));
    await wallet.acceptSigned(await sign(stale));
    await wallet.sync();
    expect((await wallet.payment(stale.id))?.status.state).toBe("void");
    await expect(wallet.prepareUnsigned(toBob(MOB))).rejects.toMatchObject({ code: "InsufficientFunds" });
  });

  test("accepts unverified outputs as explicit inputs", async () => {
    await using wallet = await openViewOnly();
    const inputs = [(await wallet.sync()).unverified[0]!.txOut.publicKey];
    const { id } = await wallet.prepareUnsigned(toBob(MOB), { inputs });
    expect(await wallet.transaction(id)).toMatchObject({ inputs });
  });
});
