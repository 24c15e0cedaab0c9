import { readFileSync } from "node:fs";
import { join } from "node:path";
import { expect, test } from "vitest";
import { buildPerformancePage, measureSingleFile, PERFORMANCE_PAGE } from "./bundle-size.ts";

const root = join(import.meta.dirname, "../..");
const page = readFileSync(join(root, PERFORMANCE_PAGE), "utf8");
const pageWith100Kb = buildPerformancePage(page, 100_000);

test("the performance page has the current size of the single-file SDK", async () => {
  expect(page, `${PERFORMANCE_PAGE} is out of date; run: npm run generate`).toBe(
    buildPerformancePage(page, await measureSingleFile(root)),
  );
});

test.each([
  [296_000, 300],
  [304_000, 300],
  [295_000, 295],
  [305_000, 305],
  [333_516, 335],
])("if the page states 300 KB and the bundle has %i bytes, the figure is %i KB", (bytes, sizeKb) => {
  const stated = pageWith100Kb.replace("kernel | 100 KB |", "kernel | 300 KB |");
  expect(buildPerformancePage(stated, bytes)).toContain(`kernel | ${sizeKb} KB |`);
});

test("a deleted figure is restored", () => {
  expect(buildPerformancePage(pageWith100Kb.replace("kernel | 100 KB |", ""), 100_000)).toBe(pageWith100Kb);
});

test("a page without the table's markers is rejected", () => {
  expect(() => buildPerformancePage("", 100_000)).toThrow(`${PERFORMANCE_PAGE}: expected`);
});
