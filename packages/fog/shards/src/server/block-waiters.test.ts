import { afterEach, beforeEach, expect, test, vi } from "vitest";
import { BlockWaiters } from "./block-waiters.ts";

beforeEach(() => void vi.useFakeTimers());
afterEach(() => void vi.useRealTimers());

test("spreads the wake-ups of a block, and holds a request for a later block for 25 seconds", async () => {
  let count = 5n;
  let woken = 0;
  const waiters = new BlockWaiters(() => count);
  for (const known of [4n, 6n, ...Array.from({ length: 1000 }, () => 5n)]) {
    void waiters.wait(known, new AbortController().signal).then(() => woken++);
  }
  const countAfter = (ms: number) => vi.advanceTimersByTimeAsync(ms).then(() => woken);
  expect(await countAfter(1000)).toBe(1);
  count = 6n;
  expect(await countAfter(100)).toBe(201);
  expect(await countAfter(400)).toBe(1001);
  expect(await countAfter(23_499)).toBe(1001);
  expect(await countAfter(1)).toBe(1002);
  expect(vi.getTimerCount()).toBe(0);
});

test("forgets a request whose client has disconnected", async () => {
  const client = new AbortController();
  const waiting = new BlockWaiters(() => 5n).wait(5n, client.signal);
  client.abort(new Error("disconnected"));
  await expect(waiting).rejects.toThrow("disconnected");
  expect(vi.getTimerCount()).toBe(0);
});
