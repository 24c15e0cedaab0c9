import { mkdtempSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { blockSignatureCodec } from "@mobilecoin-ts/ledger";
import { sampleChain } from "@mobilecoin-ts/ledger/testing";
import { LedgerStore } from "@mobilecoin-ts/ledger-store";
import { WatcherDb } from "@mobilecoin-ts/ledger-sync";
import { TimestampResultCode } from "@mobilecoin-ts/wire/gen/watcher_pb";
import { afterAll, expect, test } from "vitest";
import type { KeyImageRange } from "./block-provider.ts";
import { readKeyImageRange } from "./key-image-range.ts";
import { ledgerBlocks } from "./ledger-blocks.ts";
import { signatureTimestamps, type TimestampSource, watcherTimestamps } from "./timestamps.ts";

const BLOCK_COUNT = 16;
const SOURCE = "https://node.example.com/";

const directory = mkdtempSync(join(tmpdir(), "key-image-range-"));
const chain = sampleChain({ blockCount: BLOCK_COUNT, outputsPerBlock: 1 });
const sign = (signedAt: bigint) => ({ ...chain[1]!.signature!, signedAt });
const ledger = LedgerStore.open(join(directory, "ledger"), { create: true });
for (const [i, data] of chain.entries())
  ledger.appendBlock({
    ...data,
    signature: i === 5 ? undefined : sign(i === 7 ? 2n ** 60n : BigInt(100 + i)),
  });

afterAll(async () => {
  await ledger.close();
  rmSync(directory, { recursive: true });
});

function expandTimes(range: KeyImageRange): KeyImageRange {
  const code = TimestampResultCode.TimestampFound;
  const times = range.times.map((time) =>
    typeof time === "number" ? { code, timestamp: BigInt(time) } : time,
  );
  return { ...range, times };
}

/** Compares every range with that of a provider that implements only `blocks`. */
async function expectOrdinaryResults(timestamps: TimestampSource): Promise<void> {
  const fast = ledgerBlocks({ ledger, timestamps });
  const ordinary = Object.assign(ledgerBlocks({ ledger, timestamps }), {
    keyImageRange: undefined,
    keyImages: undefined,
  });
  for (let start = 0n; start <= BLOCK_COUNT + 1; start++) {
    for (const count of [1, 2, 3, 5, 20]) {
      const expected = await readKeyImageRange(ordinary, start, count);
      expect(expandTimes(await readKeyImageRange(fast, start, count))).toEqual(expected);
    }
  }
}

async function readTimes(timestamps: TimestampSource, start: bigint, count: number) {
  return (await readKeyImageRange(ledgerBlocks({ ledger, timestamps }), start, count)).times;
}

function recordTime(watcher: WatcherDb, index: bigint, signature: Uint8Array): void {
  watcher.recordTime({
    index,
    found: { signature, signedAt: 0n },
    earlier: undefined,
    isAheadOfClock: false,
  });
}

test("times from signatures equal those of whole blocks", async () => {
  await expectOrdinaryResults(signatureTimestamps(ledger));
  expect(await readTimes(signatureTimestamps(ledger), 1n, 3)).toEqual([101, 102, 103]);
});

test("a custom source is queried for each block", async () => {
  await expectOrdinaryResults((index) => ({
    code: TimestampResultCode.TimestampFound,
    timestamp: 3n * index,
  }));
});

test("a watcher's times equal those of whole blocks, whichever rows it has", async () => {
  await using watcher = new WatcherDb(join(directory, "watcher"), [SOURCE]);
  const record = (index: bigint, time: bigint) =>
    recordTime(watcher, index, blockSignatureCodec.encode(sign(time)));
  const watch = (blockIndex: bigint, time: bigint) =>
    watcher.record({
      sourceUrl: SOURCE,
      blockIndex,
      blockId: new Uint8Array(32),
      signature: { sourceUrl: SOURCE, archiveFilename: "block.pb", signature: sign(time) },
      evidence: undefined,
      askForEvidence: false,
      violations: [],
      data: undefined,
    });
  watcher.inTransaction(() => {
    for (const index of [0n, 1n, 2n, 3n, 8n, 12n, 15n, 16n]) record(index, 1_000n + index);
    // Block 4 has no row, which offsets the second row of block 5. Its later time sorts first.
    record(5n, 129n);
    record(5n, 256n);
    watcher.recordTime({ index: 6n, found: undefined, earlier: 129n, isAheadOfClock: false });
    record(7n, 0n);
    watch(8n, 900n);
    watch(9n, 901n);
    watcher.recordTime({ index: 10n, found: undefined, earlier: undefined, isAheadOfClock: false });
    record(10n, 902n);
    recordTime(watcher, 11n, Uint8Array.of(0x0a, 0x42));
    record(13n, 2n ** 60n);
  });
  const timestamps = watcherTimestamps(watcher);
  await expectOrdinaryResults(timestamps);
  expect(await readTimes(timestamps, 1n, 4)).toEqual([1_001, 1_002, 1_003, timestamps(4n)]);
});

test("a watcher that cannot be read reports a database error for each block", async () => {
  const watcher = new WatcherDb(join(directory, "closed"), []);
  await watcher.close();
  const code = TimestampResultCode.WatcherDatabaseError;
  expect(await readTimes(watcherTimestamps(watcher), 1n, 2)).toMatchObject([{ code }, { code }]);
});
