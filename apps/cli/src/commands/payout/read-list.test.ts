import { AccountKey, encodePrintable } from "@mobilecoin-ts/account";
import { testnet } from "@mobilecoin-ts/sdk";
import { describe, expect, test } from "vitest";
import { type ListOptions, parseList } from "./read-list.ts";

const MOB = 10n ** 12n;
const createAddress = () =>
  encodePrintable({ kind: "publicAddress", address: AccountKey.random().defaultSubaddress });
const [ann, ben] = [createAddress(), createAddress()];
const CLEAN = `id,name,address,amount\n7,Renée,${ann},1250.5\nb-2,Ben,${ben},0.125\n`;

const read = (content: string | Uint8Array, options?: ListOptions) =>
  parseList(Buffer.from(content), options).rows;
const readPayments = (content: string | Uint8Array) =>
  new Map(read(content).map(({ identity, to, amount }) => [identity, { to, amount }]));
const readOne = (amount: string, options?: ListOptions) =>
  read(`address;amount\n${ann};${amount}`, options)[0]?.amount;

describe("a saved list has the same payments", () => {
  test.each<[string, string | Uint8Array]>([
    ["UTF-8 with a BOM and CRLF", `\uFEFF${CLEAN.replaceAll("\n", "\r\n")}`],
    ["a repeated BOM", `\uFEFF\uFEFF${CLEAN.replace("id", '"id"')}`],
    ["CR line endings", CLEAN.replaceAll("\n", "\r")],
    ["Windows-1252", Buffer.from(CLEAN, "latin1")],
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

test("identifies a row without an id by its decoded address and token", () => {
  expect(readPayments(`address,amount\nmob:///b58/${ann},1`)).toEqual(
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
  ["a row below a title with a line break", `"Wages\nMarch",\n\naddress,amount\n${ann},0`, /^row 4: /],
  ["a repeated recipient", `address,amount\n${ann},1\n${ann},2`, /row 3: row 2 has the same address/],
  ["a repeated id", `id,address,amount\n01,${ann},1\n1,${ben},2`, /row 3: .* already used in row 2/],
  ["bad ids", `id,address,amount\né,${ann},1\n,${ben},2`, /row 2: .*ASCII.*\nrow 3: the id is missing/],
  ["a total", `address,amount\n${ann},1\n,1`, /row 3: the address is missing/],
  ["a damaged address", `address,amount\n${ann.slice(1)},1`, /row 2: the address is not/],
  ["conflicting tokens", `address,amount,currency\n${ann},1 MOB,eUSD`, /row 2: expected one token/],
  ["a missing token", `address,amount,token\n${ann},1,`, /row 2: the token is missing/],
  ["a token in an unknown column", `address,amount,Currency code\n${ann},1,eUSD`, /row 2: column 3 .*"eUSD"/],
  ["a token above the header", `Currency:,eUSD\naddress,amount\n${ann},1`, /row 3: the title .*"eUSD"/],
  ["a token in a remark", `address,amount,all in eUSD\n${ann},1,`, /row 2: the heading of column 3 .*"eUSD"/],
  ["a currency in the title", `Wages (EUR)\naddress,amount\n${ann},1`, /row 1: the title .*"EUR"/],
  ["a currency in an unknown column", `address,amount,Ccy\n${ann},1,USD`, /row 2: column 3 .*"USD"/],
  ["an unknown word in a heading", `address,Amount due\n${ann},1`, /row 1: .*"due"/],
  ["another currency", `address,amount (USD)\n${ann},1`, /row 1: .*"USD"/],
  ["a numbered amount column", `address,Amount 1\n${ann},1`, /no header/],
  ["two amount columns", `address,amount,Amount\n${ann},1,2`, /row 1: expected one amount column/],
  ["no header", `${ann},1`, /no header/],
  ["a recovery phrase, without showing it", "legal,winner,thank,year", /"address" and "amount"$/],
  ["a workbook", Buffer.from("504b0304140000000800ff", "hex"), /not a text file/],
  ["UTF-16 without a BOM", Buffer.from(CLEAN, "utf16le"), /not a text file/],
  ["Windows-1252 after a UTF-8 BOM", Buffer.from(`\xef\xbb\xbf\x80\n${CLEAN}`, "latin1"), /not a text file/],
  ["truncated UTF-16", Buffer.from(`\uFEFF${CLEAN}`, "utf16le").subarray(0, -1), /not a text file/],
  ["a line in another encoding", Buffer.from(`\xef\xbb\xbf${CLEAN}`, "latin1"), /^line 2: /],
  ["a NUL byte", CLEAN.replace("Ben", "B\0n"), /not a text file/],
  ["an empty file", "", /no header/],
  ["too many rows", `address,amount\n${"a,1\n".repeat(5001)}`, /more than 5000 rows/],
])("rejects %s", (_, content, message) => expect(() => read(content)).toThrow(message));

test("a number in a unit column does not select a token", () => {
  expect(read(`address;amount;unit\n${ann};5;1`)[0]?.amount).toEqual({ value: 5n * MOB, tokenId: 0n });
});

test("accepts a number after the amount only with a decimal point, and only under a heading", () => {
  const list = `Address,Amount,Hours\n${ann},2400,160`;
  const point = { decimalSeparator: "point" } as const;
  expect(() => read(list)).toThrow('if it is "2400", pass --decimal-separator point');
  expect(read(list, point)[0]?.amount.value).toBe(2400n * MOB);
  expect(() => read(list, { decimalSeparator: "comma" })).toThrow("ambiguous");
  for (const shifted of [`${list},`, `${list},8`, list.replace("Hours", "")])
    expect(() => read(shifted, point)).toThrow(/ambiguous[^;]*; write it/);
});

describe("named columns", () => {
  const list = CLEAN.replace("id,name,address,amount", "Wages, March\nEmployee ID,Wer,Recipient,Betrag");
  const named = { addressColumn: "recipient", amountColumn: "Betrag" };

  test("are suggested, but never guessed", () => {
    const advice = expect.stringContaining('--address-column "Recipient" --amount-column "Betrag"');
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
    expect(() => read(list, { ...named, idColumn: "Betrag" })).toThrow("both the id and the amount");
  });

  test("keep the unit in the amount's heading", () => {
    const readUnder = (amountColumn: string) => read(`address;${amountColumn}\n${ann};5`, { amountColumn });
    expect(readUnder("Betrag (eUSD)")[0]?.amount.tokenId).toBe(1n);
    expect(readUnder("amountEUSD")[0]?.amount.tokenId).toBe(1n);
    expect(() => readUnder("Betrag in €")).toThrow("is not a token");
  });
});

test.each(["All amounts in euros", "Beträge in Euro", "en dólares", "US$", "in usd", "£", "\x80"])(
  "does not pay MOB under the Windows-1252 title %j",
  (title) => {
    expect(() => read(Buffer.from(`${title}\n${CLEAN}`, "latin1"))).toThrow("is not a token");
  },
);

describe.each(["utf8", "latin1"] as const)("a %s list without a BOM", (encoding) => {
  const list = (title: string, note: string) =>
    Buffer.from(`${title}\naddress;amount;note;name\n${ann};5;${note};René`, encoding);
  const prose = "payment for the work that was done in the month and the rest of the year ";

  test.each([
    ["only one accent, in its last byte", "", ""],
    ["a title that starts like an image", "BMW", ""],
    ["a title that declares another encoding", "# coding: koi8-r", ""],
    ["a title that is valid in both encodings", "Ã©", ""],
    ["its first accent after 300 kB", "", "x".repeat(300_000)],
  ])("is decoded correctly with %s", (_, title, note) => {
    expect(read(list(title, note))[0]?.name).toBe("René");
  });

  test("keeps its currency sign among English prose", () => {
    const euro = encoding === "utf8" ? "€" : "\x80";
    expect(() => read(list(`Wages in ${euro}`, prose.repeat(12)))).toThrow(/"€", which is not a token/);
  });
});

test("does not mistake a recipient's name for a currency", () => {
  expect(read(`First name,address,amount\nYuan,${ann},5`)).toHaveLength(1);
});

test.each([
  ["pay", ",(all amounts in euros)", ","],
  ["pay", ",Währung", ",US Dollar"],
  ["amountEUR", "", ""],
])("does not pay MOB under the headings %s%s", (amountColumn, heading, cell) => {
  expect(() => read(`address,${amountColumn}${heading}\n${ann},2${cell}`, { amountColumn })).toThrow(
    /is not a token|would be paid in MOB/,
  );
});

const FIAT_TITLES = [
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

test.each(FIAT_TITLES)("never pays MOB under the title or heading %j", (text) => {
  for (const list of [`${text}\naddress;amount\n${ann};5`, `address;amount;${text}\n${ann};5;x`])
    expect(() => read(list, { token: 0n })).toThrow("is not a token");
  expect(() => read(`address;${text}\n${ann};5`, { amountColumn: text, token: 0n })).toThrow(
    "is not a token",
  );
});

test.each([
  ...[
    "Europe team",
    "Eurovision",
    "Équipe européenne",
    "Europäische Löhne",
    "Neurology",
    "Neuro team",
    "Employeur",
  ],
  ...[
    "Frankfurt",
    "Frank, Francis and Randy",
    "France",
    "Hausdienst",
    "Real estate",
    "Livraisons",
    "Рубен",
    "2027年元旦",
  ],
])("pays MOB under the title %j", (title) => expect(read(`${title}\n${CLEAN}`)).toHaveLength(2));

test("reads currencies, but not names, in ignored cells", () => {
  const list = (heading: string, cell: string) => `${heading};address;amount\n${cell};${ann};5`;
  for (const name of ["Yen", "Rand", "Lira", "Peso", "Al Franken", "Eurosia"])
    expect(read(list("Nachname", name))).toHaveLength(1);
  for (const heading of ["Währung", "Devise"])
    expect(() => read(list(heading, "Schweizer Franken"))).toThrow("would be paid in MOB");
});

describe.each([
  ["German", "Löhne März\r\n\r\nEmpfänger;E-Mail-Adresse;Konto;Betrag", "Konto", "Betrag", "1.250,50"],
  ["French", "Salaires d’août\r\nDestinataire;Équipe;Adresse;Montant", "Adresse", "Montant", "1\u00a0250,50"],
])("a %s list", (_, header, addressColumn, amountColumn, amount) => {
  const text = `${header}\r\nRenée;x;${ann};${amount}\r\n`;
  test.each<[string, string | Uint8Array]>([
    ["UTF-8 with a BOM", `\uFEFF${text}`],
    ["Windows-1252", Buffer.from(text.replace("’", "\x92"), "latin1")],
    ["UTF-16 with tabs", Buffer.from(`\uFEFF${text.replaceAll(";", "\t")}`, "utf16le")],
    ["big-endian UTF-16", Buffer.from(`\uFEFF${text}`, "utf16le").swap16()],
  ])("in %s is read with the suggested options", (_, content) => {
    const flags = `--address-column "${addressColumn}" --amount-column "${amountColumn}"`;
    expect(() => read(content)).toThrow(expect.objectContaining({ advice: expect.stringContaining(flags) }));
    expect(read(content, { addressColumn, amountColumn })[0]?.amount.value).toBe(1250n * MOB + MOB / 2n);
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
    ["amount,note", "5,FauxUSD", "would be paid in MOB"],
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
