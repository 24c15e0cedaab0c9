import { expect, test } from "vitest";
import { describeProgress, ProgressMeter } from "./progress-meter.ts";

function createMeter() {
  let now = 0;
  const lines: string[] = [];
  const meter = new ProgressMeter(
    { now: () => now },
    { log: { info: (_, line) => lines.push(line) }, task: "syncing" },
  );
  const at = (seconds: number, blockCount?: bigint) => {
    now = 1_000 * seconds;
    if (blockCount !== undefined) meter.update(blockCount, 4_000_000n);
    return meter.progress;
  };
  return { at, lines };
}

test("estimates the remaining time from the recent rate, and logs it every ten seconds", () => {
  const { at, lines } = createMeter();
  expect(at(0, 1_000_000n)).toBeUndefined();
  for (let second = 1; second <= 15; second++) at(second, 1_000_000n + 1_000n * BigInt(second));
  expect(lines).toEqual(["syncing: 1,010,000 of 4,000,000 blocks (25%), 1,000 per second, 50 min left"]);
  for (let second = 1; second <= 100; second++) at(15 + second, 1_015_000n + 100n * BigInt(second));
  expect(describeProgress(at(115)!)).toBe(
    "1,025,000 of 4,000,000 blocks (25%), 100 per second, 8 h 16 min left",
  );
});

test("ignores the startup, and the wait for the next range", () => {
  const { at } = createMeter();
  at(0, 0n);
  expect([at(4, 5n), at(8)]).toEqual([undefined, undefined]);
  at(9, 5_005n);
  expect(at(13)?.blocksPerSecond).toBe(1_000);
});

test("has no estimate for stalled work, and no progress after the end or a restart", () => {
  const { at } = createMeter();
  at(0, 0n);
  at(10, 500n);
  expect(at(100)).toMatchObject({ blocksPerSecond: 0, remainingSeconds: undefined });
  expect(at(101, 0n)).toBeUndefined();
  expect(at(111, 4_000_000n)).toBeUndefined();
});
