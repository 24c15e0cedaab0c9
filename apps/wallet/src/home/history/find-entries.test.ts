import { mainnet } from "@mobilecoin-ts/sdk";
import { expect, test } from "vitest";
import { describeEntry } from "../../activity/entry-title.ts";
import { messages } from "../../activity/messages.ts";
import { BURN } from "../../recipients/payee.ts";
import type { HistoryEntry } from "../../session/session.ts";
import { SAMPLE_CODE, sampleContacts, sampleEntry } from "../../session/testing/sample-session.ts";
import { giftHistory } from "../testing/gift-history.ts";
import { type EntryFilter, EntryFinder, NO_FILTER } from "./find-entries.ts";

const MOB = 10n ** 12n;
const entries = [
  sampleEntry(0, {
    kind: "received",
    amount: 1234n * MOB + MOB / 2n,
    person: sampleContacts[0],
    note: "Café",
  }),
  sampleEntry(9, { kind: "sent", amount: 12n * MOB, person: sampleContacts[1] }),
  sampleEntry(30, { kind: "sent", amount: 7n, tokenId: 1n, note: "Rent 12 March" }),
];

function results(
  filter: Partial<EntryFilter>,
  decimalPoint = ".",
  history: readonly HistoryEntry[] = entries,
): readonly string[] {
  const finder = new EntryFinder({
    decimalsOf: (token) => (token === 0n ? 12 : 6),
    decimalPoint,
    labels: messages.categories,
    describe: (entry) => describeEntry(entry, mainnet),
  });
  return finder.find(history, { ...NO_FILTER, ...filter }).map(({ id }) => id);
}

test("searches by name, note, amount, block and date, ignoring case and accents", () => {
  expect(results({ text: "" })).toHaveLength(3);
  expect(results({ text: "alice CAFE" })).toEqual(["sample.0"]);
  expect(results({ text: "0.000007" })).toEqual(["sample.30"]);
  expect(results({ text: "1236883" })).toEqual([]);
  expect(results({ text: String(entries[1]!.blockIndex) })).toEqual(["sample.9"]);
  expect(results({ text: "2026-12-17" })).toEqual(["sample.9"]);
  expect(results({ text: "december 2026 rent" })).toEqual(["sample.30"]);
});

test("parses amounts in the selected language's format", () => {
  expect(results({ text: "1,234.5" })).toEqual(["sample.0"]);
  expect(results({ text: "+1.234,5" }, ",")).toEqual(["sample.0"]);
});

test("filters by direction, token and person", () => {
  expect(results({ direction: "sent" })).toEqual(["sample.9", "sample.30"]);
  expect(results({ direction: "sent", tokenId: 1n })).toEqual(["sample.30"]);
  expect(results({ person: "p1" })).toEqual(["sample.0"]);
});

test("finds gifts by label and listed amount, and treats a canceled gift as received", () => {
  expect(results({ text: "gift 5.000" }, ".", giftHistory)).toEqual(["sample.3", "sample.4"]);
  expect(results({ direction: "received" }, ".", giftHistory)).toEqual(["sample.1", "sample.5"]);
});

test.for([
  ["sent to 2eBv…w9Ea", ["sample.0"]],
  [SAMPLE_CODE, ["sample.0"]],
  ["8R4W", []],
  ["burned", ["sample.1"]],
  ["birthday", ["sample.2", "sample.3"]],
  ["thanks", ["sample.3"]],
] as const)("finds the payees and the gift notes that the rows show: %s", ([text, ids]) => {
  const sent = { kind: "sent", amount: MOB } as const;
  const history = [
    sampleEntry(0, { ...sent, address: SAMPLE_CODE }),
    sampleEntry(1, { ...sent, address: BURN.address }),
    sampleEntry(2, { ...sent, category: "giftCreated", giftNote: "Birthday" }),
    sampleEntry(3, { ...sent, category: "giftClaimed", giftNote: "Birthday", note: "She said thanks" }),
  ];
  expect(results({ text }, ".", history)).toEqual(ids);
});
