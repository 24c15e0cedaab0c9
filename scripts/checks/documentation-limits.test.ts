import { globSync, readFileSync } from "node:fs";
import { join, matchesGlob } from "node:path";
import { expect, test } from "vitest";
import { PAGES, root } from "../../.vitepress/pages.ts";

/** The pages that introduce a subject and link to its guides. A guide has no limit, so that one task stays on one page. */
const INTRODUCTIONS = ["README.md", "{apps/cli,packages/devnet,packages/wallet/*}/README.md"];
const RELEASE_HISTORY = "{CHANGELOG.md,docs/upgrading.md,docs/stored-data.md,docs/internals/adr/*}";

const read = (page: string) => readFileSync(join(root, page), "utf8").trim();

test.each(INTRODUCTIONS)("%s has at most 1,500 words, including code", (pattern) => {
  const pages = PAGES.filter((page) => matchesGlob(page, pattern));
  expect(pages).not.toEqual([]);
  for (const page of pages) expect(read(page).split(/\s+/).length, page).toBeLessThanOrEqual(1500);
});

test("the operator manual has fewer than 58,500 words, including code", () => {
  const files = globSync("docs/operators/**/*.md", { cwd: root });
  expect(files).not.toEqual([]);
  expect(files.map(read).join("\n").split(/\s+/).length).toBeLessThan(58_500);
});

test("only the pages about release history describe earlier releases", () => {
  const others = PAGES.filter((page) => !matchesGlob(page, RELEASE_HISTORY));
  expect(others.filter((page) => /\breleases?\s+(?:before\s+)?0\.\d/i.test(read(page)))).toEqual([]);
});
