import { expect, test } from "vitest";
import { type ReadReminder, readReminder } from "./read-reminder.ts";

test.each<[string, ReadReminder]>([
  ["", {}],
  ["0027-12-25", { problem: "invalid" }],
  ["20261-12-25", { problem: "invalid" }],
  ["1969-12-25", { problem: "past" }],
  ["2027-01-04", { problem: "past" }],
  ["2027-01-05", { remindAt: new Date(2027, 0, 5, 9) }],
  ["2027-12-25", { remindAt: new Date(2027, 11, 25, 9) }],
])("reads the reminder %j", (day, expected) => {
  expect(readReminder(day, new Date(2027, 0, 5, 21))).toEqual(expected);
});
