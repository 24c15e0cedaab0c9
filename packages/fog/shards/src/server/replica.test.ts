import { MetricsRegistry, silentLogger } from "@mobilecoin-ts/service";
import { expect, onTestFinished, test, vi } from "vitest";
import { ALL_BLOCKS } from "../shard-blocks.ts";
import { Replica } from "./replica.ts";
import { ReplicaSet } from "./replica-set.ts";
import { RouterMetrics } from "./router-metrics.ts";
import type { StoreConnection, StoreReply } from "./store-connection.ts";

const FAILOVER_MS = 2000;

/** Returns a replica whose store responds only when the test calls one of `responders`. */
function silentReplica() {
  vi.useFakeTimers();
  onTestFinished(() => void vi.useRealTimers());
  const responders: (() => void)[] = [];
  const store: StoreConnection = {
    auth: () => Promise.reject(new Error("unexpected handshake")),
    query: (_messages, signal) =>
      new Promise<StoreReply>((resolve, reject) => {
        responders.push(() => resolve({ answer: { status: "authenticationError" }, responderId: "a:1" }));
        signal?.addEventListener("abort", () => reject(signal.reason));
      }),
    close: () => undefined,
  };
  const metrics = new RouterMetrics(new MetricsRegistry(), "test");
  return {
    responders,
    replica: new Replica({ name: "a", blocks: ALL_BLOCKS, store }, metrics, silentLogger),
  };
}

test("extends a probe's time limit for outstanding work, and restarts it after each response", async () => {
  const { replica, responders } = silentReplica();
  void replica.query([], 10_000);
  void replica.probe(FAILOVER_MS);
  await vi.advanceTimersByTimeAsync(2900);
  expect(replica.health).toBe("up");
  responders[0]?.();
  await vi.advanceTimersByTimeAsync(2900);
  expect(replica.health).toBe("up");
  await vi.advanceTimersByTimeAsync(200);
  expect(replica.health).toBe("down");
});

test("probes a store that has no replica, even if it receives no query", async () => {
  const { replica, responders } = silentReplica();
  const range = new ReplicaSet([replica]);
  range.probe(FAILOVER_MS);
  expect(responders).toHaveLength(1);
  await vi.advanceTimersByTimeAsync(FAILOVER_MS);
  expect(replica.health).toBe("down");
});
