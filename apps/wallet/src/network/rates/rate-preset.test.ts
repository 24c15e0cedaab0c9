import { expect, test } from "vitest";
import { defaultCurrency, isPreset, presetSource } from "./rate-preset.ts";

test.each([
  ["de", "EUR"],
  ["de-CH", "CHF"],
  ["en-GB", "GBP"],
  ["pt-BR", "BRL"],
  ["pt-PT", "EUR"],
  ["es-419", "USD"],
  ["C", "USD"],
])("defaults %s to %s", (locale, currency) => {
  expect(defaultCurrency(locale)).toBe(currency);
});

test("distinguishes the preset from a custom source", () => {
  const preset = presetSource("EUR");
  expect([isPreset(preset), isPreset({ ...preset, url: `${preset.url}&key=1` })]).toEqual([true, false]);
});
