import { afterEach, expect, test, vi } from "vitest";
import { buildInTurn, MAX_WAIT_MS } from "./build-in-turn.ts";

afterEach(() => vi.useRealTimers());

/** Starts a build that runs until the returned promise is settled. */
async function startBuild(scope: string) {
  const started = Promise.withResolvers<void>();
  const end = Promise.withResolvers<void>();
  const result = buildInTurn(scope, () => {
    started.resolve();
    return end.promise;
  });
  await started.promise;
  return { ...end, result };
}

test("a build waits for the same account's earlier one, even if that fails", async () => {
  const first = await startBuild("a");
  const build = vi.fn(async () => "built");
  const second = buildInTurn("a", build);
  await buildInTurn("b", async () => {});
  expect(build).not.toHaveBeenCalled();

  first.reject(new Error("failed"));
  await expect(first.result).rejects.toThrow("failed");
  expect(await second).toBe("built");
});

test("a stalled build delays the next one only for a limited time", async () => {
  vi.useFakeTimers({ toFake: ["setTimeout", "clearTimeout"] });
  const stalled = await startBuild("a");
  const next = buildInTurn("a", async () => "built");
  vi.advanceTimersByTime(MAX_WAIT_MS);
  expect(await next).toBe("built");
  stalled.resolve();
});
