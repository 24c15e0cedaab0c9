import * as fc from "fast-check";
import { expect, test } from "vitest";
import {
  fibonacciDelays,
  jitter,
  linearDelays,
  PEER_RETRY_POLICY,
  type RetryOptions,
  retry,
} from "./retry.ts";

function first(delays: Iterable<number>, count: number): number[] {
  const found: number[] = [];
  for (const delay of delays) if (found.push(delay) === count) break;
  return found;
}

test("generates the expected delay sequences", () => {
  expect(first(fibonacciDelays(10)(), 6)).toEqual([10, 10, 20, 30, 50, 80]);
  expect(first(fibonacciDelays(10, 25)(), 5)).toEqual([10, 10, 20, 25, 25]);
  expect(first(linearDelays(10, 25)(), 4)).toEqual([10, 20, 25, 25]);
});

test("jitter never lengthens a delay or reduces whole seconds below one second", async () => {
  expect(jitter(1000, () => 0.001)).toBe(1000);
  expect(jitter(3000, () => 0.5)).toBe(2000);
  expect(jitter(1500, () => 0.5)).toBe(1250);
  expect(jitter(1500, () => 0)).toBe(0);
  await fc.assert(
    fc.property(
      fc.integer({ min: 0, max: 100_000 }),
      fc.double({ min: 0, max: 0.999999, noNaN: true }),
      (delay, r) => {
        expect(jitter(delay, () => r)).toBeLessThanOrEqual(delay);
      },
    ),
  );
});

function clockwork() {
  const waits: number[] = [];
  let time = 0;
  const options: RetryOptions = {
    now: () => time,
    random: () => 0.5,
    sleep: async (delay) => {
      waits.push(delay);
      time += delay;
    },
  };
  return {
    waits,
    options,
    pass: (ms: number) => {
      time += ms;
    },
  };
}

const failing = (attempt: number): Promise<never> => Promise.reject(new Error(`attempt ${attempt}`));

test("the peer policy makes three attempts, one second apart", async () => {
  const clock = clockwork();
  await expect(retry(failing, PEER_RETRY_POLICY, clock.options)).rejects.toThrow("attempt 3");
  expect(clock.waits).toEqual([1000, 1000]);
});

test("stops on success or on a non-retryable error", async () => {
  const clock = clockwork();
  const work = (attempt: number) => (attempt < 2 ? failing(attempt) : Promise.resolve("done"));
  expect(await retry(work, PEER_RETRY_POLICY, clock.options)).toBe("done");
  const final = retry(failing, PEER_RETRY_POLICY, { ...clock.options, isRetryable: () => false });
  await expect(final).rejects.toThrow("attempt 1");
});

test("does not start or retry an operation that is too old", async () => {
  const clock = clockwork();
  const slow = (attempt: number) => {
    clock.pass(31_000);
    return failing(attempt);
  };
  await expect(retry(slow, PEER_RETRY_POLICY, clock.options)).rejects.toThrow("attempt 1");
  const late = retry(failing, PEER_RETRY_POLICY, { ...clock.options, since: 0 });
  await expect(late).rejects.toThrow(expect.objectContaining({ name: "TimeoutError" }));
});

test("stops waiting when the signal aborts", async () => {
  const stop = new AbortController();
  const work = retry(failing, PEER_RETRY_POLICY, { signal: stop.signal });
  setTimeout(() => stop.abort(new Error("stopped")), 5);
  await expect(work).rejects.toThrow("stopped");
});
