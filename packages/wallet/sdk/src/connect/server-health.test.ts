import { expect, test } from "vitest";
import { ServerHealth } from "./server-health.ts";

test("a server is avoided after three consecutive failures, with growing backoff, until it responds", () => {
  let now = 0;
  const changes: boolean[] = [];
  const health = new ServerHealth({ now: () => now, sleep: async () => {} }, (healthy) =>
    changes.push(healthy),
  );
  const other = new ServerHealth({ now: () => now, sleep: async () => {} }, () => {});
  health.answered(50);
  other.answered(400);
  expect([health.isGood, health.expectedMs < other.expectedMs]).toEqual([true, true]);
  health.failed();
  expect([health.isGood, health.expectedMs > other.expectedMs]).toEqual([false, true]);
  health.failed();
  expect(changes).toEqual([]);
  health.failed();
  const degradedMs = health.expectedMs;
  expect([changes, degradedMs > 60_000]).toEqual([[false], true]);
  now = 1_000;
  expect(health.expectedMs).toBeLessThan(10_000);
  health.failed();
  now = 2_500;
  expect(health.expectedMs).toBeGreaterThan(60_000);
  health.answered(50);
  expect([changes, health.isGood]).toEqual([[false, true], true]);
});

test("a server that rate limits the client is avoided for the requested time", () => {
  let now = 0;
  const health = new ServerHealth({ now: () => now, sleep: async () => {} }, () => {});
  health.failed(7_000);
  health.failed();
  now = 2_000;
  expect(health.busyMs).toBe(5_000);
  now = 7_000;
  expect(health.busyMs).toBe(0);
});
