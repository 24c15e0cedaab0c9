import { silentLogger } from "@mobilecoin-ts/service";
import { afterEach, expect, test, vi } from "vitest";
import type { KnownNode } from "./known-node.ts";
import { NodeStatusCache } from "./node-status-cache.ts";

afterEach(() => {
  vi.useRealTimers();
});

test("slow nodes are queried once, and the cache lifetime starts when they respond", async () => {
  vi.useFakeTimers();
  const answer = Promise.withResolvers<readonly KnownNode[]>();
  const ask = vi.fn(() => answer.promise);
  const heard = new NodeStatusCache(ask, silentLogger);
  const first = heard.all();
  vi.advanceTimersByTime(3_000);
  const second = heard.all();
  answer.resolve([{ responderId: "node0.example:8443" }]);
  expect(await second).toBe(await first);
  await heard.all();
  expect(ask).toHaveBeenCalledTimes(1);
  vi.advanceTimersByTime(3_000);
  await heard.all();
  expect(ask).toHaveBeenCalledTimes(2);
});
