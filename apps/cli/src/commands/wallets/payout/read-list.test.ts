import { AccountKey, encodePrintable } from "@mobilecoin-ts/account";
import { testnet } from "@mobilecoin-ts/sdk";
import { describe, expect, test } from "vitest";
import { type ListOptions, parseList } from "./read-list.ts";

const MOB = 10n ** 12n;
const createAddress = () =>
  encodePrintable({ kind: "publicAddress", address: AccountKey.random().defaultSubaddress });
const [ann, ben] = [createAddress(), createAddress()];
const CLEAN = `id,name,address,amount (MOB)\n7,Renée,${ann},1250.5\nb-2,Ben,${ben},0.125\n`;

const read = (content: string | Uint8Array, options?: ListOptions) =>
  parseList(Buffer.from(content), options).rows;
const readPayments = (content: string | Uint8Array) =>
  new Map(read(content).map(({ identity, to, amount }) => [identity, { to, amount }]));
const readOne = (amount: string, options?: ListOptions) =>
  read(`address;amount (MOB)\n${ann};${amount}`, options)[0]?.amount;

describe("a saved list has the same payments", () => {
  test.each<[string, string | Uint8Array]>([
    ["UTF-8 with a BOM and CRLF", `\uFEFF${CLEAN.replaceAll("\n", "\r\n")}`],
    ["a repeated BOM", `\uFEFF\uFEFF${CLEAN.replace("id", '"id"')}`],
    ["CR line endings", CLEAN.replaceAll("\n", "\r")],
    ["UTF-16 with tabs", Buffer.from(`\uFEFF${CLEAN.replaceAll(",", "\t")}`, "utf16le")],
    ["semicolons and decimal commas", `sep=;\n${CLEAN.replaceAll(",", ";").replaceAll(".", ",")}`],
    ["quoted cells", CLEAN.replace(/[^,\n]+/g, '"$&"')],
    ["a name with a line break", CLEAN.replace(",Ben,", ',"Lee,\n""Ben""",')],
    ["a title and empty rows", `Wages "March", 2027\n\n${CLEAN.replaceAll("\n", "\n,,,\n\n")}`],
    ["padding and empty columns", CLEAN.replaceAll(",", " , ").replaceAll("\n", ",,\n")],
    ["a thousands separator", CLEAN.replace("1250.5", '"1,250.50"')],
    ["reformatted ids", CLEAN.replace("\n7,", "\n007,").replace("b-2", "B-2")],
    ["sorted rows and columns", `Amount (MOB),ADDRESS,Id\n0.125,${ben},b-2\n1250.5,${ann},7`],
  ])("with %s", (_, content) => expect(readPayments(content)).toEqual(readPayments(CLEAN)));
});

test.each(["Ruto 👨\u200d🔬", "علی\u200cرضا"])(
  "keeps the joiner in the name %s, but not in an id",
  (name) => {
    const [, row] = read(CLEAN.replace("b-2,Ben", `b\u200d-2,${name}`));
    expect(row).toMatchObject({ name, identity: "id b-2" });
  },
);

test("identifies a row without an id by its decoded address and token", () => {
  expect(readPayments(`address,amount (MOB)\nmob:///b58/${ann},1`)).toEqual(
    readPayments(`address,amount\n${ann},1 MOB`),
  );
  expect(read(`address,amount,token\n${ann},1,MOB\n${ann},1,1`)).toHaveLength(2);
});

test.each(["1250.5", "1250,50", "1,250.50", "1.250,50", "1\u202f250,5", "1’250.50", "MOB 1250.5"])(
  "reads %s",
  (text) => expect(readOne(text)).toEqual({ value: 1250n * MOB + MOB / 2n, tokenId: 0n }),
);

test("reads an ambiguous amount only with a decimal separator", () => {
  expect(() => readOne("1,250")).toThrow(/^row 2: .* 1250 with .* point, and 1\.25 with .* comma/);
  expect(() => readOne("1.250")).toThrow(/^row 2: .* 1\.25 with .* point, and 1250 with .* comma/);
  expect(readOne("1,250", { decimalSeparator: "point" })?.value).toBe(1250n * MOB);
  expect(readOne("1,250", { decimalSeparator: "comma" })?.value).toBe((5n * MOB) / 4n);
  expect(() => readOne("12,5", { decimalSeparator: "point" })).toThrow("is not an amount");
});

test.each([
  "",
  "0",
  "-1",
  "(5)",
  "1E-05",
  "$5",
  "5 USD",
  "5%",
  "1250¹",
  "1,2,3",
  "12 50",
  "0.0000000000001",
  "99999999",
])("rejects the amount '%s'", (text) => expect(() => readOne(text)).toThrow(/^row 2: /));

test.each<[string, string | Uint8Array, RegExp]>([
  ["an unquoted comma", `address,amount\n${ann},1,250.50`, /row 2: .*"1" or "1,250.50"/],
  ["a comma that fills another column", `address,amount,note\n${ann},12,50`, /row 2: .*"12" or "12,50"/],
  ["a truncated row", `address,amount,name\n${ann},12`, /row 2: expected 3 cells/],
  ["an open quote", `Title\naddress,amount\n\n"${ann},1\n${ben},2`, /row 4: a quotation mark/],
  ["a row below a title with a line break", `"Wages\nMarch",\n\naddress,amount (MOB)\n${ann},0`, /^row 4: /],
  ["a repeated recipient", `address,amount (MOB)\n${ann},1\n${ann},2`, /row 3: row 2 has the same address/],
  ["a repeated id", `id,address,amount (MOB)\n01,${ann},1\n1,${ben},2`, /row 3: .* already used in row 2/],
  ["bad ids", `id,address,amount (MOB)\né,${ann},1\n,${ben},2`, /row 2: .*ASCII.*\nrow 3: the id is missing/],
  ["a total", `address,amount\n${ann},1\n,1`, /row 3: the address is missing/],
  ["a damaged address", `address,amount\n${ann.slice(1)},1`, /row 2: the address is not/],
  ["conflicting tokens", `address,amount,currency\n${ann},1 MOB,eUSD`, /row 2: expected one token/],
  ["a missing token", `address,amount,token\n${ann},1,`, /row 2: the token is missing/],
  ["an unknown word in a heading", `address,Amount due\n${ann},1`, /row 1: .*"due"/],
  ["another currency", `address,amount (USD)\n${ann},1`, /row 1: .*"USD"/],
  ["a numbered amount column", `address,Amount 1\n${ann},1`, /no header/],
  ["two amount columns", `address,amount,Amount\n${ann},1,2`, /row 1: expected one amount column/],
  ["no header", `${ann},1`, /no header/],
  ["a recovery phrase, without showing it", "legal,winner,thank,year", /"address" and "amount"$/],
  ["a workbook", Buffer.from("504b0304140000000800ff", "hex"), /^line \d: the file is not valid UTF-8 text/],
  ["UTF-16 without a BOM", Buffer.from(CLEAN, "utf16le"), /^line \d: the file is not valid UTF-8 text/],
  [
    "Windows-1252 after a UTF-8 BOM",
    Buffer.from(`\xef\xbb\xbf\x80\n${CLEAN}`, "latin1"),
    /^line \d: the file is not valid UTF-8 text/,
  ],
  [
    "truncated UTF-16",
    Buffer.from(`\uFEFF${CLEAN}`, "utf16le").subarray(0, -1),
    /^line \d: the file is not valid UTF-8 text/,
  ],
  ["a line in another encoding", Buffer.from(`\xef\xbb\xbf${CLEAN}`, "latin1"), /^line 2: /],
  ["a NUL byte", CLEAN.replace("Ben", "B\0n"), /^line \d: the file is not valid UTF-8 text/],
  ["an empty file", "", /no header/],
  ["too many rows", `address,amount\n${"a,1\n".repeat(5001)}`, /more than 5000 rows/],
])("rejects %s", (_, content, message) => expect(() => read(content)).toThrow(message));

test("a number in a unit column does not select a token", () => {
  expect(read(`address;amount (MOB);unit\n${ann};5;1`)[0]?.amount).toEqual({ value: 5n * MOB, tokenId: 0n });
});

test("accepts a number after the amount only with a decimal point, and only under a heading", () => {
  const list = `Address,Amount (MOB),Hours\n${ann},2400,160`;
  const point = { decimalSeparator: "point" } as const;
  expect(() => read(list)).toThrow('if it is "2400", pass --decimal-separator point');
  expect(read(list, point)[0]?.amount.value).toBe(2400n * MOB);
  expect(() => read(list, { decimalSeparator: "comma" })).toThrow("ambiguous");
  for (const shifted of [`${list},`, `${list},8`, list.replace("Hours", "")])
    expect(() => read(shifted, point)).toThrow(/ambiguous[^;]*; write it/);
});

describe("named columns", () => {
  const list = CLEAN.replace(/.*/, "Wages, March\nEmployee ID,Wer,Recipient,Betrag MOB");
  const named = { addressColumn: "recipient", amountColumn: "Betrag MOB" };

  test("are suggested, but never guessed", () => {
    const advice = expect.stringContaining('--address-column "Recipient" --amount-column "Betrag MOB"');
    expect(() => read(list)).toThrow(expect.objectContaining({ advice }));
    const { rows, idOption } = parseList(Buffer.from(list), named);
    expect([rows[0]?.id, idOption]).toEqual([undefined, '--id-column "Employee ID"']);
    expect(() => read(list.replace(ben, ann), named)).toThrow('--id-column "Employee ID"');
  });

  test("replace the standard headings", () => {
    const options = { ...named, idColumn: "Employee ID", nameColumn: "Address" };
    expect(read(list.replace("Wer", "Address"), options)).toEqual(read(`\n${CLEAN}`));
  });

  test("must exist and differ", () => {
    expect(() => read(list, { ...named, idColumn: "Staff" })).toThrow('column "Staff"; found "Employee ID"');
    expect(() => read(list, { ...named, idColumn: "Betrag MOB" })).toThrow("both the id and the amount");
  });

  test("keep the unit in the amount's heading", () => {
    const readUnder = (amountColumn: string) => read(`address;${amountColumn}\n${ann};5`, { amountColumn });
    expect(readUnder("Betrag (eUSD)")[0]?.amount.tokenId).toBe(1n);
    expect(readUnder("amountEUSD")[0]?.amount.tokenId).toBe(1n);
    expect(() => readUnder("Betrag in €")).toThrow("is not a token");
  });
});

describe("a list in a legacy encoding", () => {
  const save = (name: string) =>
    Buffer.from(`address;amount (MOB);name\r\n${ben};1;Ben\r\n${ann};5;${name}`, "latin1");

  test.each([
    ["windows-1252", "Ren\xe9e \x80", "Renée €"],
    ["macintosh", "Z\x9frich", "Zürich"],
    ["windows-1250", "Peka\xf8", "Pekař"],
    ["windows-1251", "\xc8\xe2\xe0\xed", "Иван"],
    ["shift_jis", "\x93\x8c\x8b\x9e", "東京"],
  ])("is read only with --encoding %s", (encoding, bytes, name) => {
    expect(() => read(save(bytes))).toThrow(
      expect.objectContaining({
        message: expect.stringMatching(/^line 3: the file is not valid UTF-8 text/),
        advice: expect.stringMatching(/save .* UTF-8 .* --encoding windows-1252/),
      }),
    );
    expect(read(save(bytes), { encoding })[1]?.name).toBe(name);
  });

  test("is rejected if it is invalid in that encoding", () => {
    expect(() => read(save("\x93"), { encoding: "shift_jis" })).toThrow(/^line 3: .* not valid shift_jis/);
  });

  test("has the same rows after it is saved as UTF-8, even if --encoding remains with a BOM", () => {
    const text = CLEAN.replace("b-2", "b\u00ad-2\u00a0");
    const options = { encoding: "windows-1252" };
    for (const rows of [
      read(Buffer.from(text, "latin1"), options),
      read(text),
      read(`\uFEFF${text}`, options),
    ])
      expect(rows).toEqual(read(CLEAN));
    // A wrong encoding cannot give a row another identity.
    expect(() => read(text, options)).toThrow(/^row 3: the id .* ASCII/);
  });
});

const FIAT_HEADINGS = [
  ...["amountEUR", "Euro", "Рубли", "円", "US$", "Yen (MOB)"],
  ...[
    "Eurobeträge",
    "EUROBETRÄGE",
    "Eurobetraege",
    "Nettoeuro",
    "Dollarbeträge",
    "Frankenbetrag",
    "Euro\u00adlöhne",
  ],
  ...["EURBetrag", "USDamounts", "betrageur", "in TEUR", "Löhne in Fr.", "Salaires en livre sterling"],
  ...[
    "Palkat euroina",
    "Kwoty w złotych",
    "Kwoty (zł)",
    "Mzdy v Kč",
    "Belopp i kr",
    "belopp i sek",
    "Bérek forintban",
  ],
  ...[
    "Maaşlar (TL)",
    "Valores em R$",
    "Gaji dalam rupiah",
    "Salaries in Rs.",
    "Wages in rand",
    "Суммы в рублях",
  ],
  ...[
    "Суми в євро",
    "Ποσά σε ευρώ",
    "工资（人民币）",
    "給与（円）",
    "급여 (원)",
    "المبالغ بالدولار",
    "ＵＳＤ",
  ],
];

test.each(FIAT_HEADINGS)("never pays MOB under the heading %j", (amountColumn) => {
  expect(() => read(`address;${amountColumn}\n${ann};5 MOB`, { amountColumn })).toThrow("is not a token");
});

describe.each([
  ["German", "Löhne März\r\n\r\nEmpfänger;E-Mail-Adresse;Konto;Betrag", "Konto", "Betrag", "1.250,50"],
  ["French", "Salaires d’août\r\nDestinataire;Équipe;Adresse;Montant", "Adresse", "Montant", "1\u00a0250,50"],
])("a %s list", (_, header, addressColumn, amountColumn, amount) => {
  const text = `${header}\r\nRenée;x;${ann};${amount} MOB\r\n`;
  test.each<[string, string | Uint8Array]>([
    ["UTF-8 with a BOM", `\uFEFF${text}`],
    ["Windows-1252", Buffer.from(text.replace("’", "\x92"), "latin1")],
    ["UTF-16 with tabs", Buffer.from(`\uFEFF${text.replaceAll(";", "\t")}`, "utf16le")],
    ["big-endian UTF-16", Buffer.from(`\uFEFF${text}`, "utf16le").swap16()],
  ])("in %s is read with the suggested options", (_, content) => {
    const flags = `--address-column "${addressColumn}" --amount-column "${amountColumn}"`;
    const encoding = "windows-1252";
    expect(() => read(content, { encoding })).toThrow(
      expect.objectContaining({ advice: expect.stringContaining(flags) }),
    );
    expect(read(content, { encoding, addressColumn, amountColumn })[0]?.amount.value).toBe(
      1250n * MOB + MOB / 2n,
    );
  });
});

describe("a token that the network lists", () => {
  const readListed = (headings: string, cells: string, options?: ListOptions) =>
    parseList(Buffer.from(`address,${headings}\n${ann},${cells}`), options, testnet).rows[0]?.amount;

  test.each([
    ["amount", "5.00000000 FauxUSD", 5_000_000n],
    ["amount (FauxUSD )", "5", 5_000_000n],
    ["amount,token", "5,fauxusd", 5_000_000n],
    ["amount,token", "5,8192", 5n],
    ["amount,token", "5,units of token 8192", 5n],
    ["amount", "5", 5n],
  ])("reads the columns %s with %s", (headings, cells, value) => {
    expect(readListed(headings, cells, { token: 8192n })).toEqual({ value, tokenId: 8192n });
  });

  test.each([
    ["amount,token", "5 FauxUSD,units of token 8192", "expected one unit"],
    ["amount,note", "1,250 FauxUSD", "ambiguous"],
    ["amount,unit", "5 MOB,FauxUSD", "would be paid in MOB"],
    ["amount,token,unit", "5,8192,FauxUSD", "would be paid in units of token 8192"],
  ])("rejects the columns %s with %s", (headings, cells, reason) => {
    expect(() => readListed(headings, cells)).toThrow(reason);
  });
});

test("a symbol in --token is the unit of only the rows without a token", () => {
  const list = Buffer.from(`address;amount;token\n${ann};5;\n${ben};5;8192`);
  expect(parseList(list, { token: "FauxUSD" }, testnet).rows.map(({ amount }) => amount)).toEqual([
    { value: 5_000_000n, tokenId: 8192n },
    { value: 5n, tokenId: 8192n },
  ]);
});
