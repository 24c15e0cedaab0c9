import { expect, test } from "vitest";
import { parseWholeNumber } from "./shared-options.ts";

test.each([1, 2_000_000_000, 2 ** 32])("accepts %i, which is in the stated range", (value) => {
  expect(parseWholeNumber(1, 2 ** 32)(`${value}`)).toBe(value);
});

test.each(["", "-1", "1.0", "1e3", "0x10", "9007199254740993", "9".repeat(400)])("rejects %#", (text) => {
  expect(() => parseWholeNumber(0, Number.MAX_SAFE_INTEGER)(text)).toThrow("Expected a whole number");
});
