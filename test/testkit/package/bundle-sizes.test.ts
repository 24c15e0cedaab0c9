import { expect, test } from "vitest";
import { checkGrowth, readReleasedSizes, SINGLE_FILE } from "./bundle-sizes.ts";

test("a bundle may shrink, or grow by less than a tenth", () => {
  expect(checkGrowth("sdk", 500, { sdk: 1000 })).toBe(
    "sdk: 500 bytes with gzip, -50.0% from 1000 in the last release",
  );
  expect(checkGrowth("sdk", 1099, { sdk: 1000 })).toContain("+9.9%");
  expect(() => checkGrowth("sdk", 1100, { sdk: 1000 })).toThrow("expected less than 10% growth");
});

test("a missing baseline is an error", () => {
  expect(() => checkGrowth("sdk", 1, {})).toThrow("no size for sdk");
  expect(() => readReleasedSizes("0.5")).toThrow("main.ts test/integration/releases/0.5 sizes");
});

test("the latest release has recorded its sizes", () => {
  expect(Object.keys(readReleasedSizes())).toContain(SINGLE_FILE);
});
