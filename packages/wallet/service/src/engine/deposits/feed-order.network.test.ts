import { createHash } from "node:crypto";
import { bytesToHex } from "@mobilecoin-ts/crypto";
import { expect, onTestFinished, test } from "vitest";
import type { DepositRecord } from "../../model/records/deposit-record.ts";
import { runSync, type Write } from "../../storage/database/program.ts";
import { migrate } from "../../storage/database/schema.ts";
import { SqliteConnection } from "../../storage/database/sqlite.ts";
import { appendDeposits } from "../../storage/deposit-entries.ts";
import { Tables } from "../../storage/tables.ts";
import { FeedOrder } from "./feed-order.ts";

/** Returns the deposit at this position in the ledger, with three deposits in each block. */
function deposit(n: number, changes: Partial<DepositRecord> = {}): DepositRecord {
  return {
    ...{ accountId: "a", txoId: String(n), subaddressIndex: 2n, value: 1n, tokenId: 0n },
    ...{ blockIndex: BigInt(Math.floor(n / 3)), globalIndex: BigInt(n), receivedAt: undefined },
    publicKey: createHash("sha256").update(String(n)).digest(),
    isOwnTransfer: false,
    ...changes,
  };
}

const tables = new Tables(new Uint8Array(32));

function feedOf(deposits: readonly (number | DepositRecord)[], isSynced = true) {
  const connection = new SqliteConnection();
  onTestFinished(() => connection[Symbol.dispose]());
  const run = <T>(program: Write<T>) => runSync(program, (step) => connection.execute(step));
  const order = new FeedOrder(tables, () => ({ hasCompleteFeeds: isSynced }));
  run(migrate("sqlite"));
  const entries = run(
    appendDeposits(
      tables,
      deposits.map((one) => (typeof one === "number" ? deposit(one) : one)),
    ),
  );
  return {
    lastCursor: entries.at(-1)?.cursor,
    append: (record: DepositRecord) => run(appendDeposits(tables, [record])),
    read: (after: string | undefined, limit: number) => run(order.read(after, limit)),
  };
}

const read = (feed: ReturnType<typeof feedOf>, after: string | undefined) =>
  feed.read(after, 1000).map(({ record }) => Number(record.txoId));
const cursorAfter = (deposits: readonly number[]) => feedOf(deposits).lastCursor;
const legacyCursor = (position: number, n: number) =>
  `${position}-${bytesToHex(deposit(n).publicKey.subarray(0, 8))}`;
const unresumable = (recovery: string) =>
  expect.objectContaining({ code: "UnknownCursor", data: { recovery } });

test("resumes in a feed that found the same deposits in another order", () => {
  expect(read(feedOf([0, 1, 2, 3, 4]), cursorAfter([0, 2, 3, 1]))).toEqual([4]);
  // A restored service finds newer deposits before the addresses of deposits 1 and 3 are assigned again.
  expect(read(feedOf([0, 2, 4, 6, 1, 3, 5]), cursorAfter([0, 1, 2, 3]))).toEqual([4, 6, 5]);
});

test("delivers earlier deposits that the issuing feed had not found", () => {
  const restored = feedOf([0, 1, 2, 3, 4, 5]);
  expect(read(restored, cursorAfter([0, 2, 3]))).toEqual([1, 4, 5]);
  expect(read(restored, cursorAfter([0, 2, 4]))).toEqual([1, 3, 5]);
  expect(read(restored, cursorAfter([3, 4]))).toEqual([0, 1, 2, 5]);
});

test("cursors that were issued after a reordering survive a restart and later late deposits", () => {
  const order = [10, 12, 14, 16, 11, 13, 15];
  const origin = cursorAfter([10, 11, 12, 13]);
  const [first] = feedOf(order).read(origin, 1);
  const restarted = () => feedOf([...order, 1, 2, 3, 17]);
  expect(read(restarted(), origin)).toEqual([14, 16, 15, 1, 2, 3, 17]);
  expect(read(restarted(), first!.cursor)).toEqual([16, 15, 1, 2, 3, 17]);
  expect(restarted().read(first!.cursor, 100).at(-1)!.cursor).toBe(restarted().lastCursor);
});

test("rejects a cursor instead of skipping or repeating deposits", () => {
  const cursor = cursorAfter([0, 1, 2]);
  expect(() => read(feedOf([0, 1], false), cursor)).toThrow(unresumable("wait"));
  expect(() => read(feedOf([0, 3, 2]), cursor)).toThrow(unresumable("redeliver"));
  const feed = feedOf([0, 2, 3]);
  expect(() => read(feed, cursor)).toThrow(/redeliver=true/);
  feed.append(deposit(1));
  expect(read(feed, cursor)).toEqual([3]);
  for (const malformed of ["", "1", "0.".padEnd(34, "0"), `${cursor}~x~3`])
    expect(() => read(feed, malformed)).toThrow(/invalid deposit cursor/);
});

test("resumes cursors of release 0.2", () => {
  const stored = [0, 2, 1].map((n) => deposit(n, { globalIndex: undefined }));
  expect(read(feedOf([...stored, 3]), legacyCursor(1, 2))).toEqual([1, 3]);
  expect(read(feedOf([0, 3, 1, 2]), legacyCursor(2, 2))).toEqual([3]);
  // That release omitted the transfers that it had made itself.
  const withTransfer = [0, deposit(1, { isOwnTransfer: true }), 2, 3];
  expect(read(feedOf(withTransfer), legacyCursor(1, 2))).toEqual([1, 3]);
  expect(() => read(feedOf(withTransfer, false), legacyCursor(1, 2))).toThrow(unresumable("wait"));
  // The reader has deposits 0, 2 and 3. The omitted transfer must not be mistaken for the missing deposit 2.
  expect(() => read(feedOf(withTransfer.toSpliced(2, 1)), legacyCursor(2, 3))).toThrow(
    unresumable("redeliver"),
  );
  // The row number matches by chance, and deposit 1 is missing.
  expect(() => read(feedOf([0, 3, 2]), legacyCursor(2, 2))).toThrow(unresumable("redeliver"));
});

test("a reader that switches between shuffled feeds gets each deposit once, or an error", () => {
  let seed = 1;
  const below = (limit: number) => {
    seed = (seed * 48_271) % 2_147_483_647;
    return seed % limit;
  };
  const all = Array.from({ length: 70 }, (_, n) => n);
  const shuffled = () => {
    const order = [...all];
    for (let late = below(4); late > 0; late--) order.splice(below(70), 0, ...order.splice(below(70), 1));
    return feedOf(order);
  };
  let switches = 0;
  for (let run = 0; run < 25; run++) {
    const received: number[] = [];
    let cursor: string | undefined;
    for (let feed = shuffled(); received.length < all.length;) {
      const other = shuffled();
      try {
        other.read(cursor, 1);
        feed = other;
        switches++;
      } catch (error) {
        expect(error).toEqual(unresumable("redeliver"));
      }
      const page = feed.read(cursor, 1 + below(20));
      received.push(...page.map(({ record }) => Number(record.txoId)));
      cursor = page.at(-1)!.cursor;
    }
    expect(received.sort((a, b) => a - b)).toEqual(all);
  }
  expect(switches).toBeGreaterThan(100);
});
