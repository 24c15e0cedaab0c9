import { expect, test } from "vitest";
import { readCpuTime, Watchdog } from "./watchdog.ts";

/** Returns the checks at which an enclave that never responds is first reported, and is stopped. */
function findLimits(hasPendingCall: boolean, readTime: (check: number) => number | undefined) {
  const watchdog = new Watchdog();
  watchdog.check(false, readTime(0));
  watchdog.recordResponse();
  let reported: number | undefined;
  for (let check = 1; ; check++) {
    if (watchdog.check(hasPendingCall, readTime(check)) !== undefined) return [reported, check];
    if (watchdog.isSilent) reported ??= check;
  }
}

test("a frozen enclave is reported after five seconds, and stopped after a minute", () => {
  expect(findLimits(true, () => 7)).toEqual([6, 61]);
  expect(findLimits(false, () => undefined)).toEqual([6, 61]);
  expect(findLimits(false, (check) => check)).toEqual([6, 61]);
});

test("a call may compute for an hour, even on an overloaded machine", () => {
  expect(findLimits(true, (check) => check)).toEqual([61, 3_601]);
  expect(findLimits(true, () => undefined)).toEqual([61, 3_601]);
  expect(findLimits(true, (check) => Math.floor(check / 30))[1]).toBe(3_601);
});

test("an enclave that freezes during a long call is stopped a minute later", () => {
  expect(findLimits(true, (check) => Math.min(check, 200))[1]).toBe(261);
});

test("a response ends the silence", () => {
  const watchdog = new Watchdog();
  for (let check = 1; check <= 6_000; check++) {
    expect(watchdog.check(false, 7)).toBeUndefined();
    if (check % 60 !== 0) continue;
    expect(watchdog.isSilent).toBe(true);
    watchdog.recordResponse();
    expect(watchdog.isSilent).toBe(false);
  }
});

test.runIf(process.platform === "linux")("reads a process's CPU time", async () => {
  const before = readCpuTime(process.pid) ?? 0;
  await expect.poll(() => readCpuTime(process.pid), { interval: 1 }).toBeGreaterThan(before);
  expect(readCpuTime(undefined)).toBeUndefined();
});
