import { AccountKey, encodePrintable } from "@mobilecoin-ts/account";
import { testnet } from "@mobilecoin-ts/sdk";
import { describe, expect, test } from "vitest";
import { type ListOptions, parseList } from "./read-list.ts";

const ann = encodePrintable({ kind: "publicAddress", address: AccountKey.random().defaultSubaddress });
const FIVE_MOB = [{ value: 5n * 10n ** 12n, tokenId: 0n }];

/** Returns the amounts of a list in which ANN stands for an address. */
const read = (list: string, options?: ListOptions) =>
  parseList(Buffer.from(list.replaceAll("ANN", ann)), options, testnet).rows.map(({ amount }) => amount);

const matchError = (message: RegExp, advice: RegExp) =>
  expect.objectContaining({ message: expect.stringMatching(message), advice: expect.stringMatching(advice) });

test.each([
  "address;amount\nANN;5",
  "id;name;address;amount\nUSD;mMOB;ANN;5",
  "address;amount;token\nANN;5;",
  "address;amount;unit\nANN;5;mob",
  "address;amount;asset id\nANN;5;0",
  "\n;;\n;address;amount;\n;ANN;5;",
  "sep=;\naddress;amount\nANN;5",
  "sep=,\naddress,amount\nANN,5",
])("--token is necessary and sufficient for %j", (list) => {
  expect(() => read(list)).toThrow(matchError(/^row \d: the token is missing$/, /never converts.*--token/));
  expect(read(list, { token: "MOB" })).toEqual(FIVE_MOB);
});

describe.each([
  ["March\naddress;amount;token\nANN;5;", "the title in row 1"],
  ["\n;Зарплата, руб.\naddress;amount;token\nANN;5;", "the title in row 2"],
  ["sep=;EUR\naddress;amount;token\nANN;5;", "the title in row 1"],
  ["Amounts in MOB\naddress;amount;token\nANN;5;", "the title in row 1"],
  ["通貨;address;amount;token\n円;ANN;5;", "the unknown column 1"],
  ["address;amount;all in EUR;token\nANN;5;;", "the unknown column 3"],
  ["address;amount;;token\nANN;5;Kč;", "the unknown column 3"],
])("the list %j", (list, place) => {
  test.each<ListOptions>([{}, { token: 0n }])("is rejected with the options %o", (options) => {
    const message = new RegExp(`the token is missing, and --token is not enough, because ${place}`);
    expect(() => read(list, options)).toThrow(matchError(message, /never converts.*"amount \(MOB\)"/));
  });

  test("is paid once it states its token", () => {
    for (const stated of [
      list.replace(";amount;", ";amount (MOB);"),
      list.replace(";5;", ";5 MOB;"),
      `${list}MOB`,
    ])
      expect(read(stated), stated).toEqual(FIVE_MOB);
  });
});

test("one row's token does not apply to the others", () => {
  const list = "id;address;amount;note\na;ANN;5 MOB;\nb;ANN;5;\nc;ANN;5;";
  expect(() => read(list, { token: 0n })).toThrow(/^rows 3-4: the token is missing/);
});

test("one cell without a heading makes its column unknown", () => {
  expect(() => read("id;address;amount;\na;ANN;5;\nb;ANN;5;EUR", { token: 0n })).toThrow("unknown column 4");
});

test("a column that an option names is known", () => {
  const options = { token: 0n, amountColumn: "Сумма", nameColumn: "Имя" };
  expect(read("Имя;address;Сумма\nИван;ANN;5", options)).toEqual(FIVE_MOB);
});

test("the heading of the amounts must agree with --token and with each row", () => {
  expect(read("March\naddress;amount (MOB)\nANN;5", { token: 0n })).toEqual(FIVE_MOB);
  expect(() => read("address;amount (MOB)\nANN;5", { token: "eUSD" })).toThrow('"MOB", but --token is eUSD');
  for (const row of ["5 eUSD;", "5;eUSD", "5;1"])
    expect(() => read(`address;amount (MOB);token\nANN;${row}`)).toThrow("expected one token");
});

describe.each([
  ...[
    "mMOB",
    "mmob",
    "MMOB",
    "milliMOB",
    "milli-MOB",
    "µMOB",
    "μMOB",
    "picoMOB",
    "pico MOB",
    "kMOB",
    "meUSD",
  ],
  ...[
    "thousands",
    "thousands of MOB",
    "1000 MOB",
    "'000",
    "smallest units",
    "cents",
    "USD",
    "€",
    "ETH",
    "SOL",
  ],
])("the unit %s", (unit) => {
  test.each<ListOptions>([{}, { token: 0n }])("is never paid with the options %o", (options) => {
    for (const amountColumn of [`amount (${unit})`, `Betrag in ${unit}`, `net_${unit}`, unit]) {
      const list = `address;${amountColumn}\nANN;5`;
      const advice = expect.not.stringContaining('--amount-column "');
      expect(() => read(list, options), list).toThrow(expect.objectContaining({ advice }));
      expect(() => read(list, { ...options, amountColumn }), list).toThrow(/^row 1: .*is not a token/);
    }
    for (const list of [
      `address;amount (MOB)\nANN;5 ${unit}`,
      `address;amount (MOB);currency\nANN;5;${unit}`,
      `address;amount (MOB);Unit\nANN;5;${unit}`,
      `address;amount (MOB)\nANN;5\nAmounts in ${unit}`,
      `address;amount (MOB)\n;in ${unit}\nANN;5`,
    ])
      expect(() => read(list, options), list).toThrow(/^row \d: /);
  });
});

test.each<[string, ListOptions]>([
  ["address;amount;token;currency\nANN;5;MOB;USD", { tokenColumn: "token" }],
  ["address;amount;unit\nANN;5;mMOB", { nameColumn: "unit" }],
  ["address;amount;unit\nANN;5;1000", {}],
  ["address;amount;units\nANN;5;EUR", {}],
  ["address;amount;units\nANN;5;x1000", {}],
  ["address;amount;units\nANN;5;1000 EUR", {}],
  ["address;amount;decimals\nANN;5;12", {}],
  ["address;amount;Währung\nANN;5;Schweizer Franken", {}],
  ["address;amount;Currency code\nANN;5;eUSD", {}],
  ["address;amount;asset id\nANN;5;1", {}],
  ["address;amount;asset id\nANN;5;eUSD", {}],
  ["address;amount;reward token\nANN;5 MOB;1", {}],
  ["address;pay shells\nANN;5", { amountColumn: "pay shells" }],
  ["address;pay token 1\nANN;5", { amountColumn: "pay token 1" }],
  ["address;token 1\nANN;5", { amountColumn: "token 1" }],
  ["address;tinyMOB\nANN;5", { amountColumn: "tinyMOB" }],
])("rejects the unit in %j with %o", (list, options) => {
  expect(() => read(list, { ...options, token: 0n })).toThrow(/^row \d: .* contains "/);
});

test.each<[string, ListOptions]>([
  ["address;amount (MOB);token\nANN;5 MOB;MOB", {}],
  ["Converted from EUR at 1 MOB = 0.25 USD\naddress;amount (MOB)\nANN;5", {}],
  ["address;amount (MOB);gross (EUR);original currency;note\nANN;5;6;EUR;pay in USD", {}],
  ["address;amount (MOB);fee (picoMOB);units;business unit;unit\nANN;5;400;12;Sales;", {}],
  ...["Net pay", "Amount due (MOB)", "Wypłata netto", "Bonus Q1 2027", "netPayMOB", "Pay 10/2027"].map(
    (amountColumn): [string, ListOptions] => [`address;${amountColumn}\nANN;5`, { amountColumn, token: 0n }],
  ),
])("pays MOB for %j with %o", (list, options) => expect(read(list, options)).toEqual(FIVE_MOB));
