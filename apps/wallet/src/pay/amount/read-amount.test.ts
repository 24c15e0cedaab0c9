import { testnet } from "@mobilecoin-ts/sdk/worker";
import { expect, test } from "vitest";
import { tokenOf } from "../../session/session.ts";
import { readAmount, typedAmount } from "./read-amount.ts";

const MOB = { symbol: "MOB", decimals: 12 };
const T2 = { symbol: "T2", decimals: 0 };

test.each([
  ["12.5", "en", 12_500_000_000_000n],
  ["12,5", "en", 12_500_000_000_000n],
  ["12,5", "de", 12_500_000_000_000n],
  ["12.5", "de", 12_500_000_000_000n],
  ["1,500", "de", 1_500_000_000_000n],
  ["1.500", "en", 1_500_000_000_000n],
  [".5", "en", 500_000_000_000n],
  ["5.", "en", 5_000_000_000_000n],
  [",5", "fr", 500_000_000_000n],
  ["5,", "de", 5_000_000_000_000n],
  ["1\u202f234,5", "fr", 1_234_500_000_000_000n],
  ["1.234,5", "es", 1_234_500_000_000_000n],
  ["1.234.567", "pt", 1_234_567n * 10n ** 12n],
  ["0,125", "en", 125_000_000_000n],
  ["1,234.5 MOB", "en", 1_234_500_000_000_000n],
  ["1.234,5\u00a0mob", "de", 1_234_500_000_000_000n],
  ["1,234,567", "de", 1_234_567n * 10n ** 12n],
  ["1 250.5", "en", 1_250_500_000_000_000n],
  ["1’250", "de", 1_250n * 10n ** 12n],
  ["0.000000000001", "en", 1n],
  ["18446744.073709551615", "en", (1n << 64n) - 1n],
] as const)("parses %s in %s", (text, language, amount) => {
  expect(readAmount(text, MOB, language)).toEqual({ amount });
});

test.each([
  ["", "empty"],
  ["0", "nothing"],
  ["0.0", "nothing"],
  ["twelve", "form"],
  ["1e3", "form"],
  ["0x10", "form"],
  ["-5", "form"],
  ["1.2.3", "form"],
  [".", "form"],
  ["5..", "form"],
  [".0", "nothing"],
  ["1,23,456", "form"],
  ["12 eUSD", "unit"],
  ["0.0000000000001", "places"],
  ["18446744.073709551616", "tooLarge"],
] as const)("rejects %j: %s", (text, problem) => {
  expect(readAmount(text, MOB, "en")).toEqual({ problem });
});

test("rejects an ambiguous amount and reports both interpretations", () => {
  expect(readAmount("1,500", MOB, "en")).toEqual({ problem: "ambiguous", readings: ["1500", "1.5"] });
  expect(readAmount("1.500", MOB, "de")).toEqual({ problem: "ambiguous", readings: ["1,5", "1500"] });
  expect(readAmount("1,500", MOB, "es-MX")).toEqual({ problem: "ambiguous", readings: ["1500", "1.5"] });
});

test("rejects decimals for a token that has none", () => {
  expect(readAmount("7 T2", T2, "en")).toEqual({ amount: 7n });
  expect(readAmount("7.5", T2, "en")).toEqual({ problem: "places" });
});

test("round-trips an amount formatted for an input field", () => {
  for (const amount of [1n, 123_567_000_000_000n, 1_234_567_000_000_000n, (1n << 64n) - 1n]) {
    for (const language of ["en", "de"] as const) {
      expect(readAmount(typedAmount(amount, MOB, language), MOB, language)).toEqual({ amount });
    }
  }
  expect(typedAmount(12_500_000_000_000n, MOB, "de")).toBe("12,5");
});

test.each(["arab", "arabext", "deva", "beng", "thai", "mymr", "adlm", "mathmono"])(
  "reads %s digits",
  (numberingSystem) => {
    const text = (1_234_567_890.125).toLocaleString("en", { numberingSystem });
    expect(readAmount(text, { symbol: "MOB", decimals: 3 }, "de")).toEqual({ amount: 1_234_567_890_125n });
  },
);

test("accepts trailing zeros, but neither rounds nor reads superscripts", () => {
  const token = { symbol: "eUSD", decimals: 6 };
  expect(readAmount("12,50000000 eUSD", token, "de")).toEqual({ amount: 12_500_000n });
  expect(readAmount("12.50000001", token, "en")).toEqual({ problem: "places" });
  expect(readAmount("10²", token, "en")).toEqual({ problem: "form" });
});

test("a network cannot change the value of a typed amount of MOB", () => {
  const token = tokenOf({ ...testnet, tokens: [{ id: 0n, symbol: "MOB", decimals: 15 }] }, 0n);
  expect(readAmount("1", token, "en")).toEqual({ amount: 10n ** 12n });
});

test.each([
  ["abc", "form"],
  ["five MOB", "form"],
  ["-5 eUSD", "form"],
  ["5 eUSD", "unit"],
])("blames the unit only if it follows a number: %s", (text, problem) => {
  expect(readAmount(text, { symbol: "MOB", decimals: 12 }, "en")).toEqual({ problem });
});
