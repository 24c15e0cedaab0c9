import { expect, test, vi } from "vitest";
import { CredentialCache } from "./credentials.ts";

test("a callback that hangs or returns something else does not block later calls", async () => {
  let now = 0;
  let expire = () => {};
  const sleep = () =>
    new Promise<void>((resolve) => {
      expire = resolve;
    });
  const callback = vi
    .fn()
    .mockReturnValueOnce(new Promise(() => {}))
    .mockReturnValueOnce({ error: "signed out" })
    .mockReturnValue({ username: "ann", password: "1" });
  const cache = new CredentialCache(callback, { now: () => now, sleep });
  const call = (signal?: AbortSignal) => cache.use(async (header) => header, signal);
  const waiting = call();
  await expect(call(AbortSignal.abort(new Error("closed")))).rejects.toThrow("closed");
  now = 30_000;
  expire();
  await expect(waiting).rejects.toThrow("timed out");
  await expect(call()).rejects.toThrow("two strings");
  expect(await call()).toBe(`Basic ${btoa("ann:1")}`);
});
