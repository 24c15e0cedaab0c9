import { expect, test } from "vitest";
import { sampleContacts, sampleEntry, sampleHistory } from "../session/testing/sample-session.ts";
import { lastEntries, summarizeEntry } from "./last-entries.ts";

test("returns the latest payment with each contact", () => {
  const older = sampleEntry(50, { kind: "sent", amount: 1n, person: sampleContacts[0] });
  const last = lastEntries([...sampleHistory, older]);
  expect([...last].map(([person, { id }]) => [person, id])).toEqual([
    ["p1", "sample.0"],
    ["p2", "sample.1"],
    ["p3", "sample.2"],
  ]);
});

test.each([
  [{ kind: "received" }, "Received 2 none"],
  [{ kind: "sent" }, "Sent 2 none"],
  [{ kind: "sent", category: "selfTransfer", change: 0n, fee: 1n }, "Sent to yourself · -1 always"],
  [{ kind: "sent", isTransfer: true, name: "Savings" }, "Transfer to Savings · -2 always"],
] as const)("summarizes an entry with Activity's label and amount (%#)", (entry, expected) => {
  const format = (value: bigint, sign: string) => `${value} ${sign}`;
  expect(summarizeEntry(sampleEntry(0, { ...entry, amount: 2n }), format)).toBe(expected);
});
