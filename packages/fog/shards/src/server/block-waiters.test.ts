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
  expect(await countAfter(100)).toBe(91);
  expect(await countAfter(1900)).toBe(1001);
  expect(await countAfter(21_999)).toBe(1001);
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

test("announces a block immediately to a single client that is behind, however long it follows the chain", async () => {
  let count = 0n;
  const waiters = new BlockWaiters(() => count);
  for (let block = 0; block < 200; block++) {
    expect(await waiters.wait(count++, new AbortController().signal)).toBe(true);
    vi.advanceTimersByTime(10);
  }
});

test("gives no turn to a request whose client has disconnected", async () => {
  const waiters = new BlockWaiters(() => 5n);
  const gone = new AbortController();
  const abandoned = Promise.allSettled(Array.from({ length: 200 }, () => waiters.wait(4n, gone.signal)));
  const last = vi.fn();
  void waiters.wait(4n, new AbortController().signal).then(last);
  gone.abort();
  await abandoned;
  await vi.advanceTimersByTimeAsync(20);
  expect(last).toHaveBeenCalledWith(true);
});
