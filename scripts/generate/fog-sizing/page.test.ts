import { readFileSync } from "node:fs";
import { join } from "node:path";
import { listMapMemories } from "@mobilecoin-ts/oblivious";
import { expect, test } from "vitest";
import { RECORD_ENTRY } from "../../../packages/fog/view/src/server/view-server.ts";
import { buildSizingPages, replaceTable } from "./page.ts";

const root = join(import.meta.dirname, "../../..");
const read = (page: string) => readFileSync(join(root, page), "utf8");

test("the Fog sizing tables are current", () => {
  for (const [page, text] of buildSizingPages(root))
    expect(read(page), `${page} is out of date; run: npm run generate`).toBe(text);
});

test("the page states the largest partition that the map accepts", () => {
  const capacity =
    1e6 * Number(/at most about (\d+) million/.exec(read("docs/operators/fog-configuration.md"))?.[1]);
  expect(listMapMemories({ ...RECORD_ENTRY, capacity })).not.toEqual([]);
  expect(() => listMapMemories({ ...RECORD_ENTRY, capacity: capacity + 1e6 })).toThrow("not enough memory");
});

test("only the table with the same first header cell is replaced", () => {
  expect(replaceTable("Text\n\n| A, B |\n\n| A | x |\n|---|---|\n| 1 | 2 |\n", [["A"], ["3"]])).toBe(
    "Text\n\n| A, B |\n\n| A |\n|---|\n| 3 |\n",
  );
});

test.each(["Text\n", "| A |\n\n| A |\n"])("the page %j is rejected", (page) => {
  expect(() => replaceTable(page, [["A"]])).toThrow("expected exactly one table");
});
