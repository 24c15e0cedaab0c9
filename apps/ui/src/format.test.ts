import { afterEach, beforeEach, describe, expect, test, vi } from "vitest";
import { amount, date, day, figure, list, number, percent, relativeTime } from "./format.ts";
import { chooseLanguage } from "./i18n.ts";

beforeEach(async () => {
  vi.stubGlobal("navigator", { languages: ["fr", "en-US"] });
  await chooseLanguage("en");
});
afterEach(async () => {
  vi.unstubAllGlobals();
  await chooseLanguage("en");
});

const MOB = { symbol: "MOB", decimals: 12 };
const LARGEST = 2n ** 64n - 1n;

describe("amounts", () => {
  test.each([
    [0n, 12, "0"],
    [1n, 12, "0.000000000001"],
    [12_500_000_000_000n, 12, "12.5"],
    [LARGEST, 12, "18,446,744.073709551615"],
    [LARGEST, 0, "18,446,744,073,709,551,615"],
    [-1_234_560_000n, 6, "−1,234.56"],
  ])("%d with %d decimals is %s", (value, decimals, text) => {
    expect(figure(value, decimals)).toBe(text);
  });

  test("follow the conventions of the selected language", async () => {
    await chooseLanguage("de");
    expect(figure(1_234_560_000n, 6)).toBe("1.234,56");
    expect(number(1_276_883n)).toBe("1.276.883");
  });

  test("have a sign on request, except for zero", () => {
    expect(figure(5n, 0, "always")).toBe("+5");
    expect(figure(-5n, 0, "always")).toBe("−5");
    expect(figure(0n, 0, "always")).toBe("0");
  });

  test("stay on one line with their unit", () => {
    expect(amount(12_500_000_000_000n, MOB)).toBe("12.5\u00a0MOB");
  });
});

describe("times", () => {
  const now = new Date(2026, 2, 12, 0, 30).getTime();
  const MINUTE = 60_000;

  test.each([
    [0, "now"],
    [59_000, "now"],
    [5 * MINUTE, "5 minutes ago"],
    [-5 * MINUTE, "in 5 minutes"],
    [119 * MINUTE, "1 hour ago"],
    [26 * 60 * MINUTE, "yesterday"],
    [40 * 24 * 60 * MINUTE, "last month"],
    [800 * 24 * 60 * MINUTE, "2 years ago"],
  ])("formats %d ms ago as %s", (before, text) => {
    expect(relativeTime(now - before, now)).toBe(text);
  });

  test("days start at midnight", async () => {
    expect(day(now, now)).toBe("Today");
    expect(day(now - 31 * MINUTE, now)).toBe("Yesterday");
    expect(day(new Date(2026, 2, 1), now)).toBe("March 1");
    expect(day(new Date(2025, 2, 1), now)).toBe("March 1, 2025");
    await chooseLanguage("de");
    expect(day(now - 31 * MINUTE, now)).toBe("Gestern");
    expect(day(new Date(2026, 2, 1), now)).toBe("1. März");
  });
});

test("formats times in the selected language with the browser's regional preference", async () => {
  vi.stubGlobal("navigator", { languages: ["de-AT", "en-GB"] });
  await chooseLanguage("de");
  expect(date(new Date(2026, 0, 1))).toBe("1. Jänner 2026");
  await chooseLanguage("en");
  expect(date(new Date(2026, 0, 1))).toBe("1 January 2026");
});

test("formats lists and percentages in the selected language", async () => {
  expect(list(["a", "b", "c"])).toBe("a, b, and c");
  expect(list(["a", "b"], "or")).toBe("a or b");
  expect(percent(0.256)).toBe("26%");
  await chooseLanguage("de");
  expect(list(["a", "b", "c"])).toBe("a, b und c");
});
