import { AccountKey } from "@mobilecoin-ts/account";
import { abortable, type Clock } from "@mobilecoin-ts/runtime";
import { afterEach, beforeEach, expect, test, vi } from "vitest";
import { SdkError } from "../../error.ts";
import { INTERNALS } from "../../internals-key.ts";
import { memoryStore } from "../../store/memory-store.ts";
import type { Store } from "../../store/store.ts";
import type { MemoryLedger } from "../../testing/memory-ledger.ts";
import { ledgerOfStrangers, MOB } from "../../testing/people.ts";
import { openWallet } from "../../wallet/open-wallet.ts";
import type { OpenWallet } from "../../wallet/opened-wallet.ts";
import { Journal } from "../journal/journal.ts";
import { Tracker } from "./tracker.ts";

const account = AccountKey.random();
const payee = { to: AccountKey.random().defaultSubaddress, amount: MOB };

let now = 0;
const sleepers = new Map<() => void, number>();
/** Stands still until a test calls `advance`. */
const clock: Clock = {
  now: () => now,
  sleep(ms, signal) {
    const { promise, resolve } = Promise.withResolvers<void>();
    sleepers.set(resolve, now + ms);
    return abortable(promise, signal).finally(() => sleepers.delete(resolve));
  },
};

function advance(ms: number): void {
  now += ms;
  for (const [wake, at] of sleepers) if (at <= now) wake();
}

let ledger: MemoryLedger;
let store: Store;
let openTab: OpenWallet;

const open = () => openWallet({ account, network: ledger, store, clock });
const readState = async (key: string) => (await openTab.payment(key))?.status.state;

beforeEach(async () => {
  ledger = ledgerOfStrangers();
  ledger.fund(account.defaultSubaddress, [5n * MOB, 5n * MOB]);
  store = memoryStore();
  openTab = await open();
});

afterEach(async () => {
  vi.restoreAllMocks();
  await openTab.close();
});

/** Runs `work` in another tab while nodes forget transactions, and closes that tab. */
async function inClosedTab(work: (wallet: OpenWallet) => Promise<unknown>): Promise<void> {
  ledger.fate = "forgotten";
  const wallet = await open();
  await work(wallet);
  await wallet.close();
  ledger.fate = "appended";
  ledger.proposed.length = 0;
}

test.each([
  ["a sync", () => openTab.sync()],
  ["a lookup", () => openTab.payment("rent")],
])("sends a closed tab's payment ten seconds after %s has found it", async (_, find) => {
  await inClosedTab((wallet) => wallet.pay(payee, { idempotencyKey: "rent" }));
  const resume = vi.spyOn(Tracker.prototype, "resume");
  await find();
  advance(9_999);
  await openTab.sync();
  expect(resume).not.toHaveBeenCalled();

  advance(1);
  await expect.poll(() => readState("rent")).toBe("paid");
  expect(ledger.proposed).toHaveLength(1);
});

test("waits only for a payment that is pending, and that this wallet is not sending", async () => {
  const countDelays = () => [...sleepers.values()].filter((at) => at === now + 10_000).length;
  await using other = await open();
  await other.prepare(payee, { idempotencyKey: "rent" });
  await openTab.sync();
  expect(countDelays()).toBe(0);

  ledger.fate = "forgotten";
  await other.submit("rent");
  await other.sync();
  await openTab.sync();
  expect(countDelays()).toBe(1);

  ledger.fate = "appended";
  await ledger.propose(ledger.proposed[0]!);
  await openTab.sync();
  await expect.poll(countDelays).toBe(0);
});

test("each payment has its own delay", async () => {
  await using other = await open();
  ledger.fate = "forgotten";
  await other.pay(payee, { idempotencyKey: "rent" });
  await openTab.sync();
  advance(4_000);
  await other.pay(payee, { idempotencyKey: "lunch" });
  await other.close();
  ledger.fate = "appended";
  await openTab.sync();

  advance(6_000);
  await expect.poll(() => readState("rent")).toBe("paid");
  expect(await readState("lunch")).toBe("underWay");
  advance(4_000);
  await expect.poll(() => readState("lunch")).toBe("paid");
});

test("sends neither a prepared payment nor one that was stopped during the delay", async () => {
  await inClosedTab(async (wallet) => {
    await wallet.prepare(payee, { idempotencyKey: "reviewed" });
    await wallet.pay(payee, { idempotencyKey: "stopped" });
    await openTab.sync();
    await wallet[INTERNALS].stop("stopped");
  });
  const refresh = vi.spyOn(Journal.prototype, "refresh");
  advance(60_000);
  await expect.poll(() => refresh.mock.settledResults[0]?.type).toBe("fulfilled");
  await openTab.sync();
  expect([await readState("reviewed"), await readState("stopped")]).toEqual(["prepared", "abandoned"]);
  expect(ledger.proposed).toEqual([]);
});

test("waits again if the store was unavailable after the delay", async () => {
  await inClosedTab((wallet) => wallet.pay(payee, { idempotencyKey: "rent" }));
  await openTab.sync();
  const refresh = vi.spyOn(Journal.prototype, "refresh");
  refresh.mockRejectedValueOnce(new SdkError("StoreUnavailable", "the disk is missing"));
  advance(10_000);
  await expect.poll(() => refresh.mock.settledResults[0]?.type).toBe("rejected");
  await openTab.sync();
  expect(ledger.proposed).toEqual([]);

  advance(10_000);
  await expect.poll(() => readState("rent")).toBe("paid");
});

test("a wallet that closes during the delay sends nothing", async () => {
  await inClosedTab((wallet) => wallet.pay(payee, { idempotencyKey: "rent" }));
  await openTab.sync();
  await openTab.close();
  const refresh = vi.spyOn(Journal.prototype, "refresh");
  advance(10_000);
  await new Promise(setImmediate);
  expect(refresh).not.toHaveBeenCalled();
  expect(ledger.proposed).toEqual([]);
});
