import { sleep } from "@mobilecoin-ts/runtime";
import { expect, test } from "vitest";
import { DEFAULT_LIMITS, type LimitOptions } from "../defaults.ts";
import { Limits } from "./limits.ts";

function limitsWith(options: Partial<LimitOptions>) {
  const clock = { time: 0, now: () => clock.time, sleep };
  return { clock, limits: new Limits({ ...DEFAULT_LIMITS, ...options }, clock) };
}

test("the defaults allow a ten-minute recovery scan at 10 ms per call", () => {
  const { clock, limits } = limitsWith({});
  while (clock.time < 600_000 && limits.countRequest("a") === undefined) clock.time += 10;
  expect(clock.time).toBe(600_000);
});

test("a client that exceeds its rate limit does not use up the global limit", () => {
  const { clock, limits } = limitsWith({ clientRateLimit: 2, rateLimit: 3 });
  const exceeded = [..."aaaabb"].map((client) => limits.countRequest(client)?.limit);
  expect(exceeded).toEqual([undefined, undefined, "client_rate", "client_rate", undefined, "rate"]);
  expect(limits.countRequest("a")?.retryAfterSeconds).toBe(30);
  clock.time += 30_000;
  expect(limits.countRequest("a")).toBeUndefined();
});

test("limits concurrent calls, and frees the slots of calls that fail", async () => {
  const { limits } = limitsWith({ clientMaxCalls: 1, maxCalls: 2 });
  const { promise, reject } = Promise.withResolvers<undefined>();
  const running = [limits.run("a", () => promise), limits.run("b", () => promise)];
  expect(await limits.run("a", async () => undefined)).toMatchObject({ limit: "client_calls" });
  expect(await limits.run("c", async () => undefined)).toMatchObject({ limit: "calls" });
  reject(new Error("failed"));
  await Promise.allSettled(running);
  expect(await limits.run("a", async () => undefined)).toBeUndefined();
  expect(limits.calls).toBe(0);
});
