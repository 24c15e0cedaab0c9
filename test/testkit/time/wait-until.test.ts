import { expect, test, vi } from "vitest";
import { eventually, waitUntil } from "./wait-until.ts";

const fail = (): never => {
  throw new Error("not yet");
};

test("waitUntil returns the first result that is neither undefined nor false", async () => {
  const results = [undefined, false, 0, 1];
  expect(await waitUntil("a number", () => results.shift())).toBe(0);
});

test("waitUntil ends at a timeout, an abort or an error", async () => {
  const never = () => false;
  await expect(waitUntil("a block", never, { timeoutMs: 1 })).rejects.toThrow(
    "timed out waiting for a block",
  );
  await expect(waitUntil("a block", never, { signal: AbortSignal.abort() })).rejects.toThrow("aborted");
  await expect(waitUntil("a block", fail)).rejects.toThrow("not yet");
});

test("eventually retries errors, and throws the last one at the timeout", async () => {
  expect(await eventually(vi.fn(() => false).mockImplementationOnce(fail))).toBe(false);
  await expect(eventually(fail, { timeoutMs: 1 })).rejects.toThrow("not yet");
});
