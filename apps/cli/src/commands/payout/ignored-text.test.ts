import { AccountKey, encodePrintable } from "@mobilecoin-ts/account";
import { testnet } from "@mobilecoin-ts/sdk";
import { describe, expect, test } from "vitest";
import { type ListOptions, parseList } from "./read-list.ts";

const createAddress = () =>
  encodePrintable({ kind: "publicAddress", address: AccountKey.random().defaultSubaddress });
const ann = createAddress();
const ben = createAddress();
const FIVE_MOB = [{ value: 5n * 10n ** 12n, tokenId: 0n }];

/** Returns the amounts of a list in which ANN and BEN stand for addresses. */
const read = (list: string, options?: ListOptions) =>
  parseList(Buffer.from(list.replaceAll("ANN", ann).replaceAll("BEN", ben)), options, testnet).rows.map(
    ({ amount }) => amount,
  );

describe("an address that would not be paid", () => {
  test.each([
    ["a,BEN,1\nb,BEN,2\nname,address,amount\nc,ANN,5", /^row 1: .*above the header.*\nrow 2: [^\n]*$/],
    ["BEN,1\naddress,amount", /^row 1: /],
    ['Wages\n# "also" mob:///b58/BEN\naddress;amount\nANN;5', /^row 2: /],
    [`"${ben.slice(0, 50)}\n${ben.slice(50)}",1\naddress,amount\nANN,5`, /^row 1: /],
    [`${ben.slice(1)}\t1\naddress\tamount\nANN\t5`, /^row 1: /],
    ["address,amount,BEN,1\nANN,5,,", /^row 1: .*in the header/],
    ["address,amount,,wallet,sum\nANN,5,,BEN,1", /^row 2: column 4 /],
    ["address,amount,,address,amount\nANN,5,,BEN,1", /^row 2: column 4 /],
    ["note,address,amount\nalso pay BEN,ANN,5", /^row 2: column 1 /],
    ["address;amount\nANN;5;BEN;1", /^row 2: column 3 /],
    ["address;amount;note\nANN;5;\n\n;5;BEN", /^row 4: column 3 /],
    ['name,address,amount\n"Ben,BEN,1\nAnn",ANN,5', /^row 2: column 1 /],
    ['refund,address,amount\n",BEN,1\n",ANN,5', /^row 2: column 1 /],
    ['refund,address,amount\n"x,BEN,1\n",ANN,5', /^row 2: column 1 /],
    ["address;amount\nANN,BEN;5", /^row 2: the address is not/],
    ["address;amount;refund address;amount2\nANN;5;BEN;1", /^row 2: column 3 /],
    ["address;amount;refund amount;refund address\nANN;5;1;BEN", /^row 2: column 4 /],
    [`${"BEN,1\n".repeat(23)}address,amount\nANN,5`, /3 more problems, in rows 21-23$/],
  ])("is reported in list %#", (list, message) => expect(() => read(list, { token: 0n })).toThrow(message));

  test.each([
    "Wages\naddress,amount,Refund address\nANN,5,BEN",
    "address;return_address;amount;tax amount\nANN;mob:///b58/BEN;5;1",
    "name,address,amount\nANN,mob:///b58/ANN,5",
    `address,amount,receipt\nANN,5,${"1a2B".repeat(60)}`,
  ])("is not found in %j", (list) => expect(read(list)).toEqual(FIVE_MOB));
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
      `address;amount\nANN;5 ${unit}`,
      `address;amount;currency\nANN;5;${unit}`,
      `address;amount (MOB);Unit\nANN;5;${unit}`,
      `address;amount;note\nANN;5 MOB;amount is in ${unit}`,
      `address;amount;all in ${unit}\nANN;5;`,
      `Tips in ${unit}\naddress;amount;token\nANN;5;MOB`,
      `Unit:;${unit}\naddress;amount (MOB)\nANN;5`,
    ])
      expect(() => read(list, options), list).toThrow(/^row \d: /);
    for (const list of [`address;amount\nANN;5\nAmounts in ${unit}`, `address;amount\n;in ${unit}\nANN;5`])
      expect(() => read(list, options), list).toThrow(/no address.*convert them/);
  });
});

test.each<[string, ListOptions]>([
  ["address;amount;token;currency\nANN;5;MOB;USD", { tokenColumn: "token" }],
  ["address;amount;unit\nANN;5;mMOB", { nameColumn: "unit" }],
  ["address;amount;unit\nANN;5;1000", {}],
  ["address;amount;\nANN;5;PEPE", {}],
  ["address;amount;note\nANN;5 MOB;mMOB", {}],
  ["address;amount;note\nANN;5 MOB;in cents", {}],
  ["address;amount;note\nANN;5;USD", { token: 0n }],
  ["address;amount;gross (EUR)\nANN;5;6", {}],
  ["address;amount;all in eUSD\nANN;5;", {}],
  ["Budget: 500 USD\naddress;amount\nANN;5", { token: 0n }],
  ["Amounts in eUSD\naddress;amount (MOB)\nANN;5", {}],
  ["Amounts in FauxUSD\naddress;amount\nANN;5", { token: 8192n }],
  ["Amounts in shells\naddress;amount\nANN;5", {}],
  ["Thousandths of a MOB\naddress;amount\nANN;5", {}],
  ["address;amount;note\nANN;5 MOB;cents", {}],
  ["Tips (SOL)\naddress;amount\nANN;5", {}],
  ["Tips (deciMOB)\naddress;amount\nANN;5", {}],
  ["address;amount\nANN;5\nAmounts in eUSD", {}],
  ["address;amount\n;(shells)\nANN;5", {}],
  ["address;pay shells\nANN;5", { amountColumn: "pay shells" }],
])("rejects the unit in %j with %o", (list, options) => {
  expect(() => read(list, options)).toThrow(/^row \d: .* contains "/);
});

test.each<[string, ListOptions]>([
  ["Wages in MOB, March 2027\naddress;amount;unit\nANN;5;mob", {}],
  ["Thousand Oaks flashmob, budget 1,000 MOB\naddress;amount\nANN;5", {}],
  ["Converted from EUR at 1 MOB = 0.25 USD\naddress;amount (MOB)\nANN;5", {}],
  ["Amounts in MOB or eUSD\naddress;amount;token\nANN;5;MOB", {}],
  ["address;gross (EUR);amount\nANN;6;5", { token: 0n }],
  ["address;amount (MOB);invoiced;original currency\nANN;5;6;EUR", {}],
  ["address;amount;fee (picoMOB);units;business unit\nANN;5;400;12;Sales", {}],
  ["ALL STAFF\nfirst name;address;amount\nEuro;ANN;5", {}],
  ["id;name;address;amount\nUSD;mMOB;ANN;5", {}],
  ...["Net pay", "Amount due (MOB)", "Wypłata netto", "Bonus Q1 2027", "netPayMOB", "Pay 10/2027"].map(
    (amountColumn): [string, ListOptions] => [`address;${amountColumn}\nANN;5`, { amountColumn }],
  ),
  ...[
    ...[
      "my two cents",
      "thanks a million",
      "lunch, 20 USD",
      "invoiced in EUR",
      "250 mMOB extra",
      "Milli",
      "Pico",
    ],
    ...["in NYC", "in March", "amount in USD: 20", "flash mob", "000", "amount in full"],
  ].map((note): [string, ListOptions] => [`address;amount;note\nANN;5;${note}`, {}]),
])("pays MOB for %j with %o", (list, options) => expect(read(list, options)).toEqual(FIVE_MOB));

test("an unknown symbol above the amounts' heading is not paid as MOB", () => {
  expect(() => read(",PEPE\naddress,amount\nANN,5")).toThrow(/^row 1: .*"PEPE", which is not a token/);
  for (const title of [",MOB", ",TOTAL", "ACME,", ",March"])
    expect(read(`${title}\naddress,amount\nANN,5`)).toEqual(FIVE_MOB);
});
