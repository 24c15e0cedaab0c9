import { mkdtempDisposableSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { afterEach, beforeEach, expect, test, vi } from "vitest";
import { LedgerWritePacer } from "./ledger-write-pacer.ts";

beforeEach(() => void vi.useFakeTimers({ toFake: ["setTimeout", "clearTimeout", "performance"] }));
afterEach(() => void vi.useRealTimers());

/** Returns the simulated duration of a sleep between polls that are normally 100 ms apart. */
async function measureSleep(pacer: LedgerWritePacer): Promise<number> {
  const startedAt = performance.now();
  await Promise.all([pacer.sleep(100), vi.advanceTimersToNextTimerAsync()]);
  return performance.now() - startedAt;
}

test("a write ends a sleep, and shortens the sleeps of the next 300 ms", async () => {
  using directory = mkdtempDisposableSync(join(tmpdir(), "pacer-"));
  using pacer = new LedgerWritePacer(directory.path);
  vi.advanceTimersByTime(1_000);
  const sleeping = pacer.sleep(100);
  writeFileSync(join(directory.path, "data.mdb"), "");
  await sleeping;
  pacer[Symbol.dispose]();

  expect(await measureSleep(pacer)).toBe(8);
  vi.advanceTimersByTime(300);
  expect(await measureSleep(pacer)).toBe(100);
});

test("a directory that cannot be watched leaves the normal interval", async () => {
  using directory = mkdtempDisposableSync(join(tmpdir(), "pacer-"));
  using pacer = new LedgerWritePacer(join(directory.path, "missing"));
  vi.advanceTimersByTime(1_000);
  expect(await measureSleep(pacer)).toBe(100);
});
