import { expect, test } from "vitest";
import { SyncMonitor } from "./sync-monitor.ts";

function monitored(isStalled = () => false) {
  let now = 0;
  const monitor = new SyncMonitor({ now: () => now, sleep: async () => {} });
  return (seconds: number, [network, local, scanned]: readonly [bigint, bigint, bigint], responds = true) => {
    now = seconds * 1000;
    if (responds) monitor.noteResponse(network);
    const accounts = [{ scannedBlockCount: scanned, isInStep: true }];
    return monitor.update({
      heights: { network: monitor.networkBlockCount, local },
      accounts,
      hasBacklog: false,
      isStalled: isStalled(),
    });
  };
}

test("is not ready until it has caught up once", () => {
  const at = monitored();
  expect(at(0, [0n, 0n, 0n], false)).toMatchObject({ state: "starting", isReady: false });
  expect(at(1, [9n, 9n, 8n])).toMatchObject({ state: "scanning", isReady: false, blocksBehind: 1n });
  expect(at(2, [9n, 9n, 9n])).toMatchObject({ state: "synced", isReady: true, lagSeconds: 0 });
});

test("stays ready while it keeps up with a busy network, but not once it stalls", () => {
  const at = monitored();
  at(0, [9n, 9n, 9n]);
  for (let i = 1n; i < 20n; i++) expect(at(Number(i), [9n + i, 8n + i, 8n + i]).isReady).toBe(true);
  expect(at(30, [28n, 27n, 27n])).toMatchObject({ state: "ledgerBehind", isReady: false, lagSeconds: 11 });
  expect(at(31, [28n, 28n, 28n]).isReady).toBe(true);
  expect(at(60, [28n, 28n, 28n], false)).toMatchObject({ state: "unreachable", isReady: false });
});

test("the feeds become complete on a network so busy that the service is never synced", () => {
  const at = monitored();
  const isComplete = (seconds: number, scanned = seconds - 1) =>
    at(seconds, [BigInt(seconds), BigInt(seconds), BigInt(scanned)]).hasCompleteFeeds;
  expect(Array.from({ length: 20 }, (_, i) => isComplete(100 + i)).indexOf(true)).toBe(17);
  expect(isComplete(130, 118)).toBe(false);
});

test("the age of the deposits grows while the network is silent or a block is unscanned", () => {
  const at = monitored();
  const ages = [
    at(1, [9n, 9n, 9n]),
    at(11, [9n, 9n, 9n], false),
    at(12, [10n, 10n, 9n]),
    at(14, [11n, 11n, 10n]),
  ];
  expect(ages).toMatchObject(
    [0, 10_000, 11_000, 2_000].map((depositAgeMs) => ({ isReady: true, depositAgeMs })),
  );
});

test("a lagging node does not hide a block, and an overstated height expires", () => {
  const at = monitored();
  at(0, [9n, 9n, 9n]);
  at(1, [10n, 9n, 9n]);
  expect(at(2, [9n, 9n, 9n])).toMatchObject({ isSynced: false, networkBlockCount: 10n });
  expect(at(12, [9n, 9n, 9n])).toMatchObject({ isSynced: true, isReady: true, lagSeconds: 0 });
});

test("is neither synced nor ready while the ledger sync is stalled", () => {
  let isStalled = false;
  const at = monitored(() => isStalled);
  at(0, [9n, 9n, 9n]);
  isStalled = true;
  expect(at(1, [9n, 9n, 9n])).toMatchObject({ state: "unreachable", isSynced: false, isReady: false });
  expect(at(2, [10n, 9n, 9n])).toMatchObject({ state: "ledgerBehind", isReady: false });
  isStalled = false;
  expect(at(3, [10n, 10n, 10n])).toMatchObject({ state: "synced", isReady: true });
});

test("reports the speed and the remaining time only while it is far behind", () => {
  const at = monitored();
  at(0, [9_000n, 9_000n, 0n]);
  at(2, [9_000n, 9_000n, 1_000n]);
  expect(at(4, [9_000n, 9_000n, 2_000n]).progress).toMatchObject({
    blocksPerSecond: 500,
    remainingSeconds: 14,
  });
  expect(at(20, [9_001n, 9_001n, 9_000n]).progress).toBeUndefined();
});

test("estimates the remaining time for all accounts, although some wait for their turn", () => {
  let now = 0;
  const monitor = new SyncMonitor({ now: () => now, sleep: async () => {} });
  const at = (seconds: number, ...scanned: bigint[]) => {
    now = 1_000 * seconds;
    const accounts = scanned.map((scannedBlockCount) => ({ scannedBlockCount, isInStep: false }));
    return monitor.update({
      heights: { network: 1_000n, local: 1_000n },
      accounts,
      hasBacklog: false,
      isStalled: false,
    });
  };
  at(0, 0n, 0n);
  at(1, 100n, 0n);
  expect(at(5, 500n, 0n).progress?.remainingSeconds).toBe(15);
  expect(at(15, 1_000n, 500n).progress?.remainingSeconds).toBe(5);
});

test("a long scan makes the service unready, although it serves the other accounts", () => {
  let now = 0;
  const monitor = new SyncMonitor({ now: () => now, sleep: async () => {} });
  for (; now <= 60_000; now += 30_000) {
    monitor.noteResponse(99n);
    const status = monitor.update({
      heights: { network: 99n, local: 99n },
      accounts: [{ scannedBlockCount: 99n, isInStep: true }],
      scanning: [{ scannedBlockCount: 9n, isInStep: false }],
      hasBacklog: false,
      isStalled: false,
    });
    expect(status).toMatchObject({
      state: "scanning",
      isReady: false,
      isServing: true,
      depositAgeMs: 0,
      blocksBehind: 90n,
      hasCompleteFeeds: true,
    });
  }
});
