import { AccountKey } from "@mobilecoin-ts/account";
import { type Clock, systemClock } from "@mobilecoin-ts/runtime";
import { expect, onTestFinished, test, vi } from "vitest";
import { ManagedAccount } from "../../../engine/accounts/managed-account.ts";
import { Invoices } from "../../../engine/invoices/invoices.ts";
import { AccountWallet } from "../../../engine/wallet/account-wallet.ts";
import { ManualPolls } from "../../../testing/manual-polls.ts";
import { ledgerOfStrangers, MOB, testEngine } from "../../../testing/test-engine.ts";
import { depositSource } from "../feeds/deposit-source.ts";
import { startingCursor } from "../feeds/starting-cursor.ts";
import { withdrawalSource } from "../feeds/withdrawal-source.ts";
import { invoiceSource } from "./invoice-source.ts";

const START = 1_800_000_000;
const { sync } = AccountWallet.prototype;

/** Opens an engine with two accounts. The syncs of `slow` make no progress until `stall` is restored. */
async function setUp() {
  let now = START * 1000;
  const network = ledgerOfStrangers(1);
  const polls = new ManualPolls(() => now);
  const engine = await testEngine({ network, ...polls.options });
  onTestFinished(() => engine.close().finally(() => vi.restoreAllMocks()));
  const slow = await engine.importAccount({ accountKey: AccountKey.random() });
  const other = await engine.createAccount();
  if (!(slow instanceof ManagedAccount)) throw new Error("expected a managed account");
  const order = (accountId: string, lifetime: number) => {
    const terms = { accountId, idempotencyKey: `${lifetime}`, reference: "", expiresAt: START + lifetime };
    return engine.invoices.create({ ...terms, amount: { value: MOB, tokenId: 0n } }, START);
  };
  const advance = async (seconds: number) => {
    now += seconds * 1000;
    await engine.networkState();
    for (let i = 0; i < 3; i++) await polls.poll();
  };
  const stall = (run = async () => {}) =>
    vi.spyOn(AccountWallet.prototype, "sync").mockImplementation(function (this: AccountWallet, target) {
      return this === slow.opened ? run() : sync.call(this, target);
    });
  await polls.settle(engine, network);
  const clock: Clock = { ...systemClock, now: () => now };
  return { network, engine, slow, other, order, advance, stall, invoices: new Invoices(engine, clock) };
}

test("a rescan delays only its own account's expiries and statements", async () => {
  const { network, engine, slow, other, order, advance, stall, invoices } = await setUp();
  const early = await order(slow.id, 10);
  const delayed = await order(slow.id, 30);
  const timely = await order(other.id, 40);
  const feed = invoiceSource(invoices);
  let cursor: string | undefined;
  const readExpiries = async () => {
    const items = await feed.read(cursor, 10);
    cursor = items.at(-1)?.cursor ?? cursor;
    return items.map(({ id }) => id.replace("invoice_expiry_", ""));
  };
  await advance(20);
  expect(await readExpiries()).toEqual([early.id]);

  const stalled = stall();
  await slow.resync();
  network.fund(other.mainAddress, [MOB]);
  await advance(30);
  await advance(30);
  expect(engine.syncStatus).toMatchObject({ state: "scanning", isReady: false, isServing: true });
  expect((await invoices.get(early.id)).state).toBe("unknown");
  expect(await readExpiries()).toEqual([timely.id]);
  // A second reader must not cause the first one to receive an event again.
  await feed.read(undefined, 10);
  await engine.statement(other.id, {});
  await expect(engine.statement(slow.id, {})).rejects.toMatchObject({ code: "NotSynced" });

  // The account still lacks the newest block.
  expect((await invoices.get(delayed.id)).state).toBe("unknown");
  stalled.mockRestore();
  await advance(10);
  expect(await readExpiries()).toEqual([delayed.id]);
});

test("a reader that replays old expiries passes a rescanning account, and receives its events later", async () => {
  const { slow, other, order, advance, stall, invoices } = await setUp();
  const first = await order(slow.id, 10);
  const between = await order(other.id, 11);
  const second = await order(slow.id, 12);
  const last = await order(other.id, 100);
  const cursors: string[] = [];
  const follow = (cursor?: string) => async () => {
    const ids: string[] = [];
    // Each read has a new source, as after a restart.
    for (;;) {
      const [item] = await invoiceSource(invoices).read(cursor, 1);
      if (item === undefined) return ids;
      expect(JSON.parse(item.json).invoice.state).toBe("expired");
      cursor = item.cursor;
      cursors.push(cursor);
      ids.push(item.id.replace("invoice_expiry_", ""));
    }
  };
  const readCurrent = follow();
  const replay = follow();
  await advance(20);
  expect(await readCurrent()).toEqual([first.id, between.id, second.id]);

  const stalled = stall();
  await slow.resync();
  await advance(1);
  expect(await replay()).toEqual([between.id]);
  stalled.mockRestore();
  await advance(10);
  expect(await replay()).toEqual([first.id, second.id]);
  expect(await readCurrent()).toEqual([]);

  await advance(100);
  expect(await replay()).toEqual([last.id]);
  expect(await replay()).toEqual([]);
  expect(await readCurrent()).toEqual([last.id]);
  // Both readers are at the same position again.
  expect(cursors.at(-2)).toBe(cursors.at(-1));
});

const UNKNOWN_SET = `5.${"0".repeat(32)}`;

test.for([
  ["deposits", UNKNOWN_SET],
  ["withdrawals", UNKNOWN_SET],
  ["invoices", `0.0.0_${UNKNOWN_SET}`],
  ["invoices", "9999999999999999.0.0_"],
] as const)("an unknown cursor of %s (%s) passes a scan only with a redelivery", async ([topic, cursor]) => {
  const { engine, slow, other, advance, stall, invoices } = await setUp();
  const source = {
    deposits: depositSource(engine),
    withdrawals: withdrawalSource(engine),
    invoices: invoiceSource(invoices),
  }[topic];
  const waiting = { retryable: true, data: { recovery: "wait", accountId: slow.id } };
  const stalled = stall();
  await slow.resync();
  await advance(1);
  await expect(startingCursor(source, cursor, false)).rejects.toMatchObject(waiting);
  expect(await startingCursor(source, cursor, true)).toBeUndefined();

  await engine.removeAccount(other.id);
  await expect(startingCursor(source, cursor, false)).rejects.toMatchObject(waiting);
  // Only a scan that finds deposits or withdrawals can make a cursor valid.
  if (cursor.endsWith(UNKNOWN_SET))
    await expect(startingCursor(source, cursor, true)).rejects.toMatchObject(waiting);
  stalled.mockRestore();
  await advance(1);
  await expect(startingCursor(source, cursor, false)).rejects.toMatchObject({
    data: { recovery: "redeliver" },
  });
});

test("a failing scan delays the whole service only if no other account is current", async () => {
  const { engine, slow, other, advance, stall } = await setUp();
  stall(() => Promise.reject(new Error("the archive is down")));
  await slow.resync();
  await advance(0);
  await advance(10);
  expect(engine.syncStatus).toMatchObject({ state: "scanning", isReady: false, isServing: true });
  await engine.removeAccount(other.id);
  expect(engine.syncStatus.isServing).toBe(false);
});

test("the ledger sync's stall counts only if a current account needs its block", async () => {
  let blockIndex = 0n;
  const network = ledgerOfStrangers(1);
  const polls = new ManualPolls(() => START * 1000);
  await using engine = await testEngine({ network, ...polls.options, syncStall: () => ({ blockIndex }) });
  await engine.createAccount();
  await polls.settle(engine, network);
  expect(engine.syncStatus.isReady).toBe(true);
  blockIndex = engine.syncStatus.syncedBlockCount;
  expect(engine.syncStatus.isReady).toBe(false);
});
