import { expect, test } from "vitest";
import { sampleEntry } from "../session/testing/sample-session.ts";
import { entryPage, PAGE_LENGTH } from "./entry-pages.ts";

const minutes = (count: number, from = 0n) =>
  Array.from({ length: count }, (_, n) =>
    sampleEntry(n, { kind: "received", amount: 1n, time: 1_766_750_000n - from - BigInt(n) * 60n }),
  );

test("groups a day under one heading, even across pages", () => {
  const all = [...minutes(PAGE_LENGTH + 5), ...minutes(3, 86_400n)];
  const [first, second] = [entryPage(all, 0), entryPage(all, 1)];
  expect(first.map(({ isContinued, entries }) => [isContinued, entries.length])).toEqual([
    [false, PAGE_LENGTH],
  ]);
  expect(second.map(({ isContinued, entries }) => [isContinued, entries.length])).toEqual([
    [true, 5],
    [false, 3],
  ]);
  expect(entryPage(all, 2)).toEqual([]);
});

test("groups entries that have no timestamp", () => {
  const all = [sampleEntry(0, { kind: "received", amount: 1n }), ...minutes(2)].map((entry) => ({
    ...entry,
    time: undefined,
  }));
  expect(entryPage(all, 0)).toMatchObject([{ moment: undefined, isContinued: false, entries: all }]);
});
