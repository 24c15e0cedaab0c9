import { expect, test } from "vitest";
import { describeRates } from "./describe-rates.ts";

test("describes a price source that is off, unfinished or complete", () => {
  const source = { url: "https://rates.example/mob", path: [], currency: "" };
  expect([undefined, source, { ...source, currency: "EUR" }].map(describeRates)).toEqual([
    "Show amounts in dollars, euros and more",
    "Finish setting up prices from rates.example",
    "EUR, with prices from rates.example",
  ]);
});
