import type { NumberFormat } from "@mobilecoin-ts/documents/internal";
import { mainnet } from "@mobilecoin-ts/sdk";
import { expect, test } from "vitest";
import { describeEntry } from "../../activity/entry-title.ts";
import { messages as activityMessages } from "../../activity/messages.ts";
import type { HistoryEntry } from "../../session/session.ts";
import { SAMPLE_CODE, sampleContacts, sampleEntry } from "../../session/testing/sample-session.ts";
import { giftHistory } from "../testing/gift-history.ts";
import { entriesToCsv, entriesToJson } from "./export-entries.ts";
import { messages } from "./messages.ts";

const MOB = 10n ** 12n;
const tokenOf = () => ({ symbol: "MOB", decimals: 12 });
const describe = (entry: HistoryEntry) => describeEntry(entry, mainnet);
const labels = { columns: messages.columns, categories: activityMessages.categories };

function linesOf(entries: readonly HistoryEntry[], numbers: NumberFormat = "point"): readonly string[] {
  const csv = entriesToCsv(entries, { tokenOf, describe, numbers, labels });
  expect(csv.split("\r\n")[0]?.replaceAll(";", ",")).toBe(
    "\uFEFFDate (UTC),Time (UTC),What,Who,Note,Amount,Fee,Token,Exact amount,Block",
  );
  return csv.split("\r\n").slice(1, -1);
}

const paid = sampleEntry(0, {
  kind: "sent",
  amount: 1_234_567n * MOB + 123_456_789_012n,
  person: sampleContacts[0],
  note: "Rent",
});

test("exports the date, time and exact amounts, which sum to the balance", () => {
  expect(linesOf([paid])).toEqual([
    "2026-12-20,15:03:00,Sent,Alice Moreau,Rent,-1234567.123456789012,-0.0004,MOB,1234567.123456789012 MOB,1276883",
  ]);
});

test("uses semicolons for locales with a decimal comma", () => {
  expect(linesOf([paid], "comma")).toEqual([
    "2026-12-20;15:03:00;Sent;Alice Moreau;Rent;-1234567,123456789012;-0,0004;MOB;1234567,123456789012 MOB;1276883",
  ]);
});

test.each([
  ["=1+1", "'=1+1"],
  ['=HYPERLINK("http://x.example","y")', `"'=HYPERLINK(""http://x.example"",""y"")"`],
  ["+49 170 1234", "'+49 170 1234"],
  ["-5 for cake", "'-5 for cake"],
  ["@home", "'@home"],
  ["\t=1", "'=1"],
  [" =1", "'=1"],
  ["＝1+1", "'＝1+1"],
  // If the file were split on the other separator, a new cell would start here.
  ['a;=1+1 and "b', `"a;'=1+1 and ""b"`],
  ["3/4", "'3/4"],
  ["007", "'007"],
  ["1e5", "'1e5"],
  ["5 May", "'5 May"],
  ["3. Dezember 2026", "'3. Dezember 2026"],
  ["12:30 pm", "'12:30 pm"],
  ["2026-12-23T10:00:00Z", "'2026-12-23T10:00:00Z"],
  ["5 août", "'5 août"],
  ["true", "'true"],
  ["5 cakes in May", "5 cakes in May"],
  ["two\nlines", "two lines"],
  ["Müller & Söhne (7)", "Müller & Söhne (7)"],
])("exports the note %j as text", (note, cell) => {
  const [line] = linesOf([{ ...paid, note }]);
  expect(line).toContain(`,Alice Moreau,${cell},-1234567.`);
});

test("exports a name that looks like a formula as text", () => {
  const name = "=cmd|' /C calc'!A0";
  expect(linesOf([{ ...paid, name }])[0]).toContain(",'=cmd|' /C calc'!A0,Rent,");
});

test("exports JSON amounts at full precision", () => {
  expect(JSON.parse(entriesToJson([paid], { tokenOf, describe }))).toEqual([
    {
      ...{
        id: "sample.0",
        time: "2026-12-20T15:03:00.000Z",
        what: "paid",
        category: "sent",
        token: "MOB",
        tokenId: "0",
      },
      ...{ amount: "-1234567.123456789012", fee: "0.0004", block: "1276883" },
      ...{ name: "Alice Moreau", addressHash: null, note: "Rent" },
    },
  ]);
});

test("exports each gift once, so that both formats add up to the displayed balance", () => {
  const rows = linesOf(giftHistory).map((line) => line.split(","));
  expect(rows.map(([, , label, , , amount, fee, , exact]) => [label, amount, fee, exact])).toEqual([
    ["Funds merged", "0", "-0.0004", "0 MOB"],
    ["Gift canceled", "2", "-0.0004", "2 MOB"],
    ["Gift created", "-2", "-0.0004", "2 MOB"],
    ["Gift claimed", "0", "0", "0 MOB"],
    ["Gift created", "-5", "-0.0004", "5 MOB"],
    ["Received", "100", "0", "100 MOB"],
  ]);
  const records: readonly Record<string, string>[] = JSON.parse(
    entriesToJson(giftHistory, { tokenOf, describe }),
  );
  expect(records.map(({ what }) => what)).toEqual(["merged", "giftBack", "gift", "paid", "gift", "received"]);
  expect(records.reduce((sum, { amount, fee }) => sum + Number(amount) - Number(fee), 0)).toBeCloseTo(
    94.9984,
    9,
  );
});

test("exports the payees and the gift notes that the rows show", () => {
  const entries = [
    sampleEntry(0, { kind: "sent", amount: MOB, address: SAMPLE_CODE }),
    sampleEntry(1, { kind: "sent", amount: MOB, category: "giftCreated", giftNote: "For Ann" }),
  ];
  expect(linesOf(entries)).toEqual([
    expect.stringContaining("2eBv…w9Ea,,-1,"),
    expect.stringContaining(",Gift created,,For Ann,"),
  ]);
  expect(JSON.parse(entriesToJson(entries, { tokenOf, describe }))).toMatchObject([
    { name: "2eBv…w9Ea" },
    { note: "For Ann" },
  ]);
});
