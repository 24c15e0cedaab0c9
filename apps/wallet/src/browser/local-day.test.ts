import { expect, onTestFinished, test, vi } from "vitest";
import { parseLocalDay } from "./local-day.ts";

test.each(["Pacific/Honolulu", "UTC", "Pacific/Kiritimati"])("keeps the day in %s", (zone) => {
  vi.stubEnv("TZ", zone);
  onTestFinished(() => void vi.unstubAllEnvs());
  expect(parseLocalDay("2026-02-11")).toEqual(new Date(2026, 1, 11, 12));
});

test.each(["", "20261-12-25", "2027-02-30", "2027-13-01", "12/25/27"])("rejects %j", (day) => {
  expect(parseLocalDay(day)).toBeUndefined();
});
