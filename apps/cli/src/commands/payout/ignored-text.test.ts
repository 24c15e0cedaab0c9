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
    ...["total", "MOB", "refund", ""].flatMap((heading) => [
      `address;amount;;refund address;${heading}\nANN;5;;BEN;7 MOB`,
      `address;amount;refund address;${heading}\nANN;5;BEN;7`,
    ]),
    "address;amount;;Refunds;\nANN;5;;BEN;7",
    "address;amount;return address;name;bonus\nANN;5;BEN;Ben;7 MOB",
    "name;address;amount;return address;first name;last name;owed\nAnn;ANN;5;BEN;Ben;Lee;7",
    "address;amount;;wallet;sum\nANN;5;;ANN;7",
    "address;amount;;total;who;refund address\nANN;5;;7;Ben;BEN",
    "sender;who;tip;;address;amount\nBEN;Ben;$7;;ANN;5",
  ])("is in a second table in %j", (list) =>
    expect(() => read(list)).toThrow(/^row 2: column \d has an address/),
  );

  test.each([
    "Wages\naddress,amount,Refund address\nANN,5,BEN",
    "address;return_address;amount;tax amount\nANN;mob:///b58/BEN;5;1",
    "name,address,amount\nANN,mob:///b58/ANN,5",
    `address,amount,receipt\nANN,5,${"1a2B".repeat(60)}`,
    "address;amount;Old address (do not pay)\nANN;5;BEN",
    "address;amount;;refund address\nANN;5;;BEN",
    "address;amount;previous balance;refund address\nANN;5;3;BEN",
    "address;;refund address;amount;tax\nANN;;BEN;5;1",
    "address;amount;refund address;paid on\nANN;5;BEN;01.03.2027",
    "address;amount;refund address;note;fee\nANN;5;BEN;thanks;1",
    ...["id", "Employee ID", "date", "total hours"].map(
      (heading) => `address;amount;refund address;${heading}\nANN;5;BEN;40`,
    ),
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
  ["address;amount;decimals\nANN;5;12", {}],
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
  ["address;amount;\nANN;5;OK", {}],
  ["Bonus 5 per cent\naddress;amount\nANN;5", {}],
  ["Token ID: 0\naddress;amount;asset id\nANN;5;0", {}],
  ["address;amount (MOB);note\nANN;5;invoiced in EUR", {}],
  ["address;amount;note\nANN;5 MOB;250 mMOB extra", {}],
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
      "amount in dispute",
      "amount in contract",
      "Betrag in Ordnung",
      "pay in MOB",
      "converted from EUR",
      "$50 voucher",
      "thanks to Yen",
      "eth@example.com",
      "Milli",
      "Pico",
    ],
    ...["in NYC", "in March", "amount in USD: 20", "flash mob", "000", "amount in full"],
  ].map((note): [string, ListOptions] => [`address;amount;note\nANN;5;${note}`, {}]),
])("pays MOB for %j with %o", (list, options) => expect(read(list, options)).toEqual(FIVE_MOB));

test.each([
  ...[
    "pay in eUSD",
    "paid in mMOB",
    "amount is USD",
    "amount is mMOB",
    "mMOB, not MOB",
    "5 mMOB",
    "eUSD please",
  ],
  ...[
    "250 mMOB extra",
    "$5.00",
    "invoice 42, send USD",
    "wants it in yen",
    "this is in thousands",
    "use token 1",
  ],
])("does not pay MOB with the note %j", (note) => {
  for (const options of [{}, { token: 0n }])
    expect(() => read(`address;amount;note\nANN;5;${note}`, options)).toThrow(/^row 2: column 3 contains/);
});

test.each([
  ...[
    "Token ID: 1",
    "Token;1",
    "Amounts in token 1",
    "Amounts in MOB/1000",
    "Amounts in MOB (k)",
    "Amounts (k)",
  ],
  ...["Amounts in MOB (m)", "Amounts in contract currency", "Amounts in per cent"],
])("does not pay MOB under the title %j", (title) => {
  expect(() => read(`${title}\naddress;amount\nANN;5`)).toThrow(/the title contains/);
});

test("a token id in a title or another column must be the row's token", () => {
  const list = "Token ID: 1\naddress;amount;asset id\nANN;5;1";
  expect(() => read(list)).toThrow('column 3 contains "1"');
  expect(read(list, { token: 1n })).toEqual([{ value: 5_000_000n, tokenId: 1n }]);
});

test.each([
  ["address;amount;Unit\nANN;5;Sales", 'a heading such as "note"', "address;amount;note\nANN;5;Sales"],
  ["address;amount;note\nANN;5;PHP course", "write MOB after", "address;amount;note\nANN;5 MOB;PHP course"],
  ["Unit: Cardiology\naddress;amount\nANN;5", '"Cardiology"', "Unit:\naddress;amount\nANN;5"],
  ["SOL ENERGY LTD\naddress;amount\nANN;5", '"SOL"', "ENERGY LTD\naddress;amount\nANN;5"],
])("accepts %j once the error's advice is followed", (list, message, corrected) => {
  expect(() => read(list)).toThrow(message);
  expect(read(corrected)).toEqual(FIVE_MOB);
});

test("an unknown symbol above the amounts' heading is not paid as MOB", () => {
  expect(() => read(",PEPE\naddress,amount\nANN,5")).toThrow(/^row 1: .*"PEPE", which is not a token/);
  for (const title of [",MOB", ",TOTAL", "ACME,", ",March"])
    expect(read(`${title}\naddress,amount\nANN,5`)).toEqual(FIVE_MOB);
});
