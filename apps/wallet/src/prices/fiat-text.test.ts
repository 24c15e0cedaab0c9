import { expect, test } from "vitest";
import { currencyIn, fiatTextOf, isCurrency } from "./fiat-text.ts";

const MOB = 10n ** 12n;

test.each([
  [MOB, "€0.084"],
  [100n * MOB, "€8.41"],
  [0n, "€0.00"],
  [123_456n * MOB, "€10,383"],
])("values %s units at %s", (value, worth) => {
  expect(fiatTextOf(value, { value: 0.0841, currency: "EUR" })).toBe(worth);
});

test("detects the currency from the path to a price", () => {
  expect(currencyIn(["mobilecoin", "eur"])).toBe("EUR");
  expect(currencyIn(["MOB-USD", "last"])).toBe("USD");
  expect(currencyIn(["prices", "0"])).toBeUndefined();
  expect([isCurrency("CHF"), isCurrency("QQQ"), isCurrency("eur")]).toEqual([true, false, false]);
});
