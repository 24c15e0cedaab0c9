import { AccountKey } from "@mobilecoin-ts/account";
import { beforeEach, expect, test, vi } from "vitest";
import { SdkError } from "../error.ts";
import { memoryStore } from "../store/memory-store.ts";
import type { Store } from "../store/store.ts";
import type { MemoryLedger } from "../testing/memory-ledger.ts";
import { ledgerOfStrangers, MOB, QUICKLY, walletOf } from "../testing/people.ts";
import { openWallet } from "../wallet/open-wallet.ts";

const alice = AccountKey.random();
const invoice = { to: AccountKey.random().defaultSubaddress, amount: MOB };
const order = { idempotencyKey: "order-42" };
const slowly = { ...order, resubmitInterval: 1e6 };

let ledger: MemoryLedger;
let store: Store;

beforeEach(() => {
  ledger = ledgerOfStrangers();
  ledger.fund(alice.defaultSubaddress, [3n * MOB, 3n * MOB]);
  store = memoryStore();
});

test("another process sees a payment as paid even if its change goes to an untracked subaddress", async () => {
  ledger.fates.push("forgotten");
  await using wallet = await walletOf(alice, ledger, store);
  await wallet.sync();
  await wallet.pay(invoice, { ...slowly, changeTo: 50_000n });
  await using other = await openWallet({ account: alice, network: ledger, store, gapLimit: 0n });
  const payment = await other.payment("order-42");
  expect(await payment!.confirmed(QUICKLY)).toBe(2n);
});

test("resubmitInterval still applies after pay has resolved", async () => {
  ledger.fates.push("forgotten", "forgotten", "forgotten");
  await using wallet = await walletOf(alice, ledger, store);
  const payment = await wallet.pay(invoice, { ...order, resubmitInterval: 1 });
  await payment.confirmed({ pollInterval: 1, signal: AbortSignal.timeout(4_000) });
  expect(ledger.proposed).toHaveLength(4);
});

test("a payment is either discarded or submitted, never both", async () => {
  await using wallet = await walletOf(alice, ledger, store);
  for (const first of ["submit", "discard"] as const) {
    const { id } = await wallet.prepare(invoice);
    const before = ledger.proposed.length;
    const second = first === "submit" ? "discard" : "submit";
    const outcomes = await Promise.allSettled([wallet[first](id), wallet[second](id)]);
    expect(outcomes.map(({ status }) => status).sort()).toEqual(["fulfilled", "rejected"]);
    const isGivenUp = outcomes[first === "discard" ? 0 : 1]!.status === "fulfilled";
    expect(ledger.proposed.length - before).toBe(isGivenUp ? 0 : 1);
  }
});

test("a payment that is prepared again after expiry or rejection waits to be submitted", async () => {
  ledger.fates.push("forgotten", "rejected");
  await using wallet = await walletOf(alice, ledger, store);
  const expired = await wallet.pay(invoice, slowly);
  for (let block = 0; block < 50; block++) ledger.append([]);
  await expect(expired.confirmed(QUICKLY)).rejects.toMatchObject({ code: "TombstonePassed" });
  expect((await wallet.prepare(invoice, order)).status.state).toBe("prepared");
  await expect(wallet.submit("order-42")).rejects.toMatchObject({ code: "Rejected" });
  const again = await wallet.prepare(invoice, order);
  expect(again.status.state).toBe("prepared");
  await using restarted = await walletOf(alice, ledger, store);
  await (await restarted.pay({ ...invoice, amount: 1n })).confirmed(QUICKLY);
  expect(ledger.proposed).toHaveLength(3);
  // The node that rejected the earlier transaction still has it.
  expect((await wallet.discard(again)).status.state).toBe("abandoned");
  // The other process discovers this before it pays.
  await restarted.pay({ ...invoice, amount: 2n });
  expect(restarted.openPayments.map(({ id }) => id)).not.toContain("order-42");
});

test("a payment's outcome is recorded later if the store fails", async () => {
  let failures = 0;
  let isFull = false;
  const filling: Store = {
    ...store,
    update: async (name, change) => {
      if (!isFull) return store.update(name, change);
      failures++;
      throw new SdkError("StoreFull", "full", { retryable: true });
    },
  };
  ledger.fates.push("forgotten");
  await using wallet = await walletOf(alice, ledger, filling);
  await wallet.pay(invoice, slowly);
  isFull = true;
  await ledger.propose(ledger.proposed[0]!);
  await vi.waitFor(() => expect(failures).toBeGreaterThan(0), 60_000);
  isFull = false;
  await wallet.sync();
  expect((await wallet.payment("order-42"))!.status).toEqual({ state: "paid", blockIndex: 2n });
});

test("issued subaddresses survive a killed process", async () => {
  const known = await walletOf(alice, ledger, store);
  await known.sync();
  await known.close();
  const killed = await walletOf(alice, ledger, store);
  killed.trackSubaddresses(4711n);
  const address = killed.addressAt(4711n);
  const update = vi.spyOn(store, "update");
  await killed.sync();
  await vi.waitFor(() => expect(update).toHaveBeenCalled(), 60_000);
  ledger.fund(address, [5n]);
  await using restarted = await walletOf(alice, ledger, store);
  expect((await restarted.sync()).balance().total).toBe(6n * MOB + 5n);
});

test("a caller that waits for a payment is notified when the wallet closes", async () => {
  ledger.fate = "forgotten";
  const wallet = await walletOf(alice, ledger, store);
  const payment = await wallet.pay(invoice, slowly);
  const assertion = expect(payment.confirmed(QUICKLY)).rejects.toMatchObject({ code: "OutcomeUnknown" });
  await wallet.close();
  await assertion;
});
