import { AccountKey, encodePrintable, generateMnemonic } from "@mobilecoin-ts/account";
import { beforeEach, describe, expect, test } from "vitest";
import { SdkError } from "../error.ts";
import { memoryStore } from "../store/memory-store.ts";
import type { Store } from "../store/store.ts";
import { MemoryLedger } from "../testing/memory-ledger.ts";
import { openWallet } from "./open-wallet.ts";
import type { OpenWallet } from "./opened-wallet.ts";

const MOB = 10n ** 12n;
const mnemonic = generateMnemonic();
const alice = AccountKey.fromMnemonic(mnemonic);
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

const open = (on = store): Promise<OpenWallet> =>
  openWallet({ account: mnemonic, network: ledger, store: on });

async function paidToBob(): Promise<bigint[]> {
  await using payee = await openWallet({ account: bob, network: ledger });
  await payee.sync();
  return payee.snapshot.outputs.map(({ amount }) => amount.value);
}

describe("an open wallet", () => {
  test("reports its balance as of a block, and pays an encoded address", async () => {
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
    // The earlier snapshot is unchanged.
    expect(before.balance().total).toBe(6n * MOB);
    expect((await wallet.history()).entries.map(({ kind, amount }) => [kind, amount.value])).toEqual([
      ["sent", 2n * MOB],
      ["received", 3n * MOB],
      ["received", 3n * MOB],
    ]);
  });

  test("a confirmed payment is in the stored balance, even if the wallet was not closed", async () => {
    await using wallet = await open();
    await (await wallet.pay(invoice)).confirmed();
    await using next = await open();
    expect(next.snapshot.balance().total).toBe(5n * MOB - 400_000_000n);
  });

  test("restores the state that store() saved, even if the wallet was not closed", async () => {
    await using wallet = await open();
    await wallet.sync();
    ledger.fund(alice.defaultSubaddress, [MOB]);
    await wallet.sync();
    await wallet.save();
    await using next = await open();
    expect(next.snapshot.balance().total).toBe(7n * MOB);
  });

  test("pays several recipients in one transaction", async () => {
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
  test("is made once, across repeated calls, processes and devices", async () => {
    await using wallet = await open();
    const [one, other] = await Promise.all([wallet.pay(invoice, order), wallet.pay(invoice, order)]);
    await Promise.all([one.confirmed(), other.confirmed()]);
    // Retry from another process with the same store, and from a device that has only the recovery phrase.
    await using process = await open();
    expect((await process.pay(invoice, order)).status).toEqual({ state: "paid", blockIndex: 2n });
    await using device = await open(memoryStore());
    await device.sync();
    expect((await device.pay(invoice, order)).status).toEqual({ state: "paid", blockIndex: 2n });
    expect(await paidToBob()).toEqual([MOB]);
  });

  test("is made once if two devices send it concurrently from different inputs", async () => {
    ledger.fate = "forgotten";
    const devices = await Promise.all([open(), open(memoryStore())]);
    // The second device's older output is reserved by another payment.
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

  test("rejects reuse of the key for a different payment", async () => {
    await using wallet = await open();
    await wallet.pay(invoice, order);
    const reused = { code: "IdempotencyKeyReused" };
    await expect(wallet.pay({ ...invoice, amount: 2n }, order)).rejects.toMatchObject(reused);
    await expect(wallet.pay({ ...invoice, to: alice.defaultSubaddress }, order)).rejects.toMatchObject(
      reused,
    );
    // Without the store, the ledger reveals the reuse.
    await using device = await open(memoryStore());
    await device.sync();
    for (const other of [{ amount: 2n }, { to: alice.defaultSubaddress }]) {
      await expect(device.pay({ ...invoice, ...other }, order)).rejects.toMatchObject(reused);
    }
  });

  test("resumes after a crash and reports its outcome", async () => {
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

  test("becomes void if it can never be included, and can then be retried", async () => {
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

  test("can be retried immediately after a node rejects it", async () => {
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

  test("is stored when it is prepared, and sent only when it is submitted", async () => {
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

test("rejects a key that another device has used, even before the first sync", async () => {
  await using wallet = await open();
  await (await wallet.pay(invoice, order)).confirmed();
  await using device = await open(memoryStore());
  const reused = { code: "IdempotencyKeyReused" };
  // Try an amount above the remaining balance, and one within it.
  await expect(device.pay({ ...invoice, amount: 6n * MOB }, order)).rejects.toMatchObject(reused);
  await using other = await open(memoryStore());
  await expect(other.pay({ ...invoice, amount: 2n }, order)).rejects.toMatchObject(reused);
});

test("a store failure after submission does not invite a retry", async () => {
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

test("a damaged store is reported and rebuilt from the ledger, and nothing is paid twice", async () => {
  const before = await open();
  await (await before.pay(invoice, order)).confirmed();
  await before.sync();
  await before.close();
  for (const name of await store.names("")) await store.update(name, (bytes) => bytes?.fill(7, 40, 60));
  await using after = await open();
  expect(after.rebuilt).toEqual(["account", "offered-output", "offers", "payment-index", "payment"]);
  expect((await after.pay(invoice, order)).status).toEqual({ state: "paid", blockIndex: 2n });
  expect(await paidToBob()).toEqual([MOB]);
});

test("a new listener receives the current snapshot first", async () => {
  await using wallet = await open();
  const known = await wallet.sync();
  for await (const event of wallet.events()) {
    expect(event).toEqual({ type: "snapshot", snapshot: known });
    break;
  }
});

test("listeners receive account updates and connection failures", async () => {
  await using wallet = await open();
  const reported: string[] = [];
  const networkState = ledger.networkState.bind(ledger);
  const stop = new AbortController();
  for await (const event of wallet.events({ pollInterval: 1, signal: stop.signal })) {
    reported.push(event.type === "payment" ? `payment ${event.payment.status.state}` : event.type);
    if (event.type === "snapshot" && !reported.includes("unreachable")) {
      ledger.networkState = async () => {
        throw new SdkError("NodeUnavailable", "down");
      };
    }
    if (event.type === "unreachable" && reported.filter((one) => one === "unreachable").length === 1) {
      ledger.networkState = networkState;
      void wallet.pay(invoice);
    }
    if (event.type === "payment" && event.payment.status.state === "paid") stop.abort();
  }
  expect(reported).toEqual(
    expect.arrayContaining(["snapshot", "unreachable", "payment underWay", "payment paid"]),
  );
});
