import { mkdtempSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { concat, u64be } from "@mobilecoin-ts/crypto";
import { type BlockData, encodeArchiveBlock, signBlock } from "@mobilecoin-ts/ledger";
import { LedgerStore } from "@mobilecoin-ts/ledger-store";
import { prepareBlock } from "@mobilecoin-ts/ledger-store/internal";
import { systemClock } from "@mobilecoin-ts/runtime";
import { silentLogger } from "@mobilecoin-ts/service";
import { VirtualClock } from "@mobilecoin-ts/service/internal/virtual-clock";
import { expect, onTestFinished, test, vi } from "vitest";
import { networkOfPeers } from "../network/quorum-set-json.ts";
import { MAX_BLOCKS_PER_ANSWER } from "../sources/block-source.ts";
import type { ContentsSource } from "../sources/contents-source.ts";
import { catchUp } from "../sync/follow-ledger.ts";
import { fakeArchive, fakePeer, never } from "../testing/fake-sources.ts";
import { childOf, sampleChain } from "../testing/sample-chain.ts";
import { Watcher } from "../watcher/watcher.ts";
import { WatcherDb } from "../watcher/watcher-db.ts";
import { TimeRecorder } from "./time-recorder.ts";

const YEAR = 31_536_000n;
const timeOf = (index: number) => 1_600_000_000n + 60n * BigInt(index);
const chain = sampleChain(60).map((data, i) => ({
  ...data,
  signature: signBlock(data.block, new Uint8Array(32), timeOf(i)),
}));
const TIMES = chain.map((_, i) => timeOf(i)).slice(1);
const dead = fakeArchive("dead", chain, () => Promise.reject(new Error("503")));
const stalled = fakeArchive("stalled", chain, never);

/** Returns the chain with a different time, or without signatures, in the blocks from `first` to `last`. */
function alter(first: number, last: number, signedAt?: bigint) {
  return chain.map((data, i) =>
    i < first || i > last
      ? data
      : { ...data, signature: signedAt === undefined ? undefined : { ...data.signature, signedAt } },
  );
}

function setUp(
  archives: readonly ContentsSource[],
  clock = VirtualClock.automatic(),
  trustsMajority = false,
) {
  const directory = mkdtempSync(join(tmpdir(), "block-times-"));
  const store = LedgerStore.open(join(directory, "ledger"), { create: true });
  const db = new WatcherDb(join(directory, "watcher"), ["a"]);
  onTestFinished(async () => {
    await Promise.all([store.close(), db.close()]);
    rmSync(directory, { recursive: true });
  });
  const fetched = vi.fn();
  const counted = archives.map(
    (archive): ContentsSource => ({
      ...archive,
      fetchBlock(...request) {
        fetched();
        return archive.fetchBlock(...request);
      },
    }),
  );
  const shared = { store, clock, log: silentLogger, signal: new AbortController().signal };
  const warn = vi.fn();
  const log = { ...silentLogger, warn };
  const open = (signal = shared.signal) =>
    new TimeRecorder({ ...shared, db, archives: counted, log, signal, trustsMajority });
  const sync = (times?: Pick<TimeRecorder, "record">, blocks: readonly BlockData[] = chain) =>
    catchUp({
      ...shared,
      times,
      acceptOrigin: true,
      network: networkOfPeers(["a:1"]),
      peers: [fakePeer("a:1", blocks)],
      archives: [fakeArchive("a", blocks)],
      // Threads take real time.
      clock: systemClock,
    });
  const record = (blocks: ReturnType<typeof alter>) =>
    open().record(blocks.map((data) => prepareBlock(data)));
  const readTimes = () => TIMES.map((_, i) => db.blockTimestamp(BigInt(i + 1)).timestamp);
  return { store, db, clock, fetched, warn, open, sync, record, readTimes };
}

const honest = ["b", "c", "d"].map((name) => fakeArchive(name, chain));

test("takes times from the sync's download, and confirms only the first", async () => {
  const { store, db, open, sync, fetched, readTimes } = setUp(honest);
  await sync(open());
  expect(readTimes()).toEqual(TIMES);
  expect(fetched).toHaveBeenCalledTimes(2);
  expect(db.signatures(5n)).toMatchObject([{ signature: chain[5]!.signature }]);
  expect(store.blockData(5n).signature).toBeUndefined();
  expect(open().isBackfilling).toBe(false);
});

test("stores no block before its time, and resumes after a failure between the two", async () => {
  const { store, db, open, sync, record, readTimes } = setUp(honest);
  await record(chain.slice(0, 9));
  await expect(sync({ record: () => Promise.reject(new Error("disk full")) })).rejects.toThrow("disk full");
  expect(store.blockCount()).toBe(0n);
  await sync(open());
  expect(readTimes()).toEqual(TIMES);
  expect(db.signatures(5n)).toHaveLength(1);
});

test("a long sync keeps the ids and signatures of blocks that move to its writing thread", async () => {
  const long: BlockData[] = [...chain];
  while (long.length < MAX_BLOCKS_PER_ANSWER) {
    const { contents } = chain[1]!;
    const key = concat(u64be(BigInt(long.length)), new Uint8Array(24));
    const outputs = [{ ...contents.outputs[0]!, publicKey: key }];
    long.push(childOf(long.at(-1)!, { ...contents, outputs, keyImages: [key] }));
  }
  const { open, sync, readTimes } = setUp(honest);
  await sync({ record: (blocks) => open().record(blocks.filter(({ index }) => index < chain.length)) }, long);
  expect(readTimes()).toEqual(TIMES);
});

const BAD_TIMES = Object.entries({
  missing: undefined,
  zero: 0n,
  future: 2n ** 40n,
  early: timeOf(0) - YEAR,
  late: timeOf(0) + YEAR,
});

test.each(BAD_TIMES)("replaces one archive's %s times with about one more copy", async (_, time) => {
  for (const first of [1, 5]) {
    const bad = alter(first, 50, time);
    const { record, readTimes, fetched } = setUp([fakeArchive("a", bad), dead, stalled, ...honest]);
    await record(bad);
    expect(readTimes()).toEqual(TIMES);
    expect(fetched.mock.calls.length).toBeLessThan(70);
  }
});

test.each(BAD_TIMES)("continues after a block whose only time is %s, and remembers that", async (_, time) => {
  const bad = alter(5, 5, time);
  const { db, clock, record, fetched } = setUp([fakeArchive("a", bad), dead, stalled]);
  await record(bad);
  expect(db.blockTimestamp(5n)).toEqual({
    result: "Unavailable",
    timestamp: 2n ** 64n - 1n,
    earlierTime: timeOf(4),
  });
  expect(db.signatures(5n)).toEqual([]);
  expect(db.blockTimestamp(6n).timestamp).toBe(timeOf(6));
  expect(db.findTimeBefore(6n)).toBe(timeOf(4));
  expect(clock.now()).toBeLessThan(30_000);
  fetched.mockClear();
  await record(bad);
  expect(fetched).not.toHaveBeenCalled();
});

test("accepts a pause of the network without downloading the later blocks again", async () => {
  const paused = alter(5, 59, timeOf(0) + YEAR);
  const { db, record, fetched } = setUp(["a", "b", "c"].map((name) => fakeArchive(name, paused)));
  await record(paused);
  expect(db.blockTimestamp(5n).timestamp).toBe(timeOf(0) + YEAR);
  expect(fetched).toHaveBeenCalledTimes(4);
});

test("samples a long range that no archive signs, and waits for a dead archive once", async () => {
  const unsigned = alter(1, 59);
  const { db, clock, record, fetched } = setUp([fakeArchive("a", unsigned), dead]);
  await record(unsigned);
  expect(db.blockTimestamp(59n)).toMatchObject({ earlierTime: 0n });
  expect(clock.now()).toBe(10_000);
  expect(fetched.mock.calls.length).toBeLessThan(50);
});

test("waits for an archive that publishes a new block later", async () => {
  const clock = VirtualClock.automatic();
  // A real clock advances between any two readings.
  const readClock = clock.now.bind(clock);
  let readings = 0;
  vi.spyOn(clock, "now").mockImplementation(() => readClock() + ++readings / 1e6);
  const lagging = fakeArchive("b", chain, async (data) => (clock.now() < 5_000 ? undefined : data));
  const { record, readTimes } = setUp([fakeArchive("a", alter(59, 59)), lagging], clock);
  await record(alter(59, 59));
  expect(readTimes()).toEqual(TIMES);
});

test("waits again for an archive that was late once", async () => {
  const clock = VirtualClock.automatic();
  const publishedAt = new Map([
    [58n, 14_000],
    [59n, 23_000],
  ]);
  const lagging = fakeArchive("b", chain, async (data) =>
    clock.now() < (publishedAt.get(data?.block.index ?? 0n) ?? 0) ? undefined : data,
  );
  const { db, open } = setUp([fakeArchive("a", alter(58, 59)), lagging], clock);
  const blocks = alter(58, 59).map((data) => prepareBlock(data));
  const recorder = open();
  await recorder.record(blocks.slice(0, 59));
  await clock.sleep(10_000);
  await recorder.record(blocks.slice(59));
  expect([58n, 59n].map((index) => db.blockTimestamp(index).result)).toEqual([
    "Unavailable",
    "TimestampFound",
  ]);
});

test.each([
  { situation: "a new block after a pause", first: 59, pause: 2_000n },
  { situation: "a download of recent blocks", first: 0, pause: 0n },
])("other archives outvote a slow clock in $situation", async ({ first, pause }) => {
  const now = BigInt(Math.floor(Date.now() / 1_000));
  const endAt = (time: bigint) => alter(1, 58, now - pause).with(59, alter(59, 59, time)[59]!);
  const slow = endAt(now - 1_800n);
  const clock = VirtualClock.automatic();
  const lagging = fakeArchive("b", endAt(now), async (data) =>
    data?.block.index === 59n && clock.now() < 3_000 ? undefined : data,
  );
  const { db, record } = setUp([fakeArchive("a", slow), dead, lagging], clock);
  await record(slow.slice(0, first));
  await record(slow.slice(first));
  expect(db.blockTimestamp(59n).timestamp).toBe(now);
});

/** An archive's time for the newest block, in seconds ahead of this machine's clock, and when it publishes the block. */
type Vote = number | "dead" | "unsigned" | { ahead: number; afterMs: number };

/** Records a new block, downloaded from the first archive, and returns its time relative to this machine's clock. */
async function vote(votes: readonly Vote[], trustsMajority = true) {
  const now = BigInt(Math.floor(Date.now() / 1_000));
  const clock = VirtualClock.automatic();
  const copies = votes.map((vote) => {
    const ahead = typeof vote === "object" ? vote.ahead : vote;
    return alter(1, 58, now - 60n).with(
      59,
      alter(59, 59, typeof ahead === "number" ? now + BigInt(ahead) : undefined)[59]!,
    );
  });
  const archives = votes.map((vote, i) =>
    vote === "dead"
      ? { ...dead }
      : fakeArchive(`${i}`, copies[i]!, async (data) =>
          data?.block.index === 59n && typeof vote === "object" && clock.now() < vote.afterMs
            ? undefined
            : data,
        ),
  );
  const { db, warn, record } = setUp(archives, clock, trustsMajority);
  await record(copies[0]!.slice(0, 59));
  await record(copies[0]!.slice(59));
  const { result, timestamp } = db.blockTimestamp(59n);
  const ahead = result === "TimestampFound" ? Number(timestamp - now) : undefined;
  return { ahead, waitedMs: clock.now(), warnings: warn.mock.calls.map(([, message]) => String(message)) };
}

const late = (afterMs: number) => ({ ahead: 720, afterMs });

test.each<[string, Vote[]]>([
  ["two of two", [720, 720]],
  ["times that are a minute apart", [660, 720, "dead"]],
  ["archives that publish later", [720, late(3_000), late(25_000), "dead", "unsigned"]],
  ["an unsigned download", ["unsigned", 720, 720]],
  ["one archive that is further ahead", [9_000, 720, 720]],
  ["one archive that agrees with the clock", [720, 0, late(3_000)]],
  ["a download from an archive that is further behind", [-900, 720, late(3_000)]],
])("most archives outvote this machine's slow clock with %s", async (_, votes) => {
  const { ahead, warnings } = await vote(votes);
  expect(ahead).toBe(720);
  expect(warnings).toEqual([expect.stringContaining("clock is behind most archives")]);
});

test.each<[string, Vote[], number, boolean?]>([
  ["a single archive", [720], 0],
  ["half of the archives", [720, 720, "unsigned", "unsigned"], 0],
  ["the only working archives", [720, 720, "dead", "dead"], 30_000],
  ["archives that disagree", [720, 781, 842], 0],
  ["all archives of a wallet service", [720, 720, 720], 0, false],
])("a time ahead of the clock is not accepted from %s", async (_, votes, waitedMs, trustsMajority) => {
  expect(await vote(votes, trustsMajority)).toEqual({
    ahead: undefined,
    waitedMs,
    warnings: [expect.stringContaining("ahead of this machine's clock")],
  });
});

test.each<[Vote[], number]>([
  [[720, 0, 0], 0],
  [[720, 0, "dead"], 0],
  [[720, 0, late(60_000)], 10_000],
])("one archive cannot outvote a correct clock, or delay it for long: %j", async (votes, waitedMs) => {
  expect(await vote(votes)).toEqual({ ahead: 0, waitedMs, warnings: [] });
});

test("a backfill with a slow clock finds every time, with a few requests per block", async () => {
  using _ = vi.spyOn(Date, "now").mockReturnValue(Number(timeOf(30)) * 1_000);
  const { open, sync, fetched, readTimes } = setUp(honest, undefined, true);
  await sync();
  await open().backfill();
  expect(readTimes()).toEqual(TIMES);
  expect(fetched.mock.calls.length).toBeLessThan(120);
});

test("backfills from merged files what a watcher has not read, after an interruption and an outage", async () => {
  const clock = VirtualClock.automatic();
  let offlineUntil = Number.POSITIVE_INFINITY;
  const requireOnline = async <T>(value: T) =>
    clock.now() < offlineUntil ? Promise.reject(new Error("offline")) : value;
  const run = { blocks: chain.map(encodeArchiveBlock), reject() {} };
  const takeMerged = vi.fn((index: bigint) => requireOnline(index === 0n ? run : undefined));
  const { db, open, sync, readTimes } = setUp(
    [{ ...fakeArchive("a", chain, requireOnline), takeMerged }],
    clock,
  );
  await sync();
  await new Watcher({ db, sources: [fakeArchive("a", chain)], maxBlockHeight: 9n }).syncOnce();

  const stop = new AbortController();
  await Promise.all([open(stop.signal).backfill(), clock.sleep(2_000).then(() => stop.abort())]);
  offlineUntil = clock.now() + 30_000;
  await open().backfill();
  expect(readTimes()).toEqual(TIMES);
  expect(takeMerged).toHaveResolvedWith(run);
});

test("downloads nothing if a watcher has read every block", async () => {
  const { db, open, sync, fetched } = setUp(honest);
  await sync();
  await new Watcher({ db, sources: [fakeArchive("a", chain)] }).syncOnce();
  await open().backfill();
  expect(fetched).not.toHaveBeenCalled();
});

test("a watcher next to the sync finds a fork in new blocks, and changes no time", async () => {
  const { db, record, readTimes } = setUp(honest);
  await record(chain);
  const fork = chain.with(59, {
    ...chain[59]!,
    metadata: undefined,
    block: { ...chain[59]!.block, id: chain[0]!.block.id },
  });
  const sources = [fakeArchive("a", alter(1, 59, 1n)), fakeArchive("b", fork)];
  expect(await new Watcher({ db, sources, newestBlockIndex: () => undefined }).syncOnce()).toBe(0);
  expect(await new Watcher({ db, sources, newestBlockIndex: () => 59n }).syncOnce()).toBe(22);
  expect([...db.violations()]).toMatchObject([{ blockIndex: 59n, kind: "BlockMismatch" }]);
  expect(readTimes()).toEqual(TIMES);
});
