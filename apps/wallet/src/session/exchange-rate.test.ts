import { signal } from "@preact/signals";
import { afterEach, beforeEach, expect, onTestFinished, test, vi } from "vitest";
import type { RateSource } from "../network/rates/rate.ts";
import { isFresh } from "../network/rates/rate.ts";
import { presetSource } from "../network/rates/rate-preset.ts";
import { followRate } from "./exchange-rate.ts";
import type { SettingValues } from "./session.ts";

const MINUTE = 60_000;
const custom = { url: "https://rates.example/mob", path: ["eur"], currency: "EUR" };

beforeEach(() => void vi.useFakeTimers());
afterEach(() => void vi.useRealTimers());

function follow(response: unknown) {
  const values = signal<SettingValues>({
    lockAfterMinutes: 10,
    passwordThreshold: undefined,
    hidesBalances: false,
    rates: undefined,
  });
  const load = vi.fn(async (_url: string) => response);
  const note = vi.fn();
  const page = { isVisible: true, onReturn: () => {} };
  const onReturn = (listener: () => void) => {
    page.onReturn = listener;
    return () => {};
  };
  const device = { isWatched: () => page.isVisible, onReturn };
  const { value: rate, close } = followRate({ settings: { values }, disclosures: { note }, device, load });
  onTestFinished(close);
  const select = async (rates: RateSource | undefined) => {
    values.value = { ...values.value, rates };
    await vi.advanceTimersByTimeAsync(0);
  };
  return { rate, load, note, page, select };
}

test("makes no request until the user selects a source and a price", async () => {
  const { rate, load, note, select } = follow({ eur: 0.08 });
  await select({ ...custom, path: [], currency: "" });
  await vi.advanceTimersByTimeAsync(20 * MINUTE);
  expect(load).not.toHaveBeenCalled();
  await select(custom);
  await select({ ...custom });
  expect(rate.value).toMatchObject({ value: 0.08, currency: "EUR" });
  expect([load.mock.calls, note.mock.calls]).toEqual([[[custom.url]], [["rates", "rates.example"]]]);
  await select(undefined);
  expect(rate.value).toBeUndefined();
});

test("expires a price while the page is hidden, and refreshes it on return", async () => {
  const { rate, load, page, select } = follow({ eur: 0.08 });
  await select(custom);
  page.isVisible = false;
  await vi.advanceTimersByTimeAsync(15 * MINUTE);
  expect(rate.value && isFresh(rate.value)).toBe(false);
  await vi.advanceTimersByTimeAsync(45 * MINUTE);
  expect(rate.value).toBeUndefined();
  page.isVisible = true;
  page.onReturn();
  page.onReturn();
  await vi.advanceTimersByTimeAsync(0);
  expect([rate.value?.value, load.mock.calls.length]).toEqual([0.08, 2]);
});

test.each([
  [1, true],
  [20, false],
  [90, undefined],
  [undefined, undefined],
])("uses the preset's own timestamp of %s minutes ago", async (minutes, fresh) => {
  const updated = minutes && (Date.now() - minutes * MINUTE) / 1000;
  const { rate, select } = follow({ mobilecoin: { eur: 0.08, last_updated_at: updated } });
  await select(presetSource("EUR"));
  expect(rate.value && isFresh(rate.value)).toBe(fresh);
});
