import { AccountKey } from "@mobilecoin-ts/account";
import { equalBytes } from "@mobilecoin-ts/crypto";
import { type Clock, systemClock } from "@mobilecoin-ts/runtime";
import { txHash } from "@mobilecoin-ts/transaction";
import { beforeEach, expect, test, vi } from "vitest";
import { SdkError } from "../../error.ts";
import { memoryStore } from "../../store/memory-store.ts";
import type { MemoryLedger } from "../../testing/memory-ledger.ts";
import { ledgerOfStrangers, MOB, QUICKLY } from "../../testing/people.ts";
import { openWallet } from "../../wallet/open-wallet.ts";
import type { OpenWallet } from "../../wallet/opened-wallet.ts";
import type { Payment } from "../payment.ts";

const account = AccountKey.random();
const invoice = { to: AccountKey.random().defaultSubaddress, amount: MOB };
const UNTRUSTED = new SdkError("AttestationRefused", "unknown enclave", { data: { taken: "no" } });
const BLOCKED = { code: "OutcomeUnknown", retryable: false, cause: { code: "AttestationRefused" } };
const clock: Clock = { now: systemClock.now, sleep: (_, signal) => systemClock.sleep(1, signal) };

let ledger: MemoryLedger;
let wallet: OpenWallet;
/** A pending payment that no node has retained. */
let payment: Payment;
/** Returns the blocks that the wallet can sync. The nodes report theirs through `networkState`. */
const heights = vi.fn<MemoryLedger["networkState"]>();

beforeEach(async () => {
  ledger = ledgerOfStrangers(12);
  ledger.fund(account.defaultSubaddress, [2n * MOB, 2n * MOB]);
  ledger.fate = "forgotten";
  heights.mockImplementation(ledger.networkState.bind(ledger));
  const network = Object.assign(ledger, { heights });
  wallet = await openWallet({ account, network, store: memoryStore(), clock });
  payment = await wallet.pay(invoice, { ...QUICKLY, idempotencyKey: "rent" });
  return () => wallet.close();
});

/** Waits for the payment while the nodes fail attestation for its proposals. It aborts a wait that would never end. */
function confirmWhileUntrusted(): Promise<bigint> {
  const stop = new AbortController();
  const blocked = txHash(ledger.proposed[0]!);
  const propose = ledger.propose.bind(ledger);
  let failures = 0;
  vi.spyOn(ledger, "propose").mockImplementation((tx) => {
    if (!equalBytes(txHash(tx), blocked)) return propose(tx);
    if (++failures > 10) stop.abort();
    return Promise.reject(UNTRUSTED);
  });
  return payment.confirmed({ signal: stop.signal });
}

/** Makes the nodes report one block that the wallet cannot sync. */
async function announceBlock(): Promise<void> {
  const state = await ledger.networkState();
  vi.spyOn(ledger, "networkState").mockResolvedValue({ ...state, blockCount: state.blockCount + 1n });
}

test("untrusted nodes are reported even if the wallet never catches up with them", async () => {
  await announceBlock();
  heights.mockClear();
  await expect(confirmWhileUntrusted()).rejects.toMatchObject(BLOCKED);
  expect(heights.mock.calls.length).toBeGreaterThanOrEqual(20);
  expect(heights.mock.calls.length).toBeLessThan(100);
});

test("untrusted nodes are reported even if their block count cannot be read", async () => {
  vi.spyOn(ledger, "networkState").mockRejectedValue(new SdkError("NodeUnavailable", "down"));
  await expect(confirmWhileUntrusted()).rejects.toMatchObject(BLOCKED);
});

test("a wallet that has the nodes' blocks reports untrusted nodes after one more sync", async () => {
  const state = await ledger.networkState();
  vi.spyOn(ledger, "networkState").mockImplementationOnce(async () => {
    heights.mockClear();
    return state;
  });
  await expect(confirmWhileUntrusted()).rejects.toMatchObject(BLOCKED);
  // Background tracking may also have synced.
  expect(heights.mock.calls.length).toBeLessThan(10);
});

test("a payment in a block that the wallet syncs late is paid, although the nodes are untrusted", async () => {
  const behind = await ledger.networkState();
  heights.mockResolvedValue(behind);
  ledger.fates.push("appended");
  await ledger.propose(ledger.proposed[0]!);
  const current = await ledger.networkState();
  vi.spyOn(ledger, "networkState").mockImplementationOnce(async () => {
    heights.mockResolvedValue(current);
    for (let syncs = 0; syncs < 5; syncs++) heights.mockResolvedValueOnce(behind);
    return current;
  });
  expect(await confirmWhileUntrusted()).toBe(behind.blockCount);
});

test("only the callers that wait for the blocked payment receive the error", async () => {
  const other = await wallet.pay(invoice, { ...QUICKLY, idempotencyKey: "food" });
  const confirmed = other.confirmed();
  await expect(confirmWhileUntrusted()).rejects.toMatchObject(BLOCKED);
  ledger.fate = "appended";
  expect(await confirmed).toBe(2n);
});
