import { expect, test } from "vitest";
import { readLimit } from "./read-limit.ts";

const mob = { symbol: "MOB", decimals: 12 };

test.each([
  ["100", 100n * 10n ** 12n],
  [" 0,5 ", 5n * 10n ** 11n],
  ["7.", 7n * 10n ** 12n],
  ["0", 0n],
  ["", undefined],
  ["1,000", undefined],
  ["MOB", undefined],
])("parses %j as the limit %s", (text, limit) => {
  expect(readLimit(text, mob, "en")).toBe(limit);
});
