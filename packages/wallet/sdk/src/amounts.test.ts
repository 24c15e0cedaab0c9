import fc from "fast-check";
import { describe, expect, test } from "vitest";
import { formatAmount, formatTokenAmount, parseAmount, parseTokenAmount } from "./amounts.ts";

describe("token amounts", () => {
  test.each([
    ["1", 0n, 1_000_000_000_000n],
    ["0.000000000001", 0n, 1n],
    ["12.5", 0n, 12_500_000_000_000n],
    ["1.5", 1n, 1_500_000n],
    ["7", 8192n, 7n],
    ["1 250.5 MOB", 0n, 1_250_500_000_000_000n],
    ["1\u202f250\u00a0000 eusd\n", 1n, 1_250_000_000_000n],
    ["5MOB", 0n, 5_000_000_000_000n],
    ["\u200b１２.5", 0n, 12_500_000_000_000n],
  ])("parses %s of token %s", (text, tokenId, value) => {
    expect(parseTokenAmount(text, tokenId)).toBe(value);
  });

  test.each(["", "-1", "1e3", "10²", "1.", ".5", "0x10", "0.0000000000001", "MOB", "5 MOB 6"])(
    "refuses %j",
    (text) => {
      expect(() => parseTokenAmount(text)).toThrow(expect.objectContaining({ code: "AmountFormat" }));
    },
  );

  test.each([
    ["1,5", /ambiguous.*1500 or 1\.5/],
    ["1,500", /ambiguous/],
    ["1.500,25 MOB", /ambiguous/],
    ["1'500", /ambiguous/],
    ["1 50", /misplaced/],
    ["1.500.000", /misplaced/],
    ["5 eUSD", /not in MOB/],
    ["5 picoMOB", /not in MOB/],
  ])("rejects %j instead of guessing", (text, reason) => {
    expect(() => parseTokenAmount(text)).toThrow(
      expect.objectContaining({ code: "AmountFormat", message: expect.stringMatching(reason) }),
    );
  });

  test("rejects more than 2^64 - 1 smallest units", () => {
    expect(parseTokenAmount("18446744.073709551615")).toBe(2n ** 64n - 1n);
    expect(() => parseTokenAmount("18446744.073709551616")).toThrow(
      expect.objectContaining({ code: "AmountTooLarge" }),
    );
  });

  test("parses the output of formatTokenAmount", () => {
    fc.assert(
      fc.property(fc.bigInt(0n, 2n ** 64n - 1n), fc.constantFrom(0n, 1n, 5n), (value, tokenId) => {
        expect(parseTokenAmount(formatTokenAmount(value, tokenId), tokenId)).toBe(value);
      }),
    );
  });
});

test.each([
  ["1 250.5 MOB", 1_250_500_000_000_000n, 0n],
  ["9.99 eUSD", 9_990_000n, 1n],
  ["12 units of token 8192", 12n, 8192n],
])("%s keeps its token from parsing to display", (text, value, tokenId) => {
  expect(parseAmount(` ${text.toUpperCase()}\u200e`)).toEqual({ value, tokenId });
  expect(formatAmount(parseAmount(text, tokenId))).toBe(text);
  expect(formatAmount({ amount: -value, tokenId })).toBe(`-${text}`);
});

test("parseAmount never guesses a token", () => {
  expect(parseAmount("2", 1n)).toEqual({ value: 2_000_000n, tokenId: 1n });
  for (const text of ["2", "2 USD", ""]) expect(() => parseAmount(text)).toThrow("no known token symbol");
  expect(() => parseAmount("2 picoMOB")).toThrow("is not in MOB");
  expect(() => parseAmount("2 MOB", 1n)).toThrow("is not in eUSD");
});
