import { AccountKey } from "@mobilecoin-ts/account";
import * as fc from "fast-check";
import { describe, expect, onTestFinished, test, vi } from "vitest";
import { formatAmount, formatAmountParts, formatTokenAmount } from "./amounts.ts";
import { testnet } from "./network/testnet.ts";
import { parseAmount, parseTokenAmount } from "./parse-amount.ts";
import { readTarget } from "./payments/payee.ts";
import { ledgerOfStrangers, walletOf } from "./testing/people.ts";

describe("token amounts", () => {
  test.each([
    ["1", 0n, 1_000_000_000_000n],
    ["0.000000000001", 0n, 1n],
    ["12.5", 0n, 12_500_000_000_000n],
    ["1.5", 1n, 1_500_000n],
    ["7", 8192n, 7n],
    ["1 250.5 MOB", 0n, 1_250_500_000_000_000n],
    ["1\u202f250\u00a0000 eusd\n", 1n, 1_250_000_000_000n],
    [".5", 0n, 500_000_000_000n],
    [".5 MOB", 0n, 500_000_000_000n],
    ["5.", 1n, 5_000_000n],
    ["1 250. MOB", 0n, 1_250_000_000_000_000n],
    [".0", 8192n, 0n],
    ["5MOB", 0n, 5_000_000_000_000n],
    ["\u200b１２.5", 0n, 12_500_000_000_000n],
  ])("parses %s of token %s", (text, tokenId, value) => {
    expect(parseTokenAmount(text, tokenId)).toBe(value);
  });

  test.each([
    "",
    "-1",
    "1e3",
    "10²",
    ".",
    ". MOB",
    "..5",
    "5..",
    ".5.",
    "1 .5",
    "-.5",
    "0x10",
    "0.0000000000001",
    "MOB",
    "5 MOB 6",
  ])("refuses %j", (text) => {
    expect(() => parseTokenAmount(text)).toThrow(expect.objectContaining({ code: "AmountFormat" }));
  });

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

  test("parses the output of formatTokenAmount", async () => {
    await fc.assert(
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

test("accepts trailing zeros, but never rounds", () => {
  expect(parseAmount("12.50000000 eUSD").value).toBe(12_500_000n);
  expect(parseTokenAmount("100.000000000000000000")).toBe(10n ** 14n);
  expect(parseTokenAmount("70.00", 5n)).toBe(70n);
  expect(() => parseAmount("12.50000010 eUSD")).toThrow("allows at most 6");
});

test("formats negative amounts", () => {
  expect(formatTokenAmount(-400_000_000n)).toBe("-0.0004 MOB");
  expect(formatTokenAmount(-123_456_123_456n, 1n)).toBe("-123 456.123456 eUSD");
});

test("formats the wallet service's amounts", () => {
  const amounts = [
    { value: "10000000", token_id: "1" },
    { amount: "-400000000", token_id: "0" },
  ];
  expect(amounts.map(formatAmount)).toEqual(["10 eUSD", "-0.0004 MOB"]);
});

test.each([
  null,
  undefined,
  5n,
  "5",
  { value: 5n },
  { value: "5" },
  { value: 5n, tokenId: "eUSD" },
  { value: 1.5, tokenId: 1n },
  { value: "", token_id: "1" },
  { value: "1.5", token_id: "1" },
  { value: "5", token_id: "" },
  { value: "5", token_id: "1", tokenId: 0n },
  { amount: { value: "5", token_id: "1" } },
])("formatAmount rejects %o", (input) => {
  expect(() => Reflect.apply(formatAmount, undefined, [input])).toThrow(
    expect.objectContaining({ code: "AmountFormat" }),
  );
});

describe("a network's token list", () => {
  const amount = { value: 2_500_000n, tokenId: 8192n };

  test.each(["FauxUSD", "wMOB", "T2"])("adds the symbol %s", (symbol) => {
    const network = { tokens: [{ id: 8192n, symbol, decimals: 6 }] };
    expect(formatAmount(amount, network)).toBe(`2.5 ${symbol}`);
    expect(parseAmount(`2.5 ${symbol.toLowerCase()}`, network)).toEqual(amount);
    expect(() => parseAmount(`2.5 ${symbol}`)).toThrow(expect.objectContaining({ code: "AmountFormat" }));
    expect(() => parseTokenAmount(`2.5 ${symbol}`, 0n, network)).toThrow("is not in MOB");
  });

  test("does not change a number without the symbol", () => {
    expect(parseTokenAmount("7", 8192n, testnet)).toBe(7n);
    expect(parseAmount("7 units of token 8192", testnet).value).toBe(7n);
    expect(() => parseTokenAmount("2.5", 8192n, testnet)).toThrow("write FauxUSD after the number");
  });

  test("cannot redefine MOB or eUSD", () => {
    const network = {
      tokens: [
        { id: 0n, symbol: "Cent", decimals: 14 },
        { id: 1n, symbol: "eUSD", decimals: 9 },
      ],
    };
    expect(parseAmount("1 eUSD", network).value).toBe(1_000_000n);
    expect(formatTokenAmount(10n ** 12n, 0n, network)).toBe("1 MOB");
    expect(() => parseAmount("1 Cent", network)).toThrow("no known token symbol");
  });

  test.each(["mob", "EUSD", "M\u041eB", "MOB ", "000", "=A1", "units of token 5", "twin"])(
    "ignores the symbol %j",
    (symbol) => {
      const tokens = [
        { id: 8192n, symbol, decimals: 6 },
        { id: 9n, symbol: "Twin", decimals: 2 },
      ];
      expect(formatAmount(amount, { tokens })).toBe("2 500 000 units of token 8192");
    },
  );

  test("applies to the amounts that a wallet accepts", async () => {
    const account = AccountKey.random();
    await using wallet = await walletOf(
      account,
      Object.assign(ledgerOfStrangers(1), { tokens: testnet.tokens }),
    );
    await expect(
      wallet.pay({ to: wallet.address, amount: "2.5 FauxUSD" }, { maxFee: "1 MOB" }),
    ).rejects.toThrow("expected maxFee to be in token 8192");
    expect(readTarget(wallet.paymentRequest({ amount: "2.5 FauxUSD" }).code)).toMatchObject(amount);
  });
});

describe("formatAmountParts", () => {
  test.each([
    ["1040.5 MOB", undefined, "1 040.5", "MOB"],
    ["1040.5 MOB", "en-US", "1,040.5", "MOB"],
    ["18446744.073709551615 MOB", "de", "18.446.744,073709551615", "MOB"],
    ["2.5 FauxUSD", "de", "2,5", "FauxUSD"],
    ["5000 units of token 7", undefined, "5 000", "units of token 7"],
    ["1040.5 MOB", "en_US", "1,040.5", "MOB"],
    ["1040.5 MOB", "zh_CN_#Hans", "1,040.5", "MOB"],
    ["1040.5 MOB", "de_DE@calendar=buddhist", "1.040,5", "MOB"],
    ["1040.5 MOB", "en_US.UTF-8", "1,040.5", "MOB"],
    ["1040.5 MOB", "de_DE@euro", "1.040,5", "MOB"],
    ["1040.5 MOB", "de_DE.ISO-8859-15@euro", "1.040,5", "MOB"],
    ["1040.5 MOB", "de.utf8", "1.040,5", "MOB"],
    ["1040.5 MOB", "C", "1 040.5", "MOB"],
    ["1040.5 MOB", "C.UTF-8", "1 040.5", "MOB"],
    ["1040.5 MOB", "POSIX", "1 040.5", "MOB"],
    ["40.5 MOB", "", "40.5", "MOB"],
  ])("formats %s for the locale %s", (text, locale, number, symbol) => {
    expect(formatAmountParts(parseAmount(text, testnet), { locale, network: testnet })).toEqual({
      number,
      symbol,
    });
  });

  test("uses the default format if the runtime lacks Intl", () => {
    onTestFinished(() => void vi.unstubAllGlobals());
    vi.stubGlobal("Intl", undefined);
    expect(formatAmountParts(parseAmount("1040.5 MOB"), { locale: "de" }).number).toBe("1 040.5");
  });
});

test.each([1, "1"])("the amount functions read the token id %o", (tokenId) => {
  expect(Reflect.apply(formatAmount, undefined, [{ value: 5n, tokenId }])).toBe("0.000005 eUSD");
  expect(Reflect.apply(formatTokenAmount, undefined, [5n, tokenId])).toBe("0.000005 eUSD");
  expect(Reflect.apply(parseAmount, undefined, ["2", tokenId])).toEqual({ value: 2_000_000n, tokenId: 1n });
  expect(Reflect.apply(parseTokenAmount, undefined, ["2", tokenId])).toBe(2_000_000n);
});

test("an amount for an input field has no separators, and parses to the same amount", () => {
  for (const text of ["1234567.000001 eUSD", "1040 MOB", "0.5 MOB", "2500 FauxUSD"]) {
    const amount = parseAmount(text, testnet);
    const { number, symbol } = formatAmountParts(amount, { useGrouping: false, network: testnet });
    expect(`${number} ${symbol}`).toBe(text);
  }
  const format = (useGrouping: boolean) =>
    formatAmountParts(parseAmount("1040.5 MOB"), { locale: "de", useGrouping }).number;
  expect([format(true), format(false), format(true)]).toEqual(["1.040,5", "1040,5", "1.040,5"]);
});
