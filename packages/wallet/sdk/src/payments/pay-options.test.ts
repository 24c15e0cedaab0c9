import { AccountKey, burnAddress } from "@mobilecoin-ts/account";
import { beforeEach, expect, expectTypeOf, test } from "vitest";
import { memoryStore } from "../store/memory-store.ts";
import type { MemoryLedger } from "../testing/memory-ledger.ts";
import { FEE, ledgerOfStrangers, MOB, QUICKLY, walletOf } from "../testing/people.ts";
import { openWallet } from "../wallet/open-wallet.ts";
import type { OpenWallet } from "../wallet/opened-wallet.ts";
import type { PayOptions } from "./payee.ts";

const alice = AccountKey.random();
const bob = AccountKey.random();
const customers = [3n, 4n] as const;

let ledger: MemoryLedger;

beforeEach(() => {
  ledger = ledgerOfStrangers();
  for (const customer of customers) ledger.fund(alice.subaddress(customer), [MOB, 2n * MOB]);
});

const heldBy = ({ snapshot }: OpenWallet) =>
  customers.map((customer) => snapshot.balancesBySubaddress().get(customer)?.get(0n)?.total);

test("a payment from one subaddress spends only its outputs, and can return the change to it", async () => {
  ledger.fund(alice.defaultSubaddress, [50n * MOB]);
  await using wallet = await walletOf(alice, ledger);
  const order = { to: bob.defaultSubaddress, amount: 2n * MOB };
  const payOptions = { from: 4n, changeTo: 4n, idempotencyKey: "for the fourth", ...QUICKLY };
  await (await wallet.pay(order, payOptions)).confirmed(QUICKLY);
  await wallet.sync();
  expect(heldBy(wallet)).toEqual([3n * MOB, MOB - FEE]);
  const sent = { kind: "sent", amount: { value: 2n * MOB }, fee: { value: FEE }, payeeCount: 1 };
  expect((await wallet.history({ limit: 2 })).entries).toMatchObject([
    sent,
    { kind: "received", amount: { value: 50n * MOB } },
  ]);
  await expect(wallet.pay(order, { ...payOptions, idempotencyKey: "again" })).rejects.toMatchObject({
    code: "InsufficientFunds",
  });
  // Another device detects that the key was paid, regardless of its source subaddress.
  await using device = await walletOf(alice, ledger);
  await device.sync();
  expect((await device.pay(order, payOptions)).status.state).toBe("paid");
  expect((await device.pay(order, { ...payOptions, from: 3n })).status.state).toBe("paid");
});

test("a payment respects its explicit inputs, maximum input value and tombstone block", async () => {
  await using wallet = await walletOf(alice, ledger);
  const { outputs } = await wallet.sync();
  const [large] = outputs.filter(({ amount }) => amount.value === 2n * MOB);
  const to = bob.defaultSubaddress;
  await (await wallet.pay({ to, amount: 2n }, { inputs: [large!.txOut.publicKey] })).confirmed(QUICKLY);
  await (await wallet.pay({ to, amount: 3n }, { maxInputValue: MOB })).confirmed(QUICKLY);
  const spent = (await wallet.sync()).outputs.filter(({ spentIn }) => spentIn !== undefined);
  expect(spent.map(({ amount }) => amount.value).sort()).toEqual([MOB, 2n * MOB]);
  const payment = await wallet.prepare({ to, amount: 1n }, { tombstoneBlock: 8n });
  expect(payment.tombstoneBlock).toBe(8n);
  await expect(wallet.pay({ to, amount: 1n }, { inputs: [ledger.newest.targetKey] })).rejects.toMatchObject({
    code: "UnknownOutput",
  });
  ledger.fund(alice.defaultSubaddress, [MOB], 1n);
  const other = (await wallet.sync()).outputs.at(-1)!.txOut.publicKey;
  await expect(wallet.pay({ to, amount: 1n }, { inputs: [other] })).rejects.toMatchObject({
    code: "UnknownOutput",
  });
  const twice = { inputs: [other, other] };
  await expect(wallet.pay({ to, amount: 1n, tokenId: 1n }, twice)).rejects.toMatchObject({
    code: "InvalidPayment",
  });
  const crowd = Array.from({ length: 16 }, () => ({ to, amount: 1n }));
  await expect(wallet.pay(crowd)).rejects.toMatchObject({ code: "InvalidPayment" });
});

test("changeTo selects the subaddress that receives the change", async () => {
  await using wallet = await walletOf(alice, ledger);
  const all = { from: 3n, changeTo: 4n, ...QUICKLY };
  await (await wallet.pay({ to: bob.defaultSubaddress, amount: (5n * MOB) / 2n }, all)).confirmed(QUICKLY);
  await wallet.sync();
  expect(heldBy(wallet)).toEqual([0n, (7n * MOB) / 2n - FEE]);
});

test("every call rejects from without changeTo, so that no change is credited as a customer's deposit", async () => {
  await using wallet = await walletOf(alice, ledger);
  const order = { to: bob.defaultSubaddress, amount: MOB };
  const options = { from: 3n, idempotencyKey: "withdrawal" };
  expectTypeOf(options).not.toExtend<PayOptions>();
  for (const call of ["pay", "quote", "review", "checkPayment", "prepare", "prepareUnsigned"] as const) {
    await expect(Reflect.apply(wallet[call], wallet, [order, options])).rejects.toMatchObject({
      code: "InvalidPayment",
      message: expect.stringMatching(/`options.from` requires `changeTo`, because .* looks like a deposit/),
    });
  }
  expect(ledger.proposed).toEqual([]);

  await (await wallet.pay(order, { ...options, changeTo: 0n, ...QUICKLY })).confirmed(QUICKLY);
  await wallet.sync();
  const received = await Array.fromAsync(wallet.receivedOutputs());
  const deposits = received.filter(({ subaddressIndex }) => subaddressIndex === 3n);
  expect(deposits.reduce((sum, { amount }) => sum + amount.value, 0n)).toBe(3n * MOB);
});

test("a burn carries its redemption memo", async () => {
  await using wallet = await walletOf(alice, ledger);
  const redemption = new Uint8Array(64).fill(7);
  const burnt = await wallet.pay({ to: burnAddress(), amount: MOB }, { memos: { redemption } });
  await burnt.confirmed(QUICKLY);
  await wallet.sync();
  expect((await wallet.history()).entries[0]).toMatchObject({
    kind: "burn",
    amount: { value: MOB },
    fee: { value: FEE },
  });
  await expect(
    wallet.pay({ to: bob.defaultSubaddress, amount: MOB }, { memos: { redemption } }),
  ).rejects.toThrow("burn");
});

test.each(["pay", "prepare"] as const)(
  "%s replaces a prepared transaction whose memos differ",
  async (method) => {
    await using wallet = await walletOf(alice, ledger);
    const burn = (byte: number) =>
      [
        { to: burnAddress(), amount: MOB },
        { idempotencyKey: "burn", memos: { redemption: new Uint8Array(64).fill(byte) } },
      ] as const;
    const invoice = (paymentRequestId: bigint) =>
      [{ to: bob.defaultSubaddress, amount: MOB, paymentRequestId }, { idempotencyKey: "invoice" }] as const;
    for (const [first, second] of [
      [burn(1), burn(2)],
      [invoice(1n), invoice(2n)],
    ] as const) {
      const { txHash } = await wallet.prepare(first[0], first[1]);
      expect((await wallet.prepare(first[0], first[1])).txHash).toBe(txHash);
      const replaced = await wallet[method](second[0], second[1]);
      expect(replaced.txHash).not.toBe(txHash);
      await (await wallet.submit(replaced)).confirmed(QUICKLY);
    }
    await using payee = await walletOf(bob, ledger);
    expect([...(await payee.sync()).paidRequests().keys()]).toEqual([2n]);
  },
);

test("prepare replaces a prepared transaction if the fee or the change subaddress differs", async () => {
  await using wallet = await walletOf(alice, ledger);
  const prepare = (options: PayOptions) =>
    wallet.prepare({ to: bob.defaultSubaddress, amount: MOB }, { idempotencyKey: "invoice", ...options });
  await prepare({ fee: MOB });
  expect((await prepare({ fee: FEE })).fee).toBe(FEE);
  await (await wallet.submit(await prepare({ changeTo: 8n }))).confirmed(QUICKLY);
  expect((await wallet.sync()).balancesBySubaddress().has(8n)).toBe(true);
});

test("a watcher receives the current state and then each change", async () => {
  const sums = new Map<string, bigint>();
  const payments: string[] = [];
  await using wallet = await walletOf(alice, ledger);
  wallet.addressAt(3n);
  const end = wallet.watch({
    output: ({ state, output }) => {
      const isSpent = state === "owned" && output.spentIn !== undefined;
      sums.set(output.txOut.publicKey.join(), isSpent ? 0n : output.amount.value);
    },
    payment: ({ status }, built) => payments.push(`${status.state} ${built !== undefined}`),
  });
  const total = () => [...sums.values()].reduce((sum, value) => sum + value, 0n);
  await (await wallet.pay({ to: bob.defaultSubaddress, amount: MOB })).confirmed(QUICKLY);
  expect(total()).toBe((await wallet.sync()).balance().total);
  expect(payments).toEqual(["underWay true", "paid true"]);
  end();
  ledger.fund(alice.defaultSubaddress, [1n]);
  expect((await wallet.sync()).balance().total).toBe(total() + 1n);
});

test("blocks before firstBlock are skipped, until a rescan", async () => {
  const options = { account: alice, network: ledger, store: memoryStore(), subaddresses: customers };
  {
    await using wallet = await openWallet({ ...options, firstBlock: 2n });
    expect((await wallet.sync()).balance().total).toBe(3n * MOB);
  }
  await using wallet = await openWallet({ ...options, rescan: true });
  expect(wallet.blockCount).toBe(0n);
  expect((await wallet.sync()).balance().total).toBe(6n * MOB);
});
