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
  ])("is not found in %j", (list) => expect(read(list.replace("amount", "amount (MOB)"))).toEqual(FIVE_MOB));
});
