import { expect, test } from "vitest";
import { initialOf, toneOf } from "./initial-of.ts";

test.each([
  ["alice", "A"],
  [" (bob)", "B"],
  ["żaneta", "Ż"],
  ["7 Eleven", "7"],
  ["山田", "山"],
  ["…", "·"],
  ["", "·"],
])("the initial of %j is %s", (name, initial) => {
  expect(initialOf(name)).toBe(initial);
});

test("assigns a stable color that varies between contacts", () => {
  const names = ["Alice", "Bob", "Carol", "Dave", "Erin", "Frank", "Grace", "Heidi"];
  expect(names.map(toneOf)).toEqual(names.map(toneOf));
  expect(new Set(names.map(toneOf)).size).toBeGreaterThan(3);
});
