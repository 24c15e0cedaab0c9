import { Code } from "@connectrpc/connect";
import { MetricsRegistry } from "@mobilecoin-ts/service";
import { expect, onTestFinished, test, vi } from "vitest";
import { type Caller, QueryQueue } from "./query-queue.ts";

/** Returns a queue whose queries finish only after `finish` is called. */
function blockedQueue(partitions = 1) {
  const metrics = new MetricsRegistry();
  const queue = new QueryQueue({ service: "test", metrics, partitions: () => partitions });
  const { promise, resolve: finish } = Promise.withResolvers<void>();
  const started: string[] = [];
  const send = (name: string, cost: number, caller: Caller = {}) =>
    queue
      .query(cost, caller, () => {
        started.push(name);
        return promise;
      })
      .then(
        () => "served",
        ({ code }) => Code[code],
      );
  return { queue, metrics, started, send, finish };
}

test("runs queries in order, and immediately rejects those that do not fit", async () => {
  const { metrics, started, send, finish } = blockedQueue();
  const admitted = ["a", "b", "c", "d"].map((name) => send(name, 4500));
  expect(await send("large", 4500)).toBe("Unavailable");
  admitted.push(send("small", 20));
  expect(started).toEqual(["a", "b"]);
  finish();
  expect(new Set(await Promise.all(admitted))).toEqual(new Set(["served"]));
  expect(started).toEqual(["a", "b", "c", "d", "small"]);
  expect(await send("large", 4500)).toBe("served");
  expect(await metrics.text()).toContain('test_dropped_requests{reason="overloaded"} 1');
});

test("sends a partitioned map enough queries for two large batches", async () => {
  const { started, send, finish } = blockedQueue(2);
  const outcomes = Array.from({ length: 30 }, (_, i) => send(`${i}`, 1024));
  expect(started).toHaveLength(8);
  finish();
  expect(new Set(await Promise.all(outcomes))).toEqual(new Set(["served"]));
});

test("admits a query that is larger than the queue, and small queries behind it", async () => {
  const { send, finish } = blockedQueue();
  const outcomes = [send("a", 20), send("b", 60_000), send("c", 60_000), send("d", 60_000), send("e", 20)];
  finish();
  expect(await Promise.all(outcomes)).toEqual(["served", "served", "served", "Unavailable", "served"]);
});

test("never runs a canceled or expired query, and releases its share of the queue", async () => {
  vi.useFakeTimers({ toFake: ["performance"] });
  onTestFinished(() => void vi.useRealTimers());
  const { started, send, finish } = blockedQueue();
  const cancel = new AbortController();
  const outcomes = [send("a", 4000), send("b", 4000), send("canceled", 8000, { signal: cancel.signal })];
  cancel.abort();
  outcomes.push(
    send("late", 20, { signal: cancel.signal }),
    send("expired", 20, { timeoutMs: 1000 }),
    send("patient", 8000, { timeoutMs: 2000 }),
  );
  vi.advanceTimersByTime(600);
  finish();
  expect((await Promise.all(outcomes)).slice(2)).toEqual(["Canceled", "Canceled", "Unavailable", "served"]);
  expect(started).toEqual(["a", "b", "patient"]);
});

test("rejects handshakes before it rejects queries", async () => {
  const { queue, send, finish } = blockedQueue();
  const outcomes = [send("a", 6000), send("b", 6000)];
  await expect(queue.handshake(async () => 1)).rejects.toMatchObject({ code: Code.Unavailable });
  outcomes.push(send("c", 6000));
  finish();
  expect(await Promise.all(outcomes)).toEqual(["served", "served", "served"]);
  expect(await queue.handshake(async () => 1)).toBe(1);
});

test.each([200, 2000])(
  "at five times overload, the enclave works for live queries if their timeout is %i ms",
  async (timeoutMs) => {
    vi.useFakeTimers({ toFake: ["performance"] });
    onTestFinished(() => void vi.useRealTimers());
    const queue = new QueryQueue({ service: "test", metrics: new MetricsRegistry() });
    // The simulated enclave finishes one query of 200 lookups every 5 ms, and a new one arrives every millisecond.
    const inEnclave: (() => void)[] = [];
    const work = () => new Promise<void>((finish) => inEnclave.push(finish));
    let live = 0;
    for (let ms = 1; ms <= 1500; ms++) {
      const deadline = performance.now() + timeoutMs;
      queue.query(200, { timeoutMs }, work).then(
        () => (live += Number(performance.now() <= deadline)),
        () => undefined,
      );
      vi.advanceTimersByTime(1);
      if (ms % 5 === 0) inEnclave.shift()?.();
      await new Promise(setImmediate);
    }
    expect(live).toBe(1500 / 5);
  },
);
