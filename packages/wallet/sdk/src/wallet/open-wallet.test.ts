import { AccountKey, encodePrintable, generateMnemonic } from "@mobilecoin-ts/account";
import { beforeEach, describe, expect, test } from "vitest";
import { SdkError } from "../error.ts";
import { memoryStore } from "../store/memory-store.ts";
import type { Store } from "../store/store.ts";
import { MemoryLedger } from "../testing/memory-ledger.ts";
import { openWallet } from "./open-wallet.ts";
import type { OpenWallet } from "./opened-wallet.ts";
import { Wallet } from "./wallet.ts";

const MOB = 10n ** 12n;
const words = generateMnemonic();
const alice = AccountKey.fromMnemonic(words);
const bob = AccountKey.random();
const order = { idempotencyKey: "order-42" };
const invoice = { to: bob.defaultSubaddress, amount: MOB };
const quickly = { pollInterval: 1, resubmitInterval: 5 };

let ledger: MemoryLedger;
let store: Store;

beforeEach(() => {
  ledger = new MemoryLedger();
  ledger.fund(AccountKey.random().defaultSubaddress, Array<bigint>(60).fill(1n));
  ledger.fund(alice.defaultSubaddress, [3n * MOB, 3n * MOB]);
  store = memoryStore();
});

const open = (on = store): Promise<OpenWallet> => openWallet({ account: words, network: ledger, store: on });

async function paidToBob(): Promise<bigint[]> {
  const payee = new Wallet({ account: bob, ledger });
  await payee.sync();
  return payee.outputs.map(({ amount }) => amount.value);
}

describe("an open wallet", () => {
  test("tells what it has as of a block, and pays whom a code names", async () => {
    await using wallet = await open();
    expect(wallet.snapshot.blockCount).toBe(0n);
    const before = await wallet.sync();
    expect(before.balance()).toEqual({ total: 6n * MOB, spendable: 6n * MOB, unverified: 0n });
    const request = {
      address: bob.defaultSubaddress,
      value: 2n * MOB,
      tokenId: 0n,
      memo: "shoes",
      paymentId: 7n,
    };
    const payment = await wallet.pay({ to: encodePrintable({ kind: "paymentRequest", request }) });
    expect(payment).toMatchObject({ purpose: "pay", amount: 2n * MOB, fee: 400_000_000n });
    expect(await payment.confirmed()).toBe(2n);
    expect(await paidToBob()).toEqual([2n * MOB]);
    const after = await wallet.sync();
    expect(after.balance().total).toBe(4n * MOB - 400_000_000n);
    expect(after.at(2n).balance().total).toBe(6n * MOB);
    // What was told before is as it was.
    expect(before.balance().total).toBe(6n * MOB);
    expect(after.activity().map(({ kind, amount }) => [kind, amount])).toEqual([
      ["received", 3n * MOB],
      ["received", 3n * MOB],
      ["sent", 2n * MOB],
    ]);
  });

  test("that is told to store finds all that it knew when it is opened again, though it was not closed", async () => {
    await using wallet = await open();
    await wallet.sync();
    ledger.fund(alice.defaultSubaddress, [MOB]);
    await wallet.sync();
    await wallet.store();
    await using next = await open();
    expect(next.snapshot.balance().total).toBe(7n * MOB);
  });

  test("pays several by one transaction", async () => {
    await using wallet = await open();
    const carol = AccountKey.random();
    const payment = await wallet.pay([
      invoice,
      { to: carol.defaultSubaddress, amount: 2n },
      { ...invoice, amount: 5n },
    ]);
    await payment.confirmed();
    expect(ledger.proposed).toHaveLength(1);
    expect((await paidToBob()).sort()).toEqual([MOB, 5n]);
    expect(payment.recipients).toHaveLength(3);
  });
});

describe("a payment with an idempotency key", () => {
  test("is made once, however often and wherever it is asked for", async () => {
    await using wallet = await open();
    const [one, other] = await Promise.all([wallet.pay(invoice, order), wallet.pay(invoice, order)]);
    await Promise.all([one.confirmed(), other.confirmed()]);
    // Another process with the same store, and a device that shares nothing but the words.
    await using process = await open();
    expect((await process.pay(invoice, order)).status).toEqual({ state: "paid", blockIndex: 2n });
    await using device = await open(memoryStore());
    await device.sync();
    expect((await device.pay(invoice, order)).status).toEqual({ state: "paid", blockIndex: 2n });
    expect(await paidToBob()).toEqual([MOB]);
  });

  test("is made once by devices that pay it at the same moment, from other money", async () => {
    ledger.fate = "forgotten";
    const devices = await Promise.all([open(), open(memoryStore())]);
    // The second has its older money in another payment.
    await devices[1]!.pay({ ...invoice, amount: 1n });
    for (const device of devices) await device.pay(invoice, order);
    ledger.fate = "appended";
    for (const proposed of ledger.proposed.slice(1)) await ledger.propose(proposed);
    expect(await paidToBob()).toEqual([MOB]);
    for (const device of devices) {
      expect(await (await device.payment("order-42"))!.confirmed(quickly)).toBe(2n);
      await device.close();
    }
  });

  test("is no other payment's", async () => {
    await using wallet = await open();
    await wallet.pay(invoice, order);
    const reused = { code: "IdempotencyKeyReused" };
    await expect(wallet.pay({ ...invoice, amount: 2n }, order)).rejects.toMatchObject(reused);
    await expect(wallet.pay({ ...invoice, to: alice.defaultSubaddress }, order)).rejects.toMatchObject(
      reused,
    );
    // Without the store, the ledger tells.
    await using device = await open(memoryStore());
    await device.sync();
    for (const other of [{ amount: 2n }, { to: alice.defaultSubaddress }]) {
      await expect(device.pay({ ...invoice, ...other }, order)).rejects.toMatchObject(reused);
    }
  });

  test("goes on after a crash, and tells its end", async () => {
    ledger.fates.push("neverHeard");
    const crashed = await open();
    const stop = new AbortController();
    const lost = crashed.pay(invoice, {
      ...order,
      signal: stop.signal,
      onRetry: () => stop.abort(new Error("crash")),
    });
    await expect(lost).rejects.toThrow("crash");
    await crashed.close();
    await using restarted = await open();
    expect(restarted.openPayments.map(({ id, status }) => [id, status.state])).toEqual([
      ["order-42", "underWay"],
    ]);
    const payment = await restarted.payment("order-42");
    expect(await payment!.confirmed(quickly)).toBe(2n);
    expect(restarted.openPayments).toEqual([]);
    expect(await paidToBob()).toEqual([MOB]);
  });

  test("that can never be made is void, and may be paid again", async () => {
    ledger.fates.push("forgotten");
    await using wallet = await open();
    const payment = await wallet.pay(invoice, { ...order, resubmitInterval: 1e6 });
    for (let block = 0; block < 50; block++) ledger.append([]);
    await expect(payment.confirmed(quickly)).rejects.toMatchObject({
      code: "TombstonePassed",
      retryable: true,
    });
    expect((await wallet.payment("order-42"))!.status).toEqual({ state: "void", reason: "expired" });
    await (await wallet.pay(invoice, order)).confirmed(quickly);
    expect(await paidToBob()).toEqual([MOB]);
  });

  test("that a node refuses can be paid again at once", async () => {
    ledger.fates.push("rejected");
    await using wallet = await open();
    await expect(wallet.pay(invoice, order)).rejects.toMatchObject({ code: "Rejected" });
    expect((await wallet.payment("order-42"))!.status).toEqual({
      state: "refused",
      result: "InvalidRangeProof",
    });
    await (await wallet.pay(invoice, order)).confirmed(quickly);
    expect(await paidToBob()).toEqual([MOB]);
  });

  test("is stored before it leaves, and leaves when it is submitted", async () => {
    await using wallet = await open();
    const prepared = await wallet.prepare(invoice, order);
    expect([prepared.status.state, ledger.proposed.length]).toEqual(["prepared", 0]);
    await using restarted = await open();
    expect((await restarted.payment("order-42"))!.status.state).toBe("prepared");
    expect(await (await restarted.submit("order-42")).confirmed(quickly)).toBe(2n);
    expect(await (await wallet.submit(prepared)).confirmed(quickly)).toBe(2n);
    expect(await paidToBob()).toEqual([MOB]);
    await expect(wallet.submit("nothing")).rejects.toMatchObject({ code: "UnknownPayment" });
  });
});

test("a key that another device has used is refused before this one has looked at the ledger, too", async () => {
  await using wallet = await open();
  await (await wallet.pay(invoice, order)).confirmed();
  await using device = await open(memoryStore());
  const reused = { code: "IdempotencyKeyReused" };
  // More than is left, and an amount that there is.
  await expect(device.pay({ ...invoice, amount: 6n * MOB }, order)).rejects.toMatchObject(reused);
  await using other = await open(memoryStore());
  await expect(other.pay({ ...invoice, amount: 2n }, order)).rejects.toMatchObject(reused);
});

test("a store that fails once a payment has left is no reason to pay again", async () => {
  const broken = new SdkError("StoreUnavailable", "the disk is gone", { retryable: true });
  const { propose } = ledger;
  let isGone = false;
  ledger.propose = async function (tx) {
    isGone = true;
    return propose.call(this, tx);
  };
  const failing: Store = {
    ...store,
    get: async (name) => {
      if (isGone) throw broken;
      return store.get(name);
    },
  };
  await using wallet = await open(failing);
  const payment = await wallet.pay(invoice);
  expect(payment.status).toEqual({ state: "underWay" });
  expect(await paidToBob()).toEqual([MOB]);
  isGone = false;
  await wallet.sync();
  expect(await payment.confirmed()).toBe(2n);
});

test("a damaged store pays nothing twice, is made anew from the ledger, and says so", async () => {
  const before = await open();
  await (await before.pay(invoice, order)).confirmed();
  await before.sync();
  await before.close();
  for (const name of await store.names("")) await store.update(name, (bytes) => bytes?.fill(7, 40, 60));
  await using after = await open();
  expect(after.rebuilt).toEqual(["account", "offers", "payment-index", "payment"]);
  expect((await after.pay(invoice, order)).status).toEqual({ state: "paid", blockIndex: 2n });
  expect(await paidToBob()).toEqual([MOB]);
});

test("who listens is first told what is known", async () => {
  await using wallet = await open();
  const known = await wallet.sync();
  for await (const event of wallet.events()) {
    expect(event).toEqual({ type: "snapshot", snapshot: known });
    break;
  }
});

test("those who listen are told what happens to the account, and of what cannot be asked", async () => {
  await using wallet = await open();
  const told: string[] = [];
  const networkState = ledger.networkState.bind(ledger);
  const stop = new AbortController();
  for await (const event of wallet.events({ pollInterval: 1, signal: stop.signal })) {
    told.push(event.type === "payment" ? `payment ${event.payment.status.state}` : event.type);
    if (event.type === "snapshot" && !told.includes("unreachable")) {
      ledger.networkState = async () => {
        throw new SdkError("NodeUnavailable", "down");
      };
    }
    if (event.type === "unreachable" && told.filter((one) => one === "unreachable").length === 1) {
      ledger.networkState = networkState;
      void wallet.pay(invoice);
    }
    if (event.type === "payment" && event.payment.status.state === "paid") stop.abort();
  }
  expect(told).toEqual(
    expect.arrayContaining(["snapshot", "unreachable", "payment underWay", "payment paid"]),
  );
});
