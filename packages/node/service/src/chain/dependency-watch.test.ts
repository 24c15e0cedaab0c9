import { expect, test } from "vitest";
import { DependencyWatch } from "./dependency-watch.ts";

test("a dependency is stalled while a call hangs, and from a failure until the next success", async () => {
  let now = 0;
  const watch = new DependencyWatch(() => now);
  const response = Promise.withResolvers<void>();
  const call = watch.track(() => response.promise);
  now = 4_999;
  expect(watch.isStalled).toBe(false);
  now = 5_000;
  expect(watch.isStalled).toBe(true);
  response.resolve();
  await call;
  expect(watch.isStalled).toBe(false);
  await expect(watch.track(() => Promise.reject(new Error("down")))).rejects.toThrow("down");
  expect(watch.isStalled).toBe(true);
  await watch.track(async () => undefined);
  expect(watch.isStalled).toBe(false);
});
