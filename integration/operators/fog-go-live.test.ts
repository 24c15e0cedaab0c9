import { readFileSync } from "node:fs";
import { expect, test } from "vitest";

const PAGE = new URL("../../docs/operators/fog-go-live.md", import.meta.url);

test("Go live has at most 25 steps, numbered through the whole page", () => {
  const numbers = readFileSync(PAGE, "utf8").match(/^\d+(?=\. )/gm) ?? [];
  expect(numbers.map(Number)).toEqual(Array.from(numbers, (_, index) => index + 1));
  expect(numbers.length).toBeLessThanOrEqual(25);
});
